/**
 * One slow peer must not delay a request, so the coordinator asks another node as well (a *hedged request*). This file
 * estimates when a peer is late ([GET-3]). It also limits the extra requests, which would add to an overload ([OVR-4]).
 */
import type { Facts } from '../capabilities/facts.ts';
import type { NodeId } from '../ids.ts';

const PERCENTILE = 0.95;
/** The largest change of an estimate by one answer, as a fraction of the estimate. */
const GAIN = 0.5;
/** In ms: the shortest wait for a peer. A shorter delay may be only a tick of the clock, or the drawing of a page. */
const LEAST = 20;

/**
 * Estimates the 95th percentile of each peer's response time to reads. A slower answer raises the estimate by far more than a
 * faster one lowers it (Robbins and Monro, 1951). The invariant: a peer that has missed its time is late until it answers. Its
 * answer may be lost, so this also ends after `suspectAfter`.
 */
export class PeerLatencies {
  readonly #env: Pick<Facts, 'now' | 'times'>;
  readonly #usual = new Map<NodeId, number>();
  /** Until when each late peer counts as late. */
  readonly #late = new Map<NodeId, number>();

  constructor(env: Pick<Facts, 'now' | 'times'>) {
    this.#env = env;
  }

  answered(node: NodeId, ms: number): void {
    this.#late.delete(node);
    const usual = this.#usual.get(node) ?? ms;
    const weight = ms > usual ? PERCENTILE : PERCENTILE - 1;
    this.#usual.set(node, Math.max(1, usual + weight * GAIN * usual));
  }

  missed(node: NodeId): void {
    const { now, times } = this.#env;
    this.#late.set(node, now + times.suspectAfter);
  }

  isLate(node: NodeId): boolean {
    return this.#env.now < (this.#late.get(node) ?? Number.NEGATIVE_INFINITY);
  }

  /** How many ms to wait for these nodes before they count as late: the largest of their estimates, or `hedgeAfter` if one has never answered. */
  patience(nodes: readonly NodeId[]): number {
    const most = this.#env.times.hedgeAfter;
    const usual = nodes.map((node) => this.#usual.get(node) ?? most);
    return Math.min(most, Math.max(LEAST, ...usual));
  }

  /** The peer was suspected: when it is back, its response times may differ. */
  forget(node: NodeId): void {
    this.#usual.delete(node);
    this.#late.delete(node);
  }
}

/** Each request adds `SHARE` to the budget, each ms `PER_MS`. */
const SHARE = 0.05;
const PER_MS = 0.002;
/** The largest budget, in extra requests: enough to replace a dead node at once. */
const MOST = 32;
const SILENT = {
  /**
   * While this many hedged requests are unanswered, the budget counts as spent: most likely all nodes are slow, and
   * more requests would add to that.
   */
  most: 2,
  /** After this many ms, the answer of an extra node counts as lost. */
  ms: 2000,
};

/**
 * The budget for requests to more nodes than needed. The invariant: extra requests are a small part
 * of all requests, so that they do not multiply when all nodes are late. Since answers may also be
 * lost, time refills the budget, and a request that finds it spent tries again a little later.
 */
export class HedgeBudget {
  readonly #env: Pick<Facts, 'now'>;
  #left = MOST;
  /** The time up to which `PER_MS` was added. */
  #at = Number.NEGATIVE_INFINITY;
  /** The extra node that each call has asked last, and when, until that node answers. */
  readonly #asked = new Map<number, { readonly node: NodeId; readonly at: number }>();

  constructor(env: Pick<Facts, 'now'>) {
    this.#env = env;
  }

  /** A request has begun. */
  earn(): void {
    this.#left = Math.min(MOST, this.#left + SHARE);
  }

  get isSpent(): boolean {
    const { now } = this.#env;
    this.#left = Math.min(MOST, this.#left + (now - this.#at) * PER_MS);
    this.#at = now;
    for (const [call, { at }] of this.#asked) if (now - at > SILENT.ms) this.#asked.delete(call);
    return this.#left < 1 || this.#asked.size >= SILENT.most;
  }

  spend(call: number, node: NodeId): void {
    this.#left -= 1;
    this.#asked.set(call, { node, at: this.#env.now });
  }

  answered(call: number, node: NodeId): void {
    if (this.#asked.get(call)?.node === node) this.#asked.delete(call);
  }
}
