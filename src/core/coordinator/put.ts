/**
 * The coordinator of a put or delete (P§4.5): replicates the write to N nodes, and replies when W have committed it ([PUT-1] to
 * [PUT-4]). If an owner is away, a later node of the preference list takes its copy as a hint (sloppy quorum, P§4.6). The node
 * whose client writes is always the coordinator (P§6.4).
 *
 *   request ─► the write gets its name ─► to the first N reachable nodes at once ─► W acks: reply ─► all have answered: end
 *                                            └ refused, suspected or late: a fallback node gets it as a hint
 *
 * The invariant: a client gets one reply, and it names only nodes that have committed the write.
 * A *kept node* runs outside of a browser and stores every key. The *hub* is the server's node to which the room's tabs are linked. A node
 * *holds* a key if it stores all keys of its prefix, whichever nodes own them. A *page* is a message with many puts (put-pages.ts).
 * Scenarios: sim/scenarios/puts.test.ts.
 */

import { ROUND_TRIP_WAIT_MS } from '../batching/batcher.ts';
import type { Needs } from '../capabilities/needs.ts';
import type { PutRequest } from '../client-requests.ts';
import { lateAfter, mustBeStrict } from '../config.ts';
import type { NodeId } from '../ids.ts';
import type { Hinted, MessageOf, PutOutcome } from '../message.ts';
import { keptNodesOf } from '../ring/kept.ts';
import type { Preference } from '../ring/preference.ts';
import type { Answer, CallOwner } from '../step/calls.ts';
import { newsOf, type Seen } from '../version/seen.ts';
import { contextOf, type KeyState, metadataOf, sizeOf, type Version, writeOf } from '../version/state.ts';
import { dateAfter, withLastWriters } from '../version/writer-limit.ts';
import { Fanout, fanoutOf, strictTarget, type Target } from './fanout.ts';
import type { HedgeBudget } from './hedging.ts';
import { Tally } from './quorum.ts';
import { goesThroughHub, spreadOf } from './spread.ts';
import type { Writer } from './writer.ts';

type Env = Needs<
  'out' | 'calls' | 'timers' | 'disk' | 'clocks' | 'placement' | 'reach' | 'pacing' | 'unsynced' | 'holds' | 'group'
>;

interface Put {
  readonly id: number;
  readonly client: number;
  readonly key: string;
  readonly write: KeyState<Version>;
  /**
   * `repair` if the put repeats an existing write, as `putCopy` does. That adds no new sibling, so the sibling limits must not refuse it ([VER-6]).
   */
  readonly reason: 'put' | 'repair';
  readonly isCopy: boolean;
  /**
   * The write with a shortened clock: only the latest writers of its `seen`, since the owners most likely know the others. The
   * nodes in `toldNews` have got a write without all of its clock or without its value, and may ask for the rest ([VER-9]).
   */
  readonly news: Pick<MessageOf<'store'>, 'seen' | 'live' | 'all'>;
  readonly toldNews: Set<NodeId>;
  readonly fanout: Fanout;
  readonly tally: Tally;
  /** Whether the client has passed its own W. */
  readonly isExplicit: boolean;
  /** In the durability mode `one-strict`, the one node whose commit must survive a power cut. */
  readonly strictAt: NodeId | undefined;
  /** Whether batching may hold this put's messages back. That ends once the put is late ([BATCH-2]). */
  readonly mayWait: boolean;
  isReplied: boolean;
  /** Whether the wait for the owners is over. From then on, an ack of a fallback node counts as much as an owner's. */
  isLate: boolean;
  /** Whether a node has not answered, and may have stored the write. */
  isDoubtful: boolean;
  /** Whether an owner has refused the write because of too many siblings ([VER-6]). */
  hasTooManySiblings: boolean;
  /** Whether the put waits for this node's own disk, which is being opened again ([PUT-13]). */
  awaitsDisk: boolean;
}

