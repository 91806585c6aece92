/**
 * The interface from which a node serves the keys of one prefix to its watchers, so that the serving code (subscriptions.ts) need not know where
 * the keys are. A *feed* reads them from the node's disk (replica-feeds.ts), or from a watch that a member keeps for its visitors in a large room
 * (shared-feeds.ts).
 */
import type { Told } from '../message.ts';
import type { BucketRange, SourceSummary } from '../messages/prefix-messages.ts';
import type { KeyState, Version } from '../version/state.ts';
import type { Buckets } from './buckets.ts';

export interface Feed {
  readonly buckets: Pick<Buckets, 'checksum' | 'keysIn' | 'usedIn'>;
  /** False until the feed has loaded its keys. */
  readonly isReady: boolean;
  /** Set while a ready feed has only its summary and the keys that have changed, and no `buckets` ([WAKE-1]). */
  readonly unread?: UnreadKeys | undefined;
  state(key: string): KeyState<Told>;
  /** Calls `then` with those of these versions whose values are there, at once or in a later step. */
  read(key: string, versions: readonly Told[], then: (found: readonly Version[]) => void): void;
  /** `completeness` stays the same object until it changes. */
  summary(): SourceSummary;
  close(): void;
}

export interface UnreadKeys {
  /** The exact checksum of each range, if the summary has them all. */
  checksums(ranges: readonly BucketRange[]): number[] | undefined;
  /** The keys that have changed last. */
  logged(): string[];
  /** Calls `then` when `state` knows these keys. */
  load(keys: readonly string[], then: () => void): void;
  /** The listener hears when the feed has its buckets. */
  loadAll(): void;
}

export interface FeedListener {
  /**
   * These keys have changed. With none, only `isReady` or the summary may have. `held`: further keys that have changed, and that the
   * node only holds, or has fetched as a holder. The watchers get these from other sources.
   */
  changed(keys: readonly string[], held?: readonly string[]): void;
  /** The feed has ended at a limit. */
  overflowed(): void;
}

export interface Feeds {
  open(prefix: string, listener: FeedListener): Feed;
}
