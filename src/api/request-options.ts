/** Options and results of requests, beside versions and receipts: for many keys, for all keys, and for copies of keys. */
import type { NodeId } from '../core/ids.ts';

/**
 * Names the versions of a key that a reader has seen, as an opaque string that can be stored and sent. A put with a context replaces
 * exactly these versions. A put without one adds a version.
 */
export type Context = string;

/** The options of all requests. */
export interface RequestOptions {
  /** Aborts the request. */
  signal?: AbortSignal;
}

/** An entry of `putMany`, as a `Map` has them. The context is that of an earlier get. */
export type PutEntry<T> = readonly [key: string, value: T, context?: Context];

/**
 * The outcome of one entry of `putMany` or `getMany`. `index` counts the entries from 0, and `key` is the key as it was given, even if it
 * is not valid.
 */
export type KeyOutcome<R> = { index: number; key: unknown } & PromiseSettledResult<R>;

/**
 * A call that writes many keys, and begins when it is awaited or looped over. A loop gets each outcome as it comes. `await`
 * resolves with all outcomes. If entries fail, it rejects after the last entry with an AggregateError, whose `errors` has their reasons.
 */
export interface Batch<Outcome>
  extends AsyncIterable<Outcome>,
    Pick<Promise<Outcome[]>, 'then' | 'catch' | 'finally'> {}

/** The options of `keys`. */
export interface KeysOptions extends RequestOptions {
  /** Lists only keys that begin with this text. */
  prefix?: string;
  /** Whether to list deleted keys as well, as long as nodes remember the deletion ([DEL-2]); default false. */
  deleted?: boolean;
}

/** The result of `keys`: iterate it for the keys. */
export interface KeyListing extends AsyncIterable<string> {
  /** The number of keys. It is an estimate until the last key has come. */
  readonly total: number;
  /**
   * The nodes that could not be asked. They may have writes that no other node has seen yet. If it is empty after the last key,
   * the list is complete ([KEY-6]). A node that knows too little of its room to name them names itself.
   */
  readonly unreached: NodeId[];
  /**
   * The share of the ring for which an owner with its data has answered, from 0 to 1 ([KEY-7]). Below 1, the keys of the rest are
   * most likely missing. At 1, at most the writes that only the `unreached` nodes have are missing.
   */
  readonly coverage: number;
}

/** A copy of a key for `putCopy`. The result of `getCopy` is one. */
export interface KeyCopy {
  values: Uint8Array[];
  context: Context;
}
