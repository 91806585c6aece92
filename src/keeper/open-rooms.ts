/**
 * Limits the kept rooms that have an open node ([KEEP-21]). At the limit, the room that has been silent for longest sleeps early, which
 * its tabs do not notice. If all rooms are busy, a further one waits, and then displaces one of the address that has opened the most.
 *
 * The invariant: a room is opened only because a tab needs it.
 */
import { largestGroup } from '../wire/signaling/largest-group.ts';
import type { KeeperRoom } from './keeper-room.ts';

type Openable = Pick<KeeperRoom, 'wake' | 'sleep' | 'close' | 'hasTabs' | 'isAwake' | 'isBackingOff' | 'silentMs'>;

interface Waiting {
  readonly opened: Promise<void>;
  settle(joining?: Promise<void>): void;
}

/** All in ms. */
const times = {
  /** A room that has been silent for this long has answered all its requests. */
  silence: 250,
  /** A busy room stays open for this long, unless its address has more than its share. */
  busy: 10_000,
  /** Between two looks for a place. */
  look: 100,
};

export class OpenRooms<Room extends Openable = Openable> {
  readonly #limit: number;
  readonly #displaced: () => void;
  /** In the order of their opening, with its time by `performance.now()`. */
  readonly #open = new Map<Room, number>();
  /** The longest waiting first. */
  readonly #waiting = new Map<Room, Waiting>();
  /** Of the client that has last caused each opening. */
  readonly #addresses = new WeakMap<Room, string>();
  #timer: ReturnType<typeof setTimeout> | undefined;

  /** `displaced`: a busy room had to sleep. */
  constructor(limit: number, displaced: () => void) {
    this.#limit = limit;
    this.#displaced = displaced;
  }

  get all(): Iterable<Room> {
    return this.#open.keys();
  }

  /** Whether the room has a place, waits for one, or sleeps with tabs. */
  isInUse(room: Room): boolean {
    return this.#open.has(room) || this.isWaiting(room) || room.hasTabs();
  }

  isWaiting(room: Room): boolean {
    return this.#waiting.has(room);
  }

  /** Opens the room. Returns what a tab must wait for, if anything. */
  wake(room: Room, address?: string): Promise<void> | undefined {
    if (this.#open.has(room)) return room.wake();
    if (address !== undefined) this.#addresses.set(room, address);
    if (this.#waiting.size === 0 && this.#takePlace(room)) return room.wake();
    return (this.#waiting.get(room) ?? this.#enqueue(room)).opened;
  }

  /** Runs once a second, for the rooms whose nodes have failed. */
  tick(): void {
    for (const room of this.#open.keys()) {
      if (room.isAwake) continue;
      if (!room.hasTabs()) void this.close(room);
      else if (!room.isBackingOff) void room.wake();
    }
  }

  /** The room's links stay. */
  sleep(room: Room): void {
    this.#open.delete(room);
    room.sleep();
  }

  /** The room's links end. Resolves when its files are closed. */
  close(room: Room): Promise<void> {
    this.#open.delete(room);
    this.#waiting.get(room)?.settle();
    this.#waiting.delete(room);
    return room.close();
  }

  #enqueue(room: Room): Waiting {
    let settle: Waiting['settle'] = () => undefined;
    const opened = new Promise<void>((resolve) => {
      settle = resolve;
    });
    const waiting = { opened, settle };
    this.#waiting.set(room, waiting);
    this.#lookLater();
    return waiting;
  }

  #lookLater(): void {
    this.#timer ??= setTimeout(() => {
      this.#timer = undefined;
      this.#openWaiting();
    }, times.look);
  }

  /** The addresses with the fewest open rooms go first. */
  #openWaiting(): void {
    const shareOf = this.#shares();
    for (const [room, { settle }] of [...this.#waiting].sort(([a], [b]) => shareOf(a) - shareOf(b))) {
      if (!this.#takePlace(room)) return this.#lookLater();
      this.#waiting.delete(room);
      settle(room.wake());
    }
  }

  /** For each room, the number of open ones with its address. */
  #shares(): (room: Room) => number {
    const counts = new Map<string | undefined, number>();
    const shareOf = (room: Room): number => counts.get(this.#addresses.get(room)) ?? 0;
    for (const room of this.#open.keys()) counts.set(this.#addresses.get(room), shareOf(room) + 1);
    return shareOf;
  }

  #takePlace(room: Room): boolean {
    if (this.#open.size >= this.#limit && !this.#freeSilent() && !this.#displaceFor(room)) return false;
    this.#open.set(room, performance.now());
    return true;
  }

  #freeSilent(): boolean {
    const rooms = [...this.#open.keys()].map((room) => ({ room, ms: room.silentMs ?? 0 }));
    const { room, ms } = rooms.reduce((a, b) => (b.ms > a.ms ? b : a));
    if (ms >= times.silence) this.sleep(room);
    return ms >= times.silence;
  }

  #displaceFor(wanted: Room): boolean {
    const largest = largestGroup([...this.#open.keys(), wanted], (room) => this.#addresses.get(room));
    const [room = wanted] = largest;
    const hasMore = !largest.includes(wanted) && largest.length > this.#shares()(wanted) + 1;
    if (!hasMore && performance.now() - (this.#open.get(room) ?? 0) < times.busy) return false;
    // This sleep costs a tab its link, so the room waits for its next turn.
    if (room.silentMs === undefined && room.hasTabs()) this.#enqueue(room);
    this.sleep(room);
    this.#displaced();
    return true;
  }
}
