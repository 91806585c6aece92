/** Edits or deletes an item through the application's own collection. The slot is the item, which the form replaces. */

import { css, html, LitElement, nothing, type PropertyValues } from 'lit';
import type { Fields } from '../../../src/collection/json.ts';
import type { InvalidItem, OpenCollection } from '../../../src/store/extensions/open-collection.ts';
import { announce } from '../../shell/announce.ts';
import { icon } from '../../theme/icons.ts';
import { sentenceOf } from '../../words/errors.ts';
import { dataStyles } from './data-styles.ts';
import { Draft } from './draft.ts';
import { rangeOfField } from './field-range.ts';

type Mode = 'reading' | 'editing' | 'deleting';

class ItemEditor extends LitElement {
  static override properties = {
    collection: { attribute: false },
    itemId: { attribute: false },
    isGone: { attribute: false },
    mode: { state: true },
    problem: { state: true },
  };
  declare collection: OpenCollection;
  declare itemId: string;
  /** Whether the item is deleted. Typed text stays all the same. */
  declare isGone: boolean;
  declare mode: Mode;
  declare problem: string | undefined;
  #draft: Draft | undefined;
  /** The schema's reasons for refusing the last save. */
  #issues: InvalidItem['issues'] = [];

  static override styles = [
    dataStyles,
    css`
      textarea { inline-size: 100%; padding: 10px; border: 1px solid var(--line-strong); border-radius: 10px; background: var(--card); color: var(--ink); line-height: 1.5; resize: vertical; }
      textarea[aria-invalid='true'] { border-color: var(--bad); outline-color: var(--bad); }
      textarea[aria-invalid='true']::selection { background: var(--bad); color: var(--card); }
    `,
  ];

  constructor() {
    super();
    this.mode = 'reading';
    this.addEventListener('keydown', (event) => {
      if (event.key === 'Enter' && (event.ctrlKey || event.metaKey) && this.mode === 'editing') void this.#save();
      if (event.key !== 'Escape' || this.mode === 'reading') return;
      event.preventDefault();
      this.#enter('reading');
    });
  }

  protected override updated(changed: PropertyValues<this>): void {
    if (changed.get('mode')) this.renderRoot.querySelector<HTMLElement>('.first')?.focus();
  }

  #enter(mode: Mode): void {
    // The outcome of the last edit no longer applies.
    if (mode !== 'reading') announce(this, '');
    this.#draft = new Draft(this.collection, this.itemId);
    this.mode = mode;
    this.problem = undefined;
    this.#issues = [];
  }

  async #save(replaceable?: Fields): Promise<void> {
    const text = this.renderRoot.querySelector('textarea')?.value ?? '';
    if (this.#draft) await this.#finish('saved', this.#draft.save(text, replaceable));
  }

  async #finish(outcome: 'saved' | 'deleted', edit: Promise<unknown>): Promise<void> {
    try {
      const differences = await edit;
      this.#enter('reading');
      if (outcome === 'saved' && differences) this.problem = `Saved, but not as you typed it: ${differences}.`;
      announce(this, `The item ${this.itemId} was ${outcome}.`);
    } catch (error) {
      this.#issues = Object(error).issues ?? [];
      const reasons = this.#issues.map(({ path, message }) =>
        path.length > 0 ? `the field “${path.map(String).join('.')}” is invalid: ${message}` : message,
      );
      this.problem = `Not ${outcome}. ${sentenceOf(reasons.join('; ') || String(Object(error).message))}`;
      this.#selectInvalidField();
    }
  }

  #selectInvalidField(): void {
    const box = this.renderRoot.querySelector('textarea');
    const range = this.#issues.map(({ path }) => rangeOfField(box?.value ?? '', path[0])).find(Boolean);
    if (!range) return;
    box?.setSelectionRange(...range);
    box?.focus();
  }

  protected override render() {
    const { mode, problem } = this;
    const text = JSON.stringify(this.#draft?.before ?? {}, undefined, 2);
    const form = html`<textarea class="mono first" aria-label="The item as JSON" spellcheck="false" autocapitalize="off"
      aria-invalid=${this.#issues.length > 0} aria-describedby=${problem ? 'problem' : nothing} rows=${Math.min(14, text.split('\n').length + 1)} .value=${text}></textarea>`;
    return html`${mode === 'editing' ? form : html`<slot></slot>`}
      ${problem ? html`<p id="problem" class="notice bad" role="alert">${problem}</p>` : nothing}
      <div class="row" ?hidden=${this.isGone && mode !== 'editing'}>${this.#buttons()}</div>`;
  }

  #buttons() {
    const cancel = html`<button class="compact first" @click=${() => this.#enter('reading')}>Cancel</button>`;
    if (this.mode === 'editing')
      return html`<button class="compact primary" @click=${() => this.#save()}>Save</button>${cancel}
        <button class="compact" ?hidden=${!this.#draft?.newer} @click=${() => this.#save(this.#draft?.newer)}>Overwrite</button>`;
    if (this.mode === 'deleting')
      return html`<span>Delete it on all devices?</span>
        <button class="compact" @click=${() => this.#finish('deleted', this.collection.delete(this.itemId))}>Yes, delete</button>${cancel}`;
    return html`<button class="compact first" @click=${() => this.#enter('editing')}>${icon('pen')}Edit</button>
      <button class="compact" @click=${() => this.#enter('deleting')}>${icon('bin')}Delete</button>`;
  }
}

customElements.define('tb-item-editor', ItemEditor);
