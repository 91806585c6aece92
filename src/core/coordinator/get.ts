/**
 * Gets ([GET-1] to [GET-4]). Any node can coordinate: it asks R of the first N usable nodes, merges their
 * answers and replies. Then it waits briefly for stragglers, and repairs the primaries that lack something.
 *
 *   asking ─► R have answered, and lack nothing ─► long values have come ─► replied ─► all have answered, or time is up: repair
 *      ├ one is late, or may lack something ─► the others of the N ─┤
 *      └ the session has seen more ─► the whole preference list ────┘
 *
 * While a partition moves, a new owner may still lack data of an old one ([XFER-1]). If one of the
 * R nodes says so, the coordinator also waits for the old owners. answers.ts merges the answers.
 * Scenarios: sim/scenarios/gets.test.ts.
 */
import type { Answer, CallOwner } from '../calls.ts';
import type { GetOutcome } from '../client-requests.ts';
import { mustBeStrict } from '../config.ts';
import type { Environment } from '../environment.ts';
import type { NodeId } from '../ids.ts';
import { bytesOf } from '../replica/replica.ts';
import { digestOf, joinSeen, type Seen } from '../version/seen.ts';
import { contextOf, type KeyContext, lacks, partOf, sizeOf, versionAt, wholeOf } from '../version/state.ts';
import { Answers } from './answers.ts';
import { type Fanout, readersOf, type Target } from './fanout.ts';
import { type HedgeBudget, PeerLatencies } from './hedging.ts';
import type { Loads } from './loads.ts';
import type { Writer } from './writer.ts';

interface Get {
  readonly id: number;
  readonly client: number;
  readonly key: string;
  readonly answers: Answers;
  /** The dots that the session and this node have seen of the key. */
  readonly known: Seen;
  readonly askedAt: Map<NodeId, number>;
  readonly fanout: Fanout;
  /** R, and how many answers count for it. */
  readonly needed: number;
  counted: number;
  /** Whether an owner has answered that it may lack something. */
  isUnsettled: boolean;
  isWidened: boolean;
  isReplied: boolean;
  /** The quorum that the client is told once the long values have come. */
  decided: GetOutcome['quorum'] | undefined;
}

export class Gets implements CallOwner {
  readonly #env: Environment;
  readonly #writer: Writer;
  readonly #loads: Loads;
  readonly #budget: HedgeBudget;
  readonly #lateness: PeerLatencies;
  readonly #seenHere: (key: string) => Seen;
  readonly #gets = new Map<number, Get>();

  constructor(env: Environment, writer: Writer, loads: Loads, budget: HedgeBudget, seenHere: (key: string) => Seen) {
    this.#env = env;
    this.#writer = writer;
    this.#loads = loads;
    this.#budget = budget;
    this.#lateness = new PeerLatencies(env);
    this.#seenHere = seenHere;
  }

  request(client: number, { key, r, session }: { key: string; r: number; session: KeyContext }): void {
    const env = this.#env;
    this.#budget.earn();
    const fanout = readersOf(env, key);
    const known = joinSeen(this.#seenHere(key), session.seen);
    const needed = Math.min(r || env.ring.r, env.copies);
    // Owners come first, and among them this node, which costs nothing. A late node will likely be late again, and comes last.
    fanout.spare(needed, ({ node, primary }) =>
      this.#lateness.isLate(node) ? 3 : !primary ? 2 : node === env.self ? 0 : 1,
    );
    const get: Get = {
      id: env.calls.begin('get'),
      client,
      key,
      known,
      needed,
      fanout,
      answers: new Answers(session),
      askedAt: new Map(),
      counted: 0,
      isUnsettled: false,
      isWidened: false,
      isReplied: false,
      decided: undefined,
    };
    this.#gets.set(get.id, get);
    for (const target of fanout.targets) this.#ask(get, target);
    this.#hedgeLater(get);
    this.#endIn(get.id, env.times.requestTimeout);
    this.#settle(get);
  }

  #ask({ id, key, known, askedAt }: Get, { node }: Target): void {
    askedAt.set(node, this.#env.now);
    this.#env.calls.asked(id, node);
    const isLong = node !== this.#env.self && known.length > this.#env.limits.writersTold;
    this.#env.out.send(node, { type: 'fetch', id, key, ...(isLong && { knows: digestOf(known) }) });
  }

  /** The nodes that were asked do not suffice: asks the rest of the first N as well. Returns false if there are none. */
  #askSpares(get: Get): boolean {
    const spares = get.fanout.addSpares();
    for (const spare of spares) this.#ask(get, spare);
    return spares.length > 0;
  }

