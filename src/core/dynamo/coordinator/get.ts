/**
 * The coordinator of a get (P§4.5): reads a key from R replicas, and returns all its concurrent versions, even while some nodes
 * are slow or away ([GET-1] to [GET-4]). The node whose client reads is always the coordinator (P§6.4).
 *
 *   request ─► to R of the first N reachable nodes ─► R answers count ─► long values are loaded ─► reply ─► end: read repair
 *                ├ a node is suspected, late or silent: the next node is asked
 *                ├ an owner may lack data: the other owners and the old owners are asked
 *                └ the answers lack what the session has seen: the whole preference list is asked
 *
 * The invariant: a client gets one reply. It says that the quorum is `met` only if R answers count or a kept node makes up for the missing
 * ones, and the answers have all that the client has read or written before (its *session*).
 * fanout.ts chooses the nodes, answers.ts merges their answers, and loads.ts fetches long values.
 * Scenarios: sim/scenarios/gets.test.ts.
 */

import type { GetOutcome, GetRequest } from '../../client-requests.ts';
import type { NodeId } from '../../ids.ts';
import type { Answer, CallOwner } from '../../step/calls.ts';
import type { Handlers } from '../../step/handlers.ts';
import type { Needs } from '../capabilities/needs.ts';
import type { KeptAnswers } from '../extensions/kept-nodes.ts';
import type { Replica } from '../replica/replica.ts';
import type { Target } from '../ring/preference.ts';
import { digestOf, joinSeen, type Seen } from '../version/seen.ts';
import { contextOf, nothing, sizeOf, wholeOf } from '../version/state.ts';
import { Answers, countsTowardsR } from './answers.ts';
import { checkLater } from './checks.ts';
import { type Fanout, readersOf } from './fanout.ts';
import { type HedgeBudget, PeerLatencies } from './hedging.ts';
import type { Loads } from './loads.ts';
import { readRepair } from './read-repair.ts';
import type { Writer } from './writer.ts';

type Env = Needs<
  'out' | 'calls' | 'timers' | 'placement' | 'reach' | 'silence' | 'inventory' | 'pacing' | 'copies' | 'keptNodes'
>;

type Quorum = GetOutcome['quorum'];

interface Get {
  readonly id: number;
  readonly client: number;
  readonly key: string;
  /** The dots that the session and this node have seen of the key. Answers need not repeat them ([VER-9]). */
  readonly known: Seen;
  readonly writers: GetRequest['writers'];
  readonly fanout: Fanout;
  /** When each node was asked. */
  readonly askedAt: Map<NodeId, number>;
  readonly answers: Answers;
  /** R. */
  readonly needed: number;
  /** Whether the client wants the quorum more than a quick reply. */
  readonly isPatient: boolean;
  readonly kept: KeptAnswers;
  /** How many answers count towards R. */
  counted: number;
  /**
   * `asking`: the get waits for answers. `loading`: it waits for long values, which the answers have only named.
   * `replied`: it waits for late answers, so that read repair reaches their owners too.
   */
  stage: 'asking' | 'loading' | 'replied';
  /** Whether an owner has answered that it may lack data, as a new owner does while a partition moves ([GET-6]). */
  isUnsettled: boolean;
  /** Whether the whole preference list was asked. */
  isWidened: boolean;
  /** Whether the get has stopped waiting for silent nodes without enough answers. */
  hasGivenUp: boolean;
}

export class Gets implements CallOwner {
  readonly #latencies: PeerLatencies;
  readonly #env: Env;
  readonly #writer: Writer;
  readonly #loads: Loads;
  readonly #budget: HedgeBudget;
  readonly #replica: Replica;
  readonly #gets = new Map<number, Get>();

  constructor(env: Env, writer: Writer, loads: Loads, budget: HedgeBudget, replica: Replica) {
    this.#env = env;
    this.#writer = writer;
    this.#loads = loads;
    this.#budget = budget;
    this.#latencies = new PeerLatencies(env);
    this.#replica = replica;
  }

  register(on: Handlers): void {
    on.requests.handle('get', (request, { id }) => void this.request(id, request));
    on.callers.set('get', this);
  }

