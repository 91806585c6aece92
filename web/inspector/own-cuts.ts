/**
 * The cuts that the inspector has made in an application's store. Invariant: they end with the inspector, since nothing else on the
 * page could end them. Only "Go offline" survives a reload.
 */
import type { CutRule } from '../../src/api/fault-port.ts';
import { isNotedOffline, noteOffline, onOfflineNote } from '../../src/browser/offline-note.ts';
import type { NodeId, Store } from '../../src/index.ts';
import { faultPortOf, selfOf } from '../../src/store/internals.ts';

type Faults = Store<unknown>['faults'];

export class OwnCuts {
  /** Whether this tab also cuts off the tabs that join later. */
  isOffline = false;
  readonly #store: Store<unknown>;
  readonly #changed: () => void;
  readonly #nodes = new Set<NodeId>();
  readonly #closing = new AbortController();
  /** Cuts a new link before its first message, which is sooner than any event of the store. */
  readonly #rule: CutRule = { cuts: () => true, isolates: () => true };

  constructor(store: Store<unknown>, changed: () => void) {
    this.#store = store;
    this.#changed = changed;
    store.addEventListener('membership', () => this.#stayOffline(), { signal: this.#closing.signal });
  }

  /** Goes offline if the tab was before its reload, and from then on agrees with other inspectors of the store. */
  resume(): void {
    const self = selfOf(this.#store);
    const agree = (isOffline: boolean): void => {
      if (isOffline === this.isOffline) return;
      if (isOffline) this.goOffline();
      else this.heal();
    };
    agree(isNotedOffline(self));
    onOfflineNote(self, agree, { signal: this.#closing.signal });
  }

  get isCut(): boolean {
    return this.isOffline || this.#nodes.size > 0;
  }

  readonly cut: Faults['cut'] = (nodes, options) => {
    for (const node of nodes) this.#nodes.add(node);
    this.#store.faults.cut(nodes, options);
    this.#changed();
  };

  readonly heal: Faults['heal'] = (nodes) => {
    if (nodes?.length === 0) return;
    this.#endOffline();
    for (const node of nodes ?? [...this.#nodes]) this.#nodes.delete(node);
    this.#store.faults.heal(nodes);
    this.#changed();
  };

  goOffline(): void {
    this.isOffline = true;
    faultPortOf(this.#store).follow(this.#rule);
    // A link may be cut in one direction so far.
    if (this.#nodes.size > 0) this.cut([...this.#nodes]);
    this.#stayOffline();
    noteOffline(selfOf(this.#store), true);
    this.#changed();
  }

  dispose(): void {
    this.#closing.abort();
    if (this.#store.closed.aborted) return;
    this.#endOffline();
    this.heal([...this.#nodes]);
  }

  #endOffline(): void {
    if (!this.isOffline) return;
    this.isOffline = false;
    faultPortOf(this.#store).unfollow(this.#rule);
    noteOffline(selfOf(this.#store), false);
  }

  /** Cuts new nodes, and links that their other end has healed. */
  #stayOffline(): void {
    if (!this.isOffline) return;
    const { self, members, visitors, links } = this.#store.view();
    const known = [...members.map(({ id }) => id), ...visitors, ...links.map(({ peer }) => peer)];
    const open = new Set(links.filter(({ state }) => state === 'open').map(({ peer }) => peer));
    const uncut = known.filter((node) => node !== self.id && (!this.#nodes.has(node) || open.has(node)));
    if (uncut.length > 0) this.cut([...new Set(uncut)]);
  }
}
