/**
 * Gives a watcher all keys with one prefix, and then each change, as a live list needs ([PREFIX-1]). Consistent hashing spreads these keys over
 * all partitions, so one owner usually has only some of them. The watch therefore subscribes at several *sources*: its own node and all peers
 * within reach. In a crowd (a large room), these peers are only the members, and for a visitor only its *home*, the member that watches on its
 * behalf. The watch merges their states into its *sink*: memory, or the replica of a node that holds (stores) the prefix.
 *
 *   subscribe ─► compare with the source, and fetch what differs ─► the source pushes each change
 *       └ each renewal brings the source's checksum; if that differs from the watcher's, they compare again
 *
 * The invariant: whatever was lost on the way, the sink ends with the merge of what the sources have on disk. A holder also sends
 * an owner what that owner lacks ([HOLD-3]). Another holder fetches that by its own watch.
 * Scenarios: sim/scenarios/prefix-watch.test.ts. docs/design/prefixes.md has the reasons.
 */

import type { Needs } from '../../capabilities/needs.ts';
import type { Watched } from '../../dynamo/version/origin.ts';
import { covers } from '../../dynamo/version/seen.ts';
import { type Dotted, type KeyState, lacks, merge, nothing, versionAt } from '../../dynamo/version/state.ts';
import type { NodeId } from '../../ids.ts';
import type { MessageOf, Told } from '../../message.ts';
import type { KeyedState, KeyQuestion, PrefixStatus, PushedState } from '../../messages/prefix-messages.ts';
import { differenceOf } from './buckets.ts';
import { Comparison, type Method } from './comparison.ts';
import { isComplete, lacksOwners, mayBeApart, missesNodes, staysComplete } from './coverage.ts';
import { openingChecksums } from './first-page.ts';
import type { Sink } from './sink.ts';
import { Source } from './source.ts';

type Env = Needs<'out' | 'calls' | 'placement' | 'reach' | 'crowd' | 'pacing' | 'rest' | 'storing' | 'group'>;

/** In ms. If a comparison has not removed a difference, as when a source is behind, the next one waits this long. */
const EXAMINE_AGAIN_MS = 60_000;

/** In ms. For this long, a source waits while its partitions are compared with another source. After that, it waits only for costly comparisons. */
const TURN_MS = 1000;

/** The most pages (messages of keys) from one source that may wait for the disk. Without a limit, a slow disk would let them pile up in memory. */
const UNSAVED_PAGES = 4;

/** A fetch of at most this many keys does not hold up anti-entropy: getting them twice costs little. */
const FEW_KEYS = 32;

export interface WatchOptions {
  readonly prefix: string;
  readonly sink: Sink;
  /** Whether the watch serves visitors. It then needs the deleted keys too, which they may still have. */
  readonly isShared: boolean;
  /**
   * Whether a client or a visitor uses the watch. If not, as for a hold without a view, the status is not worked out, and a visitor in a crowd does
   * not subscribe at all.
   */
  readonly isWanted: () => boolean;
  /** Whether the watch of a shorter prefix brings the keys for now, so that this one needs no subscriptions. */
  readonly rests?: () => boolean;
}

export class PrefixWatch {
  readonly prefix: string;
  status: PrefixStatus = 'loading';
  /** Whether the watch has compared with all its sources once, or has found that it lacks owners. */
  hasLoaded = false;
  readonly #env: Env;
  readonly #sink: Sink;
  readonly #options: WatchOptions;
  readonly #pause: () => void;
  readonly #sources = new Map<NodeId, Source>();
  /** The watch's own node answers within the step. So the watch pauses after each of those answers, to keep steps short ([OVR-5]). */
  #isPaused = false;
  /** The ring's number of partitions at the last update. If it changes, all comparisons begin again. */
  #partitions: number;
  /** Since when the watch has been unable to become complete. */
  #shortSince: number | undefined;

  /** `pause`: calls `resume` in a later step. */
  constructor(env: Env, options: WatchOptions, pause: () => void) {
    this.#env = env;
    this.#sink = options.sink;
    this.#options = options;
    this.#pause = pause;
    this.prefix = options.prefix;
    this.#partitions = env.ring.partitions;
  }

  get isLoading(): boolean {
    return !this.hasLoaded && this.#options.isWanted();
  }

  get isMeeting(): boolean {
    return this.#options.isWanted() && !this.hasSyncedSources;
  }

