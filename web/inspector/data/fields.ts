/** The fields of one row as the application sees them, each with its last writer and the writes that it has not replaced. */
import { css, html, LitElement, nothing } from 'lit';
import { recordKey } from '../../../src/files/keys.ts';
import { allDocuments } from '../../../src/store/extensions/document-tools.ts';
import type { Inspected } from '../../ring/inspected.ts';
import { nodeListStyles } from '../../ring/node-list.ts';
import { nodeLabel } from '../../theme/node-label.ts';
import { nodes } from '../../theme/shared.ts';
import { clipped } from '../../words/graphemes.ts';
import { valueText } from '../../words/value-text.ts';
import { bytes } from '../../words/words.ts';
import { isFile } from './arrange.ts';
import { type CounterLine, counterLinesOf } from './counter-history.ts';
import { dataStyles } from './data-styles.ts';
import { type FieldHistory, type FieldWrite, historyOf, type MergedItem } from './field-history.ts';
import './holders.ts';
import { type Authors, whyBack } from './reasons.ts';
import type { Row, Source } from './source.ts';
import './thumbnail.ts';

/** In characters of a value. Each "Show more" multiplies them. */
const firstLength = 2000;
const growth = 50;

class FieldList extends LitElement {
  static override properties = {
    session: { attribute: false },
    source: { attribute: false },
    row: { attribute: false },
    length: { state: true },
  };
  declare session: Inspected;
  declare source: Source;
  declare row: Row;
  declare length: number;

  static override styles = [
    dataStyles,
    nodes,
    nodeListStyles,
    css`
      dl { display: grid; grid-template-columns: fit-content(30%) minmax(0, 1fr); border: 1px solid var(--line); border-radius: 10px; background: var(--card); }
      dt, dd { padding: 7px 10px; overflow-wrap: anywhere; }
      dt { padding-inline-end: 2px; font-size: 0.8125rem; font-weight: 600; }
      :is(dt, dd):not(:first-of-type) { border-block-start: 1px solid var(--line); }
      dd, .file { display: grid; grid-template-columns: minmax(0, 1fr); gap: 6px; }
      .file { flex: 1 0 100%; justify-items: start; }
      .write { display: flex; flex-wrap: wrap; align-items: baseline; gap: 0 8px; }
      .value { max-inline-size: 100%; white-space: pre-wrap; overflow: clip; }
      small, small.nodes { color: var(--ink-soft); font-size: 0.75rem; }
      @container (width > 26rem) { .write small { margin-inline-start: auto; } }
      .tag.lost { background: var(--sunken); }
    `,
  ];

  constructor() {
    super();
    this.length = firstLength;
  }

  protected override render() {
    const { source, row } = this;
    const item = source.itemOf(row);
    const conflicts = new Map(Object.entries(source.collection?.conflicts(row.id) ?? {}));
    const revival = item && whyBack(row.key, item, this.session.devices?.introductions.values() ?? [], this.#authors);
    const invalid = source.collection
      ?.invalid()
      .get(row.id)
      ?.issues.map(({ path }) => path[0]);
    return html`${revival ? html`<p class="notice" data-testid="why-back">${revival}</p>` : nothing}<dl data-testid="fields">${Object.entries(
      row.fields,
    ).map(
      ([name, value]) =>
        html`<dt><bdi>${name}</bdi>${invalid?.includes(name) ? html` <span class="tag bad">invalid</span>` : nothing}</dt><dd>${this.#field(value, this.#history(item, name, conflicts.get(name) ?? []))}${this.#counter(item ? counterLinesOf(item, name, this.#authors) : [])}</dd>`,
    )}</dl>`;
  }

  readonly #authors: Authors = (storage) => {
    const node = this.session.devices?.nodeWith(storage);
    return node === undefined ? undefined : this.session.names(node);
  };

  #origin({ author, origin }: Pick<FieldWrite, 'author' | 'origin'>) {
    const note = author?.id === this.session.model.you.id ? '(you)' : '';
    return html`<small class="nodes">${author ? nodeLabel(author, note) : nothing} ${origin ? html`<span>${origin}</span>` : nothing}</small>`;
  }

  /** The stored item has no stamps for a conflict that `migrate` has renamed. */
  #history(item: MergedItem | undefined, name: string, conflicts: readonly unknown[]): FieldHistory {
    const history = item ? historyOf(item, name, this.#authors) : { writes: [], rule: '' };
    if (history.writes.some(({ hasLost }) => hasLost) || conflicts.length === 0) return history;
    const writes = [undefined, ...conflicts].map((value, at) => ({ value, origin: '', hasLost: at > 0 }));
    return {
      writes,
      rule: 'These values were written in a form that migrate changes, so the authors are not known. The stored versions are below.',
    };
  }

  #field(value: unknown, { writes: [winner, ...others], rule }: FieldHistory) {
    const hasWon = others.some(({ hasLost }) => hasLost);
    return html`<div class="write">${hasWon ? html`<span class="tag">won</span>` : nothing} ${this.#value(value)} ${this.#origin(winner ?? { value, origin: rule })}</div>
      ${others.map((other) => html`<div class="write"><span class="tag lost">${other.hasLost ? 'lost' : 'same'}</span> ${this.#value(other.value)} ${this.#origin(other)}</div>`)}
      ${others.length > 0 ? html`<small>${rule}</small>` : nothing}`;
  }

  #counter(lines: readonly CounterLine[]) {
    return lines.map(
      (line) =>
        html`<div class="write" data-testid="counter-line"><span class="tag lost">${line.label}</span> <bdi class="mono">${line.amount}</bdi> ${this.#origin(line)}</div>`,
    );
  }

  #value(value: unknown) {
    const { session, source, length } = this;
    if (isFile(value))
      return html`<div class="file">
        <tb-thumbnail large .session=${session} .file=${value}></tb-thumbnail>
        <span><bdi>${value.name}</bdi> <span class="soft">${bytes(value.size)}</span></span>
        <tb-holders .session=${session} .keyName=${recordKey(value.id)} .file=${value}></tb-holders>
      </div>`;
    const prose = source.prefix === allDocuments && typeof value === 'string' ? clipped(value, length) : undefined;
    const { text, isCut } =
      prose === undefined ? valueText(value, length, true) : { text: prose, isCut: prose !== value };
    return html`<bdi class="value ${prose === undefined ? 'mono' : ''}" data-type=${typeof value}>${text}</bdi>
      ${isCut ? html`<button class="plain compact" @click=${() => (this.length *= growth)}>Show more</button>` : nothing}`;
  }
}

customElements.define('tb-fields', FieldList);
