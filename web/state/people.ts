/**
 * The names that people have given to their tabs. They travel by presence, so no disk has them. Invariant: a tab keeps the
 * last name that it has heard of each node, since the cart and the ring also name tabs that are closed or cut off.
 */
import { type NodeId, type NodeView, openPresence, type Presence, type Store } from '../../src/index.ts';
import { asName, keepName, ownName } from '../own-name.ts';
import { isPresent } from './reachability.ts';
import { watchStoredNames } from './stored-names.ts';

/** Older names are forgotten. A room has no more tabs by default. */
const mostNames = 500;

export class People {
  /** The name of this tab; '' if it has none. */
  own = ownName();
  readonly #presence: Presence<{ name: string }>;
  readonly #changed: () => void;
  readonly #closing = new AbortController();
  /** The node that was heard longest ago is first. */
  readonly #heard = new Map<NodeId, string>();
  #stored: ReadonlyMap<NodeId, string> = new Map();

  constructor(store: Store<unknown>, changed: () => void) {
    this.#changed = changed;
    this.#presence = openPresence(store, { name: 'people', accepts: ({ name }) => typeof name === 'string' });
    // An empty name counts, too: this node may have been another tab before, with a name.
    this.#presence.set({ name: this.own });
    this.#presence.subscribe(() => this.#hear());
    // If the stored names cannot be read, those tabs go by their animals.
    watchStoredNames(store, this.#closing.signal, (names) => {
      this.#stored = names;
      changed();
    }).catch(() => undefined);
  }

  names({ self, members }: NodeView): ReadonlyMap<NodeId, string> {
    const names = new Map([...this.#stored, ...this.#heard]);
    for (const member of members) if (!isPresent(member)) names.delete(member.id);
    return new Map([...names.set(self.id, this.own)].filter(([, name]) => name !== ''));
  }

  rename(text: string): void {
    this.own = asName(text);
    keepName(this.own);
    // The presence ends with its store, and then has no state.
    if (this.#presence.snapshot().size > 0) this.#presence.set({ name: this.own });
    this.#changed();
  }

  dispose(): void {
    this.#closing.abort();
    this.#presence.close();
  }

  #hear(): void {
    if (this.#closing.signal.aborted) return;
    for (const [node, { name }] of this.#presence.snapshot()) {
      this.#heard.delete(node);
      this.#heard.set(node, asName(name));
    }
    for (const node of [...this.#heard.keys()].slice(0, -mostNames)) this.#heard.delete(node);
    this.#changed();
  }
}