/** A put that was sent to all its owners in a page ([PAGE-2]). */
export interface SentPut extends Pick<Put, 'client' | 'key' | 'write' | 'isReplied' | 'isExplicit'> {
  /** The key's preference list when the page was sent. */
  readonly preference: Preference;
  /** W. */
  readonly needed: number;
}

/** `write`: set if the put has its dot already, because this node has begun to commit it before sending it (held-puts.ts, [PUT-18]). */
export type NamedPut = PutRequest & { readonly write?: KeyState<Version> };

/** Whether a put may wait for a batch ([BATCH-1]), or for a page ([PAGE-1]). */
export interface Pace {
  readonly mayWait?: boolean;
  readonly isBulk?: boolean;
}

/** Takes the outcome of each put, for its client. `write`: set if some node has committed the put, unless it repeats an existing write. */
type Ended = (client: number, key: string, outcome: PutOutcome, write?: KeyState<Version>) => void;

const untroubled = { isLate: false, isDoubtful: false, hasTooManySiblings: false, awaitsDisk: false } as const;

export class Puts implements CallOwner {
  readonly #env: Env;
  readonly #writer: Writer;
  readonly #budget: HedgeBudget;
  readonly #seenHere: (key: string) => Seen;
  readonly #ended: Ended;
  readonly #puts = new Map<number, Put>();

  constructor(env: Env, writer: Writer, budget: HedgeBudget, seenHere: (key: string) => Seen, ended: Ended) {
    this.#env = env;
    this.#writer = writer;
    this.#budget = budget;
    this.#seenHere = seenHere;
    this.#ended = ended;
  }

  request(client: number, request: NamedPut, mayWait = false): void {
    const env = this.#env;
    const { key, w } = request;
    const fanout = fanoutOf(env, key);
    if (fanout.targets.length === 0 && !this.#keepHere(key, fanout)) {
      this.#ended(client, key, { ok: false, error: 'closed', acks: [], needed: 1 });
      return;
    }
    const needed = Math.min(w || env.ring.w, env.reach.copies);
    if (fanout.targets.length < needed && this.#isLastFallback) this.#keepHere(key, fanout);
    const id = env.calls.begin('put');
    const write = this.begin(client, request);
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
      isCopy: request.isCopy ?? false,
      news,
      toldNews: new Set(),
      fanout,
      tally: new Tally(needed),
      isExplicit: w > 0,
      strictAt: strictTarget(env, fanout),
      // A value that fills a frame gains nothing by waiting.
      mayWait: mayWait && sizeOf(write.live) < env.limits.frameBytes,
      isReplied: request.isLocal === true,
      ...untroubled,
    };
    this.#puts.set(id, put);
    this.#ship(put, fanout.targets);
    this.#hedgeLater(put);
    env.timers.at(env.now + env.times.requestTimeout, { kind: 'end', of: 'put', id });
  }

  /** Gives the write of a request its dot and its date, and returns the state that the owners get. */
  begin(request: number, { key, value, deleted, time, context, dot: copied, write }: NamedPut): KeyState<Version> {
    if (write !== undefined) return write;
    this.#budget.earn();
    const known = [context.seen, this.#seenHere(key)];
    const dot = copied ?? this.#writer.next(key, known);
    const date = Math.max(this.#env.clocks.second, ...known.map((seen) => dateAfter(seen, dot[1] === 1)));
    this.#env.out.notice({ kind: 'named', request, key, dot, time, date, isCopy: copied !== undefined });
    return writeOf(context, dot, deleted ? undefined : { dot, size: value.length, time, value }, date);
  }

  /**
   * Goes on with a put whose page was split. It sends nothing, and sets no timer: the page passes on its answers and deadlines.
   * `acks`: the nodes that have committed their share of the page, and whether strictly. Returns the id of the put.
   */
  takeOver(
    { client, key, write, isReplied, isExplicit, preference, needed }: SentPut,
    acks: ReadonlyMap<NodeId, boolean>,
  ): number {
    const env = this.#env;
    const fanout = new Fanout(preference, (node) => preference.primaries.includes(node) || env.reach.isUsable(node));
    const tally = new Tally(needed);
    for (const [node, strict] of acks) if (fanout.answered(node)) tally.acked(node, { primary: true, strict });
    const id = env.calls.begin('put');
    this.#puts.set(id, {
      id,
      client,
      key,
      write,
      reason: 'put',
      isCopy: false,
      news: write,
      toldNews: new Set(),
      fanout,
      tally,
      isExplicit,
      strictAt: undefined,
      mayWait: false,
      isReplied,
      ...untroubled,
    });
    return id;
  }

