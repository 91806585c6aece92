/**
 * An edit or a presence state that waits for a store must reach only the room for which it was made, even if the component changes its room
 * meanwhile ([BIND-11]). So each *opening* (the result of `useStore`, or a `StoreController`) identifies its room before its store is open. This
 * file records the room of each opening, and compares rooms.
 */
import { isOpening, type StoreSource } from '../store/extensions/store-source.ts';

/** The names under which components ask for one room (`nameOf` in shared-store.ts). Replacing the room's secret adds a name. */
export type NamedRoom = ReadonlySet<string>;

/** The room of an opening that has no options or no secret yet ([BIND-12]). */
export const noRoom: NamedRoom = /* @__PURE__ */ new Set();

/**
 * The room of each opening, keyed by its `retry` function, which copies of the opening share. The names contain the secret, so they are not
 * exposed as a field.
 */
const rooms = /* @__PURE__ */ new WeakMap<() => void, NamedRoom>();

/** Records that each opening with this `retry` function is for this room. Returns `retry`. */
export function naming(room: NamedRoom, retry: () => void): () => void {
  rooms.set(retry, room);
  return retry;
}

/** Undefined if the source is a store, `undefined`, or a test double of an opening. */
export const roomNamedBy = (source: StoreSource<unknown>): NamedRoom | undefined =>
  isOpening(source) ? rooms.get(source.retry) : undefined;

export const isSameRoom = (one: NamedRoom | undefined, other: NamedRoom | undefined): boolean =>
  one === other || [...(one ?? [])].some((name) => other?.has(name));
