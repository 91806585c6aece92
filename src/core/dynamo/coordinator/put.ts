/**
 * The coordinator of a put or delete (P§4.5): replicates the write to N nodes, and replies when W have committed it ([PUT-1] to
 * [PUT-4]). If an owner is away, a later node of the preference list takes its copy as a hint (sloppy quorum, P§4.6). The node
 * whose client writes is always the coordinator (P§6.4).
 *
 *   request ─► the write gets its name ─► to the first N reachable nodes at once ─► W acks: reply ─► all have answered: end
 *                                            ├ refused or suspected: a fallback node gets it as a hint
 *                                            └ late or silent: so does one fallback node for each ack that W lacks
 *
 * The invariant: a client gets one reply, and it names only nodes that have committed the write.
 * fanout.ts chooses the nodes, and own-copy.ts makes this node the last fallback node. receipts.ts replies to the client.
 * Scenarios: sim/scenarios/puts.test.ts.
 */

import type { PutRequest } from '../../client-requests.ts';
import { lateAfter, mustBeStrict } from '../../config.ts';
import type { NodeId } from '../../ids.ts';
import type { PutOutcome } from '../../message.ts';
import type { Answer, CallOwner } from '../../step/calls.ts';
import type { Handlers } from '../../step/handlers.ts';
import type { Needs } from '../capabilities/needs.ts';
import type { Replica } from '../replica/replica.ts';
import type { Preference } from '../ring/preference.ts';
import { newsOf } from '../version/seen.ts';
import { contextOf, type KeyState, sizeOf, type Version, writeOf } from '../version/state.ts';
import { dateAfter, withLastWriters } from '../version/writer-limit.ts';
import { checkLater } from './checks.ts';
import { Fanout, fanoutOf, strictTarget } from './fanout.ts';
import type { HedgeBudget } from './hedging.ts';
import { type Put, untroubled } from './open-put.ts';
import { isRefused, keepHere, makesUpQuorum, needsOwnCommit } from './own-copy.ts';
import { addHints, copyToSelf, ship, shipToFallback } from './put-messages.ts';
import { Tally } from './quorum.ts';
import type { Receipts } from './receipts.ts';
import type { Writer } from './writer.ts';

type Env = Needs<
  | 'out'
  | 'calls'
  | 'timers'
  | 'disk'
  | 'clocks'
  | 'placement'
  | 'reach'
  | 'silence'
  | 'pacing'
  | 'copies'
  | 'keptNodes'
  | 'routes'
>;

/** A put that was sent to all its owners in a round ([ROUND-2]). */
export interface SentPut extends Pick<Put, 'client' | 'key' | 'write' | 'isReplied' | 'isExplicit' | 'isPatient'> {
  /** The key's preference list when the round was sent. */
  readonly preference: Preference;
  /** The owners that have committed it. */
  readonly acks: readonly NodeId[];
  /** W. */
  readonly needed: number;
}

/** `write`: set if the put has its dot already, because this node has begun to commit it before sending it (commit-first.ts, [PUT-18]). */
export type NamedPut = PutRequest & { readonly write?: KeyState<Version> };

export class Puts implements CallOwner {
  readonly #env: Env;
  readonly #writer: Writer;
  readonly #budget: HedgeBudget;
  readonly #replica: Pick<Replica, 'state'>;
  readonly #receipts: Receipts;
  readonly #puts = new Map<number, Put>();

  constructor(env: Env, writer: Writer, budget: HedgeBudget, replica: Pick<Replica, 'state'>, receipts: Receipts) {
    this.#env = env;
    this.#writer = writer;
    this.#budget = budget;
    this.#replica = replica;
    this.#receipts = receipts;
  }

  register(on: Handlers): void {
    on.requests.handle('put', (request, { id }) => this.request(id, request));
    on.callers.set('put', this);
  }

