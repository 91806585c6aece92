/**
 * Keeps a key's owners from being flooded when hundreds of tabs watch the key ([CROWD-4]). In a large room, visitors watch through a member. That
 * member watches each key once, as a *topic*, and passes each state on to its visitors. So a write costs its owners one message for each member,
 * however many visitors watch. A visitor confirms each state, and gets the next one only then.
 *
 * The invariant: the last state is repeated until the visitor has confirmed it, or its link is gone.
 * Scenarios: sim/scenarios/crowd.test.ts.
 */

import type { Needs } from '../../capabilities/needs.ts';
import { partsOf } from '../../dynamo/replica/message-bytes.ts';
import type { Replica } from '../../dynamo/replica/replica.ts';
import { newsOf } from '../../dynamo/version/seen.ts';
import { metadataOf, sizeOf, statePartOf, versionAt } from '../../dynamo/version/state.ts';
import { type NodeId, sameDot } from '../../ids.ts';
import type { WatchedState, Watches } from '../../lists/watch/watch.ts';
import type { Message, MessageOf } from '../../message.ts';
import type { Handlers } from '../../step/handlers.ts';

interface Topic {
  /** The last state, and its number; 0 before the first. */
  shown: WatchedState | undefined;
  seq: number;
  readonly watchers: Map<NodeId, Watcher>;
}

interface Watcher {
  readonly node: NodeId;
  readonly key: string;
  /** The number of the last state that the visitor has confirmed. */
  has: number;
}

export class Topics {
  readonly #env: Needs<'out'>;
  readonly #watches: Watches;
  readonly #replica: Pick<Replica, 'state'>;
  readonly #topics = new Map<string, Topic>();
  readonly #keysOf = new Map<NodeId, Set<string>>();
  /** When the state was sent that each of these watchers has yet to confirm. */
  readonly #sentAt = new Map<Watcher, number>();
  #seq = 0;

  constructor(env: Needs<'out'>, watches: Watches, replica: Pick<Replica, 'state'>) {
    this.#env = env;
    this.#watches = watches;
    this.#replica = replica;
  }

  register(on: Handlers): void {
    on.messages.intercept(['load', 'watch'], (message, from) => this.takes(from, message));
  }

  /** Returns false if the message is for another part. */
  takes(from: NodeId, message: Message): boolean {
    if (message.type === 'load') return this.#load(from, message);
    if (message.type !== 'watch' || message.shared === undefined) return false;
    this.#watch(from, message);
    return true;
  }

  /** A visitor begins or ends a watch, or confirms a state. */
  #watch(node: NodeId, { key, lease, shared: has = 0 }: MessageOf<'watch'>): void {
    if (lease === 0) return this.#end(node, key);
    const keys = this.#keysOf.get(node) ?? new Set();
    if (!keys.has(key) && keys.size >= this.#env.limits.watches) return;
    this.#keysOf.set(node, keys.add(key));
    const topic = this.#topics.get(key) ?? this.#begin(key);
    const watcher = topic.watchers.get(node) ?? { node, key, has };
    topic.watchers.set(node, watcher);
    watcher.has = has;
    this.#sentAt.delete(watcher);
    if (has !== topic.seq) this.#send(watcher, true);
  }

  #begin(key: string): Topic {
    const topic: Topic = { shown: undefined, seq: 0, watchers: new Map() };
    this.#topics.set(key, topic);
    this.#watches.share(key, (shown) => {
      topic.shown = shown;
      topic.seq = ++this.#seq;
      for (const watcher of topic.watchers.values()) if (!this.#sentAt.has(watcher)) this.#send(watcher, true);
    });
    return topic;
  }

  #end(node: NodeId, key: string): void {
    const { watchers } = this.#topics.get(key) ?? {};
    const watcher = watchers?.get(node);
    if (watchers === undefined || watcher === undefined) return;
    watchers.delete(node);
    this.#sentAt.delete(watcher);
    this.#keysOf.get(node)?.delete(key);
    if (watchers.size > 0) return;
    this.#topics.delete(key);
    this.#watches.share(key, undefined);
  }

  peerDown(node: NodeId): void {
    for (const key of this.#keysOf.get(node) ?? []) this.#end(node, key);
    this.#keysOf.delete(node);
  }

  /** Repeats the states that visitors have not confirmed. It leaves the values out, since the first message may still be crossing a slow link. */
  tick(): void {
    const { now, times } = this.#env;
    for (const [watcher, at] of this.#sentAt) if (now - at >= times.gossip) this.#send(watcher, false);
  }

  #send(watcher: Watcher, withValues: boolean): void {
    const { now, limits, out } = this.#env;
    const { node, key, has } = watcher;
    const { shown, seq = 0 } = this.#topics.get(key) ?? {};
    if (shown === undefined) return;
    const { state, siblings, isSettled } = shown;
    const isShort = withValues && siblings.length === state.live.length && sizeOf(siblings) <= limits.answerBytes;
    const live = isShort ? siblings : state.live.map(metadataOf);
    const seen = has === 0 ? { seen: state.seen } : newsOf(state.seen, limits.writersTold);
    this.#sentAt.set(watcher, now);
    out.send(node, { type: 'changed', key, ...seen, live, settled: isSettled, shared: seq });
  }

  /**
   * Answers a visitor that asks for values which a state listed without their bytes. If those were replaced meanwhile, it gets the present ones.
   * Returns false if this node's replica is to answer instead.
   */
  #load(node: NodeId, { id, key, dots }: MessageOf<'load'>): boolean {
    const { shown, watchers } = this.#topics.get(key) ?? {};
    if (shown === undefined || !watchers?.has(node)) return false;
    if (dots.every((dot) => versionAt(this.#replica.state(key).live, dot))) return false;
    const asked = shown.siblings.filter(({ dot }) => dots.some((other) => sameDot(other, dot)));
    const [some = []] = partsOf(asked.length < dots.length ? shown.siblings : asked, this.#env.limits.partBytes);
    this.#env.out.send(node, { type: 'loaded', id, ...statePartOf(shown.state, some) });
    return true;
  }
}
