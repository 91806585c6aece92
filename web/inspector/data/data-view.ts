/**
 * An application's data: one of its tables, the list of all keys, or one row with its versions and replicas. The demo does not have this
 * view, so its texts are English only.
 */
import { css, html, LitElement, nothing, type PropertyValues } from 'lit';
import { keyed } from 'lit/directives/keyed.js';
import { isNotedOffline } from '../../../src/browser/offline-note.ts';
import { minVersionId, tombstone } from '../../../src/collection/item/markers.ts';
import { openSync, type Placement } from '../../../src/index.ts';
import type { Inspected } from '../../ring/inspected.ts';
import { sentenceOf } from '../../words/errors.ts';
import '../../ring/history-panel.ts';
import type { Copies } from '../../ring/key-groups.ts';
import { summaryOf } from '../../ring/key-list.ts';
import '../../ring/key-panel.ts';
import { unsyncedRows } from '../../ring/key-rows.ts';
import { syncStateOf } from '../../ring/without-commands.ts';
import { shortened } from '../../words/words.ts';
import { savedState, saveState } from '../saved-state.ts';
import { isFile, matching, type Order, sorted } from './arrange.ts';
import { Catalog, type Table, tableOf } from './catalog.ts';
import { dataStyles } from './data-styles.ts';
import './deleted-list.ts';
import './fields.ts';
import './holders.ts';
import './item-editor.ts';
import './merge-list.ts';
import type { ChosenMerge } from './merge-list.ts';
import { whyUnsynced } from './reasons.ts';
import type { Row, Source } from './source.ts';
import type { DataTable } from './table.ts';
import './table.ts';
import { recordKey } from '../../../src/files/keys.ts';

/** `prefix`: of the chosen table. If the store has no such table, the first one is shown. */
const firstQuery = { isAllKeys: false, prefix: '', search: '', isUnsyncedOnly: false, sortBy: '', isDescending: false };
type Query = typeof firstQuery;

const number = new Intl.NumberFormat('en');

/** Calls `compute` again only if an argument has changed. */
function memoized<Inputs extends unknown[], Result>(compute: (...inputs: Inputs) => Result): typeof compute {
  let last: { inputs: Inputs; result: Result } | undefined;
  return (...inputs) => {
    if (!last?.inputs.every((input, at) => input === inputs[at])) last = { inputs, result: compute(...inputs) };
    return last.result;
  };
}

/** Only a deletion is unsynced and has no row. */
function unsyncedAmong(rows: readonly Row[], keys: readonly string[], prefix: string): Row[] {
  const byKey = new Map(rows.map((row) => [row.key, row]));
  return keys.map((key) => byKey.get(key) ?? { key, id: key.slice(prefix.length), fields: {}, isDeleted: true });
}

