/**
 * Pushes the changes of a prefix to the nodes that watch it here, without flooding a slow one ([PREFIX-7]). This is the *source's* end of a
 * prefix watch; source.ts is the watcher's. For each subscriber, the source notes which keys have changed, and sends their latest states in
 * pages. It sends the next page only when the last one is confirmed, so a slow subscriber skips states. It also answers the subscriber's queries
 * (queries.ts).
 *
 * The invariant: while a subscription keeps its `since`, each changed key is sent until the subscriber has confirmed it.
 * Scenarios: sim/scenarios/prefix-watch.test.ts.
 */

import type { Needs } from '../../capabilities/needs.ts';
import type { Replica } from '../../dynamo/replica/replica.ts';
import type { ReapedSet } from '../../forgetting/reaped-set.ts';
import type { NodeId } from '../../ids.ts';
import type { Message, MessageOf } from '../../message.ts';
import { SHORT_BYTES, statesIn } from '../../message-contents.ts';
import type { SourceSummary } from '../../messages/prefix-messages.ts';
import type { SavedSubscription } from '../../notes/keeper-note.ts';
import type { Uplink } from '../../pacing/uplink.ts';
import type { Handlers } from '../../step/handlers.ts';
import type { Feed, Feeds, UnreadKeys } from './feed.ts';
import { addDifferences, missedKeys } from './first-page.ts';
import { KnownStates } from './known-states.ts';
import { type Naming, Page, withoutKnown } from './page.ts';
import { answerQuery } from './queries.ts';
import { outside, ownedRanges } from './ranges.ts';

type Env = Needs<
  'out' | 'calls' | 'clocks' | 'placement' | 'reach' | 'pacing' | 'holds' | 'group' | 'rest' | 'storing'
>;

/** In ms. A feed without subscribers is kept for this long, since a tab that reloads soon asks for it again. */
const LINGER_MS = 60_000;

/** In ms, between two pages on a *lazy* link (pacing/mesh-rest.ts) whose keys another owner has most likely pushed already ([NET-23]). */
const LAZY_PAUSE_MS = 2500;

interface Topic {
  readonly prefix: string;
  /** Whether the feed, from which the keys are read (feed.ts), is a watch that this node keeps for its visitors instead of its replica. */
  readonly isShared: boolean;
  readonly feed: Feed;
  readonly subscribers: Set<Subscriber>;
  /** When it last had a subscriber. */
  usedAt: number;
}

interface Subscriber {
  readonly node: NodeId;
  readonly id: number;
  readonly topic: Topic;
  /** Whether it holds the prefix. */
  readonly holds: boolean;
  /** The checksums with which it has subscribed, until the first page has left ([PREFIX-14]). */
  checksums: readonly number[] | undefined;
  /** Undefined if it gets whole states: it is this node. */
  readonly known: KnownStates | undefined;
  /** The end of its lease. */
  until: number;
  /** The `seq` from which on every change is noted. Undefined while the feed is not ready. */
  since: number | undefined;
  /** Whether it has yet to confirm its first page, whose `seq` is `since`. */
  isBeginning: boolean;
  /** The sequence number of the last page. */
  seq: number;
  /** Whether the keeper has restored it after a sleep, and it has not renewed since. Its changes are noted, but not sent until then ([WAKE-3]). */
  isDormant: boolean;
  /** Its query that waits until a keeper that has just woken has loaded all keys. */
  query: MessageOf<'prefix-fetch'> | undefined;
  /** The keys that have changed and are not sent yet, the oldest first. */
  readonly changed: Set<string>;
  /** Whether these keys go as soon as they can. Otherwise other nodes bring them sooner, and they wait for the next tick ([PREFIX-12]). */
  isDue: boolean;
  pushedAt: number;
  /** Whether a renewal waits for its answer. */
  isAsking: boolean;
  /** The summary (this node's checksums and completeness) that was sent last. */
  told: SourceSummary | undefined;
  /** The page that is not confirmed yet. */
  unconfirmed: Unconfirmed | 'reading' | undefined;
}

