/**
 * This node's prefix watches: one for each watcher of its store, and one for each prefix that its visitors watch ([PREFIX-7]).
 * Each watcher has a watch of its own, since each has its own copy. The invariant: a copy's keys reach no other watcher.
 * Scenarios: sim/scenarios/prefix-watch.test.ts.
 */
import type { ClientRequest, PrefixRefusal } from '../client-requests.ts';
import type { Environment } from '../environment.ts';
import type { NodeId } from '../ids.ts';
import type { MessageOf } from '../message.ts';
import type { Completeness, KeyedState, PrefixStatus } from '../prefix-messages.ts';
import type { Replica } from '../replica/replica.ts';
import { versionAt } from '../version/state.ts';
import type { Feed, FeedListener, Feeds } from './feed.ts';
import { PrefixWatch } from './prefix-watch.ts';
import { allBuckets } from './ranges.ts';

/** The one that a watch reports to. */
interface Audience {
  /** The id of the client's request. Undefined for visitors. */
  readonly client: number | undefined;
  /** The watch has these changes, or another status. */
  changed(keys: readonly string[]): void;
  refused(why: PrefixRefusal): void;
}

interface Entry {
  readonly watch: PrefixWatch;
  readonly audience: Audience;
  /** What the audience was told last. */
  status: PrefixStatus;
  hasLoaded: boolean;
}

export class PrefixWatches implements Feeds {
  readonly #env: Environment;
  readonly #replica: Pick<Replica, 'reaped'>;
  readonly #entries = new Set<Entry>();
  /** The watches that go on with the timer. */
  readonly #paused = new Set<Entry>();

  constructor(env: Environment, replica: Pick<Replica, 'reaped'>) {
    this.#env = env;
    this.#replica = replica;
  }

  watch(client: number, { prefix, known }: Extract<ClientRequest, { kind: 'watch-prefix' }>): void {
    const { out, limits } = this.#env;
    const refused = (why: PrefixRefusal): void => out.reply(client, { kind: 'prefix-refused', why });
    if (this.#ofRole(false).length >= limits.prefixWatches) return refused('watches');
    const changed = (keys: readonly string[]): void => {
      const { watch } = entry;
      const changes = keys.map((key) => [key, watch.keys.shown(key)] as const);
      out.reply(client, { kind: 'prefix', changes, status: watch.status });
    };
    const entry = this.#add(prefix, known, { client, changed, refused });
    this.#run(entry, (watch) => watch.resume());
  }

  /** Whether a watch has yet to compare with all its sources for the first time. */
  get isLoading(): boolean {
    return [...this.#entries].some(({ watch }) => !watch.hasLoaded);
  }

  unwatch(client: number): void {
    for (const entry of this.#entries) if (entry.audience.client === client) this.#end(entry);
  }

  /** Watches a prefix for this gateway's visitors. */
  open(prefix: string, listener: FeedListener): Feed {
    const entry = this.#add(prefix, [], {
      client: undefined,
      changed: (keys) => listener.changed(keys),
      refused: () => listener.overflowed(),
    });
    const { watch } = entry;
    let completeness: Extract<Completeness, { kind: 'gateway' }> = { kind: 'gateway', status: watch.status };
    watch.resume();
    return {
      buckets: watch.keys.buckets,
      get isReady() {
        return watch.hasLoaded;
      },
      state: (key) => watch.keys.shown(key),
      read: (key, versions, then) => then(watch.keys.shown(key).live.filter(({ dot }) => versionAt(versions, dot))),
      summary: () => {
        if (completeness.status !== watch.status) completeness = { kind: 'gateway', status: watch.status };
        return { checksum: watch.keys.buckets.checksum(allBuckets), completeness };
      },
      close: () => this.#end(entry),
    };
  }

  #add(prefix: string, known: Extract<ClientRequest, { kind: 'watch-prefix' }>['known'], audience: Audience): Entry {
    const isShared = audience.client === undefined;
    const watch = new PrefixWatch(this.#env, this.#replica, {
      prefix,
      known,
      isShared,
      pause: () => this.#pause(entry),
    });
    const entry: Entry = { watch, audience, status: watch.status, hasLoaded: false };
    this.#entries.add(entry);
    return entry;
  }

  #end(entry: Entry): void {
    if (this.#entries.delete(entry)) entry.watch.end();
  }

  #ofRole(isShared: boolean): Entry[] {
    return [...this.#entries].filter(({ audience }) => (audience.client === undefined) === isShared);
  }

  #pause(entry: Entry): void {
    const { timers, now, times } = this.#env;
    if (this.#paused.size === 0) timers.at(now + times.slice, { kind: 'prefix' });
    this.#paused.add(entry);
  }

  /** The timer. */
  resume(): void {
    const paused = [...this.#paused].filter((entry) => this.#entries.has(entry));
    this.#paused.clear();
    for (const entry of paused) this.#run(entry, (watch) => watch.resume());
  }

  /** Time has passed, nodes have come or gone, or the ring has changed. */
  update(): void {
    for (const entry of this.#entries) this.#run(entry, (watch) => watch.update());
  }

  /** A write of this node's client is acknowledged. */
  wrote(state: KeyedState): void {
    for (const entry of this.#entries) {
      if (state.key.startsWith(entry.watch.prefix)) this.#run(entry, (watch) => watch.wrote(state));
    }
  }

  receive(from: NodeId, message: MessageOf<'prefix-changed' | 'prefix-fetched' | 'prefix-refused'>): void {
    for (const entry of this.#entries) {
      const source = entry.watch.sourceOf(from, message.id);
      if (source === undefined) continue;
      if (message.type === 'prefix-refused') return this.#refuse(entry, 'peer');
      if (message.type === 'prefix-changed') return this.#run(entry, (watch) => watch.changed(source, message));
      return this.#run(entry, (watch) => watch.fetched(source, message));
    }
    // The source has missed the end of this subscription.
    if (message.type === 'prefix-changed')
      this.#env.out.send(from, { type: 'prefix-watch', id: message.id, prefix: '', lease: 0, shared: false });
  }

  /** Lets a watch work, and reports what has come of it. */
  #run(entry: Entry, work: (watch: PrefixWatch) => void): void {
    const { watch, audience } = entry;
    const { size, bytes } = watch.keys;
    work(watch);
    const hasGrown = watch.keys.size > size || watch.keys.bytes > bytes;
    const isShared = audience.client === undefined;
    if (hasGrown && this.#isOverLimits(isShared)) return this.#refuse(entry, 'size');
    const changed = watch.takeChanged();
    const isNews = watch.status !== entry.status || (isShared && watch.hasLoaded !== entry.hasLoaded);
    entry.status = watch.status;
    entry.hasLoaded = watch.hasLoaded;
    if (changed.length > 0 || isNews) audience.changed(changed);
  }

  /** The watches of the store share one budget, and those for visitors another ([PREFIX-9]). */
  #isOverLimits(isShared: boolean): boolean {
    const { prefixKeys, prefixBytes } = this.#env.limits;
    const all = this.#ofRole(isShared).map(({ watch }) => watch.keys);
    const keys = all.reduce((sum, { size }) => sum + size, 0);
    const values = all.reduce((sum, { bytes }) => sum + bytes, 0);
    return keys > prefixKeys || values > prefixBytes;
  }

  #refuse(entry: Entry, why: PrefixRefusal): void {
    this.#end(entry);
    entry.audience.refused(why);
  }
}
