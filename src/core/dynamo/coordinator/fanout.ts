/**
 * Chooses the nodes that one get or put asks, so that the request succeeds while owners are away: the sloppy quorum (P§4.6). These
 * are the first N reachable nodes of the preference list, or at first only some of them. If a node does not answer, the next one
 * is asked, as a *fallback node* in an owner's place. A Fanout only chooses and records nodes: its caller sends the messages.
 * The invariant: a node is one target at most, even if it is asked again after a failure.
 */

import type { NodeId } from '../../ids.ts';
import type { Hinted } from '../../message.ts';
import type { Facts } from '../capabilities/facts.ts';
import type { Needs } from '../capabilities/needs.ts';
import type { Preference, Target } from '../ring/preference.ts';

type State = 'waiting' | 'answered' | 'failed';

interface Asked extends Target {
  hintFor: readonly NodeId[];
  state: State;
  /** The node that is asked in its place. */
  substitute: NodeId | undefined;
}

/** The failure detector's quick verdicts (membership/silence.ts). */
type Verdicts = Record<'isLate' | 'isSilent', (node: NodeId) => boolean>;

export class Fanout {
  readonly #verdicts: Verdicts;
  readonly #isUsable: (node: NodeId) => boolean;
  readonly #preference: Preference;
  /** The *alternates*: nodes among the first N that are asked only if the others do not suffice. */
  #alternates: Target[] = [];
  #asked: Asked[] = [];
  #waitsForSilent = true;

  constructor(preference: Preference, isUsable: (node: NodeId) => boolean, verdicts: Verdicts) {
    this.#verdicts = verdicts;
    this.#isUsable = isUsable;
    this.#preference = preference;
    const absent: NodeId[] = [];
    for (const node of preference.primaries) {
      if (isUsable(node)) this.#ask({ node, primary: true, hintFor: [] });
      else absent.push(node);
    }
    const noOwner = absent.length === preference.primaries.length;
    while (absent.length > 0) {
      const [node, ...others] = this.#fallbacksLeft();
      if (node === undefined) break;
      // If no owner is within reach, the last fallback node keeps the write for all owners that are left ([HINT-1]).
      const last = noOwner && others.length === 0;
      this.#ask({ node, primary: false, hintFor: absent.splice(0, last ? absent.length : 1) });
    }
  }

  /** The fallbacks that are within reach, not asked yet, and no alternates. The silent ones come last. */
  #fallbacksLeft(): NodeId[] {
    const isAlternate = (node: NodeId): boolean => this.#alternates.some((alternate) => alternate.node === node);
    const rank = (node: NodeId): number => Number(this.#verdicts.isSilent(node));
    return this.#preference.fallbacks
      .filter((node) => !this.asks(node) && !isAlternate(node) && this.#isUsable(node))
      .sort((a, b) => rank(a) - rank(b));
  }

  #ask(target: Target): Target {
    const asked: Asked = { ...target, state: 'waiting', substitute: undefined };
    this.#asked.push(asked);
    return asked;
  }

