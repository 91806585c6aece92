/**
 * A component's wait for a store that it cannot name yet ([BIND-9]). The invariant: a store is the awaited one only if its room was
 * opening when the wait began, and the page has not changed to that room from another one since.
 */
import { awaitedRooms, roomOf, thisMoment } from '../store/awaited-rooms.ts';

export class StoreWait {
  readonly #began = thisMoment();
  readonly #opening = awaitedRooms();
  /** The rooms that were open while the component still had no store. */
  readonly #excluded = new Set<string>();
  readonly #hadStore: boolean;

  /** `hadStore`: if no room is opening, such a component is between two rooms, as after a logout. */
  constructor(hadStore: boolean) {
    this.#hadStore = hadStore;
  }

  isFor(store: { readonly closed: AbortSignal }): boolean {
    return this.#isForRoom(roomOf(store) ?? '');
  }

  /** Whether the page has asked for another room since, to which further edits may belong. */
  get isOutdated(): boolean {
    return this.#rooms().later.some((room) => !this.#isForRoom(room));
  }

  /** The component still has no store. So if several rooms were opening, it waits for one of those that still are. */
  narrow(): void {
    const { expected } = this.#rooms();
    const opening = awaitedRooms();
    if (!expected.some((room) => opening.includes(room))) return;
    for (const room of expected) if (!opening.includes(room)) this.#excluded.add(room);
  }

  #isForRoom(room: string): boolean {
    const { expected, later } = this.#rooms();
    if (expected.length === 0) return !this.#hadStore;
    const isOnlyRoom = [...expected, ...later].every((each) => each === room);
    return isOnlyRoom || (expected.includes(room) && !later.includes(room) && !this.#excluded.has(room));
  }

  /** A component that comes before any opening expects the first one. */
  #rooms(): { expected: string[]; later: string[] } {
    const expected = [...this.#opening, ...this.#began.rooms];
    const later: string[] = [];
    for (let moment = this.#began.next; moment !== undefined; moment = moment.next)
      (expected.length > 0 || this.#hadStore ? later : expected).push(...moment.rooms);
    return { expected, later };
  }
}
