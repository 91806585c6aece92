/**
 * The watcher's end of one subscription to a prefix, at a *source*: a node that sends it keys and changes. Messages get lost, and sources
 * restart. So this end renews the lease, repeats unanswered queries, and notices when it may have missed changes and has to compare again.
 * subscriptions.ts is the other end.
 *
 * The invariant: `isSynced` holds only if the watcher has compared its keys with the source's, and has got each change that the source has sent
 * since.
 */

import { backoff } from '../../basics/backoff.ts';
import type { Needs } from '../../capabilities/needs.ts';
import { partitionsOf } from '../../dynamo/ring/preference.ts';
import type { NodeId, Partition } from '../../ids.ts';
import type { MessageOf } from '../../message.ts';
import type { BucketRange, PrefixQuery, SourceSummary } from '../../messages/prefix-messages.ts';
import type { Comparison } from './comparison.ts';
import { shortened } from './first-page.ts';
import { KeyQuestions } from './key-questions.ts';
import { allBuckets, outside, ownedRanges } from './ranges.ts';
import type { Sink } from './sink.ts';

type Env = Needs<'out' | 'calls' | 'reach' | 'crowd' | 'pacing' | 'rest'>;

/** The length of a lease, in intervals between two renewals. So it outlasts one lost renewal. */
const LEASE_IN_PAUSES = 2.5;

interface Call {
  readonly message: MessageOf<'prefix-fetch'>;
  /** Of the values that the answer is known to bring. */
  readonly bytes: number;
  repeats: number;
  sentAt: number;
  isLate: boolean;
}

const ringOf = (summary: SourceSummary | undefined): string | undefined =>
  summary?.completeness.kind === 'replica' ? summary.completeness.ring : undefined;

export class Source {
  readonly node: NodeId;
  readonly id: number;
  /** Whether the source is this visitor's *home*: the member that watches on its behalf in a crowd, and so has the keys of all partitions. */
  readonly isHome: boolean;
  summary: SourceSummary | undefined;
  isSynced = false;
  /** Whether the source's checksum is to be compared with the watcher's, once the watch has nothing else to do. */
  needsCheck = false;
  /** The difference of the two checksums that last began a comparison. `isLasting`: the comparison before it had found the same difference. */
  examined: { readonly difference: number; readonly at: number; readonly isLasting: boolean } | undefined;
  /** `due`: the partitions still to compare. `foreign`: the buckets still to list, in which the source has only stray keys such as hints. */
  due = new Set<Partition>();
  foreign: readonly BucketRange[] = [];
  comparison: Comparison | undefined;
  /** Since when due partitions have waited for comparisons with other sources. */
  waitsSince: number | undefined;
  /** The checksums that go with the subscription, until the source has answered ([PREFIX-14]). */
  opening: readonly number[] | undefined;
  readonly questions: KeyQuestions;
  /** The disk writes under way that store the source's answers. */
  readonly unsaved = new Set<number>();
  readonly #env: Env;
  readonly #subscription: Pick<MessageOf<'prefix-watch'>, 'prefix' | 'shared' | 'holds'>;
  /** The `seq` from which on the source has sent every change. A new value means a new subscription. */
  #since: number | undefined;
  #seq = -1;
  /** The queries under way, the oldest first. There are several only while a long list is loaded. */
  #calls: Call[] = [];
  #renewedAt = Number.NEGATIVE_INFINITY;
  /** In ms, from the last renewal to the next one. */
  #pause = 0;
  #leaseMs = 0;
  /** The time of the oldest renewal that the source has not answered. */
  #unansweredSince: number | undefined;
  #wasHeard = false;
  /** Whether the source has more changes to send. It shows that by leaving the summary (its checksums) out of a page of changes. */
  #hasFurtherChanges = false;
  /** When this subscription began, or was last resumed. If a sleep of the keeper ends after that, it has to be resumed (`hasSlept`). */
  #sleptUntil: number;
  /**
   * Set from `resume` until the source's next page, if the source was synced. The keeper may have dropped the subscription in its sleep. The new
   * one is then compared, but the source goes on counting as synced.
   */
  #isResuming = false;
  #busyUntil = 0;

  constructor(env: Env, { prefix, sink }: { prefix: string; sink: Sink }, node: NodeId, isHome: boolean) {
    this.#env = env;
    this.#subscription = { prefix, shared: isHome, holds: sink.kind === 'replica' };
    this.questions = new KeyQuestions(sink, node);
    this.node = node;
    this.id = env.calls.nextId();
    this.isHome = isHome;
    this.#sleptUntil = env.now;
  }

