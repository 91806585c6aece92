/**
 * The names that people have given to their tabs, and the names under which the tabs write. Both travel by presence,
 * so the store has neither. Invariant: a tab keeps what it has last heard of each node, also over a reload, since the cart and the ring
 * also name tabs that are closed or cut off.
 */
import { isKeptZone } from '../../src/core/dynamo/ring/kept.ts';
import { type NodeId, type NodeView, openPresence, type Presence, type Store } from '../../src/index.ts';
import { asName, keepName, ownName } from './own-name.ts';
import { isPresent } from './reachability.ts';
import { Remembered } from './remembered.ts';
import type { Company } from './room-tabs.ts';
import { watchStoredNames } from './stored-names.ts';

interface Person {
  readonly name: string;
  /** The node's latest actors: it takes a new one at each opening. */
  readonly actors?: unknown;
}

/** A tab tells so many of its actors. */
const mostActors = 16;

export class People {
  /** The name of this tab; '' if it has none. */
  own = ownName();
  readonly #presence: Presence<Person>;
  readonly #changed: () => void;
  readonly #closing = new AbortController();
  /** By node. Names belong to people, so they end with this tab. */
  readonly #names = new Remembered('tabring/heard-names', () => sessionStorage);
  /** The node of each actor. Later tabs of this browser need them, too: versions outlive their writers. */
  readonly #writers = new Remembered('tabring/writers', () => localStorage);
  /** By node. The view has no zone for a member that is out or has left. */
  readonly #keptZones = new Remembered('tabring/kept-nodes', () => localStorage);
  #stored: ReadonlyMap<NodeId, string> = new Map();

  constructor(store: Store<unknown>, changed: () => void) {
    this.#changed = changed;
    this.#presence = openPresence(store, { name: 'people', accepts: ({ name }) => typeof name === 'string' });
    const { actor, id } = store.view().self;
    this.#writers.add([[actor, id]]);
    // An empty name counts, too: this node may have been another tab before, with a name.
    this.#tell();
    this.#presence.subscribe(() => this.#hear());
    // If the stored names cannot be read, those tabs go by their animals.
    watchStoredNames(store, this.#closing.signal, (names) => {
      this.#stored = names;
      changed();
    }).catch(() => undefined);
  }

  names({ members }: NodeView): ReadonlyMap<NodeId, string> {
    const gone = new Set(members.filter((member) => !isPresent(member)).map(({ id }) => id));
    const stored = [...this.#stored].filter(([node]) => !gone.has(node));
    const names = new Map([...stored, ...this.#names.all, [this.#presence.self, this.own]]);
    return new Map([...names].filter(([, name]) => name !== ''));
  }

  company(): Company {
    return {
      present: new Set(this.#presence.snapshot().keys()),
      met: new Set(this.#names.all.keys()),
      kept: new Set(this.#keptZones.all.keys()),
    };
  }

  writerOf(actor: string): NodeId | undefined {
    return this.#writers.all.get(actor);
  }

  /** Remembers what later views may lack: the actor of this node, which also changes while it runs, and which members are kept nodes. */
  note({ self: { actor }, members }: NodeView): void {
    // The view may be that of this node's twin among helpers.
    const id = this.#presence.self;
    this.#keptZones.add(members.filter(({ zone }) => isKeptZone(zone)).map((member) => [member.id, member.zone]));
    if (this.writerOf(actor) === id) return;
    this.#writers.add([[actor, id]]);
    if (this.#isOpen) this.#tell();
  }

  rename(text: string): void {
    this.own = asName(text);
    keepName(this.own);
    if (this.#isOpen) this.#tell();
    this.#changed();
  }

  dispose(): void {
    this.#closing.abort();
    this.#presence.close();
  }

  /** The presence ends with its store, and then has no state. */
  get #isOpen(): boolean {
    return this.#presence.snapshot().size > 0;
  }

  #tell(): void {
    const own = [...this.#writers.all].filter(([, node]) => node === this.#presence.self);
    this.#presence.set({ name: this.own, actors: own.slice(-mostActors).map(([actor]) => actor) });
  }

  #hear(): void {
    if (this.#closing.signal.aborted) return;
    const people = [...this.#presence.snapshot()];
    this.#names.add(people.map(([node, { name }]) => [node, asName(name)]));
    const writers = people.flatMap(([node, person]) => actorsOf(person).map((actor) => [actor, node] as const));
    // The first claim holds, so that no tab takes the credit for the changes of another.
    this.#writers.add(writers.filter(([actor]) => this.writerOf(actor) === undefined));
    this.#changed();
  }
}

const isActor = (value: unknown): value is string => typeof value === 'string' && /^[a-z2-7]{10}$/.test(value);

const actorsOf = ({ actors }: Person): string[] =>
  Array.isArray(actors) ? actors.filter(isActor).slice(-mostActors) : [];
