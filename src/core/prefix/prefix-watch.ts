/**
 * One watch of a prefix ([PREFIX-1]). Its *sources* are its own node and all members within reach. A visitor in a crowd has only
 * its own node and its home.
 *
 *   subscribe ─► compare with the source, and fetch what differs ─► the source pushes each change
 *       └ each renewal brings the source's checksum; if that differs from the watcher's, they compare again
 *
 * The invariant: whatever was lost on the way, the watcher ends with the merge of what its sources have on disk.
 * Scenarios: sim/scenarios/prefix-watch.test.ts. docs/decisions/prefix-watch.md has the reasons.
 */
import type { KnownKey } from '../client-requests.ts';
import type { Environment } from '../environment.ts';
import { type Dot, type NodeId, sameDot } from '../ids.ts';
import type { MessageOf } from '../message.ts';
import type { KeyedState, KeyQuestion, PrefixStatus } from '../prefix-messages.ts';
import type { Replica } from '../replica/replica.ts';
import { covers } from '../version/seen.ts';
import { versionAt } from '../version/state.ts';
import { differenceOf } from './buckets.ts';
import { Comparison } from './comparison.ts';
import { isComplete, lacksOwners, mayBeApart, missesNodes, staysComplete } from './coverage.ts';
import { Source } from './source.ts';
import { ValueSearches } from './value-searches.ts';
import { WatchedKeys } from './watched-keys.ts';

/** In ms. If a comparison has not removed a difference, as when a source is behind, the next one waits so long. */
const EXAMINE_AGAIN_MS = 60_000;

interface Options {
  readonly prefix: string;
  readonly known: readonly KnownKey[];
  /** Whether the watch serves visitors. It then needs the deleted keys too, which their copies may still have. */
  readonly isShared: boolean;
  /** Calls `resume` in a later step. */
  readonly pause: () => void;
}

export class PrefixWatch {
  readonly prefix: string;
  readonly keys: WatchedKeys;
  status: PrefixStatus = 'loading';
  /** Whether the watch has compared with all its sources once, or has found that it is offline. */
  hasLoaded = false;
  readonly #env: Environment;
  readonly #replica: Pick<Replica, 'reaped'>;
  readonly #options: Omit<Options, 'known'>;
  readonly #sources = new Map<NodeId, Source>();
  readonly #searches = new ValueSearches(this.#sources);
  /** The keys that have changed since `takeChanged`. */
  readonly #changed = new Set<string>();
  /** By key, the client's last put, until a state that is shown has seen it. */
  readonly #ownPuts = new Map<string, Dot>();
  /** The keys of the client's copy that are not in `keys` yet. The watch subscribes after the last one. */
  readonly #toKnow: KnownKey[];
  /** Its own node answers within the step. So the watch pauses after each answer, to keep steps short ([OVR-1]). */
  #isPaused = false;
  /** The number of partitions by which the sources count. */
  #partitions: number;
  /** Since when the watch has been unable to become complete. */
  #shortSince: number | undefined;

  constructor(env: Environment, replica: Pick<Replica, 'reaped'>, { known, ...options }: Options) {
    this.#env = env;
    this.#replica = replica;
    this.#options = options;
    this.prefix = options.prefix;
    this.keys = new WatchedKeys(env.limits.writersMax);
    this.#toKnow = [...known];
    this.#partitions = env.ring.partitions;
  }