  #askedOf(node: NodeId): Asked | undefined {
    return this.#asked.find((asked) => asked.node === node);
  }

  /** The nodes that were asked so far. */
  get targets(): readonly Target[] {
    return this.#asked;
  }

  get waiting(): readonly Target[] {
    return this.#asked.filter(({ state }) => state === 'waiting');
  }

  /** From now on, the request does not count on silent nodes. Their answers are still taken. */
  passSilent(): void {
    this.#waitsForSilent = false;
  }

  #isPassed(node: NodeId): boolean {
    return !this.#waitsForSilent && this.#verdicts.isSilent(node);
  }

  /** The waiting nodes that the request counts on. */
  get awaited(): readonly Target[] {
    return this.waiting.filter(({ node }) => !this.#isPassed(node));
  }

  /** The other waiting nodes. */
  get silent(): readonly Target[] {
    return this.#waitsForSilent ? [] : this.waiting.filter(({ node }) => this.#isPassed(node));
  }

  /** Asks only `count` of the N for now, in this order. The others become alternates. */
  askFirst(count: number, order: (target: Target) => number): void {
    const those = this.#asked.filter(({ isFormer }) => !isFormer);
    this.#alternates = those.sort((a, b) => order(a) - order(b)).slice(count);
    this.#asked = this.#asked.filter((asked) => !this.#alternates.includes(asked));
  }

  /** Asks all alternates, or nodes in their place. Returns the new targets. */
  addAlternates(): Target[] {
    const added: Target[] = [];
    for (let next = this.#nextAlternate(); next; next = this.#nextAlternate()) added.push(this.#ask(next));
    return added;
  }

  /** The next alternate, or a fallback node if that alternate has become unusable. */
  #nextAlternate(): Target | undefined {
    for (let alternate = this.#alternates.shift(); alternate; alternate = this.#alternates.shift()) {
      const next = this.#isUsable(alternate.node) ? alternate : this.#fallbackFor(alternate);
      if (next) return next;
    }
    return undefined;
  }

  /**
   * The next fallback that is usable now, not at the start of the request: a node that has gone since would never answer,
   * and nothing would report that. A silent one is no help, and a late one is the last choice.
   */
  #fallbackFor({ node, primary, hintFor }: Target): Target | undefined {
    const left = this.#fallbacksLeft().filter((fallback) => !this.#verdicts.isSilent(fallback));
    const next = left.find((fallback) => !this.#verdicts.isLate(fallback)) ?? left[0];
    return next === undefined ? undefined : { node: next, primary: false, hintFor: primary ? [node] : hintFor };
  }

  asks(node: NodeId): boolean {
    return this.#askedOf(node) !== undefined;
  }

  /** Asks a failed node once more. */
  again(node: NodeId): readonly Target[] {
    const asked = this.#askedOf(node);
    if (asked === undefined) return [];
    asked.state = 'waiting';
    return [asked];
  }

  /** Adds a node regardless of the preference list. Returns undefined if it was asked already. */
  add(target: Target): Target | undefined {
    if (this.#askedOf(target.node)) return undefined;
    this.#alternates = this.#alternates.filter(({ node }) => node !== target.node);
    return this.#ask(target);
  }

  /** Which node keeps the write for which owner, among the nodes that have committed it. */
  hinted(acks: readonly NodeId[]): readonly Hinted[] {
    return this.#asked
      .filter(({ node }) => acks.includes(node))
      .flatMap(({ node, hintFor }) => hintFor.map((owner): Hinted => ({ for: owner, by: node })));
  }

  /** Makes this fallback node keep the write also for the owners that neither have it nor have a fallback node. Returns those owners. */
  holdForRest(node: NodeId, acks: readonly NodeId[]): readonly NodeId[] {
    const own = this.#askedOf(node);
    const served = [...(own?.hintFor ?? []), ...this.hinted(acks).map(({ for: owner }) => owner), ...acks];
    const rest = this.#preference.primaries.filter((owner) => !served.includes(owner));
    if (own) own.hintFor = [...own.hintFor, ...rest];
    return rest;
  }

  /** Returns the target on its first answer; an answer after a failure counts too. */
  answered(node: NodeId): Target | undefined {
    const asked = this.#askedOf(node);
    if (asked === undefined || asked.state === 'answered') return undefined;
    asked.state = 'answered';
    return asked;
  }

  /** The node will not answer. Returns the alternate or fallback node to ask in its place, if there is one. */
  failed(node: NodeId): Target | undefined {
    const asked = this.#askedOf(node);
    if (asked?.state !== 'waiting') return undefined;
    asked.state = 'failed';
    return this.addSubstitute(node);
  }

  /** Stops waiting for any node. */
  giveUp(): void {
    for (const asked of this.#asked) if (asked.state === 'waiting') asked.state = 'failed';
  }

  /** Adds and returns the alternate or fallback node to ask beside this node, which may still answer. */
  addSubstitute(node: NodeId): Target | undefined {
    const asked = this.#askedOf(node);
    if (asked === undefined || asked.isFormer || asked.state === 'answered' || asked.substitute) return undefined;
    const substitute = this.#nextAlternate() ?? this.#fallbackFor(asked);
    asked.substitute = substitute?.node;
    return substitute && this.#ask(substitute);
  }
}

/** The nodes that a request for the key asks. `refusers`: nodes to skip, since they cannot store the key. */
export const fanoutOf = (
  env: Needs<'placement' | 'reach' | 'silence'>,
  key: string,
  refusers: readonly NodeId[] = [],
): Fanout =>
  new Fanout(
    env.placement.preferenceOf(key),
    (node) => env.reach.isUsable(node) && !refusers.includes(node),
    env.silence,
  );

/**
 * The nodes that a get or watch asks, including the old owners of a moving partition ([GET-9]). If no other node is
 * within reach, this node reads its own replica: even if it owns no partition, it has the writes that it made while alone
 * ([PUT-13]). It also does so if it stores all keys of the prefix.
 */
export function readersOf(env: Needs<'placement' | 'reach' | 'silence' | 'inventory' | 'copies'>, key: string): Fanout {
  const partition = env.placement.partitionOf(key);
  const fanout = new Fanout(env.placement.preference(partition), (node) => env.reach.isUsable(node), env.silence);
  if (fanout.targets.length === 0 && !env.leaves) fanout.add({ node: env.self, primary: false, hintFor: [] });
  // A *visitor* (a node that owns no partition) is in no preference list. It reads its own replica too, if that may have a write for absent owners.
  const mayHaveWrites = !env.ring.members.has(env.self) && env.inventory.partitionsOutsideTrees().includes(partition);
  // A node that *holds* the key has a local copy of it. But a visitor in a crowd does not keep that copy up to date, so
  // it may have values that were deleted long ago. It relies on its *home*, the member that watches keys for it.
  const isHolder = env.copies.isHeld(key) && env.reach.home === undefined;
  const former = [...env.inventory.nonOwnersWith(partition), ...(mayHaveWrites || isHolder ? [env.self] : [])];
  for (const node of former) fanout.add({ node, primary: false, hintFor: [], isFormer: true });
  return fanout;
}

/**
 * In the durability mode `one-strict`, the one node whose commit must survive a power cut ([STO-9]). It is one of the
 * N, if possible outside this node's zone (P§6.1).
 */
export function strictTarget({ ring, self }: Facts, { targets }: Fanout): NodeId | undefined {
  const zone = ring.members.get(self)?.zone;
  const inOtherZone = targets.find(({ node, primary }) => primary && ring.members.get(node)?.zone !== zone);
  return (inOtherZone ?? targets[0])?.node;
}