  /** Whether the source answers no renewals. */
  get isSilent(): boolean {
    const { now, times } = this.#env;
    const dueAt = (this.#unansweredSince ?? now) + (this.#wasHeard ? times.watchLease : times.requestTimeout);
    return this.#env.pacing.isOverdue(this.node, { id: this.id, dueAt });
  }

  /** Whether the source takes queries. */
  get isReady(): boolean {
    return this.#since !== undefined && !this.isSilent;
  }

  /** Whether the source has answered the last renewal, and has no further changes to send. Its checksum is then recent. */
  get isCurrent(): boolean {
    return this.#unansweredSince === undefined && !this.#hasFurtherChanges;
  }

  /** Whether the source has just said that its uplink serves another peer ([NET-22]). */
  get isBusy(): boolean {
    return this.#env.now < this.#busyUntil;
  }

  /** The other calls wait behind this one, so only it can be late. */
  get #call(): Call | undefined {
    return this.#calls[0];
  }

  get queries(): PrefixQuery[] {
    return this.#calls.map(({ message }) => message.query);
  }

  /** The oldest query under way. */
  get query(): PrefixQuery | undefined {
    return this.#call?.message.query;
  }

  /** Whether its query was repeated. Other sources then do not wait for it. */
  get isLate(): boolean {
    return this.#call?.isLate === true || this.isSilent;
  }

  /** In ms: how long its query has been without an answer. */
  get waitedMs(): number {
    return this.#call ? this.#env.now - this.#call.sentAt : 0;
  }

  get hasWork(): boolean {
    return (
      this.#call !== undefined ||
      this.comparison !== undefined ||
      !this.questions.isEmpty ||
      this.due.size + this.foreign.length + this.unsaved.size > 0
    );
  }

  /** Whether the source holds the prefix, and so fetches by itself what it lacks. */
  get isHolder(): boolean {
    return this.summary?.held !== undefined;
  }

  /** Whether the source owns the partition, and has yet to get its keys from the other owners. */
  isFilling(partition: Partition): boolean {
    const completeness = this.summary?.completeness;
    return completeness?.kind === 'replica' && completeness.partial.includes(partition);
  }