  /** Begins the watch, or goes on after a pause. */
  resume(): void {
    this.#isPaused = false;
    for (const [key, context] of this.#toKnow.splice(-this.#env.limits.prefixPageKeys)) this.keys.know(key, context);
    if (this.#toKnow.length > 0) this.#options.pause();
    else this.update();
  }

  end(): void {
    for (const source of this.#sources.values()) source.end();
  }

  takeChanged(): string[] {
    const changed = [...this.#changed];
    this.#changed.clear();
    if (!this.#options.isShared) for (const key of changed) this.keys.told(key);
    return changed;
  }

  sourceOf(node: NodeId, id: number): Source | undefined {
    const source = this.#sources.get(node);
    return source?.id === id ? source : undefined;
  }

  /** Time has passed, nodes have come or gone, or the ring has changed. */
  update(): void {
    if (this.#toKnow.length > 0) return;
    this.#chooseSources();
    for (const source of this.#sources.values()) source.tick();
    this.#searches.update();
    this.#askSources();
    this.#judge();
  }

  #chooseSources(): void {
    const env = this.#env;
    const { self, ring } = env;
    const home = this.#options.isShared ? undefined : env.home;
    const others = home === undefined ? [...ring.members.keys()].filter((node) => env.isUsable(node)) : [home];
    const nodes = new Set([self, ...others]);
    for (const [node, source] of this.#sources) {
      if (nodes.has(node) && source.isHome === (node === home)) continue;
      source.end();
      this.#sources.delete(node);
    }
    for (const node of nodes) {
      if (!this.#sources.has(node)) this.#sources.set(node, new Source(env, this.prefix, node, node === home));
    }
    if (this.#partitions !== ring.partitions) for (const source of this.#sources.values()) source.restart();
    this.#partitions = ring.partitions;
  }

  // What the watch hears

  changed(source: Source, message: MessageOf<'prefix-changed'>): void {
    source.changed(message);
    for (const state of message.states) this.#hear(state, source);
    this.#goOn();
  }

  fetched(source: Source, message: MessageOf<'prefix-fetched'>): void {
    const query = source.answered(message);
    if (query === undefined) return;
    if (query.kind === 'list' && source.examined?.isLasting)
      for (const state of message.states) this.keys.doubt(state.key, state);
    const withNews = new Set(message.states.flatMap((state) => (this.#hear(state, source) ? [state.key] : [])));
    if (query.kind === 'keys') {
      const named = new Map(message.states.map(({ key, live }) => [key, live]));
      for (const [key, , wanted] of query.keys.slice(0, Math.max(1, message.next))) {
        source.toAsk.delete(key);
        const missing = this.keys.missing(key);
        const namesMissing = missing.some(({ dot }) => versionAt(named.get(key) ?? [], dot));
        // A page may have room for only some values. If these have come otherwise since the question, the source may have the rest.
        const isOvertaken = wanted.some((asked) => !missing.some(({ dot }) => sameDot(dot, asked)));
        this.#searches.answered(key, source, { hasNews: withNews.has(key) || isOvertaken, namesMissing });
      }
    } else {
      for (const key of source.comparison?.answered(message) ?? []) source.toAsk.add(key);
      if (source.comparison?.query === undefined) source.comparison = undefined;
    }
    if (source.node === this.#env.self) {
      this.#isPaused = true;
      this.#options.pause();
    }
    this.#goOn();
  }

  /** A write of this node's client is on some node's disk. The watch shows it before the client gets its receipt ([PREFIX-8]). */
  wrote(state: KeyedState): void {
    for (const { dot } of state.live) this.#ownPuts.set(state.key, dot);
    // Without the copy's versions of the key, the state would lack them. The sources bring the write later.
    if (this.#toKnow.length > 0) return;
    if (this.#hear(state, undefined) && this.keys.versions(state.key).length === 0) this.#changed.add(state.key);
    if (this.keys.isIncomplete(state.key)) this.#goOn();
  }

  /** Returns whether the state had news. */
  #hear({ key, ...state }: KeyedState, from: Source | undefined): boolean {
    if (!key.startsWith(this.prefix)) return false;
    // A source may have been away for weeks, and not have the reaped set yet ([REAP-2]).
    const news = this.keys.hear(key, state, (merged) =>
      this.#replica.reaped.applyTo(key, merged, merged.live, this.#env.second),
    );
    if (news === 'incomplete') this.#searches.begin(key, from);
    else if (!this.keys.isIncomplete(key)) this.#searches.end(key);
    else if (from) this.#searches.heardFrom(key, from);
    // A visitor's copy may have a version that is deleted, and that this watch has never shown.
    if (news === 'shown' || (news === 'seen' && this.#options.isShared)) this.#changed.add(key);
    this.#followOwnPut(key);
    return news !== 'same';
  }

  /** The client knows its own version from the receipt. So it must hear that the version is gone, even if the watch has never shown it. */
  #followOwnPut(key: string): void {
    const dot = this.#ownPuts.get(key);
    if (dot === undefined || this.keys.isIncomplete(key)) return;
    const { seen, live } = this.keys.shown(key);
    if (!covers(seen, dot)) return;
    this.#ownPuts.delete(key);
    const hasAllValues = live.length === this.keys.versions(key).length;
    if (hasAllValues && versionAt(live, dot) === undefined) this.#changed.add(key);
  }

  // What the watch asks

  #goOn(): void {
    this.#askSources();
    // A watch that is live is judged when time passes or nodes go, and not after each change.
    if (this.status !== 'live' || this.#env.home !== undefined) this.#judge();
  }

  get #isIdle(): boolean {
    return [...this.#sources.values()].every((source) => !source.isReady || !source.hasWork);
  }

  #askSources(): void {
    for (const source of this.#sources.values()) this.#ask(source);
    if (this.#isIdle) this.#finishSearches();
    if (!this.#isIdle) return;
    for (const source of this.#sources.values()) {
      if (source.needsCheck && source.isSynced && source.isCurrent) this.#check(source);
    }
  }

  /** Asks the sources that have come since a search has failed. If none has the values, the key gets the states that they do have. */
  #finishSearches(): void {
    this.#searches.update();
    for (const key of this.#searches.failed().filter((each) => !this.keys.lacksOnlyKnown(each))) {
      this.keys.giveUp(key);
      this.#searches.giveUp(key);
      // If a source has these values later, its next renewal finds them.
      for (const source of this.#sources.values()) source.examined = undefined;
    }
    for (const source of this.#sources.values()) this.#ask(source);
  }

  #ask(source: Source): void {
    if (!source.isReady || source.query || (this.#isPaused && source.node === this.#env.self)) return;
    source.comparison ??= this.#nextComparison(source);
    const query = source.comparison?.query;
    if (query) source.ask(query);
    else if (source.toAsk.size > 0) this.#askForKeys(source);
    else if (!source.hasWork && !source.isSynced) {
      source.isSynced = true;
      // The source may have brought versions that others have deleted. Their checksums then differ.
      for (const other of this.#sources.values()) other.needsCheck = true;
    }
  }

  /** A partition is compared with one source at a time. So only the first one sends its values, and the others are found equal. */
  #nextComparison(source: Source): Comparison | undefined {
    if (source.due.size > 0) {
      const listsAll = this.#options.isShared && !source.isSynced;
      if (!listsAll && this.#differenceTo(source) === 0) source.due.clear();
      const inTime = [...this.#sources.values()].filter(({ isLate }) => !isLate);
      const taken = new Set(inTime.flatMap(({ comparison }) => comparison?.partitions ?? []));
      const free = [...source.due].filter((partition) => !taken.has(partition));
      for (const partition of free) source.due.delete(partition);
      if (free.length > 0) return Comparison.ofOwned(this.keys, free, this.#partitions, listsAll);
    }
    const { foreign } = source;
    source.foreign = [];
    return foreign.length > 0 ? Comparison.ofForeign(this.keys, foreign) : undefined;
  }

  #askForKeys(source: Source): void {
    const { limits, self } = this.#env;
    // Values that a former owner has named may be on their way from the new one.
    const isLoading = ({ query, isLate }: Source): boolean => query?.kind === 'list' && !query.brief && !isLate;
    if (source.node !== self && [...this.#sources.values()].some(isLoading)) return;
    const keys: KeyQuestion[] = [];
    let bytes = 0;
    for (const key of source.toAsk) {
      if (keys.length >= limits.prefixPageKeys || bytes >= limits.prefixPageBytes) break;
      const missing = this.keys.missing(key);
      keys.push([key, this.keys.versions(key).map(({ dot }) => dot), missing.map(({ dot }) => dot)]);
      bytes += missing.reduce((sum, { size = 0 }) => sum + size, 0);
    }
    source.ask({ kind: 'keys', keys }, Math.min(bytes, limits.prefixPageBytes + limits.valueBytes));
  }

  /** Undefined if the source has sent no checksum, or one of other partitions than this node expects. */
  #differenceTo({ summary, owned }: Source): number | undefined {
    const completeness = summary?.completeness;
    if (!summary || (completeness?.kind === 'replica' && completeness.ring !== this.#env.ring.hash)) return undefined;
    return differenceOf(summary.checksum, this.keys.buckets.checksum(owned));
  }

  #check(source: Source): void {
    const { now, out } = this.#env;
    const { examined } = source;
    const difference = this.#differenceTo(source);
    if (difference === undefined) return;
    source.needsCheck = false;
    const isLasting = difference === examined?.difference;
    if (difference === 0 || (isLasting && now - examined.at < EXAMINE_AGAIN_MS)) return;
    source.examined = { difference, at: now, isLasting };
    source.compareAll();
    out.mark('prefix-compared-again');
    this.#ask(source);
  }

  // The status

  #judge(): void {
    const env = this.#env;
    const sources = this.#sources;
    const hasCompared = this.#isIdle && [...sources.values()].every(({ isSynced, isSilent }) => isSynced || isSilent);
    const isCut = lacksOwners(env, sources);
    const isApart = mayBeApart(env);
    const staysLive = this.status === 'live' && !isCut && staysComplete(env, sources);
    const isLive = !isCut && !isApart && (staysLive || (hasCompared && isComplete(env, sources)));
    const isShort = !isLive && (isCut || isApart || (hasCompared && missesNodes(env, sources)));
    this.#shortSince = isShort ? (this.#shortSince ?? env.now) : undefined;
    // A tab that has just opened gets a moment to make its links. A watch that loses owners is offline at once.
    const hasWaited = env.now - (this.#shortSince ?? env.now) >= env.times.suspectAfter;
    if (isLive && this.#isIdle) this.#giveUpKnown();
    if (hasWaited || (isCut && this.status !== 'loading')) this.status = 'offline';
    else this.status = isLive || staysLive ? 'live' : 'loading';
    this.hasLoaded ||= this.status !== 'loading' || (hasCompared && !isShort);
  }

  /** A version of the client's copy that no source has holds up the key's changes only until the watch is live. */
  #giveUpKnown(): void {
    for (const key of this.#searches.failed().filter((each) => this.keys.lacksOnlyKnown(each))) {
      this.#searches.end(key);
      this.keys.showPart(key);
      this.#changed.add(key);
    }
  }
}
