/**
 * The interface from which a node serves the keys of one prefix to its watchers, so that the serving code (subscriptions.ts) need not know where
 * the keys are. A *feed* reads them from the node's disk (replica-feeds.ts), or from a watch that a member keeps for its visitors in a large room
 * (shared-feeds.ts).
 */

import type { KeyState, Version } from '../../dynamo/version/state.ts';
import type { Told } from '../../message.ts';
import type { BucketRange, SourceSummary } from '../../messages/prefix-messages.ts';
import type { Buckets } from './buckets.ts';

export interface Feed {
  readonly buckets: Pick<Buckets, 'checksum' | 'keysIn' | 'usedIn'>;
  /** False until the feed has loaded its keys. */
  readonly isReady: boolean;
  /**
   * Set in a keeper that has woken and not yet loaded its keys. The feed then has only its saved checksums and the keys that have changed, and
   * `buckets` cannot be used ([WAKE-1]).
   */
  readonly unread?: UnreadKeys | undefined;
  state(key: string): KeyState<Told>;
  /** Calls `then` with those of these versions whose values are there, at once or in a later step. */
  read(key: string, versions: readonly Told[], then: (found: readonly Version[]) => void): void;
  /** The feed's checksums, and how complete its keys are. `completeness` stays the same object until it changes, so callers compare by identity. */
  summary(): SourceSummary;
  close(): void;
}

export interface UnreadKeys {
  /** The exact checksum of each range, if the summary has them all. */
  checksums(ranges: readonly BucketRange[]): number[] | undefined;
  /** The keys in the keeper's log of recent changes. */
  logged(): string[];
  /** Calls `then` when `state` knows these keys. */
  load(keys: readonly string[], then: () => void): void;
  /** Loads all keys. The feed's listener is called when `buckets` is filled. */
  loadAll(): void;
}

export interface FeedListener {
  /**
   * `keys` have changed, and are to be pushed to watchers. `held` have changed too, but this node only holds them or has fetched them as a holder,
   * so watchers get them from other sources. If both are empty, only `isReady` or the summary may have changed.
   */
  changed(keys: readonly string[], held?: readonly string[]): void;
  /** The feed has ended at a limit. */
  overflowed(): void;
}

export interface Feeds {
  open(prefix: string, listener: FeedListener): Feed;
}