  /** `client`: the id of the client's request. */
  request(client: number, request: NamedPut): void {
    const env = this.#env;
    const { key, w } = request;
    const fanout = fanoutOf(env, key);
    if (fanout.targets.length === 0 && !keepHere(env, key, fanout)) {
      this.#receipts.give(client, key, { ok: false, error: 'closed', acks: [], needed: 1 });
      return;
    }
    const needed = Math.min(w || env.ring.w, env.reach.copies);
    if (fanout.targets.length < needed && makesUpQuorum(env)) keepHere(env, key, fanout);
    const id = env.calls.begin('put');
    const write = this.begin(client, request);
    // `news` is the write with its clock shortened to the latest writers ([VER-9]).
    // A write with a long value keeps its whole clock. If it were shortened, an owner might ask for the write again, and get the value twice.
    const isLong = sizeOf(write.live) > env.limits.answerBytes;
    // A held put has its dot from its own commit, and the node may have taken a new name since.
    const writers = [request.dot?.[0] ?? this.#writer.actor, ...write.live.map(({ dot }) => dot[0])];
    const news = isLong ? write : { ...write, ...newsOf(write.seen, env.limits.writersTold, writers) };
    const put: Put = {
      id,
      client,
      key,
      write,
      reason: request.dot === undefined ? 'put' : 'repair',
      isRestore: request.isRestore ?? false,
      news,
      toldNews: new Set(),
      fanout,
      tally: new Tally(needed),
      isExplicit: w > 0,
      isPatient: request.isPatient ?? false,
      strictAt: strictTarget(env, fanout),
      isReplied: request.isLocal === true,
      ...untroubled,
    };
    this.#puts.set(id, put);
    ship(env, put, fanout.targets);
    checkLater(env, 'put', id);
    this.#hedgeLater(put);
    env.timers.at(env.now + env.times.requestTimeout, { kind: 'end', of: 'put', id });
  }

  /** Gives the write of a request its dot and its date, and returns the state that the owners get. */
  begin(request: number, put: NamedPut): KeyState<Version> {
    const { key, value, deleted, time, context, dot: copied, siblings = [], write } = put;
    if (write !== undefined) return write;
    this.#budget.earn();
    const known = [context.seen, this.#replica.state(key).seen];
    const dot = copied ?? this.#writer.next(key, known);
    // A copy gives its date to all its writers. If it counted as a new writer, a few copies would outnumber the key's latest writers.
    const isNewWriter = copied === undefined && dot[1] === 1;
    const date = Math.max(this.#env.clocks.second, ...known.map((seen) => dateAfter(seen, isNewWriter)));
    const further = siblings.map(({ dot, value }) => ({ dot, size: value.length, time, value }));
    for (const named of [...further, { dot }])
      this.#env.out.notice({ kind: 'named', request, key, dot: named.dot, time, date, isCopy: copied !== undefined });
    return writeOf(context, dot, deleted ? undefined : { dot, size: value.length, time, value }, date, further);
  }

  /** Goes on with a put that has left its round. It sends nothing, and sets no timer: the round passes on its acks and deadlines. Returns its id. */
  takeOver({ client, key, write, isReplied, isExplicit, isPatient, preference, needed, acks }: SentPut): number {
    const env = this.#env;
    const fanout = new Fanout(
      preference,
      (node) => preference.primaries.includes(node) || env.reach.isUsable(node),
      env.silence,
    );
    const tally = new Tally(needed);
    const strict = mustBeStrict(env.options);
    for (const node of acks) if (fanout.answered(node)) tally.acked(node, { primary: true, strict });
    const id = env.calls.begin('put');
    this.#puts.set(id, {
      id,
      client,
      key,
      write,
      reason: 'put',
      isRestore: false,
      news: write,
      toldNews: new Set(),
      fanout,
      tally,
      isExplicit,
      isPatient,
      strictAt: undefined,
      isReplied,
      ...untroubled,
    });
    return id;
  }

  /** An owner has not acked this put in its round, and gets it in a message of its own. */
  resend(id: number, owner: NodeId): void {
    const put = this.#puts.get(id);
    if (put?.fanout.waiting.some(({ node }) => node === owner)) ship(this.#env, put, put.fanout.again(owner), true);
  }

  /** A node has committed the put, and its receipt is due. */
  succeed({ client, key, write }: Pick<Put, 'client' | 'key' | 'write'>, outcome: PutOutcome): void {
    this.#receipts.give(client, key, outcome, write);
  }

  /** Whether a put of the key has no reply yet. */
  isWriting(key: string): boolean {
    for (const put of this.#puts.values()) if (put.key === key && !put.isReplied) return true;
    return false;
  }

  /** The versions that the puts under way write to the key. */
  versionsOf(key: string): Version[] {
    return [...this.#puts.values()].filter((put) => put.key === key).flatMap(({ write }) => write.live);
  }

  answered(from: NodeId, answer: Answer): void {
    const put = this.#puts.get(answer.id);
    if (put === undefined) return;
    const asksForAll = answer.type === 'lacking' || (answer.type === 'refused' && answer.why === 'seen');
    if (asksForAll && put.toldNews.delete(from)) return ship(this.#env, put, put.fanout.again(from), true);
    if (answer.type === 'lacking') return;
    if (answer.type === 'refused' && answer.why !== 'siblings') return this.#failed(put, from);
    const target = put.fanout.answered(from);
    if (answer.type === 'stored' && target) this.#env.copies.committed(from, put.key, put.write.seen);
    if (answer.type === 'refused') put.hasTooManySiblings = true;
    else if (answer.type === 'stored' && target)
      put.tally.acked(from, { primary: target.primary, strict: answer.strict });
    this.#settle(put);
  }

  suspected(peer: NodeId, id: number): void {
    const put = this.#puts.get(id);
    if (put === undefined) return;
    put.isDoubtful = true;
    this.#failed(put, peer);
  }

  #failed(put: Put, node: NodeId): void {
    const fallback = put.fanout.failed(node);
    if (fallback) shipToFallback(this.#env, put, fallback);
    this.#settle(put);
  }

  passSilent(id: number): void {
    const put = this.#puts.get(id);
    if (put === undefined) return;
    put.fanout.passSilent();
    this.#settle(put);
  }

  /**
   * The hedge delay has passed: asks one fallback node for each ack that W still lacks. If W is met, none is asked: a slow owner
   * has the write already, or gets it by anti-entropy ([AE-1]).
   */
  hedge(id: number): void {
    const put = this.#puts.get(id);
    if (put === undefined) return;
    const { silence, times } = this.#env;
    // On a slow connection the first deadline passes for each put, and a fallback node would be no faster.
    const isTooEarly = (node: NodeId): boolean => !put.isPastHedgeDelay && silence.usualMs(node) > times.hedgeAfter;
    const overdue = put.fanout.awaited.filter(({ node }) => !isTooEarly(node));
    put.isPastHedgeDelay = true;
    if (put.tally.met) return this.#settle(put);
    const own = this.#env.keptNodes.standIn(put);
    if (own) ship(this.#env, put, [own]);
    let missing = put.tally.needed - put.tally.acks.length - (own ? 1 : 0);
    for (const { node } of overdue) {
      silence.pingOverdue(node);
      if (missing <= 0 || this.#budget.isSpent) continue;
      const fallback = put.fanout.addSubstitute(node);
      if (fallback === undefined) continue;
      this.#budget.spend(id, fallback.node);
      this.#env.out.mark('put-hedged');
      shipToFallback(this.#env, put, fallback);
      missing -= 1;
    }
    this.#hedgeLater(put);
    // The put may have been waiting only for a link to a kept node (`KeptNodes.areExpected`), and that wait may be over.
    this.#settle(put);
  }

  /** The delay grows with the value: further copies of a long one would slow down all of them. */
  #hedgeLater({ id, key, write, fanout }: Put): void {
    const { timers, now, times, routes } = this.#env;
    const secondHopMs = fanout.waiting.some(({ node }) => routes.goesThroughHub(key, node)) ? times.hedgeAfter : 0;
    timers.at(now + secondHopMs + lateAfter(sizeOf(write.live), times), { kind: 'hedge', of: 'put', id });
  }

  /** The time is up. If no node has acked, this node stops waiting for the others, and has a moment more to store the write itself. */
  end(id: number): void {
    const put = this.#puts.get(id);
    if (put === undefined) return;
    const env = this.#env;
    const { timers, now, times, self } = env;
    if (needsOwnCommit(env, put)) return timers.at(now + times.requestTimeout, { kind: 'end', of: 'put', id });
    if (put.tally.acks.length > 0 || put.fanout.asks(self)) return this.#end(put);
    put.isDoubtful = true;
    put.fanout.giveUp();
    timers.at(now + times.hedgeAfter, { kind: 'end', of: 'put', id });
    this.#settle(put);
  }

  #end(put: Put): void {
    this.#puts.delete(put.id);
    this.#env.calls.end(put.id);
    this.#keepForRest(put);
    if (!put.isReplied) this.#conclude(put);
  }

  /** The put counts on no further ack. If no owner has acked, one fallback node also keeps the hint for each owner that has no fallback node. */
  #keepForRest(put: Put): void {
    const { acks, owners } = put.tally;
    const [fallback] = acks;
    if (owners > 0 || fallback === undefined) return;
    const hintFor = put.fanout.holdForRest(fallback, acks);
    if (hintFor.length > 0) addHints(this.#env, put, fallback, hintFor);
  }

  /** Takes the next step after each answer or failure. */
  #settle(put: Put): void {
    const env = this.#env;
    const { tally, fanout } = put;
    this.#replaceSilent(put);
    if (!put.isReplied && this.#mayReply(put)) this.#conclude(put);
    if (put.isReplied && fanout.silent.length > 0 && fanout.awaited.length === 0) this.#keepForRest(put);
    if (fanout.waiting.length > 0 || put.awaitsDisk) return;
    if (tally.acks.length > 0 && !tally.met && env.keptNodes.areExpected(put)) return;
    if (tally.acks.length > 0 || isRefused(env, put)) return this.#end(put);
    // None of the nodes that were asked could store the write.
    if (this.#keepHere(put)) return;
    if (fanout.asks(env.self) && env.disk.isClosed) put.awaitsDisk = true;
    else this.#end(put);
  }

  /** Asks a fallback node for each ack that only a silent node could still give. If too few are left, this node keeps the write itself. */
  #replaceSilent(put: Put): void {
    const env = this.#env;
    const { tally, fanout } = put;
    const { silent } = fanout;
    if (silent.length === 0 || isRefused(env, put)) return;
    // A fault seldom hits only one node, so the put no longer counts on late ones either.
    const expected = (): number =>
      tally.acks.length + fanout.awaited.filter(({ node }) => !env.silence.isLate(node)).length;
    for (const { node } of silent) {
      const fallback = expected() < tally.needed ? fanout.addSubstitute(node) : undefined;
      if (fallback) shipToFallback(env, put, fallback);
    }
    if (expected() === 0 || (expected() < tally.needed && makesUpQuorum(env) && !put.isExplicit)) this.#keepHere(put);
  }

  /** Returns whether this node has begun to store the write as a fallback node. */
  #keepHere(put: Put): boolean {
    const own = keepHere(this.#env, put.key, put.fanout, put.tally.acks);
    if (own) ship(this.#env, put, [own]);
    return own !== undefined;
  }

  /** Whether the receipt is due, though nodes may still answer. */
  #mayReply(put: Put): boolean {
    const env = this.#env;
    const { tally, fanout } = put;
    if (tally.met) return !this.#awaitsOwners(put);
    // A client that has passed its own W, or that would get an error, wants the quorum more than a quick reply.
    const takesUnder = !put.isExplicit && !put.isPatient && env.options.underQuorum === 'accept';
    const areAllSilent = fanout.silent.length > 0 && fanout.awaited.length === 0;
    return takesUnder && areAllSilent && tally.acks.length > 0 && !env.keptNodes.areExpected(put);
  }

  /** Whether the reply waits though W nodes have acked: for a kept node, or for W owners if fallback nodes were faster ([PUT-8]). */
  #awaitsOwners(put: Put): boolean {
    const { isPastHedgeDelay, tally, fanout } = put;
    if (isPastHedgeDelay) return false;
    if (this.#env.keptNodes.areAwaited(put)) return true;
    const ownersAmongN = tally.owners - this.#env.keptNodes.acksBeyondN(put);
    return ownersAmongN < tally.needed && fanout.awaited.some(({ primary }) => primary);
  }

  /**
   * A node has come within reach. If it is a kept node, it gets the puts that have no receipt yet. If it is an owner,
   * it gets the puts that are past their hedge delay, and so far depend on this node's slow disk alone.
   */
  peerUsable(node: NodeId): void {
    const env = this.#env;
    const { placement } = env;
    for (const put of this.#puts.values()) {
      const isRescue =
        put.isPastHedgeDelay && needsOwnCommit(env, put) && placement.preferenceOf(put.key).primaries.includes(node);
      if (put.isReplied || !(isRescue || placement.isKept(node))) continue;
      const target = put.fanout.add({ node, primary: true, hintFor: [] });
      if (target) ship(env, put, [target]);
      else if (isRescue) ship(env, put, put.fanout.again(node));
    }
  }

  diskOpened(): void {
    for (const put of this.#puts.values()) {
      if (!put.awaitsDisk) continue;
      put.awaitsDisk = false;
      ship(this.#env, put, put.fanout.again(this.#env.self));
    }
  }

  #conclude(put: Put): void {
    put.isReplied = true;
    const { client, tally, fanout, write } = put;
    const { acks, durable, needed } = tally;
    if (acks.length === 0) {
      const isUnknown = put.isDoubtful || (fanout.waiting.length > 0 && !put.awaitsDisk);
      const error = put.hasTooManySiblings && !isUnknown ? 'siblings' : isUnknown ? 'unknown' : 'storage';
      this.#receipts.give(client, put.key, { ok: false, error, acks, needed });
      return;
    }
    const copies = this.#env.keptNodes.copiesOf(put, fanout.hinted(acks));
    if (copies.hinted.length > 0) this.#env.out.mark('sloppy-write');
    const quorum = tally.met ? 'met' : 'under';
    // The context omits the old writers that the owners drop from the key's clock. Otherwise the client's next put would name a
    // clock that the owners do not have, and they would ask for that put a second time, with its whole clock ([VER-9]).
    const context = contextOf(withLastWriters(write, this.#env.limits.writersMax));
    const outcome = { ok: true, context, acks, quorum, durable, needed, ...copies } as const;
    if (put.reason === 'put') return this.succeed(put, outcome);
    // The write of a `putCopy` is not reported as committed, since the owners may have dropped it, or stored it under another dot ([REAP-5]).
    const needsCopy = this.#env.copies.repeated(put.key, write.seen, acks);
    if (needsCopy && !fanout.asks(this.#env.self)) copyToSelf(this.#env, put);
    this.#receipts.give(client, put.key, outcome);
  }
}