/** An import by this node's client. Its puts bring the keys to their owners, so these keys need no push ([AE-11]). */
interface Import {
  isUnderWay(): boolean;
  /** Whether a put of the key has yet to leave. */
  brings(key: string): boolean;
}

interface Unconfirmed {
  readonly message: MessageOf<'prefix-changed'>;
  readonly bytes: number;
  sentAt: number;
}

/** Whether a subscriber has to hear of the summary at once. Its checksums can wait for the next renewal. */
const differs = (summary: SourceSummary, told: SourceSummary | undefined): boolean =>
  summary.completeness !== told?.completeness || (summary.held === undefined) !== (told.held === undefined);

/**
 * Leaves out the keys that the subscriber already has. Until it has confirmed its first page, none is left out: the keys then cause a second page,
 * whose checksums include them.
 */
function newsFor({ known, topic, isBeginning }: Subscriber, keys: readonly string[]): readonly string[] {
  return known && !isBeginning ? keys.filter((key) => !known.includes(key, topic.feed.state(key))) : keys;
}

/** Whether the feed can serve the subscriber. One that has sent checksums must wait until the feed has loaded its keys, to find the differences. */
const isReadyFor = ({ topic: { feed }, checksums }: Subscriber): boolean => feed.isReady && !(checksums && feed.unread);

export class Subscriptions {
  readonly #env: Env;
  readonly #replica: Pick<Replica<ReapedSet>, 'reaped'>;
  readonly #feeds: { readonly own: Feeds; readonly shared: Feeds };
  readonly #uplink: Uplink;
  readonly #import: Import;
  readonly #topics = new Set<Topic>();
  /** By node and id. */
  readonly #subscribers = new Map<NodeId, Map<number, Subscriber>>();

  constructor(
    env: Env,
    replica: Pick<Replica<ReapedSet>, 'reaped'>,
    feeds: { own: Feeds; shared: Feeds },
    uplink: Uplink,
    ownImport: Import,
  ) {
    this.#import = ownImport;
    this.#uplink = uplink;
    this.#env = env;
    this.#replica = replica;
    this.#feeds = feeds;
  }

  register(on: Handlers): void {
    on.messages.handle(['prefix-watch', 'prefix-confirm', 'prefix-fetch'], (message, from) =>
      this.receive(from, message),
    );
  }

  toStore(): SavedSubscription[] {
    const all = [...this.#topics].flatMap(({ isShared, subscribers }) => (isShared ? [] : [...subscribers]));
    return all.flatMap(({ node, id, topic: { prefix }, holds, known, since, seq, changed, unconfirmed, isDormant }) => {
      const isUpToDate = since !== undefined && changed.size === 0 && unconfirmed === undefined;
      return isUpToDate && known && !isDormant ? [{ node, id, prefix, holds, since, seq }] : [];
    });
  }

  /** No key has changed since `toStore`, so the subscriptions keep their `since`. */
  resume(saved: readonly SavedSubscription[]): void {
    const { now, times } = this.#env;
    for (const { node, since, seq, ...asked } of saved) {
      const subscriber = this.#begin(node, { ...asked, shared: false });
      if (subscriber?.topic.feed.isReady)
        Object.assign(subscriber, { since, seq, until: now + times.watchLease, isBeginning: false, isDormant: true });
    }
  }

  receive(from: NodeId, message: MessageOf<'prefix-watch' | 'prefix-confirm' | 'prefix-fetch'>): void {
    const subscriber = this.#subscribers.get(from)?.get(message.id);
    if (message.type === 'prefix-watch') return this.#watch(from, subscriber, message);
    // The watcher's next renewal begins the subscription again.
    if (subscriber === undefined) return;
    if (message.type === 'prefix-confirm') this.#confirmed(subscriber, message.seq);
    else this.#fetch(subscriber, message);
  }

  #watch(node: NodeId, known: Subscriber | undefined, message: MessageOf<'prefix-watch'>): void {
    const { id, lease, shared } = message;
    if (lease === 0) return known && this.#end(known);
    // Only a member watches on behalf of visitors. No answer is needed: the visitor will learn that this node has stopped being its gateway.
    if (shared && !this.#isMember) return;
    const subscriber = known ?? this.#begin(node, message);
    if (subscriber === undefined) return this.#env.out.send(node, { type: 'prefix-refused', id });
    subscriber.until = this.#env.now + lease;
    subscriber.isDormant = false;
    subscriber.isAsking = true;
    if (known || !subscriber.topic.feed.unread) this.#push(subscriber);
    else this.#beginFromLog(subscriber, subscriber.topic.feed.unread);
  }

  /** Reads only the keys that a new subscriber has most likely missed, for its first page ([WAKE-5]). */
  #beginFromLog(subscriber: Subscriber, unread: UnreadKeys): void {
    const missed = subscriber.checksums ? missedKeys(unread, subscriber.checksums) : [];
    if (missed === undefined) {
      unread.loadAll();
      return this.#push(subscriber);
    }
    unread.load(missed, () => {
      // All keys may have loaded meanwhile.
      if (subscriber.since !== undefined) return;
      subscriber.checksums = undefined;
      for (const key of missed) subscriber.changed.add(key);
      this.#push(subscriber);
    });
  }

