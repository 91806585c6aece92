/** Watchers of a prefix for scenarios, and what their messages cost. */
import type { KnownKey } from '../../src/core/client-requests.ts';
import { contextOf, type KeyState, type Version } from '../../src/core/dynamo/version/state.ts';
import { isPrefixMessage, type PrefixMessage, type PrefixStatus } from '../../src/core/messages/prefix-messages.ts';
import type { Host } from '../world/host.ts';
import { lengthOnWire } from '../world/wire.ts';
import { type Cluster, valuesOf } from './cluster.ts';

export class PrefixWatcher {
  readonly id: number;
  /** The last state of each key that the watcher was told. */
  readonly states = new Map<string, KeyState<Version>>();
  /** Each change as `key=values`, in the order in which they came. */
  readonly log: string[] = [];
  readonly statuses: PrefixStatus[] = [];
  /** The number of keys with a value when the watch first became live. */
  sizeWhenLive: number | undefined;
  refusal: string | undefined;
  readonly #cluster: Cluster;
  readonly #host: Host;

  constructor(cluster: Cluster, host: Host, prefix = 'todo/', known: readonly KnownKey[] = [], hold = false) {
    this.#cluster = cluster;
    this.#host = host;
    this.id = cluster.world.ask(host, { kind: 'watch-prefix', prefix, known, hold }, (reply) => {
      if (reply.kind === 'prefix-refused') this.refusal = reply.why;
      if (reply.kind !== 'prefix') return;
      for (const [key, state] of reply.changes) {
        this.states.set(key, state);
        this.log.push(`${key}=${valuesOf(state.live).sort()}`);
      }
      if (reply.status !== this.status) this.statuses.push(reply.status);
      if (reply.status === 'live') this.sizeWhenLive ??= this.items.length;
    });
  }

  get status(): PrefixStatus {
    return this.statuses.at(-1) ?? 'loading';
  }

  /** The keys with a value, as sorted `key=values`. */
  get items(): string[] {
    return [...this.states]
      .flatMap(([key, { live }]) => (live.length > 0 ? [`${key}=${valuesOf(live).sort()}`] : []))
      .sort();
  }

  until(status: PrefixStatus, within?: number): this {
    this.#cluster.until(() => this.status === status, `the watch to be ${status}`, within);
    return this;
  }

  shows(items: readonly string[], within?: number): this {
    this.#cluster.until(
      () => this.items.join(' ') === items.join(' '),
      `the watcher to show ${items.join(' ')}`,
      within,
    );
    return this;
  }

  /** Ends the watch. Returns what a local copy would keep: the contexts of the keys with a value. */
  close(): KnownKey[] {
    this.#cluster.ask(this.#host, { kind: 'unwatch', watch: this.id });
    this.#cluster.wait(100);
    return [...this.states].flatMap(([key, state]) =>
      state.live.length > 0 ? [[key, contextOf(state)] as const] : [],
    );
  }
}

/** A watcher whose node holds the prefix. */
export const holder = (cluster: Cluster, host: Host): PrefixWatcher =>
  new PrefixWatcher(cluster, host, 'todo/', [], true);

/** Puts `todo/0` and so on, a hundred at a time. */
export function fill(cluster: Cluster, count: number, value = 'tea'): void {
  for (let from = 0; from < count; from += 100) {
    const keys = Array.from({ length: Math.min(100, count - from) }, (_, at) => `todo/${from + at}`);
    for (const asked of keys.map((key) => cluster.begin(cluster.host(0), key, value))) cluster.outcome(asked);
  }
  cluster.wait(2000);
}

/** Replaces what the node reads of the key. `undefined` deletes it. */
export const replace = (cluster: Cluster, host: Host, key: string, value: string | undefined): unknown =>
  cluster.put(host, key, value, cluster.get(host, key));

/** The messages of prefix watches that have left since then, for other nodes. */
export const trafficOf = (cluster: Cluster, since: number): PrefixMessage[] =>
  cluster.sent.flatMap(({ at, message }) => (at >= since && isPrefixMessage(message) ? [message] : []));

export const bytesIn = (messages: readonly PrefixMessage[]): number =>
  messages.reduce((sum, message) => sum + lengthOnWire(message), 0);

export const valuesIn = (messages: readonly PrefixMessage[]): number =>
  messages
    .flatMap((message) => ('states' in message ? message.states : []))
    .flatMap(({ live }) => live.filter(({ value }) => value)).length;
