/**
 * The names that people have given to their tabs. To the store they are the value of one key, like any other. Invariant: each tab
 * writes only its own name, and of several names of a node the latest holds.
 */
import type { NodeId, NodeView, Store } from '../../src/index.ts';
import { asName, keepName, ownName } from '../own-name.ts';
import { isPresent } from './reachability.ts';
import { commandKeys } from './room-commands.ts';

export const peopleKey = `${commandKeys}people`;

/** An empty name takes an earlier one back. `at` is wall time. */
type Naming = readonly [node: NodeId, name: string, at: number];

/** Older names are dropped, so that the value stays small. A room has no more tabs by default. */
const mostNames = 500;

export class People {
  /** The name of this tab; '' if it has none. */
  own = ownName();
  readonly #store: Store<unknown>;
  readonly #changed: () => void;
  readonly #closing = new AbortController();
  #heard: readonly Naming[] = [];

  constructor(store: Store<unknown>, changed: () => void) {
    this.#store = store;
    this.#changed = changed;
    // If the names cannot be read, tabs go by their animals.
    this.#listen().catch(() => undefined);
  }

  names(view: NodeView): ReadonlyMap<NodeId, string> {
    const names = new Map(ofPresent(this.#heard, view).map(([node, name]) => [node, name])).set(view.self.id, this.own);
    return new Map([...names].filter(([, name]) => name !== ''));
  }

  rename(text: string): void {
    this.own = asName(text);
    keepName(this.own);
    this.#tell();
    this.#changed();
  }

  dispose(): void {
    this.#closing.abort();
  }

  /** If this fails, the tab tells its name when it next opens the room. */
  #tell(): void {
    const change = (siblings: unknown[]): Naming[] => {
      const view = this.#store.view();
      const known = latestOf(siblings);
      const before = known.find(([node]) => node === view.self.id)?.[2] ?? 0;
      const own: Naming = [view.self.id, this.own, Math.max(Date.now(), before + 1)];
      return latestOf([[own], ofPresent(known, view)]);
    };
    this.#store.update(peopleKey, change, { signal: this.#closing.signal }).catch(() => undefined);
  }

  async #listen(): Promise<void> {
    const { id } = this.#store.view().self;
    let hasTold = false;
    for await (const { values } of this.#store.watch(peopleKey, { signal: this.#closing.signal })) {
      this.#heard = latestOf(values);
      this.#changed();
      // This node may have been another tab before, with another name.
      if (hasTold || (this.#heard.find(([node]) => node === id)?.[1] ?? '') === this.own) continue;
      hasTold = true;
      this.#tell();
    }
  }
}

const ofPresent = (namings: readonly Naming[], { members }: NodeView): Naming[] =>
  namings.filter(([node]) => members.every((member) => member.id !== node || isPresent(member)));

/** Any program in the room may write the key, so this keeps only well-formed entries. */
function latestOf(values: readonly unknown[]): Naming[] {
  const all = values.flatMap((value) => (Array.isArray(value) ? value.filter(isNaming) : []));
  const latest = new Map(all.toSorted((a, b) => a[2] - b[2]).map((naming) => [naming[0], naming]));
  return [...latest.values()]
    .toSorted((a, b) => b[2] - a[2])
    .slice(0, mostNames)
    .map(([node, name, at]) => [node, asName(name), at]);
}

const isNaming = (value: unknown): value is Naming =>
  Array.isArray(value) && typeof value[0] === 'string' && typeof value[1] === 'string' && typeof value[2] === 'number';