  /** The buckets of which the source should have all keys. */
  get covered(): readonly BucketRange[] {
    return this.isHome || this.isHolder ? allBuckets : ownedRanges(this.#env.ring, this.node);
  }

  /** Schedules a comparison of all partitions that the source covers. */
  compareAll(): void {
    const { ring } = this.#env;
    this.due = new Set(this.isHome || this.isHolder ? ring.owners.keys() : partitionsOf(ring, this.node));
  }

  /** Schedules a comparison of all keys that the source has, including its hints and extras. */
  compareAgain(): void {
    this.examined = undefined;
    this.compareAll();
    this.foreign = outside(this.covered);
  }

  /** Begins anew: changes may have been missed. */
  restart(): void {
    this.isSynced = false;
    this.comparison = undefined;
    this.waitsSince = undefined;
    this.#calls = [];
    this.compareAgain();
  }

  /** The next tick asks for the source's checksum. */
  renewSoon(): void {
    this.#renewedAt = Math.min(this.#renewedAt, this.#env.now - this.#pause);
  }

  /** Asks for the source's checksum at once, even if the link is idle and renewals otherwise wait. */
  renewNow(): void {
    if (this.isCurrent) this.#renew();
  }

  /** Whether the keeper's sleep has ended, and with it perhaps the subscription. */
  get hasSlept(): boolean {
    const until = this.#env.rest.asleepUntil(this.node);
    return Number.isFinite(until) && until > this.#sleptUntil;
  }

  /**
   * Renews the subscription after the keeper's sleep. The source stays synced: no key changes during a sleep, so the watcher lacks at most the
   * changes that have just woken the keeper.
   */
  resume(): void {
    this.#sleptUntil = this.#env.now;
    this.#isResuming = this.isSynced;
    this.#seq = -1;
    this.#renew();
    // Those changes may still be on their way, so the checksums are compared only at the next renewal. If the keeper begins a new subscription,
    // that is compared in any case ([WAKE-3]).
    this.needsCheck = false;
  }

  /** Renews the lease, and repeats a query that has no answer. */
  tick(): void {
    const { now, times, out } = this.#env;
    const isEager = !this.#wasHeard && !this.isSilent;
    const isAsleep = this.#env.rest.isAsleep(this.node);
    // The lease has run out without a renewal, as when this tab was frozen. So the source has ended the subscription.
    if (now - this.#renewedAt >= this.#leaseMs && !isAsleep) this.#resubscribed(undefined);
    if (!this.#waitsForBeat && now - this.#renewedAt >= (isEager ? times.gossip : this.#pause)) this.#renew();
    const call = this.#call;
    if (call === undefined || this.isSilent) return;
    const dueAt = call.sentAt + backoff({ least: times.requestTimeout }, call.repeats);
    if (!this.#env.pacing.isOverdue(this.node, { id: this.id, dueAt, bytes: call.bytes })) return;
    call.repeats++;
    call.sentAt = now;
    call.isLate = true;
    out.send(this.node, call.message);
  }

  /**
   * Whether the renewal can wait for the next periodic exchange (beat) of an idle link ([NET-19]). It cannot if the lease lacks the extra time for
   * that, as when it was taken before this node knew the peer as the keeper.
   */
  get #waitsForBeat(): boolean {
    const { now, rest } = this.#env;
    if (!this.isSynced || !this.isCurrent || this.#leaseMs <= rest.extraLease(this.node)) return false;
    if (rest.awaitsLull(this.node, this.#renewedAt)) return true;
    return rest.defers(this.node) || (now < this.#renewedAt + this.#leaseMs / 2 && rest.mesh.skipsWatch(this.node));
  }

  #renew(): void {
    const { now, times, crowd, out, rest } = this.#env;
    // The pause grows with the number of the home's visitors, so that a larger crowd sends no more messages ([CROWD-7]).
    const atHome = Math.max(times.watchLease, crowd.linksOf(this.node) * times.gossip);
    this.#pause = this.isHome ? atHome : times.watchLease / 2;
    this.#leaseMs = Math.ceil(LEASE_IN_PAUSES * this.#pause + rest.extraLease(this.node));
    this.#renewedAt = now;
    this.#unansweredSince ??= now;
    this.needsCheck = true;
    const checksums = this.opening?.map(shortened);
    out.send(this.node, {
      type: 'prefix-watch',
      id: this.id,
      lease: this.#leaseMs,
      ...this.#subscription,
      ...(checksums && { checksums }),
    });
  }

  end(): void {
    if (this.#env.rest.isAsleep(this.node)) return;
    this.#env.out.send(this.node, {
      type: 'prefix-watch',
      id: this.id,
      prefix: '',
      lease: 0,
      shared: this.isHome,
      holds: false,
    });
  }

  /** Confirms a page of changes, and notes what it says of the source. */
  changed({ id, seq, since, summary }: MessageOf<'prefix-changed'>): void {
    this.#env.out.send(this.node, { type: 'prefix-confirm', id, seq });
    this.#heard();
    if (since !== this.#since) this.#resubscribed(since);
    else if (seq <= this.#seq) return;
    this.#seq = seq;
    this.isSynced ||= this.#isResuming;
    this.#isResuming &&= since === undefined;
    const wasHolder = this.isHolder;
    // A source that has just become an owner may lack what a holder has.
    if (summary && ringOf(summary) !== ringOf(this.summary)) this.needsCheck = true;
    this.summary = summary ?? this.summary;
    this.#hasFurtherChanges = since !== undefined && summary === undefined;
    if (this.isHolder !== wasHolder) this.compareAgain();
  }

  #resubscribed(since: number | undefined): void {
    this.#since = since;
    this.summary = undefined;
    this.restart();
  }

  #heard(): void {
    this.#wasHeard = true;
    this.opening = undefined;
    this.#unansweredSince = undefined;
  }

  /** `bytes`: of the values that the answer is known to bring. */
  ask(query: PrefixQuery, bytes = 0): void {
    const { calls, now, out } = this.#env;
    const message = { type: 'prefix-fetch', id: this.id, seq: calls.nextId(), query } as const;
    this.#calls.push({ message, bytes, repeats: 0, sentAt: now, isLate: false });
    out.send(this.node, message);
  }

  /** Ends the query that the message answers, and returns it. Undefined if the answer is late or doubled. */
  answered({ seq, busy }: MessageOf<'prefix-fetched'>): PrefixQuery | undefined {
    const at = this.#calls.findIndex(({ message }) => message.seq === seq);
    const call = this.#calls[at];
    if (call === undefined) return undefined;
    this.#calls.splice(at, 1);
    // Queries that were sent after this one have waited for its answer.
    if (!call.isLate) for (const later of this.#calls.slice(at)) later.sentAt = this.#env.now;
    this.#heard();
    if (busy) {
      this.#busyUntil = this.#env.now + this.#env.times.ping;
      this.questions.release();
    }
    return call.message.query;
  }
}
