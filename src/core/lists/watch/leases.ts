/**
 * Records which nodes *watch* (have subscribed to) a key at this replica, so that the replica can send them each new state
 * ([WATCH-1]). A subscription is a *lease*: it expires unless it is renewed, so a crashed watcher leaves nothing behind.
 * The invariant: a watcher has at most `limits.watches` leases, which is as many as one store asks for.
 */
import type { Facts } from '../../dynamo/capabilities/facts.ts';
import type { NodeId } from '../../ids.ts';
import { limits } from '../../limits.ts';
import type { SlicedWork } from '../../step/slices.ts';

export class Leases {
  readonly #env: Pick<Facts, 'now'>;
  /** When each lease ends, by watcher and key. The lease that was renewed last comes last. */
  readonly #leases = new Map<NodeId, Map<string, number>>();

  constructor(env: Pick<Facts, 'now'>) {
    this.#env = env;
  }

  /** Begins or renews a lease of this many ms; 0 ends it. */
  grant(key: string, watcher: NodeId, ms: number): void {
    const leases = this.#leases.get(watcher) ?? new Map<string, number>();
    this.#leases.set(watcher, leases);
    leases.delete(key);
    if (ms > 0) leases.set(key, this.#env.now + ms);
    const [oldest] = leases.keys();
    if (oldest !== undefined && leases.size > limits.watches) leases.delete(oldest);
  }

  watchersOf(key: string): NodeId[] {
    const { now } = this.#env;
    return [...this.#leases].flatMap(([watcher, leases]) => ((leases.get(key) ?? now) > now ? [watcher] : []));
  }

  /** Forgets leases that are over. Otherwise those of a crashed watcher would stay for ever. */
  *sweep(): SlicedWork {
    for (const [watcher, leases] of this.#leases) {
      for (const [key, until] of leases) {
        if (until <= this.#env.now) leases.delete(key);
        yield;
      }
      if (leases.size === 0) this.#leases.delete(watcher);
    }
  }

  get size(): number {
    return [...this.#leases.values()].reduce((sum, leases) => sum + leases.size, 0);
  }
}
