/**
 * The first keys of the room that begin with a prefix, unsynced ones first. Each has its value, and the nodes that hold
 * it. Invariant: the requests do not grow with the number of keys or the size of their values, and they end when no more sessions come.
 */
import { msg, str, updateWhenLocaleChanges } from '@lit/localize';
import { css, html, LitElement, nothing, type PropertyValues } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import { type NodeId, openSync, type Store, type SyncState } from '../../src/index.ts';
import { base, controls, nodes } from '../theme/shared.ts';
import { count, listed, shortened } from '../words/words.ts';
import type { Inspected } from './inspected.ts';
import { documentIn } from './key-groups.ts';
import { firstKeys, type KeyRow, rowOf, storedHere, unsyncedRows } from './key-rows.ts';
import { nodeList, nodeListStyles } from './node-list.ts';
import { syncStateOf } from './without-commands.ts';

const firstRows = { demo: 6, application: 20 };
const furtherRows = 40;
/** The list is read again after a change that this tab has seen, and otherwise after `idleMs`. */
const leastGapMs = 1000;
const idleMs = 5000;

class KeyList extends LitElement {
  static override properties = {
    session: { attribute: false },
    beginning: { attribute: false },
    rows: { state: true },
    keys: { state: true },
  };
  declare session: Inspected;
  /** The prefix of the keys. */
  declare beginning: string;
  declare rows: number;
  /** One more than `rows` if there are more; undefined before the first answer. */
  declare keys: readonly string[] | undefined;
  #listing: AbortController | undefined;
  #listed = { at: 0, news: '', isComplete: true };
  #unsynced: ReadonlySet<string> = new Set();
  /** If this tab is a visitor, the shown keys that it stores. */
  #here: ReadonlySet<string> = new Set();
  /** The nodes of other devices. */
  #elsewhere: ReadonlySet<NodeId> = new Set();
  readonly #read = new Map<string, KeyRow>();
  /** The row that is read again next. */
  #turn = 0;

  static override styles = [
    base,
    controls,
    nodes,
    nodeListStyles,
    css`
      :host { display: grid; grid-template-columns: minmax(0, 1fr); justify-items: start; gap: 8px; }
      ul { inline-size: 100%; }
      li + li { border-block-start: 1px solid var(--line); }
      li button { display: grid; grid-template-columns: minmax(0, 1fr); gap: 2px; inline-size: 100%; padding: 6px; border: 0; border-radius: 6px; background: none; text-align: start; }
      .what { display: flex; gap: 12px; }
      .what bdi { overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
      .key { flex: 0 1 auto; font-weight: 600; }
      .value { flex: 1 0 30%; inline-size: 0; text-align: end; font-weight: 400; }
      .whole { flex-wrap: wrap; gap: 0 12px; }
      .whole bdi { flex: 0 1 auto; inline-size: auto; text-align: start; white-space: normal; overflow-wrap: anywhere; }
      .where { min-block-size: 1lh; }
      .unsynced { padding-inline: 8px; border-radius: 999px; background: var(--warn-soft); color: var(--warn); font-weight: 650; }
      .summary { padding-inline: 6px; }
    `,
  ];

  constructor() {
    super();
    this.rows = firstRows.demo;
    updateWhenLocaleChanges(this);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#listing?.abort();
    this.#listing = undefined;
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (changed.has('beginning')) this.rows = this.session.embedded ? firstRows.application : firstRows.demo;
    const { store, view, model, eventLog } = this.session;
    const { unsynced } = openSync(store).snapshot();
    const news = [view.keys, view.ring.hash, model.reached.tabs.length, unsynced, eventLog.events.at(-1)?.seq].join();
    const isOther =
      changed.has('beginning') || changed.has('rows') || store !== (changed.get('session')?.store ?? store);
    const isOld = performance.now() - this.#listed.at > (news === this.#listed.news ? idleMs : leastGapMs);
    if (isOther || (changed.has('session') && isOld && !this.#listing)) void this.#list(store, news);
  }

  async #list(store: Store<unknown>, news: string): Promise<void> {
    this.#listing?.abort();
    this.#listing = new AbortController();
    const { signal } = this.#listing;
    const unsynced = openSync(store).keys();
    const { keys, isComplete } = await firstKeys(store, unsynced, {
      prefix: this.beginning,
      most: this.rows + 1,
      signal,
    });
    const here = this.session.view.self.visits ? await storedHere(store, keys).catch(() => undefined) : undefined;
    if (signal.aborted) return;
    this.#unsynced = unsyncedRows(unsynced, this.beginning);
    this.#elsewhere = new Set(
      openSync(store)
        .devices()
        .flatMap(({ nodes }) => nodes),
    );
    this.#here = here ?? new Set();
    this.keys = keys;
    this.#listed = { at: performance.now(), news, isComplete };
    await this.#readRows(store, keys.slice(0, this.rows));
    if (signal.aborted) return;
    this.#listing = undefined;
    this.#listed.at = performance.now();
  }