  /** Whether a hold is getting many keys from a source that it has just met. */
  get isFillingReplica(): boolean {
    const isFilling = ({ isSynced, isLate, comparison, query }: Source) =>
      !isSynced && !isLate && (comparison?.isCostly || (query?.kind === 'keys' && query.keys.length > FEW_KEYS));
    return this.#sink.kind === 'replica' && [...this.#sources.values()].some(isFilling);
  }

  resume(): void {
    this.#isPaused = false;
    this.update();
  }

  end(): void {
    for (const source of this.#sources.values()) source.end();
    this.#sources.clear();
    this.status = 'loading';
  }

  sourceOf(node: NodeId, id: number): Source | undefined {
    const source = this.#sources.get(node);
    return source?.id === id ? source : undefined;
  }

  /** Time has passed, nodes have come or gone, or the ring has changed. */
  update(): void {
    if (this.#options.rests?.()) return this.end();
    if (!this.#sink.isReady || (this.#env.crowd.isVisitor && !this.#options.isWanted())) return this.end();
    this.#chooseSources();
    for (const source of this.#sources.values()) {
      if (source.hasSlept) this.#withOpening(source).resume();
      source.tick();
    }
    this.#askSources();
    this.#judge();
  }

  #chooseSources(): void {
    const env = this.#env;
    const { self, ring } = env;
    const home = this.#options.isShared ? undefined : env.reach.home;
    const all = [...ring.members.keys(), ...(env.crowd.isOn ? [] : env.reach.linked())];
    const peers = all.filter((node) => !env.group.bringsKeysOf(node));
    const nodes = new Set([self, ...(home === undefined ? peers.filter((node) => env.reach.isUsable(node)) : [home])]);
    for (const node of env.group.inPlaceOfHub) nodes.add(node);
    for (const [node, source] of this.#sources) {
      if (nodes.has(node) && source.isHome === (node === home)) continue;
      source.end();
      this.#sources.delete(node);
      // The remaining holders may have fetched keys from that node which this watch has missed. Holders do not push fetched keys, so ask for their
      // checksums soon.
      for (const other of this.#sources.values()) if (other.isHolder) other.renewSoon();
    }
    for (const node of nodes) {
      if (!this.#sources.has(node)) this.#sources.set(node, this.#newSource(node, node === home));
    }
    if (this.#partitions !== ring.partitions) for (const source of this.#sources.values()) source.restart();
    this.#partitions = ring.partitions;
  }

  #newSource(node: NodeId, isHome: boolean): Source {
    return this.#withOpening(new Source(this.#env, this.#options, node, isHome));
  }

  /**
   * Lets the source subscribe with the sink's checksums, so that its first page has the keys that differ (first-page.ts). Only one peer at a time
   * gets them, since a second one would most likely send the same keys.
   */
  #withOpening(source: Source): Source {
    const isPeer = (each: Source): boolean => each.node !== this.#env.self && !each.isHome;
    const isFirst = ![...this.#sources.values()].some((other) => isPeer(other) && (other.opening || other.comparison));
    if (this.#sink.kind === 'replica' && isPeer(source) && isFirst)
      source.opening = openingChecksums(this.#sink.buckets);
    return source;
  }

  // Messages from the sources

  changed(source: Source, message: MessageOf<'prefix-changed'>): void {
    source.changed(message);
    const isFirstPage = message.seq === message.since;
    this.#hear(source, message.states, isFirstPage ? 'fetched' : 'pushed');
    if (isFirstPage) this.#awaitDisk(source, message.states);
    // Fetch the first page's long values before comparing. Once they are here, the checksums are most likely equal, and no search is needed.
    if (isFirstPage && source.questions.lacksValues && !source.query) this.#askForKeys(source);
    this.#goOn();
  }

  fetched(source: Source, message: MessageOf<'prefix-fetched'>): void {
    const sink = this.#sink;
    const query = source.answered(message);
    if (query === undefined) return;
    if (message.busy) return this.#goOn();
    if (sink.kind === 'memory' && query.kind === 'list' && source.examined?.isLasting)
      for (const state of message.states) sink.doubt(state.key, state);
    this.#hear(source, message.states, 'fetched');
    const theirs = new Map(message.states.map((state) => [state.key, state]));
    if (query.kind === 'keys') {
      const answered = message.spares ? [] : query.keys.slice(0, Math.max(1, message.next));
      for (const question of answered) this.#lookedUp(source, question, theirs.get(question[0]) ?? nothing);
    } else {
      // If this node has all records of the source's reaped set, the list alone shows which keys the source lacks. Otherwise the source may have
      // deleted such a key long ago, and `#listed` asks first ([PREFIX-11]).
      const saysAll = sink.kind === 'replica' && !source.isHome && sink.hasReaped(message.reaped);
      for (const key of source.comparison?.answered(query, message) ?? []) {
        if (saysAll) this.#refill(source, key, theirs.get(key) ?? nothing);
        else this.#listed(source, key, theirs.get(key) ?? nothing);
      }
    }
    this.#awaitDisk(source, message.states);
    if (source.node === this.#env.self) {
      this.#isPaused = true;
      this.#pause();
    }
    this.#goOn();
  }

  #hear({ questions }: Source, states: readonly PushedState[], way: Watched['way']): void {
    for (const { key, ...state } of states) if (key.startsWith(this.prefix)) questions.hear(key, state, way);
  }

  #awaitDisk(source: Source, states: readonly KeyedState[]): void {
    const write = this.#sink.kind === 'replica' ? this.#sink.uncommitted(states.map(({ key }) => key)) : undefined;
    if (write !== undefined) source.unsaved.add(write);
  }

  /**
   * The watcher may have a version that the source's list does not show. The source either lacks it, or has replaced it so long ago that only its
   * reaped set says so. So the watch asks about the key before it sends it to the source (a refill).
   */
  #listed(source: Source, key: string, theirs: KeyState<Told>): void {
    const { seen, live } = this.#sink.context(key);
    const isAhead = live.some(({ dot }) => !covers(theirs.seen, dot));
    if (!isAhead) return this.#refill(source, key, theirs);
    const replaced = theirs.live.map(({ dot }) => dot).filter((dot) => covers(seen, dot) && !versionAt(live, dot));
    source.questions.lookUp(key, replaced);
  }

  #lookedUp(source: Source, question: KeyQuestion, theirs: KeyState<Told>): void {
    // The source has lost the values. Forget the last comparison, so that the next renewal compares again in case the source has them by then.
    if (!source.questions.answered(question, theirs)) source.examined = undefined;
    this.#refill(source, question[0], theirs);
  }

  #refill(source: Source, key: string, theirs: KeyState<Told>): void {
    const sink = this.#sink;
    if (sink.kind !== 'replica' || (source.isHolder && !this.#env.leaves)) return;
    if (!this.#env.storing.mayRefill(source.node, key)) return;
    // A new owner copies this node's partitions in pages, which is far cheaper than a refill of each key ([AE-7]).
    const partition = this.#env.placement.partitionOf(key);
    if (this.#env.placement.owns(partition) && source.isFilling(partition)) return;
    const own = sink.context(key);
    // A home serves from a watch in memory, which keeps fewer deletions than a replica. So it counts as behind only if its live versions differ.
    const isLacking = source.isHome
      ? merge<Dotted>(theirs, own).live !== theirs.live
      : this.#env.placement.preferenceOf(key).primaries.includes(source.node) && lacks<Dotted>(theirs, own);
    if (isLacking) sink.refill(source.node, key, theirs);
  }

  awaitsWrite(write: number): boolean {
    for (const { unsaved } of this.#sources.values()) if (unsaved.has(write)) return true;
    return false;
  }

  /** A disk write of the sink has been committed or refused. */
  writeEnded(write: number): void {
    const waiting = [...this.#sources.values()].filter(({ unsaved }) => unsaved.delete(write));
    if (waiting.length > 0) this.#goOn();
  }

  /** The sink has lost something that the sources have told it. */
  compareAgain(): void {
    for (const source of this.#sources.values()) source.compareAgain();
  }

  compareWith(peer: NodeId): void {
    if (this.#sink.kind === 'replica') this.#sources.get(peer)?.compareAll();
  }

  // Queries to the sources

  #goOn(): void {
    this.#askSources();
    // The status of a live watch is worked out in `update`, and not after each message. A visitor's follows its home's, which any message may
    // change.
    if (this.status !== 'live' || this.#env.reach.home !== undefined) this.#judge();
  }

  get #isIdle(): boolean {
    return [...this.#sources.values()].every((source) => !source.isReady || !source.hasWork);
  }

  /**
   * Whether a source is about to bring keys, so that checking the checksums now would be pointless. A source that is slow to answer a small
   * comparison, as when its uplink is full, does not count, and so does not hold up the others ([PREFIX-13]).
   */
  get #expectsKeys(): boolean {
    const isSlow = ({ comparison, waitedMs }: Source) => comparison?.isCostly === false && waitedMs >= TURN_MS;
    return [...this.#sources.values()].some((source) => source.isReady && source.hasWork && !isSlow(source));
  }

  #askSources(): void {
    const sink = this.#sink;
    const keys = sink.kind === 'memory' ? sink.takeQuestions() : [];
    for (const source of this.#sources.values()) {
      for (const key of keys) source.questions.lookUp(key);
      // A comparison ends only when its keys are on disk. Until then the replica's checksums lack them, and the next source would send them again.
      if (source.comparison?.isOver && source.unsaved.size === 0) source.comparison = undefined;
    }
    for (const source of this.#sources.values()) this.#ask(source);
    if (this.#expectsKeys || (sink.kind === 'replica' && sink.isBoundToDiffer)) return;
    for (const source of this.#sources.values()) {
      if (source.needsCheck && source.isSynced && source.isCurrent && !source.hasWork) this.#check(source);
    }
  }

  #ask(source: Source): void {
    if (!source.isReady || source.unsaved.size >= UNSAVED_PAGES) return;
    if (source.node === this.#env.self && (this.#isPaused || source.query)) return;
    if (source.unsaved.size === 0 && !source.query) source.comparison ??= this.#nextComparison(source);
    const query = source.comparison?.next(source.queries);
    if (query) {
      source.ask(query);
      return this.#ask(source);
    }
    if (source.query) return;
    if (!source.questions.isEmpty && !source.isBusy) this.#askForKeys(source);
    if (source.hasWork) return;
    // This source may have brought versions that other sources lack or have deleted. So check the checksums of all sources again.
    if (!source.isSynced) for (const other of this.#sources.values()) other.needsCheck = true;
    source.isSynced = true;
  }

  /**
   * The source's next comparison, if one can begin. A partition is compared with one source at a time, so that only the first sends its values, and
   * the others are found equal. But each source may have edits of its own. So after `TURN_MS`, a source waits only for comparisons that are costly
   * or still being stored ([PREFIX-13]).
   */
  #nextComparison(source: Source): Comparison | undefined {
    const { buckets } = this.#sink;
    if (source.due.size > 0) {
      const method = this.#methodFor(source);
      if (method !== 'listing' && this.#differenceTo(source) === 0) source.due.clear();
      const { now } = this.#env;
      const isPatient = now - (source.waitsSince ?? now) < TURN_MS;
      const ahead = [...this.#sources.values()].filter(
        ({ isLate, comparison, unsaved }) => !isLate && (isPatient || comparison?.isCostly || unsaved.size > 0),
      );
      const taken = new Set(ahead.flatMap(({ comparison }) => comparison?.partitions ?? []));
      const free = [...source.due].filter((partition) => !taken.has(partition));
      for (const partition of free) source.due.delete(partition);
      source.waitsSince = source.due.size > 0 ? (source.waitsSince ?? now) : undefined;
      if (free.length > 0) return Comparison.ofCovered(buckets, free, this.#partitions, method);
    }
    const { foreign } = source;
    source.foreign = [];
    return foreign.length > 0 ? Comparison.ofForeign(buckets, foreign) : undefined;
  }

  #methodFor({ summary, isSynced }: Source): Method {
    const hasExact = summary?.exact !== undefined;
    if (this.#options.isShared && !isSynced) return hasExact ? 'exact' : 'listing';
    return this.#sink.kind === 'replica' && hasExact ? 'exact' : 'plain';
  }

  #askForKeys(source: Source): void {
    const { limits, self } = this.#env;
    const inTime = [...this.#sources.values()].filter(({ isLate, isReady }) => isReady && !isLate);
    // Wait while any source sends a long list with values. It may be a new owner, and bring the very values that a former owner has only named.
    const loadsMany = ({ query, comparison }: Source) => query?.kind === 'list' && !query.brief && comparison?.isCostly;
    if (source.node !== self && inTime.some(loadsMany)) return;
    const isFetched = (key: string): boolean => inTime.some(({ questions }) => questions.isFetching(key));
    const { keys, bytes } = source.questions.next(limits, isFetched);
    const patience = bytes > limits.frameBytes && !this.#options.isWanted() && { mayWait: true as const };
    if (keys.length > 0)
      source.ask({ kind: 'keys', keys, ...patience }, Math.min(bytes, limits.prefixPageBytes + limits.valueBytes));
  }

  /** The difference between the source's checksum and the sink's. Undefined if the source has sent none, or has summed it by another ring. */
  #differenceTo(source: Source): number | undefined {
    const { summary, covered, isHolder, node } = source;
    if (this.#sink.kind === 'replica' && node === this.#env.self) return 0;
    if (summary === undefined) return undefined;
    const { completeness } = summary;
    if (!isHolder && completeness.kind === 'replica' && completeness.ring !== this.#env.ring.hash) return undefined;
    const isExact = this.#methodFor(source) === 'exact';
    const theirs = (isExact ? summary.exact : summary.held) ?? summary.checksum;
    return differenceOf(theirs, this.#sink.buckets.checksum(covered, isExact));
  }

  #check(source: Source): void {
    const { now } = this.#env;
    const { examined } = source;
    const difference = this.#differenceTo(source);
    if (difference === undefined) return;
    source.needsCheck = false;
    const isLasting = difference === examined?.difference;
    if (difference === 0 || (isLasting && now - examined.at < EXAMINE_AGAIN_MS)) return;
    // The source would refuse the same refills again, and a full keeper would never fall asleep ([RETRY-5]).
    if (isLasting && this.#sink.kind === 'replica' && this.#sink.isRefusing(source.node)) return;
    source.examined = { difference, at: now, isLasting };
    source.compareAll();
    this.#ask(source);
  }

  // The status

  /** Whether the peer may have keys that this watch has yet to get. A crowd's visitor gets them by way of its home. */
  awaits(peer: NodeId): boolean {
    if (!this.#sink.isReady) return true;
    const source = this.#sources.get(this.#env.reach.home ?? peer);
    if (source === undefined) return false;
    return !source.isSynced || source.questions.lacksValues || (source.isHome && this.status !== 'live');
  }

  /** The subscription at the peer, if that holds the prefix. */
  atHolder(peer: NodeId): Source | undefined {
    const source = this.#sources.get(peer);
    return source?.isHolder ? source : undefined;
  }

  /** Whether the watch has compared with all sources that answer, and has nothing left to ask. */
  get hasCompared(): boolean {
    return this.#isIdle && this.hasSyncedSources;
  }

  /**
   * Whether the sink has all keys, as far as the nodes within reach can tell: a read quorum has sent them, or another holder has. A holder
   * without any key does not count, since it may never have loaded the prefix either.
   */
  get hasAllKeys(): boolean {
    const [env, sources] = [this.#env, this.#sources];
    if (!this.hasCompared) return false;
    const isCopy = ({ node, isSynced, summary }: Source) => node !== env.self && isSynced && (summary?.held ?? 0) !== 0;
    if (this.status === 'live' || [...sources.values()].some(isCopy)) return true;
    // The status of a watch without a client is not worked out.
    return !this.#options.isWanted() && !mayBeApart(env) && !lacksOwners(env, sources) && isComplete(env, sources);
  }

  get hasOwnKeys(): boolean {
    return this.#sources.get(this.#env.self)?.isSynced === true;
  }

  get hasSyncedSources(): boolean {
    return [...this.#sources.values()].every(({ isSynced, isSilent }) => isSynced || isSilent);
  }

  #judge(): void {
    if (!this.#options.isWanted()) {
      this.status = 'loading';
      this.#shortSince = undefined;
      return;
    }
    const env = this.#env;
    const sources = this.#sources;
    const { hasCompared } = this;
    const isCut = lacksOwners(env, sources);
    const isApart = mayBeApart(env);
    const staysLive = this.status === 'live' && !isCut && staysComplete(env, sources);
    const isLive = !isCut && !isApart && (staysLive || (hasCompared && isComplete(env, sources)));
    const isShort = !isLive && (isCut || isApart || (hasCompared && missesNodes(env, sources)));
    this.#shortSince = isShort ? (this.#shortSince ?? env.now) : undefined;
    // A tab that has just opened gets a moment to make its links. A watch that loses owners is offline at once.
    const hasWaited = env.now - (this.#shortSince ?? env.now) >= env.times.suspectAfter;
    if (isLive && this.#isIdle && this.#sink.kind === 'memory') this.#sink.completed();
    const isCatchingUp = this.status === 'loading' && !this.hasSyncedSources;
    if ((hasWaited && !isCatchingUp) || (isCut && this.status !== 'loading')) this.status = 'offline';
    else this.status = isLive || staysLive ? 'live' : 'loading';
    this.hasLoaded ||= hasWaited || this.status !== 'loading' || (hasCompared && !isShort);
  }
}
