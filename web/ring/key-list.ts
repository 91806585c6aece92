/**
 * The first keys of the room that begin with a prefix, each with the beginning of its value. Invariant: the work does not grow with the
 * number of keys or the size of their values, and it ends when no more sessions come.
 */
import { msg, str, updateWhenLocaleChanges } from '@lit/localize';
import { css, html, LitElement, nothing, type PropertyValues } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import type { Store } from '../../src/index.ts';
import { commandKeys } from '../state/room-commands.ts';
import { base, controls } from '../theme/shared.ts';
import { bytes, count, shortened } from '../words.ts';
import { heldVersions } from './held-versions.ts';
import type { Inspected } from './inspected.ts';
import { valuesOf } from './stored-values.ts';
import { valueText } from './value-text.ts';

interface Preview {
  /** The siblings that it shows. */
  readonly dots: string;
  readonly text: string;
}

const firstRows = 8;
const furtherRows = 40;
/** The list is read again after a change that this tab has seen, and otherwise after `idleMs`. */
const leastGapMs = 1000;
const idleMs = 5000;
/** A longer value is not fetched for the list. */
const previewBytes = 4096;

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
  readonly #previews = new Map<string, Preview>();
  /** The row whose preview is checked next. */
  #turn = 0;

  static override styles = [
    base,
    controls,
    css`
      :host { display: grid; grid-template-columns: minmax(0, 1fr); justify-items: start; gap: 8px; }
      ul { inline-size: 100%; }
      li + li { border-block-start: 1px solid var(--line); }
      li button { display: flex; justify-content: start; gap: 12px; inline-size: 100%; min-block-size: max(34px, var(--compact, 44px)); padding: 0 6px; border: 0; border-radius: 6px; background: none; }
      li bdi { overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
      .key { flex: 0 1 auto; font-weight: 600; }
      .value { flex: 1 0 30%; inline-size: 0; text-align: end; font-weight: 400; }
    `,
  ];

  constructor() {
    super();
    this.rows = firstRows;
    updateWhenLocaleChanges(this);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#listing?.abort();
    this.#listing = undefined;
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (changed.has('beginning')) this.rows = firstRows;
    const { store, view, eventLog } = this.session;
    const news = `${view.keys} ${view.ring.hash} ${eventLog.events.at(-1)?.seq}`;
    const isOther =
      changed.has('beginning') || changed.has('rows') || store !== (changed.get('session')?.store ?? store);
    const isOld = performance.now() - this.#listed.at > (news === this.#listed.news ? idleMs : leastGapMs);
    if (isOther || (changed.has('session') && isOld && !this.#listing)) void this.#list(store, news);
  }

  async #list(store: Store<unknown>, news: string): Promise<void> {
    this.#listing?.abort();
    this.#listing = new AbortController();
    const { signal } = this.#listing;
    const { keys, isComplete } = await firstKeys(store, this.beginning, this.rows + 1, signal);
    if (signal.aborted) return;
    this.keys = keys;
    this.#listed = { at: performance.now(), news, isComplete };
    await this.#checkPreviews(store, keys.slice(0, this.rows));
    if (signal.aborted) return;
    this.#listing = undefined;
    this.#listed.at = performance.now();
  }

  /** Reads those that are missing, and some of the others in turn. */
  async #checkPreviews(store: Store<unknown>, keys: readonly string[]): Promise<void> {
    for (const key of this.#previews.keys()) if (!keys.includes(key)) this.#previews.delete(key);
    const from = this.#turn < keys.length ? this.#turn : 0;
    this.#turn = from + furtherRows;
    const due = keys.filter((key, at) => !this.#previews.has(key) || (at >= from && at < this.#turn));
    const check = async (key: string): Promise<void> => {
      this.#previews.set(key, await previewOf(store, key, this.#previews.get(key)));
      this.requestUpdate();
    };
    // A row whose owners do not answer stays as it is.
    await Promise.allSettled(due.map(check));
  }

  protected override render() {
    const { keys, rows, beginning } = this;
    if (!keys) return html`<p class="small soft">${msg('Looking for keys…')}</p>`;
    const none = beginning ? msg('No stored key begins like this.') : msg('Nothing is stored yet.');
    return html`<ul data-testid="keys" aria-label=${msg('Keys')} ?hidden=${keys.length === 0}>${repeat(
      keys.slice(0, rows),
      (key) => key,
      (key) => html`<li><button @click=${() => this.dispatchEvent(new CustomEvent('choose-key', { detail: key }))}>
        <bdi class="key mono">${shortened(key, 100)}</bdi> <bdi class="value mono soft">${this.#previews.get(key)?.text}</bdi>
      </button></li>`,
    )}</ul>
      ${keys.length === 0 ? html`<p class="small soft">${none}</p>` : nothing}
      ${this.#listed.isComplete ? nothing : html`<p class="small soft">${msg('Tabs that are out of reach may have more keys.')}</p>`}
      ${keys.length > rows ? html`<button class="plain compact" @click=${() => (this.rows += furtherRows)}>${msg('Show more keys')}</button>` : nothing}`;
  }
}

async function firstKeys(store: Store<unknown>, prefix: string, most: number, signal: AbortSignal) {
  const keys: string[] = [];
  try {
    const listing = store.keys({ prefix, signal });
    for await (const key of listing) if (keys.push(key) === most) break;
    return { keys, isComplete: listing.coverage === 1 };
  } catch {
    // No key can begin with this text, the store has closed, or the reader has typed on.
    return { keys, isComplete: true };
  }
}

async function previewOf(store: Store<unknown>, key: string, known: Preview | undefined): Promise<Preview> {
  if (key.startsWith(commandKeys)) return { dots: '', text: msg('a command to all tabs') };
  const replicas = await store.inspect(key);
  const siblings = heldVersions(replicas).filter(({ isSibling }) => isSibling);
  const dots = siblings.map(({ dot }) => dot).join();
  if (known?.dots === dots) return known;
  const [only, another] = siblings;
  if (!only || only.deleted) return { dots, text: only ? msg('a deletion') : '' };
  if (another) return { dots, text: msg(str`${count(siblings.length, 'version')}, written apart`) };
  if (only.bytes > previewBytes) return { dots, text: bytes(only.bytes) };
  const value = (await valuesOf(store, key)).get(only.dot);
  // The key may have been written again meanwhile.
  return value === undefined ? { dots: '', text: known?.text ?? '' } : { dots, text: valueText(value, 80).text };
}

customElements.define('tb-keys', KeyList);
