/**
 * One slow peer must not delay a request, so the coordinator asks another node as well (a *hedged request*). This file
 * estimates when a peer is late ([GET-3]). It also limits the extra requests, which would add to an overload ([OVR-4]).
 */

import type { NodeId } from '../../ids.ts';
import type { Needs } from '../capabilities/needs.ts';

type Env = Needs<'calls' | 'silence'>;

const PERCENTILE = 0.95;
/** The largest change of an estimate by one answer, as a fraction of the estimate. */
const GAIN = 0.5;
/** In ms: the shortest wait for a peer. A shorter delay may be only a tick of the clock, or the drawing of a page. */
const LEAST = 20;

/**
 * Estimates the 95th percentile of each peer's response time to reads. A slower answer raises the estimate by far more than a
 * faster one lowers it (Robbins and Monro, 1951). It never exceeds `hedgeAfter`, so the many late answers after a pause are soon forgotten.
 */
export class PeerLatencies {
  readonly #env: Env;
  readonly #usual = new Map<NodeId, number>();

  constructor(env: Env) {
    this.#env = env;
  }

  answered(node: NodeId, ms: number): void {
    const usual = this.#usual.get(node) ?? ms;
    const weight = ms > usual ? PERCENTILE : PERCENTILE - 1;
    this.#usual.set(node, Math.min(this.#env.times.hedgeAfter, Math.max(1, usual + weight * GAIN * usual)));
  }

  /** How many ms to wait for these nodes before they count as late: the largest of their estimates. A node without one is judged by its pings. */
  patience(nodes: readonly NodeId[]): number {
    const { times, silence } = this.#env;
    const usual = nodes.map((node) => this.#usual.get(node) ?? silence.usualMs(node));
    return Math.min(times.hedgeAfter, Math.max(LEAST, ...usual));
  }

  /** The peer was suspected: when it is back, its response times may differ. */
  forget(node: NodeId): void {
    this.#usual.delete(node);
  }
}

/** Each request adds `SHARE` to the budget, each ms `PER_MS`. */
const SHARE = 0.05;
const PER_MS = 0.002;
/** The largest budget, in extra requests: enough to replace a dead node at once. */
const MOST = 32;
/** The most extra requests that are under way at once. If all nodes are slow, more would add to that. */
const AT_ONCE = 2;

/**
 * The budget for requests to more nodes than needed. The invariant: extra requests are a small part
 * of all requests, so that they do not multiply when all nodes are late. Since answers may also be
 * lost, time refills the budget, and a request that finds it spent tries again a little later.
 */
export class HedgeBudget {
  readonly #env: Env;
  #left = MOST;
  /** The time up to which `PER_MS` was added. */
  #at = Number.NEGATIVE_INFINITY;
  /** The extra node that each call has asked last. */
  readonly #asked = new Map<number, NodeId>();

  constructor(env: Env) {
    this.#env = env;
  }

  /** A request has begun. */
  earn(): void {
    this.#left = Math.min(MOST, this.#left + SHARE);
  }

  get isSpent(): boolean {
    const { now, calls, silence } = this.#env;
    this.#left = Math.min(MOST, this.#left + (now - this.#at) * PER_MS);
    this.#at = now;
    for (const [call, node] of this.#asked)
      if (!calls.awaited(call).includes(node) || silence.isSilent(node)) this.#asked.delete(call);
    return this.#left < 1 || this.#asked.size >= AT_ONCE;
  }

  spend(call: number, node: NodeId): void {
    this.#left -= 1;
    this.#asked.set(call, node);
  }
}
