/**
 * The keeper sleeps when its room is idle, and loading every entry at each wake would be slow and costly. This file lets it wake without
 * that ([WAKE-1]). Before it closes, the node saves a *summary* of the room: its Merkle roots, and the checksums of watched prefixes. After
 * the wake, the node reads only the keys that requests name, updates the summary with each commit, and answers anti-entropy from it. A log
 * names the keys that changed last.
 *
 *   opened with a summary ─► reads single keys ─ its log does not explain a difference, or work needs all keys ─► loads all entries
 *
 * The invariant: a summary replaces the work of hashing, and never a comparison. Tests: sim/histories/wake-stories.ts.
 */

import type { Opening } from '../../dynamo/capabilities/events.ts';
import type { Facts } from '../../dynamo/capabilities/facts.ts';
import type { EntryLoader } from '../../dynamo/replica/entry-loader.ts';
import type { Replica } from '../../dynamo/replica/replica.ts';
import { partitionsOf } from '../../dynamo/ring/preference.ts';
import type { Forgetting } from '../../forgetting/forgetting.ts';
import type { ReapedAntiEntropy } from '../../forgetting/reaped-anti-entropy.ts';
import { BREAK_MS } from '../../forgetting/uptime.ts';
import type { ReplicaFeeds } from '../../lists/prefix/replica-feeds.ts';
import type { Subscriptions } from '../../lists/prefix/subscriptions.ts';
import { type KeeperNote, validSummary } from '../../notes/keeper-note.ts';
import type { ChangeLog } from './change-log.ts';
import { ReplicaSummary } from './replica-summary.ts';

interface Parts {
  readonly env: Facts;
  readonly replica: Replica;
  readonly loader: EntryLoader;
  readonly log: ChangeLog;
  readonly forgetting: Forgetting;
  readonly reapedAntiEntropy: Pick<ReapedAntiEntropy, 'toStore' | 'resume'>;
  readonly feeds: ReplicaFeeds;
  readonly subscriptions: Subscriptions;
  readonly holds: { readonly count: number };
  readonly runs: { readonly hasEnded: boolean };
}

export class Waking {
  readonly #parts: Parts;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  /** The storage may have opened with a summary in place of its entries. The node loads them all anyway if it cannot use the summary. */
  loading(opening: Opening): void {
    const { more, isFirst, alive } = opening;
    const summary = more ? validSummary(opening) : undefined;
    if (summary === undefined) return;
    const { replica, loader, forgetting, reapedAntiEntropy, feeds, subscriptions } = this.#parts;
    loader.defer();
    this.#parts.log.resume(summary.log ?? []);
    if (!isFirst || summary.log === undefined || !this.#ownsAll(summary.roots.length)) return loader.loadAll();
    replica.summary = new ReplicaSummary(summary);
    forgetting.resume(summary, (alive?.missed ?? 0) >= BREAK_MS);
    reapedAntiEntropy.resume(summary);
    feeds.resume(summary.prefixes);
    subscriptions.resume(summary.subscriptions);
  }

  ringChanged(): void {
    const { replica, loader, feeds } = this.#parts;
    if (replica.summary === undefined || this.#ownsAll(replica.summary.roots.length)) return;
    replica.summary = undefined;
    loader.loadAll();
    feeds.reopened();
  }

  /**
   * The summary to save when the node closes. With unfinished work, such as hints or writes under way, there is none: the next wake then loads all
   * entries, and finds that work.
   */
  toStore(): Pick<KeeperNote, 'summary'> {
    const { env, replica, forgetting, reapedAntiEntropy, feeds, subscriptions, holds, runs } = this.#parts;
    if (!runs.hasEnded || !this.#ownsAll(env.ring.partitions)) return {};
    const oldest = forgetting.finishedUpTo;
    const isBusy = replica.isRefusing || [...replica.underWay()].length + replica.hints.size + holds.count > 0;
    if (oldest === undefined || isBusy) return {};
    const { epoch, size } = replica;
    const roots = env.ring.owners.map((_, partition) => replica.root(partition));
    return {
      summary: {
        epoch,
        size,
        roots,
        oldest,
        ...forgetting.toStore(),
        log: this.#parts.log.keys,
        ...reapedAntiEntropy.toStore(),
        prefixes: feeds.toStore(),
        subscriptions: subscriptions.toStore(),
      },
    };
  }

  /** Only a node that owns every partition can use a summary, since a summary does not say which keys the node would have to hand over. */
  #ownsAll(partitions: number): boolean {
    const { ring, self } = this.#parts.env;
    return ring.partitions === partitions && partitionsOf(ring, self).length === partitions;
  }
}