  #askHolders(get: Get, holders: readonly NodeId[]): void {
    for (const node of holders) {
      const target =
        this.#env.isReadable(node) && get.fanout.add({ node, primary: false, hintFor: [], isFormer: true });
      if (target) this.#ask(get, target);
    }
  }

  answered(from: NodeId, answer: Answer): void {
    const get = this.#gets.get(answer.id);
    if (get === undefined) return;
    const state = answer.type === 'fetched' && wholeOf(answer, get.known);
    if (!state) return this.#failed(get, from);
    const target = get.fanout.answered(from);
    if (target === undefined) return;
    get.answers.add(from, { ...answer, ...state });
    this.#writer.hears(get.key, state.seen);
    this.#lateness.answered(from, this.#env.now - (get.askedAt.get(from) ?? this.#env.now));
    const { primary, isFormer } = target;
    const { settled, lost } = answer;
    const isMiss = state.seen.length === 0;
    if (!primary && !isFormer && !isMiss) this.#env.out.mark('fallback-read');
    if (primary && !settled) {
      get.isUnsettled = true;
      this.#askSpares(get);
      this.#askHolders(get, answer.holders ?? []);
    }
    // An answer does not count if its node has lost some of the key. Nor does a miss of a stand-in, or of an owner that may lack something.
    const counts = !lost && !(isMiss && !(primary && settled));
    if (counts && !isFormer) get.counted += 1;
    this.#settle(get);
  }

  suspected(peer: NodeId, id: number): void {
    const get = this.#gets.get(id);
    if (get) this.#failed(get, peer);
  }

  #failed(get: Get, node: NodeId): void {
    const standIn = get.fanout.failed(node);
    if (standIn) this.#ask(get, standIn);
    this.#settle(get);
  }

  /** The peer is suspected: when it is back, its response times may differ. */
  forget(peer: NodeId): void {
    this.#lateness.forget(peer);
  }

  /** Some nodes are silent: asks others as well. */
  hedge(id: number): void {
    const get = this.#gets.get(id);
    if (get === undefined || get.decided) return;
    const { now } = this.#env;
    for (const { node } of get.fanout.waiting) {
      // A node that was asked later than the others has some time left.
      if (now - (get.askedAt.get(node) ?? now) < this.#lateness.patience([node])) continue;
      this.#lateness.missed(node);
      if (this.#budget.isSpent) continue;
      const standIn = get.fanout.late(node);
      if (standIn === undefined) continue;
      this.#budget.spend(id, standIn.node);
      this.#env.out.mark('hedge');
      this.#ask(get, standIn);
    }
    // The new nodes may be silent, too.
    this.#hedgeLater(get);
  }

  #hedgeLater({ id, fanout }: Get): void {
    const { timers, now } = this.#env;
    const waiting = fanout.waiting.flatMap(({ node, isFormer }) => (isFormer ? [] : [node]));
    timers.at(now + this.#lateness.patience(waiting), { kind: 'hedge', of: 'get', id });
  }

  #endIn(id: number, ms: number): void {
    this.#env.timers.at(this.#env.now + ms, { kind: 'end', of: 'get', id });
  }

  /** Stops waiting for answers. Replies if the client has no reply yet, else repairs. */
  end(id: number): void {
    const get = this.#gets.get(id);
    if (get === undefined) return;
    get.fanout.giveUp();
    if (get.decided === undefined) return this.#decide(get, 'under');
    // Long values are under way: the get ends when they have come ([REQ-1]).
    if (!get.isReplied) return;
    this.#gets.delete(id);
    this.#env.calls.end(id);
    this.#repair(get);
  }

  /** Replies if the answers suffice, else asks further nodes. */
  #settle(get: Get): void {
    const { answers, fanout, counted, needed, decided } = get;
    const isOver = fanout.waiting.length === 0;
    if (decided) {
      if (isOver) this.end(get.id);
    } else if (counted >= needed && !mayLack(get) && answers.coversSession) this.#decide(get, 'met');
    else if (isOver && !this.#askSpares(get) && (answers.coversSession || !this.#widen(get)))
      this.#decide(get, 'under');
  }

  /** The session has seen more than these answers have: another node must have it ([GET-4]). */
  #widen(get: Get): boolean {
    if (get.isWidened) return false;
    get.isWidened = true;
    const { primaries, fallbacks } = this.#env.preferenceOf(get.key);
    const rest = [...primaries, ...fallbacks].filter((node) => this.#env.isUsable(node));
    const added = rest.flatMap(
      (node) => get.fanout.add({ node, primary: primaries.includes(node), hintFor: [] }) ?? [],
    );
    for (const target of added) this.#ask(get, target);
    if (added.length > 0) this.#env.out.mark('session-widened');
    return added.length > 0;
  }

  #decide(get: Get, quorum: GetOutcome['quorum']): void {
    get.decided = quorum;
    if (get.answers.missing.length === 0) this.#reply(get, quorum);
    else this.#loads.complete(get.key, get.answers, () => this.#loaded(get, quorum));
  }

  /** If a node that has named a value has left since, or has handed the key over, further nodes are asked. */
  #loaded(get: Get, quorum: GetOutcome['quorum']): void {
    const { answers, fanout } = get;
    const lacks = answers.missing.length > 0 && sizeOf(answers.shown.live) <= this.#env.limits.readBytes;
    if (!lacks || !(fanout.waiting.length > 0 || this.#askSpares(get) || this.#widen(get)))
      return this.#reply(get, quorum);
    get.decided = undefined;
    this.#endIn(get.id, this.#env.times.requestTimeout);
  }

  #reply(get: Get, decided: GetOutcome['quorum']): void {
    get.isReplied = true;
    const { answers, client } = get;
    const { shown } = answers;
    const siblings = answers.withValues(shown.live);
    const lacks = siblings.length < shown.live.length;
    // If no node could send a value, the reader has seen nothing.
    const context = contextOf(siblings.length > 0 ? shown : partOf(shown, []));
    const isPart = lacks && siblings.length > 0;
    const quorum = lacks ? 'under' : decided;
    const replicas = [...answers.found.keys()];
    const outcome: GetOutcome = { siblings, context, replicas, quorum, ...(isPart && { isPart }) };
    this.#env.out.reply(client, { kind: 'get', outcome });
    if (get.fanout.waiting.length === 0) return this.end(get.id);
    this.#env.timers.drop(get.id);
    this.#endIn(get.id, this.#env.times.straggler);
  }

  /** Sends stale primaries what they lack ([GET-2]). Long values are left to [AE-1], which does not send all at once. */
  #repair({ key, answers, fanout }: Get): void {
    const { out, calls, limits, options } = this.#env;
    const { state } = answers;
    if (bytesOf(state.live) > Math.min(limits.answerBytes, limits.partBytes)) return;
    for (const { node, primary } of fanout.targets) {
      const found = answers.found.get(node);
      // A node whose disk has just refused the state does not get it again: the other holders know when to try.
      if (!primary || found === undefined || found.lost || !lacks(found, state)) continue;
      const versions = answers.withValues(state.live.filter(({ dot }) => versionAt(found.live, dot) === undefined));
      out.mark('read-repair');
      out.send(node, {
        type: 'store',
        id: calls.nextId(),
        key,
        ...partOf(state, versions),
        hintFor: [],
        reason: 'repair',
        strict: mustBeStrict(options),
      });
    }
  }
}

/**
 * A miss counts only after the old owners have answered. If an owner may lack
 * something, the coordinator waits for the old owners and for all other owners.
 */
const mayLack = ({ answers, isUnsettled, fanout }: Get): boolean =>
  (answers.state.seen.length === 0 || isUnsettled) &&
  fanout.waiting.some(({ isFormer, primary }) => isFormer || (primary && isUnsettled));