  /** Reads those that are missing, and some of the others in turn. */
  async #readRows(store: Store<unknown>, keys: readonly string[]): Promise<void> {
    for (const key of this.#read.keys()) if (!keys.includes(key)) this.#read.delete(key);
    const from = this.#turn < keys.length ? this.#turn : 0;
    this.#turn = from + furtherRows;
    const due = keys.filter((key, at) => !this.#read.has(key) || (at >= from && at < this.#turn));
    const check = async (key: string): Promise<void> => {
      this.#read.set(key, await rowOf(store, key, this.#read.get(key)));
      this.requestUpdate();
    };
    // A row whose owners do not answer stays as it is.
    await Promise.allSettled(due.map(check));
  }

  protected override render() {
    const { keys, rows, beginning } = this;
    if (!keys) return html`<p class="small soft">${msg('Looking for keys…')}</p>`;
    const none = beginning ? msg('No stored key has this prefix.') : msg('Nothing is stored yet.');
    const state = syncStateOf(this.session.store);
    return html`${keys.length > 0 && !this.session.embedded ? html`<p class="summary small soft" data-testid="unsynced-keys">${summaryOf(state)}</p>` : nothing}
      <ul data-testid="keys" aria-label=${msg('Keys')} ?hidden=${keys.length === 0}>${repeat(
        keys.slice(0, rows),
        (key) => key,
        (key) => this.#row(key, state),
      )}</ul>
      ${keys.length === 0 ? html`<p class="small soft">${none}</p>` : nothing}
      ${this.#listed.isComplete ? nothing : html`<p class="small soft">${msg('Unreachable tabs may have more keys.')}</p>`}
      ${keys.length > rows ? html`<button class="plain compact" @click=${() => (this.rows += furtherRows)}>${msg('Show more keys')}</button>` : nothing}`;
  }

  #row(key: string, state: SyncState) {
    const row = this.#read.get(key);
    const type = key === documentIn(key) && !this.session.embedded ? 'choose-prefix' : 'choose-key';
    const isInBrowserOnly = !this.session.embedded && state.keeper === 'none';
    const choose = () => this.dispatchEvent(new CustomEvent(type, { detail: key }));
    return html`<li><button @click=${choose}>
      <span class="what ${this.session.embedded ? 'whole' : ''}"><bdi class="key mono">${shortened(row?.name ?? key, 100)}</bdi> <bdi class="value mono soft">${row?.text}</bdi></span>
      <span class="where nodes" data-testid="holders">
        ${this.#unsynced.has(key) ? html`<span class="unsynced">${isInBrowserOnly ? msg('in this browser only') : msg('not synced')}</span>` : nothing}
        ${row ? this.#holders(key, row, state) : nothing}
      </span>
    </button></li>`;
  }

  /** A synced key is on another device, also if that device does not answer now. */
  #holders(key: string, { name, holders, behind }: KeyRow, { saved, syncedAt }: SyncState) {
    const { model, view } = this.session;
    const all = [...new Set([...(name === undefined && this.#here.has(key) ? [view.self.id] : []), ...holders])];
    const isSynced = saved !== 'checking' && syncedAt !== undefined && !this.#unsynced.has(key);
    const hasMore = isSynced && all.length > 0 && !all.some((node) => this.#elsewhere.has(node));
    const late = listed(behind.map((node) => model.names(node).name));
    return html`${nodeList(all, model)}
      ${hasMore ? html`<span class="soft">${msg('and another device')}</span>` : nothing}
      ${late ? html`<span class="soft">${name === undefined ? msg(str`not up to date: ${late}`) : msg(str`in part: ${late}`)}</span>` : nothing}`;
  }
}

/** What is true of all keys. */
export function summaryOf({ saved, unsynced, keeper }: SyncState): string {
  if (saved === 'checking') return msg('Looking for unsynced keys…');
  if (saved === 'server') return msg('All changes from this device are on the server.');
  if (saved === 'devices') return msg('All changes from this device are also on another one.');
  if (unsynced === 0) return msg('This device has no unsynced changes.');
  const keys = count(unsynced, 'key');
  return keeper === 'none' ? msg(str`Only on this device: ${keys}`) : msg(str`Not on the server yet: ${keys}`);
}

customElements.define('tb-keys', KeyList);