class DataPanel extends LitElement {
  static override properties = {
    session: { attribute: false },
    keyName: { attribute: false },
    placement: { attribute: false },
    met: { attribute: false },
    query: { state: true },
    deletedKey: { state: true },
  };
  declare session: Inspected;
  /** These three are as in the key's panel. */
  declare keyName: string | undefined;
  declare placement: Placement | undefined;
  declare met: number | undefined;
  declare query: Query;
  /** The chosen key, while all its owners have a deletion. */
  declare deletedKey: string | undefined;
  /** The focus follows the user into a row and back to it. A view that a reload has restored leaves the focus to the page. */
  #isFocusDue = false;
  /** Set while the user looks at a key that was chosen in the list of merges. */
  #merge: ChosenMerge | undefined;
  readonly #catalog = new Catalog(this);
  readonly #sorted = memoized((rows: readonly Row[], sortBy: string, isDescending: boolean) =>
    sorted(rows, { sortBy, isDescending }),
  );
  readonly #matching = memoized(matching);
  readonly #unsyncedRows = memoized(unsyncedRows);

  static override styles = [
    dataStyles,
    css`
      .tables { display: flex; gap: 2px; overflow-x: auto; scrollbar-width: thin; box-shadow: inset 0 -1px var(--line); }
      .tables button { flex: none; gap: 6px; padding-inline: 8px; border: 0; border-radius: 0; background: none; color: var(--ink-soft); outline-offset: -3px; }
      .tables button:hover, .tables [aria-pressed='true'] { color: var(--ink); }
      .tables [aria-pressed='true'] { box-shadow: inset 0 -3px var(--accent); }
      .tables .tag { background: var(--sunken); }
      input { flex: 1 1 8rem; min-inline-size: 0; min-block-size: var(--compact, 44px); padding-inline: 10px; }
      input::placeholder { color: var(--ink-soft); }
      button.filter { color: var(--warn); }
      button.filter[aria-pressed='true'] { border-color: var(--warn); background: var(--warn-soft); }
      .foot { justify-content: space-between; gap: 0 12px; padding-inline: 4px; font-size: 0.8125rem; }
      .head { display: flex; align-items: center; gap: 10px; }
      .head button { flex: none; }
      h3 { margin-block-start: 6px; color: var(--ink-soft); font-size: 0.875rem; }
    `,
  ];

  constructor() {
    super();
    this.addEventListener('keydown', (event) => {
      if (event.key !== 'Escape' || event.defaultPrevented || !(this.keyName || this.query.search)) return;
      event.preventDefault();
      if (this.keyName) this.#choose('');
      else this.#change({ search: '' });
    });
  }

  get #table(): DataTable | null {
    return this.renderRoot.querySelector<DataTable>('tb-table');
  }

  get #unsynced(): ReadonlySet<string> {
    return this.#unsyncedRows(openSync(this.session.store).keys(), '');
  }

  protected override willUpdate(): void {
    this.query ??= savedState(`data/${this.session.view.self.id}`, firstQuery);
  }

  #change(change: Partial<Query>): void {
    this.query = { ...this.query, ...change };
    saveState(`data/${this.session.view.self.id}`, this.query);
    this.#table?.toTop();
  }

  #choose(key: string, merge?: ChosenMerge): void {
    this.#merge = merge;
    // The history focuses the merge.
    this.#isFocusDue = !merge;
    this.dispatchEvent(new CustomEvent('choose-key', { detail: key }));
  }

  protected override async updated(changed: PropertyValues<this>): Promise<void> {
    if (!changed.has('keyName') || !this.#isFocusDue) return;
    this.#isFocusDue = false;
    this.renderRoot.querySelector<HTMLElement>('h2, .tables [aria-pressed=true]')?.focus();
    const table = this.#table;
    await table?.updateComplete;
    table?.reveal(table.rows.findIndex(({ key }) => key === changed.get('keyName')));
  }

  readonly #chosen = ({ detail }: CustomEvent<string>): void => this.#choose(detail);

  readonly #heard = ({ detail }: CustomEvent<Copies>): void => {
    this.deletedKey = detail.isDeleted ? this.keyName : undefined;
  };

  protected override render() {
    const { session, keyName, query } = this;
    if (!this.isConnected || session.store.closed.aborted) return nothing;
    const tables = this.#catalog.tables(session);
    const chosen = query.isAllKeys ? undefined : (tables.find(({ prefix }) => prefix === query.prefix) ?? tables[0]);
    const table = keyName ? tableOf(keyName, tables, chosen) : chosen;
    const source = this.#catalog.open(table, session);
    if (keyName) return keyed(keyName, this.#details(keyName, table, source));
    return html`${tables.length > 0 ? this.#tables(tables, table) : nothing}
      ${table && source ? this.#rows(table, source) : html`${this.#summary()}<tb-key .session=${session} @choose-key=${this.#chosen}></tb-key>`}
      <tb-merges .session=${session} @choose-merge=${({ detail }: CustomEvent<ChosenMerge>) => this.#choose(detail.key, detail)}></tb-merges>
      <tb-deleted .session=${session} .keyPrefix=${table?.prefix ?? ''} @choose-key=${this.#chosen}></tb-deleted>`;
  }

  #tables(tables: readonly Table[], shown: Table | undefined) {
    const button = (
      table: Table,
    ) => html`<button class="compact" aria-pressed=${table === shown} @click=${() => this.#change({ ...firstQuery, prefix: table.prefix })}>
      <bdi>${shortened(table.name, 30)}</bdi>
      ${table.collection ? html`<span class="tag">${number.format(table.collection.snapshot().items.size)}</span>` : nothing}
    </button>`;
    return html`<div class="tables" role="group" aria-label="Tables">${tables.map(button)}
      <button class="compact" aria-pressed=${!shown} @click=${() => this.#change({ ...firstQuery, isAllKeys: true })}>All keys</button>
    </div>`;
  }

  #reason(): string {
    const { store, view, model } = this.session;
    return whyUnsynced(openSync(store).snapshot(), isNotedOffline(view.self.id) ? 'offline' : model.cut && 'partial');
  }

  #summary() {
    const state = syncStateOf(this.session.store);
    return state.unsynced > 0
      ? html`<p class="notice warn" data-testid="unsynced-keys"><strong>${summaryOf(state)}</strong><br />${this.#reason()}</p>`
      : html`<p class="foot soft" data-testid="unsynced-keys">${state.saving ? 'Saving…' : summaryOf(state)}</p>`;
  }

  #rows(table: Table, source: Source) {
    const { session, query } = this;
    const { search, isUnsyncedOnly, sortBy, isDescending } = query;
    const [all, unsynced] = [source.rows(), this.#unsynced];
    const waiting = [...unsynced].filter((key) => key.startsWith(table.prefix) && key !== table.prefix + minVersionId);
    const listed = isUnsyncedOnly ? unsyncedAmong(all, waiting, table.prefix) : all;
    const rows = this.#matching(this.#sorted(listed, sortBy, isDescending), search);
    const type = ({ target }: Event) => target instanceof HTMLInputElement && this.#change({ search: target.value });
    return html`<div class="row">
        <input type="search" aria-label="Search the values" placeholder="Search the values" spellcheck="false" .value=${search} @input=${type} />
        <button class="compact filter" ?hidden=${waiting.length === 0 && !isUnsyncedOnly} aria-pressed=${isUnsyncedOnly}
          @click=${() => this.#change({ isUnsyncedOnly: !isUnsyncedOnly })}>${number.format(waiting.length)} not synced</button>
      </div>
      ${source.failure ? html`<p class="notice bad">The table cannot be read. ${sentenceOf(String(Object(source.failure).message))}</p>` : nothing}
      <tb-table .session=${session} .source=${source} .all=${all} .rows=${rows} .order=${query} .unsynced=${unsynced}
        .conflicted=${source.collection?.snapshot().conflicted} @choose-key=${this.#chosen} @sort=${({ detail }: CustomEvent<Order>) => this.#change(detail)}></tb-table>
      <p class="foot" data-testid="row-count">${countOf(table, source, search !== '' || isUnsyncedOnly ? rows.length : undefined)}</p>
      ${this.#summary()}`;
  }

  #details(key: string, table: Table | undefined, source: Source | undefined) {
    const { session, placement } = this;
    const row = source?.rows().find((each) => each.key === key);
    const meet = ({ detail }: CustomEvent<number>) => this.dispatchEvent(new CustomEvent('meet', { detail }));
    return html`<div class="head">
        <button class="compact" aria-label="Back to the list" @click=${() => this.#choose('')}><span aria-hidden="true">←</span>Back</button>
        <h2 class="mono" tabindex="-1"><bdi>${shortened(key, 200)}</bdi></h2>
      </div>
      ${this.#warning(key, row)}
      ${row?.problem ? html`<p class="notice bad"><strong>The application does not see this.</strong> ${sentenceOf(row.problem)}</p>` : nothing}
      ${source ? this.#content(key, source, row) : nothing}
      ${table?.noun === 'file' ? nothing : html`<tb-holders .session=${session} .keyName=${key} @copies=${this.#heard}></tb-holders>`}
      <tb-key-history .session=${session} .keyName=${key} .version=${this.#merge?.key === key ? this.#merge.version : undefined}></tb-key-history>
      ${placement ? html`<h3>Versions and replicas</h3><tb-key .hasNoField=${true} .session=${session} .keyName=${key} .placement=${placement} .met=${this.met} @meet=${meet}></tb-key>` : nothing}`;
  }

  #warning(key: string, row: Row | undefined) {
    const unsynced = this.#unsynced;
    const files = Object.values(row?.fields ?? {}).filter(isFile);
    if (!unsynced.has(key) && !files.some(({ id }) => unsynced.has(recordKey(id)))) return nothing;
    const title = unsynced.has(key) ? 'Not synced.' : 'Its file is not synced.';
    return html`<p class="notice warn" data-testid="why-unsynced"><strong>${title}</strong> ${this.#reason()}</p>`;
  }

  #content(key: string, source: Source, row: Row | undefined) {
    const { collection, prefix, status } = source;
    const hasTombstone = collection?.siblings(key.slice(prefix.length)).includes(tombstone);
    const gone =
      key === this.deletedKey || hasTombstone ? 'It is deleted.' : 'It is deleted, or has not reached this tab.';
    const missing = status === 'loading' ? 'Loading…' : gone;
    const fields = row
      ? html`<tb-fields .session=${this.session} .source=${source} .row=${row}></tb-fields>`
      : html`<p class="soft">${missing}</p>`;
    if (!collection) return fields;
    return html`<tb-item-editor .collection=${collection} .itemId=${key.slice(prefix.length)} .isGone=${!row}>${fields}</tb-item-editor>`;
  }
}

/** "3 of 20,000 items, 1 of them invalid" */
function countOf({ noun, collection }: Table, source: Source, found: number | undefined): string {
  const [{ length }, invalid] = [source.rows(), collection?.invalid().size];
  const total = `${number.format(length)} ${noun}${length === 1 ? '' : 's'}`;
  const status = { live: '', loading: ', still loading', offline: '; nodes that are out of reach may have more' }[
    source.status
  ];
  return `${found === undefined ? '' : `${number.format(found)} of `}${total}${invalid ? `, ${invalid} of them invalid` : ''}${status}`;
}

customElements.define('tb-data', DataPanel);
