/** The room of an opening, which is known before its store is open ([BIND-11]). */
import { isOpening, type StoreSource } from '../store/extensions/store-source.ts';

/** The names by which a room is asked for: a replaced secret adds one. */
export type NamedRoom = ReadonlySet<string>;

/** The room of an opening that has no options or no secret yet ([BIND-12]). */
export const noRoom: NamedRoom = /* @__PURE__ */ new Set();

/** By the function `retry`, which an opening shares with its copies. The names have the secret, so they are no field. */
const rooms = /* @__PURE__ */ new WeakMap<() => void, NamedRoom>();

/** Returns `retry`. Each opening with that function names this room. */
export function naming(room: NamedRoom, retry: () => void): () => void {
  rooms.set(retry, room);
  return retry;
}

/** Undefined if the source is a store, `undefined`, or a test double of an opening. */
export const roomNamedBy = (source: StoreSource<unknown>): NamedRoom | undefined =>
  isOpening(source) ? rooms.get(source.retry) : undefined;

export const isSameRoom = (one: NamedRoom | undefined, other: NamedRoom | undefined): boolean =>
  one === other || [...(one ?? [])].some((name) => other?.has(name));
