/**
 * An edit or a presence state that waits for a store must reach only the room for which it was made, even if the component changes its room
 * meanwhile. So each *opening* (the result of `useStore`, or a `StoreController`) identifies its room before its store is open. This
 * file records the room of each opening, and compares rooms. The edit then waits in that room's shared store, not in its component.
 */
import type { Store } from '../api/api.ts';
import { ClosedError } from '../api/errors.ts';
import { isOpening, type StoreSource } from '../store/extensions/store-source.ts';

/** An edit that waits for the store of its room. Exactly one of its functions is called. */
export interface EarlyEdit {
  /** Whether the edit goes on waiting after the opening has failed, for as long as a component may call `retry`. */
  readonly awaitsRetry: boolean;
  start(store: Store<unknown>): void;
  refuse(error: ClosedError): void;
}

export interface NamedRoom {
  /** The names under which components ask for the room (`nameOf` in shared-store.ts). Replacing the room's secret adds a name. */
  readonly names: ReadonlySet<string>;
  /** Starts the edit as soon as the room's store is open. */
  take(edit: EarlyEdit): void;
}

/** The room of an opening that has no options or no secret yet. */
export const noRoom: NamedRoom = {
  names: /* @__PURE__ */ new Set(),
  take: (edit) =>
    edit.refuse(
      new ClosedError(
        'nothing was written: the component had no room, since the options or the secret of its store were undefined; repeat the edit once it has a room',
      ),
    ),
};

/** For an edit of a component that has passed `undefined`, which names no room. */
export const noStoreError = (): ClosedError =>
  new ClosedError(
    'nothing was written: the store is not open yet; wait until its state is ready, or pass the result of useStore or the StoreController in place of `store`',
  );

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

/** Undefined if the source is a store, `undefined`, or an opening that no hook or controller has made. */
export const roomNamedBy = (source: StoreSource<unknown>): NamedRoom | undefined =>
  isOpening(source) ? rooms.get(source.retry) : undefined;

export const isSameRoom = (one: NamedRoom | undefined, other: NamedRoom | undefined): boolean =>
  one === other || [...(one?.names ?? [])].some((name) => other?.names.has(name));
