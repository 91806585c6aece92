/**
 * Random edits for the tests of restores. Each editor writes words into a document in its own way: as plain text, as formatted text, in maps, or
 * through y-prosemirror.
 */
import { Schema } from 'prosemirror-model';
import { updateYFragment } from 'y-prosemirror';
import { type Doc, Text, XmlText } from 'yjs';
import type { Random } from '../../core/step/random.ts';
import { plainTextOf } from '../plain-text.ts';

/** Adds the word, and may delete or format others. Only y-prosemirror deletes a nested type, and only if a paragraph has two texts. */
export type Editor = (doc: Doc, word: string, random: Random) => void;

export const schema = new Schema({
  nodes: { doc: { content: 'paragraph*' }, paragraph: { content: 'text*' }, text: {} },
  marks: { strong: {} },
});

function type(text: Text, word: string, random: Random): void {
  const words = [...`${text}`.matchAll(/\S+ ?|$/g)];
  const { index = 0, 0: old = '' } = words[random.below(words.length)] ?? {};
  if (random.below(3) === 0) text.delete(index, old.length);
  text.insert(index, `${word} `);
}

export const editors: Record<string, Editor> = {
  'plain text': (doc, word, random) => type(doc.getText(), word, random),
  'formatted text'(doc, word, random) {
    const text = doc.getText();
    type(text, word, random);
    const at = random.below(text.length);
    text.format(at, random.below(text.length - at), {
      [random.below(2) ? 'bold' : 'italic']: random.below(3) > 0 || null,
    });
  },
  maps(doc, word, random) {
    const [cards, settings, key] = [doc.getMap<Text>('cards'), doc.getMap('settings'), 'abc'.charAt(random.below(3))];
    const name = [...cards.keys()].sort()[random.below(cards.size + 1)] ?? `${word.charCodeAt(0)}`;
    type(cards.get(name) ?? cards.set(name, new Text()), word, random);
    if (random.below(4) === 0) settings.delete(key);
    else settings.set(key, random.below(100));
  },
  'y-prosemirror'(doc, word, random) {
    const lines = plainTextOf(doc)
      .split('\n')
      .map((line) => line.split(' ').filter(Boolean));
    const [at, kind] = [random.below(lines.length), random.below(4)];
    if (kind === 0) lines.splice(at + 1, 0, [word]);
    else lines[at]?.splice(random.below(lines[at].length + 1), kind === 1 ? 1 : 0, word);
    const nodesOf = (each: string) => [
      schema.text(' '),
      schema.text(each, /[05]/.test(each) ? [schema.mark('strong')] : []),
    ];
    const paragraphs = lines.map((words) => schema.node('paragraph', null, words.flatMap(nodesOf).slice(1)));
    updateYFragment(doc, doc.getXmlFragment('xml'), schema.node('doc', null, paragraphs), {
      mapping: new Map(),
      isOMark: new Map(),
    });
  },
};

/** The texts in y-prosemirror's paragraphs, by their Yjs id. */
export function xmlTextsOf(doc: Doc): Map<string, string> {
  const texts = doc.getXmlFragment('xml').createTreeWalker((type) => type instanceof XmlText);
  return new Map(Array.from(texts, (text) => [JSON.stringify(text._item?.id), `${text}`]));
}

/** No two words begin or end alike, so no editor reuses a part of one. */
export const wordOf = (number: number): string => String.fromCharCode(0x100 + number).replace(/./, `$&${number}$&`);