  /** Returns the get's id. `spentMs`: how much of its timeout the get has used in a round that did not answer it ([ROUND-3]). */
  request(client: number, { key, r, session, writers, isPatient }: GetRequest, spentMs = 0): number {
    const env = this.#env;
    this.#budget.earn();
    const needed = Math.min(r || env.ring.r, env.reach.copies);
    const fanout = readersOf(env, key);
    // Only R of the N nodes are asked at first. The others are kept as alternates.
    const kept = env.keptNodes.answersTo(key, r > 0);
    fanout.askFirst(needed, (target) => this.#rank(target, kept));
    for (const node of kept.readers) fanout.add({ node, primary: true, hintFor: [] });
    const get: Get = {
      id: env.calls.begin('get'),
      client,
      key,
      known: joinSeen(this.#replica.state(key).seen, session.seen),
      writers,
      fanout,
      askedAt: new Map(),
      answers: new Answers(session),
      needed,
      isPatient: r > 0 || isPatient || env.options.underQuorum === 'reject',
      kept,
      counted: 0,
      stage: 'asking',
      isUnsettled: false,
      isWidened: false,
      hasGivenUp: false,
    };
    this.#gets.set(get.id, get);
    for (const target of fanout.targets) this.#ask(get, target);
    checkLater(env, 'get', get.id);
    this.#hedgeLater(get);
    this.#endIn(get, env.times.requestTimeout - spentMs);
    this.#settle(get);
    return get.id;
  }

  /** The order in which nodes are asked: this node if it is an owner, the other owners, fallback nodes, and last the late nodes ([GET-3]). */
  #rank({ node, primary }: Target, kept: KeptAnswers): number {
    // A kept node is asked in any case. If it is one of the N owners, choosing it saves a message. If not, it must not take an owner's place.
    if (kept.readers.includes(node)) return kept.isBeyondN(node) ? 4 : 0;
    if (this.#env.silence.isLate(node)) return 3;
    if (!primary || kept.isBeyondN(node)) return 2;
    return node === this.#env.self ? 0 : 1;
  }

  #ask({ id, key, known, writers, askedAt }: Get, { node }: Target): void {
    const { calls, out, limits, now, self } = this.#env;
    askedAt.set(node, now);
    calls.asked(id, node);
    // If the key's clock has many writers, the request carries the digest of the clock that this node knows. An owner
    // with the same clock then leaves it out of its answer ([VER-9]).
    const hasManyWriters = node !== self && known.length > limits.writersTold;
    const knows = hasManyWriters && { knows: digestOf(known) };
    out.send(node, {
      type: 'fetch',
      id,
      key,
      ...knows,
      ...(writers && { writers }),
    });
  }

  answered(from: NodeId, answer: Answer): void {
    const get = this.#gets.get(answer.id);
    if (get === undefined) return;
    // `wholeOf` puts back a `seen` that the owner has left out. An answer without a state counts as a failure.
    const state = answer.type === 'fetched' && wholeOf(answer, get.known);
    if (!state) return this.#failed(get, from);
    const target = get.fanout.answered(from);
    if (target === undefined) return;
    const { now, out } = this.#env;
    const finding = { ...answer, ...state };
    get.answers.add(from, finding, (merged) => this.#replica.withoutReaped(get.key, merged));
    this.#writer.hears(get.key, state.seen);
    this.#latencies.answered(from, now - (get.askedAt.get(from) ?? now));
    const isFallback = !target.primary && !target.isFormer;
    if (isFallback && state.seen.length > 0) out.mark('fallback-read');
    if (target.primary && !answer.settled) {
      get.isUnsettled = true;
      this.#askAlternates(get);
    }
    // If the partition has moved twice, only the second owner may know that the first one still has data. So the get
    // also asks the old owners that each answer names (`holders`).
    if (!isFallback) this.#askOldOwners(get, answer.holders ?? []);
    const counts = countsTowardsR(target, finding);
    if (counts && !get.kept.isBeyondN(from)) get.counted += 1;
    get.kept.answered(from, finding, counts);
    this.#settle(get);
  }

  /** A keeper that comes within reach is asked by the gets that have no reply yet. */
  peerUsable(node: NodeId): void {
    for (const get of this.#gets.values()) {
      if (get.stage !== 'asking' || get.answers.found.has(node) || !get.kept.addReader(node)) continue;
      get.fanout.add({ node, primary: true, hintFor: [] });
      for (const target of get.fanout.again(node)) this.#ask(get, target);
    }
  }

  suspected(peer: NodeId, id: number): void {
    const get = this.#gets.get(id);
    if (get) this.#failed(get, peer);
  }

  #failed(get: Get, node: NodeId): void {
    const substitute = get.fanout.failed(node);
    if (substitute) this.#ask(get, substitute);
    this.#settle(get);
  }

  /** The peer is suspected. Its response times are dropped, since they may differ when it is back. */
  outOfReach(peer: NodeId): void {
    this.#latencies.forget(peer);
  }

  passSilent(id: number): void {
    const get = this.#gets.get(id);
    if (get?.stage !== 'asking') return;
    get.fanout.passSilent();
    this.#settle(get);
  }

  /** Nodes are late: asks one further node for each of them ([GET-3]). */
  hedge(id: number): void {
    const get = this.#gets.get(id);
    if (get?.stage !== 'asking') return;
    const { now, out, silence } = this.#env;
    // The get will hear all other owners before it settles for a kept node's answer. It asks them early, whatever the budget.
    if (get.kept.mayStandIn && get.fanout.waiting.every(({ node }) => silence.isLate(node))) this.#askAlternates(get);
    for (const { node } of get.fanout.waiting) {
      if (silence.isSilent(node) || (get.kept.readers.includes(node) && get.needed <= get.counted)) continue;
      const waitedMs = now - (get.askedAt.get(node) ?? now);
      if (waitedMs < this.#latencies.patience([node])) continue;
      silence.missed(node);
      if (this.#budget.isSpent) continue;
      const substitute = get.fanout.addSubstitute(node);
      if (substitute === undefined) continue;
      this.#budget.spend(id, substitute.node);
      out.mark('hedge');
      this.#ask(get, substitute);
    }
    // The further nodes may be late, too.
    this.#hedgeLater(get);
    // The wait for silent nodes may be over (`#awaitsSilent`).
    this.#settle(get);
  }

  #hedgeLater({ id, fanout }: Get): void {
    const { timers, now } = this.#env;
    const waiting = fanout.waiting.flatMap(({ node, isFormer }) => (isFormer ? [] : [node]));
    timers.at(now + this.#latencies.patience(waiting), { kind: 'hedge', of: 'get', id });
  }

  /** Takes the next step after each answer or failure. */
  #settle(get: Get): void {
    const { fanout } = get;
    if (get.stage !== 'asking') {
      if (fanout.waiting.length === 0) this.end(get.id);
      return;
    }
    const { coversSession } = get.answers;
    const isMet = get.counted >= get.needed && !this.#awaitsOwners(get) && coversSession;
    if (isMet && !get.kept.areAwaitedIn(fanout)) return this.#conclude(get, this.#quorumIfEnough(get));
    if (this.#replaceSilent(get)) return this.#settle(get);
    if (fanout.awaited.length > 0) return;
    // All nodes that were asked have answered, have failed or are silent, and that is not enough.
    if (this.#askAlternates(get) || (!coversSession && this.#askWholeList(get))) return this.#settle(get);
    if (this.#awaitsSilent(get)) return;
    get.hasGivenUp = fanout.silent.length > 0 && !this.#isMadeUpFor(get);
    this.#conclude(get, this.#quorumAtEnd(get));
  }

  /** Asks one further node for each silent one. Returns false if it has asked none. */
  #replaceSilent(get: Get): boolean {
    if (get.fanout.silent.length === 0) return false;
    // A fallback node would add nothing to the answer of a kept node. Another owner may.
    if (get.kept.mayStandIn) return this.#askAlternates(get);
    const substitutes = get.fanout.silent.flatMap(({ node }) => get.fanout.addSubstitute(node) ?? []);
    for (const substitute of substitutes) this.#ask(get, substitute);
    return substitutes.length > 0;
  }

  /**
   * Whether the get waits although only silent nodes are left ([REQ-4]). If the answers are known to lack something, those nodes get as long
   * as a visible tab until a suspicion.
   */
  #awaitsSilent({ answers, fanout, kept, isPatient }: Get): boolean {
    const { silent } = fanout;
    if (isPatient && !kept.mayStandIn) return silent.length > 0;
    const mayLack = answers.isMiss || kept.readers.length > 0;
    const lacks = !answers.coversSession || (mayLack && !kept.mayStandIn);
    return lacks && silent.some(({ node }) => !this.#env.silence.isLongSilent(node));
  }

  /**
   * The quorum once enough nodes have answered. "Not found" counts as `under` while the room may have nodes that this
   * ring has not met, since they may have the key ([PUT-15]).
   */
  #quorumIfEnough({ answers }: Get): Quorum {
    return answers.isMiss && this.#env.reach.mayBeApart ? 'under' : 'met';
  }

  /** The owners' answers do not suffice, and no more will come. Only a kept node can still meet the quorum ([KEEP-3]). */
  #quorumAtEnd(get: Get): Quorum {
    return this.#isMadeUpFor(get) ? this.#quorumIfEnough(get) : 'under';
  }

  #isMadeUpFor(get: Get): boolean {
    return get.kept.makeUpFor(get.needed - get.counted) && get.answers.coversSession;
  }

  /** Whether the get must wait though R answers count, since the key may be on its way to new owners ([GET-9]). */
  #awaitsOwners({ answers, isUnsettled, fanout }: Get): boolean {
    if (isUnsettled) return fanout.waiting.some(({ isFormer, primary }) => isFormer || primary);
    return answers.isMiss && fanout.waiting.some(({ isFormer }) => isFormer);
  }

