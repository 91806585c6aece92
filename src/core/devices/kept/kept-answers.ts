/**
 * The rules of one get (get.ts) for a kept node. If the room has a keeper, a get waits for the kept nodes, and so sees each put whose receipt said
 * `kept` ([KEEP-14]).
 * The invariant: a kept node makes up only for owners from which the get expects no further answer, such as absent or silent ones ([KEEP-3],
 * [KEEP-15]). It may have missed a put that they have.
 * Scenarios: sim/scenarios/kept.test.ts, sim/scenarios/locked-phones.test.ts.
 */

import type { Needs } from '../../capabilities/needs.ts';
import type { Finding } from '../../dynamo/coordinator/answers.ts';
import type { KeptAnswers } from '../../dynamo/extensions/kept-nodes.ts';
import { keepersOf, keptNodesOf } from '../../dynamo/ring/kept.ts';
import type { Target } from '../../dynamo/ring/preference.ts';
import type { NodeId } from '../../ids.ts';

type Env = Needs<'placement' | 'reach'>;

/** The kept nodes that a get asks in addition to R owners: all that are reachable, since any of them may have acked a put. None without a keeper. */
export const keptReadersOf = ({ ring, reach }: Needs<'reach'>): readonly NodeId[] =>
  keepersOf(ring).length === 0 ? [] : keptNodesOf(ring).filter((node) => reach.isUsable(node));

export class KeptQuorum implements KeptAnswers {
  readonly #env: Env;
  readonly #key: string;
  /** Whether the client has passed its own R. Then the get needs that many answers, and one kept node cannot replace several owners. */
  readonly #isExplicit: boolean;
  readonly readers: NodeId[];
  /** Whether a kept node with all data of the partition has answered. */
  #hasWholeAnswer = false;
  /** How many answers would count towards R, but come from kept nodes that are not among the N owners. */
  #countedBeyondN = 0;

  constructor(env: Env, key: string, isExplicit: boolean) {
    this.#env = env;
    this.#key = key;
    this.#isExplicit = isExplicit;
    this.readers = isExplicit ? [] : [...keptReadersOf(env)];
  }

  isBeyondN(node: NodeId): boolean {
    return this.#env.placement.keptBeyondN(this.#key).includes(node);
  }

  addReader(node: NodeId): boolean {
    const isReader = !this.#isExplicit && keptReadersOf(this.#env).includes(node);
    if (isReader) this.readers.push(node);
    return isReader;
  }

  answered(from: NodeId, { settled, lost }: Pick<Finding, 'settled' | 'lost'>, counts: boolean): void {
    if (counts && this.isBeyondN(from)) this.#countedBeyondN += 1;
    if (this.#env.placement.isKept(from) && settled && !lost) this.#hasWholeAnswer = true;
  }

  areAwaitedIn({ waiting }: { readonly waiting: readonly Target[] }): boolean {
    return this.readers.length > 0 && waiting.some(({ node }) => this.readers.includes(node));
  }

  get mayStandIn(): boolean {
    return this.#hasWholeAnswer && !this.#isExplicit;
  }

  makeUpFor(lacking: number): boolean {
    return this.mayStandIn || (this.#hasWholeAnswer && this.#countedBeyondN >= lacking);
  }
}
