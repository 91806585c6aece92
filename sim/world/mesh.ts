/**
 * A network in which some pairs of nodes can never link, as behind symmetric NATs ([RELAY-1]). Invariant: a kept node has a
 * public address, so all nodes can link with it. No fault and no healing changes which pairs can link.
 */
import type { NodeId } from '../../src/core/ids.ts';
import type { Plan } from './plan.ts';
import { SeededRandom } from './random.ts';

export class Mesh {
  /** The kept nodes. */
  readonly kept = new Set<NodeId>();
  /** The share of the other pairs that cannot link; 1 makes a star. */
  readonly #missing: number;
  readonly #random: SeededRandom;
  readonly #allowed = new Map<string, boolean>();

  constructor({ seed, missingLinks = 0 }: Pick<Plan, 'seed' | 'missingLinks'>) {
    this.#missing = missingLinks;
    this.#random = new SeededRandom(seed + 1_100_000_009);
  }

  get isPartial(): boolean {
    return this.#missing > 0;
  }

  allows(a: NodeId, b: NodeId): boolean {
    if (!this.isPartial || this.kept.has(a) || this.kept.has(b)) return true;
    const pair = a < b ? `${a} ${b}` : `${b} ${a}`;
    const isAllowed = this.#allowed.get(pair) ?? !this.#random.chance(this.#missing);
    this.#allowed.set(pair, isAllowed);
    return isAllowed;
  }
}