  /** Asks the rest of the first N nodes. Returns false if none is left. */
  #askAlternates(get: Get): boolean {
    const alternates = get.fanout.addAlternates();
    for (const alternate of alternates) this.#ask(get, alternate);
    return alternates.length > 0;
  }

  /** Asks the old owners that a new owner has named. In a large room, a node that owns no partition has too few links to know them by itself. */
  #askOldOwners(get: Get, nodes: readonly NodeId[]): void {
    for (const node of nodes) {
      if (!this.#env.reach.isReadable(node)) continue;
      const target = get.fanout.add({ node, primary: false, hintFor: [], isFormer: true });
      if (target) this.#ask(get, target);
    }
  }

  /** Asks all reachable members, once for each get: any of them may keep the missing write as a hint ([GET-12]). Returns false if none is left. */
  #askWholeList(get: Get): boolean {
    if (get.isWidened) return false;
    get.isWidened = true;
    const { primaries, fallbacks } = this.#env.placement.preferenceOf(get.key);
    const reachable = [...primaries, ...fallbacks].filter((node) => this.#env.reach.isUsable(node));
    const added = reachable.flatMap(
      (node) => get.fanout.add({ node, primary: primaries.includes(node), hintFor: [] }) ?? [],
    );
    for (const target of added) this.#ask(get, target);
    if (added.length > 0) this.#env.out.mark('session-widened');
    return added.length > 0;
  }

  /** The get waits for no further answer. It loads the long values, if there are any, and replies. */
  #conclude(get: Get, quorum: Quorum): void {
    if (get.answers.missing.length === 0) return this.#reply(get, quorum);
    get.stage = 'loading';
    this.#loads.complete(get.key, get.answers, () => this.#loaded(get, quorum));
  }

  /**
   * The loads have ended. A value may still be missing, if the node that listed its version has left or handed the key
   * over since. Then the get asks further nodes.
   */
  #loaded(get: Get, quorum: Quorum): void {
    const { answers, fanout } = get;
    const isTooLarge = sizeOf(answers.shown.live) > this.#env.limits.readBytes;
    if (answers.missing.length === 0 || isTooLarge) return this.#reply(get, quorum);
    const expectsAnswers = fanout.waiting.length > 0 || this.#askAlternates(get) || this.#askWholeList(get);
    if (!expectsAnswers) return this.#reply(get, quorum);
    get.stage = 'asking';
    this.#endIn(get, this.#env.times.requestTimeout);
  }

  #reply(get: Get, quorum: Quorum): void {
    const { out, timers, times } = this.#env;
    get.stage = 'replied';
    const cause = get.hasGivenUp && quorum === 'under' && { hasGivenUp: true as const };
    out.reply(get.client, { kind: 'get', outcome: { ...outcomeOf(get.answers, quorum), ...cause } });
    if (get.fanout.waiting.length === 0) return this.end(get.id);
    timers.drop(get.id);
    this.#endIn(get, times.straggler);
  }

  #endIn({ id }: Get, ms: number): void {
    this.#env.timers.at(this.#env.now + ms, { kind: 'end', of: 'get', id });
  }

  /** Stops waiting for answers: the time is up, or all nodes have answered. */
  end(id: number): void {
    const get = this.#gets.get(id);
    if (get === undefined) return;
    get.fanout.giveUp();
    switch (get.stage) {
      case 'asking':
        return this.#conclude(get, this.#quorumAtEnd(get));
      case 'loading':
        // Loads have deadlines of their own, and the get replies when they end ([REQ-2]).
        return;
      case 'replied':
        this.#gets.delete(id);
        this.#env.calls.end(id);
        return readRepair(this.#env, get.key, get.answers, get.fanout.targets, (node) => get.askedAt.get(node) ?? 0);
      default:
        get.stage satisfies never;
    }
  }
}

/** The reply to the client. It is `under` if a value is missing, whatever the number of answers. */
export function outcomeOf(answers: Answers, quorum: Quorum): GetOutcome {
  const { shown } = answers;
  const siblings = answers.withValues(shown.live);
  const replicas = [...answers.found.keys()];
  if (siblings.length === shown.live.length) return { siblings, context: contextOf(shown), replicas, quorum };
  if (siblings.length > 0)
    return { siblings, context: contextOf(shown), replicas, quorum: 'under', lacksSiblings: true };
  // No node could send a value. So the context is empty, and a put with it replaces neither these unread versions nor their predecessors.
  // The unread versions may be on no disk yet, and if they never get there, their predecessors are all that is left ([GET-15]).
  return { siblings, context: nothing, replicas, quorum: 'under', unread: contextOf(shown) };
}
