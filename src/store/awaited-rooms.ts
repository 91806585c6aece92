/**
 * The fallback for a component that passes `store` and not its opening. It has only `undefined` while the store opens, which names no room.
 * So the page records which rooms it opens, and a `StoreWait` tells from that whether the store that comes is the awaited one ([BIND-9]).
 *
 * A component begins to wait, with an edit, while the page opens the room `home`:
 *
 *   meanwhile                                            the store that comes   is it the awaited one?
 *   nothing else happens                                 home                   yes
 *   the page changes to `work`                           work                   no: the edit was meant for `home`
 *   the page changes to `work`, and back                 home                   no: an edit may have been meant for `work`
 *   `home` opens and stays open, then `list` is opened   list                   yes: `home` was for another component
 *
 * The invariant: the awaited room was opening when the wait began, or has followed rooms that had all opened. And the page has not changed
 * to it from another room since.
 */
import type { StoreOptions } from '../api/api.ts';

/** The rooms that were asked for together, as by the effects of one render. A moment is freed when no component waits since then. */
interface Moment {
  readonly rooms: Set<string>;
  /** The rooms that were still opening, or had failed, when the moment began. */
  readonly awaited: readonly string[];
  /** Whether a component has changed its room. */
  isTurn?: true;
  next?: Moment;
}

type HasClosed = { readonly closed: AbortSignal };
type Entry = { readonly room: string };

const waits = new Set<Entry>();
const openStores = new Set<Entry>();
const listeners = new Set<() => void>();
/** By the signal `closed`, which a store shares with its handles and wrappers. */
const roomsOfStores = new WeakMap<AbortSignal, string>();
let latest: Moment = { rooms: new Set(), awaited: [] };
let hasPassed = true;

const roomsIn = (entries: Set<Entry>): string[] => [...entries].map(({ room }) => room);

export function roomKeyOf({ app = '', room, secret, signaling }: StoreOptions<unknown>): string {
  // The server makes no difference to a room with a secret ([ID-20]).
  return JSON.stringify([app, room, secret ?? signaling]);
}

/** A store has opened. */
export function noteRoomOf({ closed }: HasClosed, room: string): void {
  roomsOfStores.set(closed, room);
  if (closed.aborted) return;
  const entry = { room };
  openStores.add(entry);
  closed.addEventListener('abort', () => openStores.delete(entry), { once: true });
}

function thisMoment(): Moment {
  if (!hasPassed) return latest;
  hasPassed = false;
  latest.next = { rooms: new Set(), awaited: roomsIn(waits) };
  latest = latest.next;
  queueMicrotask(() => {
    hasPassed = true;
    for (const listener of [...listeners]) listener();
  });
  return latest;
}

/** Returns the function that ends the wait. */
export function awaitRoom(room: string): () => void {
  const wait = { room };
  thisMoment().rooms.add(room);
  waits.add(wait);
  return () => void waits.delete(wait);
}

/** A component has changed to this room, which may be open or opening already. */
export function turnToRoom(room: string): void {
  hasPassed = true;
  const moment = thisMoment();
  moment.rooms.add(room);
  moment.isTurn = true;
}

/** Calls the listener after each moment. Returns the function that ends this. */
export function onMoment(listener: () => void): () => void {
  listeners.add(listener);
  return () => void listeners.delete(listener);
}

/** A component's wait for a store that it has not named. */
export class StoreWait {
  readonly #began = thisMoment();
  readonly #opening = roomsIn(waits);
  /** The rooms that were open while the component still had no store. */
  readonly #excluded = new Set<string>();
  readonly #hadStore: boolean;

  /** `hadStore`: if no room is opening, such a component is between two rooms, as after a logout. */
  constructor(hadStore: boolean) {
    this.#hadStore = hadStore;
  }

  isFor({ closed }: HasClosed): boolean {
    return this.#isForRoom(roomsOfStores.get(closed) ?? '');
  }

  /** Whether the page has asked for another room since, to which further edits may belong. */
  get isOutdated(): boolean {
    return this.#rooms().later.some((room) => !this.#isForRoom(room));
  }

  /** The component still has no store. So if several rooms were opening, it waits for one of those that still are. */
  narrow(): void {
    const { expected } = this.#rooms();
    const opening = roomsIn(waits);
    if (!expected.some((room) => opening.includes(room))) return;
    for (const room of expected) if (!opening.includes(room)) this.#excluded.add(room);
  }

  #isForRoom(room: string): boolean {
    const { expected, later } = this.#rooms();
    if (expected.length === 0) return !this.#hadStore;
    const isOnlyRoom = [...expected, ...later].every((each) => each === room);
    return isOnlyRoom || (expected.includes(room) && !later.includes(room) && !this.#excluded.has(room));
  }

  #rooms(): { expected: string[]; later: string[] } {
    const expected = [...this.#opening, ...this.#began.rooms];
    const later: string[] = [];
    for (let moment = this.#began.next; moment !== undefined; moment = moment.next) {
      const hasSwitched = later.some((room) => !expected.includes(room));
      (!hasSwitched && this.#goesOnTo(moment, expected) ? expected : later).push(...moment.rooms);
    }
    return { expected, later };
  }

  /**
   * A component that comes before any opening expects the first one. If all expected rooms have opened and stay open, they were for other
   * components, as an account's room that has the secret of a list. It then expects the next one too.
   */
  #goesOnTo({ isTurn, awaited }: Moment, expected: readonly string[]): boolean {
    if (expected.length === 0) return !this.#hadStore;
    const open = roomsIn(openStores);
    return !isTurn && expected.every((room) => open.includes(room) && !awaited.includes(room));
  }
}