  /** An owner has stored nothing of a page, and wants this put in a message of its own. */
  resend(id: number, owner: NodeId): void {
    const put = this.#puts.get(id);
    if (put?.fanout.waiting.some(({ node }) => node === owner)) this.#ship(put, put.fanout.again(owner), true);
  }

  /** A node has committed the put, and its receipt is due. */
  succeed({ client, key, write }: Pick<Put, 'client' | 'key' | 'write'>, outcome: PutOutcome): void {
    this.#ended(client, key, outcome, write);
  }

  /**
   * Whether this node may be the fallback node for its own writes. Even a visitor, which is in no preference list, does
   * that, unless it was opened to store no data ([PUT-13]).
   */
  get #isLastFallback(): boolean {
    return this.#env.options.join === 'auto';
  }

  /** If too few other nodes can take the write, this node keeps it for the owners, unless it is leaving ([PUT-13]). */
  #keepHere(key: string, fanout: Fanout): Target | undefined {
    const { self, leaves } = this.#env;
    const { primaries } = this.#env.placement.preferenceOf(key);
    const hintFor = primaries.filter((owner) => !fanout.waiting.some(({ node }) => node === owner));
    return leaves ? undefined : fanout.add({ node: self, primary: false, hintFor });
  }

  /**
   * Sends the write to the targets. Those with equal messages share one object, so that it is encoded once. `tellsAll`: the clock is not shortened.
   */
  #ship(put: Put, targets: readonly Target[], tellsAll = false): void {
    const { id, key, write, reason, news, toldNews, strictAt } = put;
    const { calls, out, options, self, group } = this.#env;
    const messages = new Map<string, MessageOf<'store'>>();
    const patience = put.mayWait && !put.isLate ? { mayWait: true as const } : {};
    const spread = spreadOf(this.#env, put, targets);
    for (const { node, hintFor } of targets) {
      const strict = mustBeStrict(options, strictAt === node);
      const isSpread = spread?.also.includes(node) === true;
      // Only other owners get the shortened clock. A fallback node knows nothing of the key, so it could not fill in the rest.
      const isNews = !tellsAll && node !== self && hintFor.length === 0;
      if (isNews || isSpread) toldNews.add(node);
      const told = `${strict} ${hintFor.join()} ${isNews}`;
      const about = { hintFor, reason, strict, ...patience, ...(put.isCopy && { copy: true as const }) };
      const message = messages.get(told) ?? { type: 'store', id, key, ...(isNews ? news : write), ...about };
      messages.set(told, message);
      calls.asked(id, node);
      if (!isSpread) out.send(node, spread && node === group.hub ? { ...message, ...spread } : message);
    }
  }

  /**
   * A fallback node that holds the key may have fetched a long value since the put began. It then gets an *offer*, the
   * write without the value, and asks for the value only if it lacks it ([NET-18]).
   */
  #shipToFallback(put: Put, fallback: Target): void {
    const offer = this.#offerOf(put, fallback, put.id);
    if (offer === undefined) return this.#ship(put, [fallback]);
    put.toldNews.add(fallback.node);
    this.#env.calls.asked(put.id, fallback.node);
    this.#env.out.sendBehind(fallback.node, offer);
  }

  /** The write without its value, if that is long and has just crossed the link. */
  #offerOf(
    { key, write }: Put,
    { node, hintFor }: Pick<Target, 'node' | 'hintFor'>,
    id: number,
  ): MessageOf<'offer'> | undefined {
    const { limits, options } = this.#env;
    const { carried } = this.#env.pacing;
    if (!write.live.some((version) => version.size > limits.frameBytes && carried.spare(node, key, version)))
      return undefined;
    const live = write.live.map(metadataOf);
    return { type: 'offer', id, key, seen: write.seen, live, hintFor, reason: 'repair', strict: mustBeStrict(options) };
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
    if (asksForAll && put.toldNews.delete(from)) return this.#ship(put, put.fanout.again(from), true);
    if (answer.type === 'lacking') return;
    if (answer.type === 'refused' && answer.why !== 'siblings') return this.#failed(put, from);
    const target = put.fanout.answered(from);
    if (answer.type === 'stored' && target) this.#env.unsynced.committed(from, put.key, put.write.seen);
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
    if (fallback) this.#shipToFallback(put, fallback);
    this.#settle(put);
  }

  /**
   * Nodes are late: asks one fallback node for each ack that W still lacks. If W is met, none is asked: a late owner
   * has the write already, or gets it by anti-entropy ([AE-1]).
   */
  hedge(id: number): void {
    const put = this.#puts.get(id);
    if (put === undefined) return;
    put.isLate = true;
    if (put.tally.met) return this.#settle(put);
    let missing = put.tally.needed - put.tally.acks.length;
    if (this.#standIn(put)) missing -= 1;
    for (const { node } of put.fanout.waiting) {
      if (missing <= 0 || this.#budget.isSpent) break;
      const fallback = put.fanout.late(node);
      if (fallback === undefined) continue;
      this.#budget.spend(id, fallback.node);
      this.#env.out.mark('put-hedged');
      this.#shipToFallback(put, fallback);
      missing -= 1;
    }
    this.#hedgeLater(put);
    // The put may have been waiting only for a link to a kept node (see `#expectsKeptNode`), and that wait may be over.
    this.#settle(put);
  }

  /**
   * If the hub has the write and an owner is silent, this node becomes that owner's fallback node and keeps the hint. The next node of the
   * preference list may be just as silent, as a locked phone is ([KEEP-15]). Returns whether this node has taken the hint.
   */
  #standIn(put: Put): boolean {
    const { self, options, leaves, times, group, reach } = this.#env;
    const { fanout, tally, isExplicit } = put;
    if (isExplicit || leaves || options.join === 'visit' || !tally.acks.some((node) => node === group.hub))
      return false;
    const silent = fanout.waiting.find(({ node }) => reach.silentMs(node) >= times.hedgeAfter);
    const own =
      silent && fanout.add({ node: self, primary: false, hintFor: silent.primary ? [silent.node] : silent.hintFor });
    if (own) this.#ship(put, [own]);
    return own !== undefined;
  }

  /** The delay grows with the value: further copies of a long one would slow down all of them. */
  #hedgeLater({ id, key, write, fanout, mayWait, isLate }: Put): void {
    const { timers, now, times } = this.#env;
    const secondHopMs = fanout.waiting.some(({ node }) => goesThroughHub(this.#env, key, node)) ? times.hedgeAfter : 0;
    const gatheredMs = mayWait && !isLate ? ROUND_TRIP_WAIT_MS : 0;
    timers.at(now + gatheredMs + secondHopMs + lateAfter(sizeOf(write.live), times), { kind: 'hedge', of: 'put', id });
  }

  end(id: number): void {
    const put = this.#puts.get(id);
    if (put === undefined) return;
    const { timers, now, times, self, holds } = this.#env;
    // The put waits on: if it failed now, the client would take back an edit that this disk is still going to store.
    if (this.#needsOwnCommit(put)) return timers.at(now + times.requestTimeout, { kind: 'end', of: 'put', id });
    const mayKeep = put.tally.acks.length === 0 && holds.covers(put.key) && !put.fanout.asks(self);
    if (!mayKeep) return this.#end(put);
    // No node has acked, but this node holds the key, so its disk most likely has the write. It stops waiting for the
    // silent owners, and keeps the write as a hint for them, as it does offline ([PUT-13]).
    put.isDoubtful = true;
    put.fanout.giveUp();
    timers.at(now + times.hedgeAfter, { kind: 'end', of: 'put', id });
    this.#settle(put);
  }

  #end(put: Put): void {
    this.#puts.delete(put.id);
    this.#env.calls.end(put.id);
    if (put.tally.owners === 0) this.#keepForRest(put);
    if (!put.isReplied) this.#conclude(put);
  }

  /** The put has ended, and no owner has acked. One fallback node that has the write also keeps the hint for each owner that has no fallback node. */
  #keepForRest(put: Put): void {
    const { key, write, fanout, tally } = put;
    const { calls, out, options } = this.#env;
    const [fallback] = tally.acks;
    const hintFor = fallback === undefined ? [] : fanout.holdForRest(fallback, tally.acks);
    if (fallback === undefined || hintFor.length === 0) return;
    const [id, strict] = [calls.nextId(), mustBeStrict(options)];
    const offer = this.#offerOf(put, { node: fallback, hintFor }, id);
    out.send(fallback, offer ?? { type: 'store', id, key, ...write, hintFor, reason: 'repair', strict });
  }

  #settle(put: Put): void {
    const { tally, fanout } = put;
    if (!put.isReplied && tally.met && !this.#awaitsOwners(put)) this.#conclude(put);
    if (fanout.waiting.length > 0 || put.awaitsDisk) return;
    if (tally.acks.length > 0 && !tally.met && this.#expectsKeptNode(put)) return;
    // An owner's refusal for too many siblings ends the put, unless this node holds the key. In that case it has
    // checked the limit on its own replica, and may have stored the write already.
    const isRefused = put.hasTooManySiblings && !this.#env.holds.covers(put.key);
    if (tally.acks.length > 0 || isRefused) return this.#end(put);
    const { self } = this.#env;
    const { isClosed: diskIsClosed } = this.#env.disk;
    // None of the nodes that were asked could store the write: this node keeps it.
    const fallback = fanout.asks(self) ? undefined : this.#keepHere(put.key, fanout);
    if (fallback) this.#ship(put, [fallback]);
    else if (fanout.asks(self) && diskIsClosed) put.awaitsDisk = true;
    else this.#end(put);
  }

  /** Whether this tab has just opened or resumed, and its link to a kept node may still be on its way ([KEEP-13]). */
  #expectsKeptNode({ fanout }: Put): boolean {
    const { ring, times, group } = this.#env;
    const { visitMs } = this.#env.clocks;
    return (visitMs < times.suspectAfter || group.expectsHub) && keptNodesOf(ring).some((node) => !fanout.asks(node));
  }

  /**
   * A node has come within reach. If it is a kept node, it gets the puts that have no receipt yet. If it is an owner,
   * it gets the late puts that so far depend on this node's slow disk alone.
   */
  peerUsable(node: NodeId): void {
    const { placement } = this.#env;
    for (const put of this.#puts.values()) {
      const isRescue =
        put.isLate && this.#needsOwnCommit(put) && placement.preferenceOf(put.key).primaries.includes(node);
      if (put.isReplied || !(isRescue || placement.isKept(node))) continue;
      const target = put.fanout.add({ node, primary: true, hintFor: [] });
      if (target) this.#ship(put, [target]);
      else if (isRescue) this.#ship(put, put.fanout.again(node));
    }
  }

  /** Whether no node has stored a held write so far, and this node's disk is still at work on it ([PUT-20]). */
  #needsOwnCommit({ key, tally, fanout }: Put): boolean {
    const { self, holds, disk } = this.#env;
    const isCommitting = !disk.isClosed && fanout.waiting.some(({ node }) => node === self);
    return isCommitting && tally.acks.length === 0 && holds.covers(key);
  }

  diskOpened(): void {
    for (const put of this.#puts.values()) {
      if (!put.awaitsDisk) continue;
      put.awaitsDisk = false;
      this.#ship(put, put.fanout.again(this.#env.self));
    }
  }

  /** Whether the reply waits though W nodes have acked: for a kept node ([KEEP-2]), or for W owners if fallback nodes were faster. */
  #awaitsOwners(put: Put): boolean {
    const { isLate, tally, fanout } = put;
    if (isLate) return false;
    if (fanout.waiting.some(({ node }) => this.#env.placement.isKept(node))) return true;
    const ownersAmongN = tally.owners - this.#acksBeyondN(put).length;
    return ownersAmongN < tally.needed && fanout.waiting.some(({ primary }) => primary);
  }

  #acksBeyondN({ key, tally }: Put): readonly NodeId[] {
    return this.#env.placement.keptBeyondN(key).filter((node) => tally.acks.includes(node));
  }

  /**
   * The hints for the receipt: which node has acked in place of which owner. A kept node that is not among the N owners is listed
   * too if W needs its ack, since a get from R owners may then miss the write until the missing owner has it ([KEEP-2]).
   */
  #hinted(put: Put): readonly Hinted[] {
    const { acks, needed } = put.tally;
    const hinted = put.fanout.hinted(acks);
    const kept = this.#acksBeyondN(put);
    const lackingAcks = needed - (acks.length - kept.length);
    if (kept.length === 0 || lackingAcks <= 0) return hinted;
    const hasCopy = (owner: NodeId): boolean => acks.includes(owner) || hinted.some((hint) => hint.for === owner);
    const owners = this.#env.placement.preferenceOf(put.key).primaries.filter((owner) => !hasCopy(owner));
    const ofKeptNodes = kept.slice(0, lackingAcks).flatMap((by, at) => {
      const owner = owners[at];
      return owner === undefined ? [] : [{ for: owner, by }];
    });
    return [...hinted, ...ofKeptNodes];
  }

  #conclude(put: Put): void {
    put.isReplied = true;
    const { client, tally, fanout, write } = put;
    const { acks, durable, needed } = tally;
    if (acks.length === 0) {
      const isUnknown = put.isDoubtful || (fanout.waiting.length > 0 && !put.awaitsDisk);
      const error = put.hasTooManySiblings && !isUnknown ? 'siblings' : isUnknown ? 'unknown' : 'storage';
      this.#ended(client, put.key, { ok: false, error, acks, needed });
      return;
    }
    const hinted = this.#hinted(put);
    if (hinted.length > 0) this.#env.out.mark('sloppy-write');
    const quorum = tally.met ? 'met' : 'under';
    const kept = acks.some((node) => this.#env.placement.isKept(node)) && { kept: true as const };
    // The context omits the old writers that the owners drop from the key's clock. Otherwise the client's next put would name a
    // clock that the owners do not have, and they would ask for that put a second time, with its whole clock ([VER-9]).
    const context = contextOf(withLastWriters(write, this.#env.limits.writersMax));
    const outcome = { ok: true, context, acks, hinted, quorum, durable, needed, ...kept } as const;
    if (put.reason === 'repair') this.#env.unsynced.acknowledged(put.key, write.seen, acks);
    // The write of a `putCopy` is not reported as committed, since the owners may have stored it under another dot ([REAP-5]).
    if (put.reason === 'put') this.succeed(put, outcome);
    else this.#ended(client, put.key, outcome);
  }
}
