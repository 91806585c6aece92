/**
 * The rooms for which this page waits. A component only gets `undefined` while its store opens, which names no room. These facts tell it
 * whether the store that comes is the one for which it has waited ([BIND-9]).
 */
import type { StoreOptions } from '../api/api.ts';

/** The rooms that were asked for together, as by the effects of one render. A moment is freed when no component waits since then. */
export interface Moment {
  readonly rooms: Set<string>;
  next?: Moment;
}

type HasClosed = { readonly closed: AbortSignal };

const waits = new Set<{ readonly room: string }>();
const listeners = new Set<() => void>();
/** By the signal `closed`, which a store shares with its handles and wrappers. */
const roomsOfStores = new WeakMap<AbortSignal, string>();
let latest: Moment = { rooms: new Set() };
let hasPassed = true;

export function roomKeyOf({ app = '', room, secret, signaling }: StoreOptions<unknown>): string {
  // The server makes no difference to a room with a secret ([ID-20]).
  return JSON.stringify([app, room, secret ?? signaling]);
}

export const noteRoomOf = ({ closed }: HasClosed, room: string): void => void roomsOfStores.set(closed, room);

/** Undefined for a stand-in, as in a test. */
export const roomOf = ({ closed }: HasClosed): string | undefined => roomsOfStores.get(closed);

export const awaitedRooms = (): string[] => [...waits].map(({ room }) => room);

export function thisMoment(): Moment {
  if (!hasPassed) return latest;
  hasPassed = false;
  latest.next = { rooms: new Set() };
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
  waits.add(wait);
  thisMoment().rooms.add(room);
  return () => void waits.delete(wait);
}

/** A component has changed to this room, which may be open or opening already. */
export function turnToRoom(room: string): void {
  hasPassed = true;
  thisMoment().rooms.add(room);
}

/** Calls the listener after each moment. Returns the function that ends this. */
export function onMoment(listener: () => void): () => void {
  listeners.add(listener);
  return () => void listeners.delete(listener);
}
