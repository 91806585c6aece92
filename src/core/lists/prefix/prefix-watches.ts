/**
 * The registry of this node's prefix watches (prefix-watch.ts): those of its clients, of the prefixes that it holds, and those that it keeps for
 * visitors. It routes each message to its watch, passes the time on, and tells other parts whether any watch is still catching up.
 * The invariant: after each piece of work of a watch, the part that has added the watch is told.
 */

import type { Needs } from '../../capabilities/needs.ts';
import type { NodeId } from '../../ids.ts';
import type { MessageOf } from '../../message.ts';
import type { Handlers } from '../../step/handlers.ts';
import { PrefixWatch, type WatchOptions } from './prefix-watch.ts';
import type { Source } from './source.ts';

type Env = Needs<
  'out' | 'calls' | 'timers' | 'placement' | 'reach' | 'crowd' | 'pacing' | 'rest' | 'storing' | 'group'
>;

interface WatchOwner {
  /** The watch's keys or its status may have changed. */
  worked(): void;
  /** A source has ended its subscription at a limit. */
  refused(): void;
}

export class PrefixWatches {
  readonly #env: Env;
  readonly #owners = new Map<PrefixWatch, WatchOwner>();
  /** The work that `later` has put off until the next `prefix` timer. */
  readonly #paused: (() => void)[] = [];

  constructor(env: Env) {
    this.#env = env;
  }

  register(on: Handlers): void {
    on.messages.handle(['prefix-changed', 'prefix-fetched', 'prefix-refused'], (message, from) =>
      this.receive(from, message),
    );
    on.timers.handle('prefix', () => this.resume());
  }

  /** The watch begins with its first `update`. */
  add(options: WatchOptions, owner: WatchOwner): PrefixWatch {
    const pause = (): void => this.later(() => this.run(watch, () => watch.resume()));
    const watch = new PrefixWatch(this.#env, options, pause);
    this.#owners.set(watch, owner);
    return watch;
  }

  end(watch: PrefixWatch): void {
    if (this.#owners.delete(watch)) watch.end();
  }

  /** Whether a watch has yet to compare with all its sources for the first time. */
  get isLoading(): boolean {
    return [...this.#owners.keys()].some(({ isLoading }) => isLoading);
  }

  /** Whether a watch for which a client waits has yet to compare with a source. */
  get isMeeting(): boolean {
    return [...this.#owners.keys()].some(({ isMeeting }) => isMeeting);
  }

  /** Whether a hold is fetching many keys. Anti-entropy waits meanwhile, since it would bring the same keys ([AE-11]). */
  get isFillingReplica(): boolean {
    return [...this.#owners.keys()].some(({ isFillingReplica }) => isFillingReplica);
  }

  /** Whether the peer may have keys that a watch has yet to get ([SYNC-13]). */
  awaits(peer: NodeId): boolean {
    return [...this.#owners.keys()].some((watch) => watch.awaits(peer));
  }

  /** Whether the peer holds a prefix that this node watches. */
  isHolder(peer: NodeId): boolean {
    return this.#atHolder(peer).length > 0;
  }

  /**
   * Asks a peer that holds a watched prefix for its checksums now. It does not push keys that it has fetched from others, so only the checksums
   * show whether this node lacks any. The node must have those keys before it accepts the peer's reaped set ([REAP-7]).
   */
  checkHolder(peer: NodeId): void {
    for (const source of this.#atHolder(peer)) source.renewNow();
  }

  /** Makes the holds compare with the peer again, to find the keys that it lacks. */
  compareWith(peer: NodeId): void {
    for (const watch of this.#owners.keys()) watch.compareWith(peer);
  }

  isCheckingHolder(peer: NodeId): boolean {
    return this.#atHolder(peer).some(({ isCurrent, isSilent }) => !isCurrent && !isSilent);
  }

  #atHolder(peer: NodeId): Source[] {
    return [...this.#owners.keys()].flatMap((watch) => watch.atHolder(peer) ?? []);
  }

  /** Runs the work in a later step, which keeps this one short ([OVR-5]). */
  later(work: () => void): void {
    const { timers, now, times } = this.#env;
    if (this.#paused.push(work) === 1) timers.at(now + times.slice, { kind: 'prefix' });
  }

  /** Runs the work that `later` has put off. */
  resume(): void {
    for (const work of this.#paused.splice(0)) work();
  }

  /** Time has passed, nodes have come or gone, or the ring has changed. */
  update(): void {
    for (const watch of this.#owners.keys()) this.run(watch, () => watch.update());
  }

  receive(from: NodeId, message: MessageOf<'prefix-changed' | 'prefix-fetched' | 'prefix-refused'>): void {
    for (const [watch, owner] of this.#owners) {
      const source = watch.sourceOf(from, message.id);
      if (source === undefined) continue;
      if (message.type === 'prefix-refused') return owner.refused();
      if (message.type === 'prefix-changed') return this.run(watch, () => watch.changed(source, message));
      return this.run(watch, () => watch.fetched(source, message));
    }
    // No watch has this subscription any more, and the sender has missed its end. A lease of 0 cancels it again.
    if (message.type === 'prefix-changed')
      this.#env.out.send(from, {
        type: 'prefix-watch',
        id: message.id,
        prefix: '',
        lease: 0,
        shared: false,
        holds: false,
      });
  }

  /** Runs the work, and tells the watch's owner. Does nothing if the watch has ended. */
  run(watch: PrefixWatch, work: () => void): void {
    const owner = this.#owners.get(watch);
    if (owner === undefined) return;
    work();
    owner.worked();
  }
}
