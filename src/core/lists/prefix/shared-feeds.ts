/**
 * Keeps the owners from being flooded when hundreds of tabs watch one prefix ([PREFIX-7]). In a large room, visitors subscribe only at their
 * *gateway*, a member to which they are linked. The gateway watches each prefix once, in memory, and serves that watch to all its visitors as a
 * feed (feed.ts). These watches share one limit on keys and bytes ([PREFIX-9]).
 * Scenarios: sim/scenarios/prefix-watch.test.ts.
 */
import type { Needs } from '../../capabilities/needs.ts';
import { versionAt } from '../../dynamo/version/state.ts';
import type { ReapedSet } from '../../forgetting/reaped-set.ts';
import type { Completeness } from '../../messages/prefix-messages.ts';
import type { Feed, FeedListener, Feeds } from './feed.ts';
import type { PrefixWatches } from './prefix-watches.ts';
import { allBuckets } from './ranges.ts';
import { areOverLimits, type ShownKeys } from './shown-keys.ts';
import { WatchedKeys } from './watched-keys.ts';

export class SharedFeeds implements Feeds {
  readonly #env: Needs<'clocks' | 'holds'>;
  readonly #reaped: ReapedSet;
  readonly #watches: PrefixWatches;
  readonly #shown = new Set<ShownKeys>();

  constructor(env: Needs<'clocks' | 'holds'>, reaped: ReapedSet, watches: PrefixWatches) {
    this.#env = env;
    this.#reaped = reaped;
    this.#watches = watches;
  }

  open(prefix: string, listener: FeedListener): Feed {
    const sink = new WatchedKeys(this.#env, this.#reaped, [], true);
    const { shown, buckets } = sink;
    let completeness: Extract<Completeness, { kind: 'gateway' }> = { kind: 'gateway', status: 'loading' };
    let isReady = false;
    const worked = (): void => {
      const changed = sink.takeChanged();
      if (changed.length > 0 && areOverLimits(this.#env, [...this.#shown])) return listener.overflowed();
      // A gateway that holds the prefix has nearly all keys on its own disk, so its visitors need not wait for the slowest member.
      const hasKeys = isReady || watch.hasLoaded || (this.#env.holds.covers(prefix) && watch.hasOwnKeys);
      const isNews = watch.status !== completeness.status || hasKeys !== isReady;
      if (isNews) completeness = { kind: 'gateway', status: watch.status };
      isReady = hasKeys;
      if (changed.length > 0 || isNews) listener.changed(changed);
    };
    const options = { prefix, sink, isShared: true, isWanted: () => true };
    const watch = this.#watches.add(options, { worked, refused: () => listener.overflowed() });
    this.#shown.add(shown);
    watch.update();
    return {
      buckets,
      get isReady() {
        return isReady;
      },
      state: (key) => shown.state(key),
      read: (key, versions, then) => then(shown.state(key).live.filter(({ dot }) => versionAt(versions, dot))),
      summary: () => ({ checksum: buckets.checksum(allBuckets), completeness }),
      close: () => {
        this.#shown.delete(shown);
        this.#watches.end(watch);
      },
    };
  }
}
