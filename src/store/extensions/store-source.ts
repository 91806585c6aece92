/** A hook or a controller takes either a store or an opening, which also names the room. */

/** The result of `useStore`, or a `StoreController`. */
export interface StoreOpening<S> {
  readonly store: S | undefined;
  readonly retry: () => void;
}

/** The result of `useStore` or a `StoreController`; or a store, which is undefined while it opens. */
export type StoreSource<S> = S | StoreOpening<S> | undefined;

/** A wrapper of a store may have members with the names of an opening. */
export function isOpening<S>(source: StoreSource<S>): source is StoreOpening<S> {
  const members: { retry?: unknown; get?: unknown } = Object(source);
  return typeof members.retry === 'function' && members.get === undefined;
}

export const storeOf = <S>(source: StoreSource<S>): S | undefined => (isOpening(source) ? source.store : source);
