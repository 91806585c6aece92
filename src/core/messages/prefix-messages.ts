/**
 * The messages of a prefix watch, by which a node follows all keys that begin with a prefix ([PREFIX-1]). Consistent hashing scatters these
 * keys over the ring, so the watcher subscribes at several nodes, its *sources*. A source pushes changes, and answers queries for checksums
 * and keys, by which the watcher finds the keys that it lacks. See prefix/prefix-watch.ts.
 */

import type { Seen } from '../dynamo/version/seen.ts';
import type { KeyState, Version, VersionMetadata } from '../dynamo/version/state.ts';
import type { Dot, Partition } from '../ids.ts';

/** `live`: the watcher has all keys of the prefix. `offline`: owners are out of reach, so it may lack some ([PREFIX-4]). */
export type PrefixStatus = 'loading' | 'live' | 'offline';

/** The buckets from `from` up to, but without, `to`. The ranges of a list are in order, and do not overlap. */
export type BucketRange = readonly [from: number, to: number];

/** The state of a key, with some, all or none of its values. */
export interface KeyedState extends KeyState<VersionMetadata & Partial<Pick<Version, 'value'>>> {
  readonly key: string;
}

/** A state in a push. `omitted`: further live versions, which the watcher is taken to have. `seen` leaves them out too ([PREFIX-15]). */
export interface PushedState extends KeyedState {
  readonly omitted?: Seen;
}

/** How complete the keys of a source are. */
export type Completeness =
  /** A replica. `ring`: the hash of its ring. `partial`: the partitions that it owns, and of which it may lack data. */
  | { readonly kind: 'replica'; readonly ring: string; readonly partial: readonly Partition[] }
  /** A gateway, with the status of the watch that it keeps for its visitors. */
  | { readonly kind: 'gateway'; readonly status: PrefixStatus };

export interface SourceSummary {
  /** The checksum of the keys in the partitions that the source owns. A gateway sums up all partitions. */
  readonly checksum: number;
  /** Set if the source holds the prefix: the checksum of all its keys ([HOLD-3]). */
  readonly held?: number;
  /** The exact checksum of the keys that the source holds, or else owns. Gateways leave it out. */
  readonly exact?: number;
  readonly completeness: Completeness;
}

/** `dots`: the versions that the watcher knows. `wanted`: those of them whose values it lacks. */
export type KeyQuestion = readonly [key: string, dots: readonly Dot[], wanted: readonly Dot[]];

export type PrefixQuery =
  | { readonly kind: 'checksums'; readonly ranges: readonly BucketRange[]; readonly exact?: true }
  /** The states of all keys in the ranges, also of deleted ones. `brief`: without values. */
  | { readonly kind: 'list'; readonly ranges: readonly BucketRange[]; readonly brief: boolean }
  /** `mayWait`: the values are long, and no client waits for them. The answer may then be `busy` ([NET-22]). */
  | { readonly kind: 'keys'; readonly keys: readonly KeyQuestion[]; readonly mayWait?: true };

/** In each of these messages, `id` is the watcher's id for the subscription. */
export type PrefixMessage =
  /** Begins or renews a subscription for `lease` ms; 0 ends it. `shared`: asks a gateway to watch for the sender. */
  | {
      readonly type: 'prefix-watch';
      readonly id: number;
      readonly prefix: string;
      readonly lease: number;
      readonly shared: boolean;
      /** Whether the sender holds the prefix. */
      readonly holds: boolean;
      /** The last 16 bits of a holder's exact checksums, for ranges of equal width. A new subscription begins with the keys that differ ([PREFIX-14]). */
      readonly checksums?: readonly number[];
    }
  /**
   * The keys that have changed, or the answer to a `prefix-watch`. The source sends the next one only when the watcher has confirmed this one.
   */
  | {
      readonly type: 'prefix-changed';
      readonly id: number;
      readonly seq: number;
      /** The `seq` from which on the source has sent every change. Left out while the source is still loading its keys. */
      readonly since?: number;
      readonly states: readonly PushedState[];
      /** Left out if further changes wait at the source. */
      readonly summary?: SourceSummary;
    }
  | { readonly type: 'prefix-confirm'; readonly id: number; readonly seq: number }
  /** The source has ended the subscription at one of its limits ([PREFIX-9]). */
  | { readonly type: 'prefix-refused'; readonly id: number }
  | { readonly type: 'prefix-fetch'; readonly id: number; readonly seq: number; readonly query: PrefixQuery }
  | {
      readonly type: 'prefix-fetched';
      readonly id: number;
      readonly seq: number;
      readonly checksums: readonly number[];
      readonly states: readonly KeyedState[];
      /** Where the answer ends: for `list` the first bucket that it leaves out, for `keys` the number of keys that it answers. */
      readonly next: number;
      /** With a list: the digest of the source's reaped set. */
      readonly reaped?: string;
      /** Set if values are left out since another message has brought them. A watcher that still lacks them asks again ([NET-18]). */
      readonly spares?: true;
      /** Set if the source answers nothing now. The watcher asks another source, or this one later. */
      readonly busy?: true;
    };

export const isPrefixMessage = (message: { readonly type: string }): message is PrefixMessage =>
  message.type.startsWith('prefix-');
