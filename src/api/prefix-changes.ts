/** The options and the results of `watchPrefix`. */
import type { DecodeError } from './errors.ts';
import type { Context, RequestOptions } from './request-options.ts';

/** The options of `watchPrefix`. */
export interface WatchPrefixOptions extends RequestOptions {
  /**
   * The keys of a local copy, each with the context that came with it. Only keys that differ from these are yielded, also those that
   * were deleted meanwhile ([PREFIX-5]). No node stores them, so they bring nothing back.
   */
  known?: Iterable<readonly [key: string, context: Context]>;
  /**
   * Holds the prefix, as `holdPrefix` does, and follows this node's replica of it. The first result has all keys that the node has on
   * disk, without waiting for other tabs ([HOLD-2]). It takes the place of `known`.
   */
  hold?: boolean;
  /**
   * With `hold`: a shorter prefix that the node holds in place of the watched one. All watches within it share its messages, so
   * hundreds of them cost as much as one ([HOLD-11]).
   */
  within?: string;
}

/** The latest state of one key. A key without `values` and without an `error` is deleted. */
export interface KeyChange<T> {
  /** The values, one for each version. Several values were written without knowledge of each other: merge them. */
  values: T[];
  /** The name of each value's version. */
  dots: string[];
  /** Names the versions that the watch has seen. Pass it to `put` to replace them. */
  context: Context;
  /** Set if the codec has refused a value, or if one does not decrypt. `values` has the others, and `context` covers all. */
  error?: DecodeError;
}

/** One result of `watchPrefix`. */
export interface PrefixChanges<T> {
  /** The keys that have changed since the last result. It is empty if only `status` has changed. */
  changes: Map<string, KeyChange<T>>;
  /**
   * 'live': the keys yielded so far, together with `known`, are all keys of the prefix ([PREFIX-4]). 'offline': owners are out of
   * reach, so keys or changes may be missing. 'loading': the watch is still catching up.
   */
  status: 'loading' | 'live' | 'offline';
}
