/**
 * Repairs an owner that lacks a key which this node holds, or has written and not yet synced ([HOLD-3]). Anti-entropy (P§4.7) is not enough,
 * since it runs between owners, and this node need not be one. A *refill* queues the key's state for the owner. The invariant: a refill proves
 * nothing, so it may be lost. The holder keeps its key, and its next comparison finds the keys that are still missing.
 * Scenarios: sim/scenarios/holds.test.ts.
 */

import type { Needs } from '../../capabilities/needs.ts';
import { mustBeStrict } from '../../config.ts';
import type { CopyOutcome } from '../../dynamo/repair/copy-queue.ts';
import type { Outgoing } from '../../dynamo/repair/outgoing.ts';
import type { Dot, NodeId } from '../../ids.ts';

export class Refills {
  readonly #env: Needs<'out'>;
  readonly #outgoing: Pick<Outgoing, 'add' | 'has'>;
  /** The names of the refills that have not ended. */
  readonly #open = new Set<string>();

  constructor(env: Needs<'out'>, outgoing: Pick<Outgoing, 'add' | 'has'>) {
    this.#env = env;
    this.#outgoing = outgoing;
  }

  get isBusy(): boolean {
    return this.#open.size > 0;
  }

  /** `known`: the versions that the owner has. */
  add(owner: NodeId, key: string, known: readonly Dot[], ended?: (outcome: CopyOutcome) => void): void {
    const name = `${owner} ${key}`;
    this.#open.add(name);
    this.#outgoing.add(owner, key, { reason: 'repair', strict: mustBeStrict(this.#env.options), known }, (outcome) => {
      ended?.(outcome);
      if (!this.#outgoing.has(owner, key, 'repair')) this.#open.delete(name);
    });
    this.#env.out.mark('refill');
  }
}
