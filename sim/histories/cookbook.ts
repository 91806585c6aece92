/** Content for the checks of restores: cards, a photo, a plain text and a ProseMirror document. The ledger knows none of it. */
import { type Node, Schema } from 'prosemirror-model';
import { initProseMirrorDoc, updateYFragment } from 'y-prosemirror';
import { Doc } from 'yjs';
import { canonicalOf } from '../../src/collection/json.ts';
import { type FileReference, openFiles } from '../../src/files/index.ts';
import { type Collection, openCollection } from '../../src/index.ts';
import { TabringProvider } from '../../src/yjs/index.ts';
import type { Page } from './page.ts';

interface Card {
  readonly title: string;
  readonly likes?: number;
  readonly tags?: string[];
  readonly archived?: boolean;
  readonly photo?: FileReference;
}

const line = { content: 'text*', group: 'line' };
/** A `block` has exactly one line, so y-prosemirror deletes one that gets a second. */
const schema = new Schema({
  nodes: { doc: { content: '(line | block)*' }, paragraph: line, heading: line, block: { content: 'line' }, text: {} },
  marks: { bold: {} },
});

const node =
  (name: string) =>
  (...parts: (Node | string)[]): Node =>
    schema.node(
      name,
      null,
      parts.map((part) => (typeof part === 'string' ? schema.text(part) : part)),
    );
const [doc, paragraph, heading, block] = [node('doc'), node('paragraph'), node('heading'), node('block')];

const firstDraft = doc(block(paragraph('Soup')), paragraph('Do not boil. Stir well.'));
const emptyDraft = doc(paragraph());
const laterDrafts = [
  doc(block(heading('Soup for two')), paragraph('Do not boil. Stir well.')),
  doc(block(paragraph('Soup')), paragraph('Do not boil. '), paragraph('Stir well.')),
  doc(block(paragraph('Soup')), paragraph('Do ', schema.text('not', [schema.mark('bold')]), ' boil. Stir well.')),
];

/** By the key of its entry in a preview, the content of each thing. That of an empty or deleted one is ''. */
export type Content = Readonly<Record<string, string>>;

export class Cookbook {
  readonly page: Page;
  readonly name: string;
  readonly cards: Collection<Card>;
  readonly #plain: TabringProvider;
  readonly #rich: TabringProvider;

  static async open(page: Page, name: string): Promise<Cookbook> {
    return new Cookbook(page, name, await openCollection<Card>(page.store, `${name}/`));
  }

  private constructor(page: Page, name: string, cards: Collection<Card>) {
    this.page = page;
    this.name = name;
    this.cards = cards;
    this.#plain = new TabringProvider(page.store, `${name}-plain`, new Doc());
    this.#rich = new TabringProvider(page.store, `${name}-rich`, new Doc());
  }

  get content(): Content {
    return this.#contentOf(({ doc }) => doc);
  }

  /** The content after `goBack`. */
  get inConflict(): Content {
    return this.#contentOf(({ doc, conflicts }) => conflicts[0]?.doc() ?? doc);
  }

  async goBack(): Promise<void> {
    for (const { conflicts } of [this.#plain, this.#rich]) await conflicts[0]?.restore();
  }

  #contentOf(docOf: (provider: TabringProvider) => Doc): Content {
    return this.page.tab.call(() => {
      const draft = initProseMirrorDoc(docOf(this.#rich).getXmlFragment(), schema).doc;
      const cards = ['soup', 'tea'].map((id) => [`${this.name}/${id}`, canonicalOf(this.cards.get(id)) ?? '']);
      return {
        ...Object.fromEntries(cards),
        [this.#plain.prefix]: docOf(this.#plain).getText().toString(),
        [this.#rich.prefix]: draft.textContent === '' ? '' : draft.toString(),
      };
    });
  }

  async fill(): Promise<FileReference> {
    const photo = await openFiles(this.page.store).put(new File([Buffer.alloc(5000, this.name)], 'dish.jpg'));
    await this.cards.set('soup', { title: 'Soup', photo });
    await this.cards.set('tea', { title: 'Tea', likes: 3, tags: ['hot', 'green'] });
    this.#plain.doc.getText().insert(0, 'Add 5 g of salt.');
    this.#rewrite(firstDraft);
    return photo;
  }

  /** Edits that leave each thing in the room. */
  corrections(digit: number): (() => unknown)[] {
    const [{ cards }, text] = [this, this.#plain.doc.getText()];
    return [
      () => [text.delete(4, 1), text.insert(4, `${digit}`)],
      () => text.insert(text.length, ` Wait ${digit} hours.`),
      () => cards.patch('soup', { title: `Soup ${digit}` }),
      () => cards.patch('tea', { archived: true }),
      () => Promise.all([cards.increment('tea', 'likes', 1), cards.add('tea', 'tags', `${digit}`)]),
      ...laterDrafts.map((draft) => () => this.#rewrite(draft)),
    ];
  }

  /** Makes both texts name this amount. Like an editor, it changes only the digits that differ. */
  weigh(grams: string): void {
    const text = this.#plain.doc.getText();
    if (text.length === 0) text.insert(0, `Add ${grams} g.`);
    for (const [index, digit] of [...grams].entries()) {
      if (text.toString()[4 + index] === digit) continue;
      text.delete(4 + index, 1);
      text.insert(4 + index, digit);
    }
    this.#rewrite(doc(block(paragraph('Soup')), paragraph(`Add ${grams} g.`)));
  }

  deletions(photo: FileReference): (() => unknown)[] {
    const text = this.#plain.doc.getText();
    return [
      () => Promise.all([this.cards.delete('soup'), openFiles(this.page.store).delete(photo)]),
      () => this.cards.delete('tea'),
      () => text.delete(0, text.length),
      () => this.#rewrite(emptyDraft),
    ];
  }

  #rewrite(draft: Node): void {
    const fragment = this.#rich.doc.getXmlFragment();
    updateYFragment(this.#rich.doc, fragment, draft, initProseMirrorDoc(fragment, schema).meta);
  }
}