  get #isMember(): boolean {
    return this.#env.ring.members.has(this.#env.self);
  }

  /** Undefined at a limit. */
  #begin(
    node: NodeId,
    { id, prefix, shared, holds, checksums }: Omit<MessageOf<'prefix-watch'>, 'type' | 'lease'>,
  ): Subscriber | undefined {
    const ofNode = this.#subscribers.get(node) ?? new Map<number, Subscriber>();
    const topic = ofNode.size < this.#env.limits.watches ? this.#topicOf(prefix, shared) : undefined;
    if (topic === undefined) return undefined;
    const subscriber: Subscriber = {
      node,
      id,
      topic,
      holds,
      checksums,
      known: node === this.#env.self ? undefined : new KnownStates(),
      until: 0,
      since: undefined,
      isBeginning: true,
      seq: 0,
      isDormant: false,
      query: undefined,
      changed: new Set(),
      isDue: false,
      pushedAt: 0,
      isAsking: false,
      told: undefined,
      unconfirmed: undefined,
    };
    topic.subscribers.add(subscriber);
    this.#subscribers.set(node, ofNode.set(id, subscriber));
    return subscriber;
  }

  #topicOf(prefix: string, isShared: boolean): Topic | undefined {
    const { limits, now } = this.#env;
    const topics = [...this.#topics].filter((topic) => topic.isShared === isShared);
    const known = topics.find((topic) => topic.prefix === prefix);
    if (known) return known;
    if (topics.length >= (isShared ? limits.sharedPrefixes : limits.servedPrefixes)) {
      const unused = topics.find(({ subscribers }) => subscribers.size === 0);
      if (unused === undefined) return undefined;
      this.#close(unused);
    }
    const subscribers = new Set<Subscriber>();
    const feed = (isShared ? this.#feeds.shared : this.#feeds.own).open(prefix, {
      changed: (keys, held = []) => {
        for (const subscriber of subscribers)
          this.#changed(subscriber, newsFor(subscriber, this.#toPush(subscriber, keys, held)));
      },
      overflowed: () => {
        for (const { node, id } of subscribers) this.#env.out.send(node, { type: 'prefix-refused', id });
        this.#close(topic);
      },
    });
    const topic: Topic = { prefix, isShared, feed, subscribers, usedAt: now };
    this.#topics.add(topic);
    return topic;
  }

  #close(topic: Topic): void {
    for (const subscriber of topic.subscribers) this.#end(subscriber);
    this.#topics.delete(topic);
    topic.feed.close();
  }

  #end(subscriber: Subscriber): void {
    const { node, id, topic } = subscriber;
    const ofNode = this.#subscribers.get(node);
    ofNode?.delete(id);
    if (ofNode?.size === 0) this.#subscribers.delete(node);
    topic.subscribers.delete(subscriber);
    topic.usedAt = this.#env.now;
  }

  /** The link to a peer has closed. */
  peerDown(node: NodeId): void {
    for (const subscriber of this.#subscribers.get(node)?.values() ?? []) this.#end(subscriber);
  }

  /** A holder has the states that it sends, so they are not pushed back to it ([PREFIX-15]). */
  heard(from: NodeId, message: Message): void {
    const inner = message.type === 'relay' && message.from === undefined ? message.message : message;
    if (inner.type !== 'refused' && statesIn(inner).length === 0) return;
    for (const subscriber of this.#subscribers.get(from)?.values() ?? []) {
      const { holds, topic, known } = subscriber;
      if (!holds || !known) continue;
      for (const state of statesIn(inner)) if (state.key.startsWith(topic.prefix)) known.add(state.key, state);
      // A holder whose disk has refused a `store` can show that change only if it gets a push ([HOLD-6]). A refusal does not name its key, so push
      // all keys that the holder was asked to store.
      if (inner.type === 'refused' && inner.why !== 'seen') this.#changed(subscriber, known.takeRefusable());
    }
  }

  /** A holder also has the states that this node asks it to store, for itself or as a relay. */
  sent(to: NodeId, message: Message): void {
    const inner = message.type === 'relay' && message.from !== undefined ? message.message : message;
    if (inner.type !== 'store' && inner.type !== 'round') return;
    for (const { holds, topic, known } of this.#subscribers.get(to)?.values() ?? [])
      for (const state of holds ? statesIn(inner) : [])
        if (state.key.startsWith(topic.prefix)) known?.addRefusable(state.key, state);
  }

  /** Whether a node watches exactly this prefix here, or has just done so. */
  isWatched(prefix: string): boolean {
    return [...this.#topics].some((topic) => topic.prefix === prefix);
  }

  /** Whether the peer holds a prefix that it watches here. */
  isHolder(node: NodeId): boolean {
    return [...(this.#subscribers.get(node)?.values() ?? [])].some(({ holds }) => holds);
  }

  /**
   * The changed keys to push to the subscriber. The `held` ones, which this node has only as a holder, are normally left out: if each holder pushed
   * each write, a write would cost a message for each pair of tabs ([HOLD-8]). A watcher that has missed the owners' pushes finds those keys by the
   * checksum. This node's own hold needs no push, since it shares the replica.
   */
  #toPush({ node, holds, topic }: Subscriber, keys: readonly string[], held: readonly string[]): readonly string[] {
    const isOwn = node === this.#env.self;
    if (isOwn && holds) return [];
    if (this.#env.group.inPlaceOfHub.includes(node)) return [...keys, ...held];
    // If this node holds only a part of the watched prefix, no checksum covers the keys.
    return isOwn || !this.#env.holds.covers(topic.prefix) ? [...keys, ...held] : keys;
  }

  #changed(subscriber: Subscriber, keys: readonly string[]): void {
    if (!subscriber.topic.feed.isReady && subscriber.since !== undefined) {
      // The feed loads its keys again. The subscriber has to compare all of them afterwards.
      subscriber.since = undefined;
      subscriber.changed.clear();
      subscriber.isDue = false;
      subscriber.isAsking = true;
    }
    if (subscriber.since !== undefined) for (const key of keys) subscriber.changed.add(key);
    subscriber.isDue ||= subscriber.changed.size > 0 && keys.some((key) => !this.#hasSoonerSource(subscriber, key));
    this.#push(subscriber);
    if (subscriber.query) this.#fetch(subscriber, subscriber.query);
  }

  /**
   * Whether the subscriber gets the change sooner by another way, so that this push can wait. A subscriber that owns the key gets the put at the
   * same time as this node. Any other gets a push from the first owner within reach.
   */
  #hasSoonerSource({ node, topic }: Subscriber, key: string): boolean {
    const env = this.#env;
    if (topic.isShared || node === env.self || env.group.inPlaceOfHub.includes(node)) return false;
    const owners = env.placement.preferenceOf(key).primaries.filter((owner) => env.reach.isUsable(owner));
    return owners.includes(env.self) && (owners.includes(node) || (owners[0] !== env.self && !env.group.isHub));
  }

  #confirmed(subscriber: Subscriber, seq: number): void {
    if (subscriber.unconfirmed === 'reading' || subscriber.unconfirmed?.message.seq !== seq) return;
    subscriber.unconfirmed = undefined;
    if (seq === subscriber.since) subscriber.isBeginning = false;
    // A returning holder may have sent its own edits since the first page, whose checksums lack them. Send the next page at once, or the holder
    // would compare twice.
    subscriber.isDue ||= subscriber.holds && seq === subscriber.since && subscriber.changed.size > 0;
    this.#push(subscriber);
  }

  /** Sends the next page, if the subscriber has something to hear and has confirmed the last one. `isBrief`: without values. */
  #push(subscriber: Subscriber, isBrief = false): void {
    const { id, topic, changed, known, unconfirmed } = subscriber;
    const { feed } = topic;
    const isReady = isReadyFor(subscriber);
    // Do not wait for the confirmation of a page that only said that the feed is loading. That would delay the first real page by a round trip.
    const isOutdated = typeof unconfirmed === 'object' && unconfirmed.message.since === undefined && isReady;
    if (subscriber.isDormant || (unconfirmed !== undefined && !isOutdated)) return;
    const summary = isReady ? feed.summary() : undefined;
    const isNews = summary !== undefined && (subscriber.since === undefined || differs(summary, subscriber.told));
    if (!subscriber.isDue && !subscriber.isAsking && !isNews) return;
    const seq = Math.max(this.#env.calls.nextId(), subscriber.seq + 1);
    subscriber.seq = seq;
    if (summary) subscriber.since ??= seq;
    const page = this.#firstPage(subscriber) ?? this.#newPage(subscriber);
    const awaitsImport = !isNews && this.#awaitsImport(subscriber);
    for (const key of changed) {
      if (page.isFull) break;
      changed.delete(key);
      if (awaitsImport && this.#import.brings(key) && this.#env.storing.isOwner(subscriber.node, key)) continue;
      if (isBrief) page.add(key, feed.state(key), []);
      else page.addShort(key, known?.of(key));
    }
    // Only the page that has the last waiting change carries the summary. Before that, the subscriber's checksums could not equal it.
    const last = changed.size === 0 && !awaitsImport && summary && { summary };
    const since = subscriber.since !== undefined && { since: subscriber.since };
    if (last) subscriber.told = summary;
    subscriber.isDue = changed.size > 0;
    subscriber.isAsking = false;
    subscriber.pushedAt = this.#env.now;
    subscriber.unconfirmed = 'reading';
    page.read((whole) => {
      if (!topic.subscribers.has(subscriber)) return;
      const states = known ? whole.map((state) => withoutKnown(state, known.of(state.key))) : whole;
      for (const state of whole) known?.add(state.key, state);
      const message = { type: 'prefix-changed', id, seq, states, ...since, ...last } as const;
      subscriber.unconfirmed = { message, bytes: page.bytes, sentAt: this.#env.now };
      this.#env.out.send(subscriber.node, message);
    });
  }

  #awaitsImport({ node, holds, topic }: Subscriber): boolean {
    const { self, holds: own } = this.#env;
    return holds && node !== self && this.#import.isUnderWay() && own.covers(topic.prefix);
  }

  #newPage(subscriber: Subscriber): Page {
    return new Page(subscriber.topic.feed, this.#env.limits, this.#namingFor(subscriber));
  }

  /**
   * A page with the keys in which a new subscriber differs ([PREFIX-14]). Undefined if they are too many, or if this node has only a part of the
   * prefix, so that its checksums would differ in any case.
   */
  #firstPage(subscriber: Subscriber): Page | undefined {
    const env = this.#env;
    const { checksums, topic } = subscriber;
    if (checksums === undefined || !isReadyFor(subscriber)) return undefined;
    subscriber.checksums = undefined;
    const hasAll = env.holds.covers(topic.prefix) || outside(ownedRanges(env.ring, env.self)).length === 0;
    const page = this.#newPage(subscriber);
    return hasAll && addDifferences(page, topic.feed, checksums) ? page : undefined;
  }

  /**
   * Which values a page leaves out. A holder also gets values by puts and repairs, so it is sent only short ones unasked, and none that has just
   * crossed the link in either direction.
   */
  #namingFor({ node, holds }: Subscriber): Naming {
    const { limits } = this.#env;
    const { carried } = this.#env.pacing;
    return {
      shortBytes: holds ? SHORT_BYTES : limits.answerBytes,
      omits: (key, version) => holds && carried.has(node, key, version),
    };
  }

  #fetch(subscriber: Subscriber, message: MessageOf<'prefix-fetch'>): void {
    const { unread } = subscriber.topic.feed;
    const { id, seq, query } = message;
    subscriber.query = undefined;
    if (unread === undefined) return this.#answer(subscriber, message);
    if (query.kind === 'keys') {
      const keys = query.keys.map(([key]) => key);
      return unread.load(keys, () => this.#answer(subscriber, message));
    }
    const checksums = query.kind === 'checksums' && query.exact && unread.checksums(query.ranges);
    if (checksums)
      return this.#env.out.send(subscriber.node, { type: 'prefix-fetched', id, seq, checksums, states: [], next: 0 });
    subscriber.query = message;
    unread.loadAll();
  }

  #answer(subscriber: Subscriber, { seq, query }: MessageOf<'prefix-fetch'>): void {
    const { limits, out } = this.#env;
    const { second } = this.#env.clocks;
    const { carried } = this.#env.pacing;
    const { node, id, topic, holds } = subscriber;
    const { feed } = topic;
    if (!feed.isReady) return;
    const mayWait = query.kind === 'keys' && query.mayWait;
    if (mayWait && !this.#uplink.isFreeFor(node))
      return out.send(node, { type: 'prefix-fetched', id, seq, checksums: [], states: [], next: 0, busy: true });
    const freeUplink = mayWait ? this.#uplink.begin(node) : undefined;
    let hasOmitted = false;
    const omits: Naming['omits'] = (key, version) => {
      const isOmitted = holds && carried.omit(node, key, version);
      hasOmitted ||= isOmitted;
      return isOmitted;
    };
    const naming = { ...this.#namingFor(subscriber), ...(query.kind === 'keys' && { omits }) };
    answerQuery({ feed, limits, replica: this.#replica, second, naming }, query, (answer) => {
      freeUplink?.();
      const message = { type: 'prefix-fetched', id, seq, ...answer } as const;
      if (hasOmitted) out.sendBehind(node, { ...message, spares: true });
      else out.send(node, message);
    });
  }

  /** Sends the keys that have waited. */
  flush(): void {
    for (const { subscribers } of this.#topics) for (const subscriber of subscribers) this.#flush(subscriber);
  }

  #flush(subscriber: Subscriber, isBrief = false): void {
    subscriber.isDue = subscriber.changed.size > 0;
    if (subscriber.isDue) this.#push(subscriber, isBrief);
  }

  /**
   * Sends the keys that have waited in case another node's push was lost. On a lazy link, the page has no values, and the subscriber asks for those
   * that the first owner has not brought.
   */
  #backUp(subscriber: Subscriber): void {
    const { now, rest } = this.#env;
    if (subscriber.isDue || !rest.mesh.isLazy(subscriber.node)) this.#flush(subscriber);
    else if (now >= subscriber.pushedAt + LAZY_PAUSE_MS) this.#flush(subscriber, true);
  }

  /** Ends leases that are over, repeats pages that are not confirmed, and sends the keys that have waited. */
  tick(): void {
    const { now } = this.#env;
    for (const topic of this.#topics) {
      for (const subscriber of topic.subscribers) {
        if (subscriber.until <= now) this.#end(subscriber);
        else this.#repeat(subscriber);
      }
      const isUnused = topic.subscribers.size === 0 && now - topic.usedAt >= LINGER_MS;
      if (isUnused || (topic.isShared && !this.#isMember)) this.#close(topic);
    }
    for (const { subscribers } of this.#topics) for (const subscriber of subscribers) this.#backUp(subscriber);
  }

  #repeat({ node, id, unconfirmed }: Subscriber): void {
    const { now, times, out } = this.#env;
    if (typeof unconfirmed !== 'object') return;
    const { sentAt, bytes } = unconfirmed;
    if (!this.#env.pacing.isOverdue(node, { id, dueAt: sentAt + times.requestTimeout, bytes, isAck: true })) return;
    unconfirmed.sentAt = now;
    out.send(node, unconfirmed.message);
  }
}
