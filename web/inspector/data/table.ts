/** Rows as a table with a column for each field. Invariant: only the rows in view are rendered, and the rows are one stop of the Tab key. */
import { VirtualizerController } from '@tanstack/lit-virtual';
import { css, html, LitElement, nothing, type PropertyValues } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import { fieldOf } from '../../../src/collection/json.ts';
import type { Inspected } from '../../ring/inspected.ts';
import { cellText, isFile, type Order } from './arrange.ts';
import { type Column, columnsOf, shortId } from './columns.ts';
import { dataStyles } from './data-styles.ts';
import type { Row, Source } from './source.ts';
import './thumbnail.ts';

export class DataTable extends LitElement {
  static override properties = {
    session: { attribute: false },
    source: { attribute: false },
    all: { attribute: false },
    rows: { attribute: false },
    order: { attribute: false },
    unsynced: { attribute: false },
    conflicted: { attribute: false },
    active: { state: true },
  };
  declare session: Inspected;
  declare source: Source;
  /** The columns are those of all rows, so that they stay during a search. */
  declare all: readonly Row[];
  declare rows: readonly Row[];
  declare order: Order;
  declare unsynced: ReadonlySet<string>;
  /** The ids of the items with conflicts. A conflict may come or go while all rows stay the same. */
  declare conflicted: readonly string[] | undefined;
  /** The key of the row that has had the focus last. */
  declare active: string | undefined;
  #columns: readonly Column[] = [];
  /** Whether the active row gets the focus as soon as it is rendered. */
  #isFocusDue = false;
  readonly #rowHeight = matchMedia('(pointer: coarse)').matches ? 44 : 34;
  readonly #virtual: VirtualizerController<Element, Element> = new VirtualizerController(this, {
    count: 0,
    getScrollElement: () => this.renderRoot?.querySelector('.scroll') ?? null,
    estimateSize: () => this.#rowHeight,
    // The head is as high as a row, and stays on top.
    paddingStart: this.#rowHeight,
    scrollPaddingStart: this.#rowHeight,
    overscan: 6,
  });

  static override styles = [
    dataStyles,
    css`
      .scroll { position: relative; max-block-size: clamp(200px, 100dvh - 500px, 560px); overflow: auto; overflow-anchor: none; scrollbar-width: thin; border: 1px solid var(--line); border-radius: 10px; }
      /* A shadow at the edge says that more columns follow. Its cover scrolls with the last one. */
      .scroll { background: linear-gradient(to left, var(--card) 50%, transparent) right / 40px no-repeat local, linear-gradient(to left, rgb(127 127 127 / 40%), transparent) right / 14px no-repeat, var(--card); }
      table { inline-size: 100%; table-layout: fixed; border-spacing: 0; font-size: 0.8125rem; }
      th, td { block-size: var(--row); padding: 0; text-align: start; box-shadow: inset 0 -1px var(--line); }
      thead th { position: sticky; inset-block-start: 0; z-index: 1; background: var(--sunken); }
      td > div, button { display: flex; align-items: center; justify-content: start; gap: 6px; inline-size: 100%; block-size: var(--row); min-block-size: 0; padding: 0 8px; }
      button, button:hover { border: 0; border-radius: 0; background: none; }
      button:focus-visible { outline-offset: -3px; }
      tbody button { gap: 4px; color: var(--ink-soft); font-weight: 400; }
      bdi { overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
      tr[aria-rowindex] { cursor: pointer; }
      tbody tr[aria-rowindex]:is(:hover, :focus-within) { background: var(--sunken); }
      [aria-sort] button { color: var(--accent); }
      .gap td { block-size: auto; box-shadow: none; }
      .mark { flex: none; inline-size: 8px; block-size: 8px; margin-inline-start: auto; rotate: 45deg; background: var(--warn); forced-color-adjust: none; }
      tr[data-invalid] { background: var(--bad-soft); }
      tr[data-deleted] bdi { text-decoration: line-through; }
    `,
  ];

  /** Scrolls to the row, and gives it the focus. */
  reveal(index: number): void {
    const at = Math.max(0, Math.min(this.rows.length - 1, index));
    this.active = this.rows[at]?.key;
    this.#isFocusDue = true;
    this.#virtual.getVirtualizer().scrollToIndex(at);
    this.requestUpdate();
  }

  toTop(): void {
    this.#virtual.getVirtualizer().scrollToOffset(0);
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (changed.has('all') || changed.has('conflicted')) {
      const fields = (this.conflicted ?? []).flatMap((id) => Object.keys(this.#conflictsOf(id)));
      this.#columns = columnsOf(this.all, new Set(fields));
    }
    this.#virtual.setOptions({ count: this.rows.length });
  }

  protected override updated(): void {
    const button = this.#isFocusDue && this.renderRoot.querySelector<HTMLElement>('[data-active]');
    if (!button) return;
    this.#isFocusDue = false;
    button.focus();
  }

  /** This does not count as the application's reading, so a later edit keeps the values that have lost ([COLL-6]). */
  #conflictsOf(id: string): Readonly<Record<string, readonly unknown[]>> {
    return this.source.collection?.conflicts(id) ?? {};
  }

  #move(event: KeyboardEvent, from: number): void {
    const { length } = this.rows;
    const step = { ArrowDown: 1, ArrowUp: -1, PageDown: 10, PageUp: -10, End: length, Home: -length }[event.key];
    if (step === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    this.reveal(from + step);
  }

  protected override render() {
    const [virtualizer, height] = [this.#virtual.getVirtualizer(), this.#rowHeight];
    const indexes = virtualizer.getVirtualIndexes();
    const [first = 0] = indexes;
    const shown = this.rows.slice(first, first + indexes.length);
    const stop = shown.find(({ key }) => key === this.active) ?? this.rows[virtualizer.range?.startIndex ?? 0];
    const gap = (rows: number) =>
      html`<tr class="gap" aria-hidden="true" .style=${`height: ${rows * height}px`}><td></td></tr>`;
    return html`<div class="scroll" tabindex="-1" .style=${`--row: ${height}px`}>
      <table data-testid="keys" aria-label=${this.source.prefix} aria-rowcount=${this.rows.length + 1}>
        <thead><tr aria-rowindex="1">${this.#columns.map((column) => this.#head(column))}</tr></thead>
        <tbody>
          ${gap(first)}
          ${repeat(
            shown,
            ({ key }) => key,
            (row, at) => this.#row(row, first + at, row === stop),
          )}
          ${gap(this.rows.length - first - shown.length)}
        </tbody>
      </table>
    </div>`;
  }

  #head({ name, sortBy, width }: Column) {
    const { isDescending } = this.order;
    const isSorted = sortBy === this.order.sortBy;
    const detail: Order = { sortBy, isDescending: isSorted && !isDescending };
    const [direction, arrow] = isDescending ? ['descending', '↓'] : ['ascending', '↑'];
    return html`<th scope="col" aria-sort=${isSorted ? direction : nothing} .style=${`width: ${width}px`}>
      <button data-repeats @click=${() => this.dispatchEvent(new CustomEvent('sort', { detail }))}>
        <bdi>${name || '""'}</bdi><span aria-hidden="true">${isSorted ? arrow : ''}</span>
      </button>
    </th>`;
  }

  #row(row: Row, index: number, isTabStop: boolean) {
    const { key, id, fields, problem, isDeleted } = row;
    const conflicts = this.#conflictsOf(id);
    const hasConflict = Object.keys(conflicts).length > 0;
    const state = isDeleted
      ? html`<span class="tag warn">deleted</span>`
      : problem && html`<span class="tag bad">invalid</span>`;
    const cell = ({ name }: Column, at: number) => {
      const value = fieldOf(fields, name);
      return html`<td><div>
        ${at === 0 ? state : nothing}
        ${isFile(value) ? html`<tb-thumbnail .session=${this.session} .file=${value}></tb-thumbnail>` : nothing}
        <bdi data-type=${typeof value}>${cellText(value)}</bdi>
        ${Object.hasOwn(conflicts, name) ? html`<span class="tag warn" role="img" aria-label="conflict" title="Conflict: other values have lost">+${conflicts[name]?.length}</span>` : nothing}
      </div></td>`;
    };
    return html`<tr aria-rowindex=${index + 2} ?data-invalid=${problem} ?data-deleted=${isDeleted} ?data-conflict=${hasConflict}
      @click=${() => this.dispatchEvent(new CustomEvent('choose-key', { detail: key }))} @keydown=${(event: KeyboardEvent) => this.#move(event, index)}>
      <th scope="row"><button title=${key} tabindex=${isTabStop ? 0 : -1} ?data-active=${key === this.active}>
        <bdi class="mono">${shortId(id)}</bdi>
        ${hasConflict ? html`<span class="tag warn">conflict</span>` : nothing}
        ${this.unsynced.has(key) ? html`<i class="mark" role="img" aria-label="not synced" title="Not synced"></i>` : nothing}
      </button></th>
      ${this.#columns.slice(1).map(cell)}
    </tr>`;
  }
}

customElements.define('tb-table', DataTable);
