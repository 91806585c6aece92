/**
 * Coordinates the gets of a round ([ROUND-3]). Each owner is asked for its share of the keys in one message. One owner of a key sends the
 * values, and the others only name their versions.
 *
 *   gets ─► a share to R owners of each key ─► a get is answered when its R owners have answered
 *             └ an owner leaves the key out, or is suspected, late or silent, or the answers do not suffice: the get begins again alone (get.ts)
 *
 * The invariant: a round answers a get only if that get alone, with the same answers, would have met its quorum.
 * Scenarios: sim/scenarios/rounds.test.ts.
 */

import type { Needs } from '../capabilities/needs.ts';
import type { GetRequest } from '../client-requests.ts';
import { lateAfter } from '../config.ts';
import { Answers } from '../dynamo/coordinator/answers.ts';
import { checkLater } from '../dynamo/coordinator/checks.ts';
import { type Gets, outcomeOf } from '../dynamo/coordinator/get.ts';
import { readRepair } from '../dynamo/coordinator/read-repair.ts';
import type { Writer } from '../dynamo/coordinator/writer.ts';
import type { Detector } from '../dynamo/membership/detector.ts';
import type { Replica } from '../dynamo/replica/replica.ts';
import type { KeyState } from '../dynamo/version/state.ts';
import type { NodeId } from '../ids.ts';
import type { Told } from '../message.ts';
import type { RoundPart } from '../messages/round-message.ts';
import type { CallOwner } from '../step/calls.ts';
import type { Handlers } from '../step/handlers.ts';
import type { Pace } from './pace.ts';

type Env = Needs<'out' | 'calls' | 'timers' | 'placement' | 'reach' | 'silence' | 'inventory' | 'pacing' | 'keptNodes'>;

export interface RoundGet {
  readonly client: number;
  readonly request: GetRequest;
  /** The first one sends the values. */
  readonly readers: readonly NodeId[];
  readonly answers: Answers;
  readonly askedAt: number;
  /** Whether the get waits for late owners: in a batch job, whose answers take longer ([REQ-6]), and on a busy node. */
  isPatient: boolean;
  /** Whether the get has its reply, or goes on alone. */
  isOver: boolean;
}

/** By owner that still owes answers, the gets that it was asked for. */
type Round = Map<NodeId, RoundGet[]>;

export class RoundGets implements CallOwner {
  readonly #env: Env;
  readonly #gets: Gets;
  readonly #writer: Writer;
  readonly #replica: Replica;
  readonly #detector: Pick<Detector, 'heardAt'>;
  readonly #pace: Pace;
  readonly #rounds = new Map<number, Round>();

  constructor(env: Env, gets: Gets, writer: Writer, replica: Replica, detector: Pick<Detector, 'heardAt'>, pace: Pace) {
    this.#pace = pace;
    this.#detector = detector;
    this.#env = env;
    this.#gets = gets;
    this.#writer = writer;
    this.#replica = replica;
  }

  register(on: Handlers): void {
    on.callers.set('round-get', this);
  }

  /** Returns undefined if the get must go alone. */
  prepare(client: number, request: GetRequest): RoundGet | undefined {
    const readers = this.#readersOf(request);
    if (readers === undefined) return undefined;
    return {
      client,
      request,
      readers,
      answers: new Answers(request.session),
      askedAt: this.#env.now,
      isPatient: request.isPatient === true,
      isOver: false,
    };
  }

  /**
   * The nodes to ask for the key: R owners, this node first and late ones last ([GET-3]), and the keeper ([KEEP-14]). Undefined if too few
   * owners are well, or if nodes that do not own the key may have it too ([GET-9]).
   */
  #readersOf({ key, r, writers = [] }: GetRequest): readonly NodeId[] | undefined {
    const { self, ring, limits, placement, inventory, reach, silence, keptNodes } = this.#env;
    if (writers.length > limits.writersMax) return undefined;
    const partition = placement.partitionOf(key);
    const { primaries } = placement.preference(partition);
    const keepsForOthers = !primaries.includes(self) && this.#replica.ringEntry(key) !== undefined;
    if (keepsForOthers || inventory.nonOwnersWith(partition).length > 0) return undefined;
    const owners = primaries.filter(
      (node, at) => at < ring.n && reach.isUsableDirectly(node) && !silence.isSilent(node),
    );
    const needed = Math.min(r || ring.r, reach.copies);
    const kept = r > 0 ? [] : keptNodes.readers();
    if (owners.length < needed || !kept.every((node) => reach.isDirect(node))) return undefined;
    const rank = (node: NodeId): number => (node === self ? 0 : kept.includes(node) ? 1 : silence.isLate(node) ? 3 : 2);
    const readers = owners.sort((a, b) => rank(a) - rank(b)).slice(0, needed);
    return readers.concat(kept.filter((node) => !readers.includes(node)));
  }

  /** Returns each owner's part of the round's message. `mayWait`: the owners may leave it to their next rounds. */
  begin(gets: readonly RoundGet[], mayWait: boolean): Map<NodeId, RoundPart<'gets'>> {
    const parts = new Map<NodeId, RoundPart<'gets'>>();
    if (gets.length === 0) return parts;
    const { calls, out, timers, now, times, limits, reach } = this.#env;
    const round: Round = new Map();
    for (const get of gets) {
      get.isPatient ||= mayWait;
      for (const reader of get.readers) {
        const share = round.get(reader);
        if (share) share.push(get);
        else round.set(reader, [get]);
      }
    }
    const id = calls.begin('round-get', ...round.keys());
    this.#rounds.set(id, round);
    out.mark('get-round');
    const roundTripMs = Math.max(...[...round.keys()].map((owner) => reach.roundTripTo(owner)));
    // The size of the answers is not known yet. So the deadline assumes a full message for a full round, and proportionally less for fewer keys.
    const lateMs = roundTripMs + lateAfter((gets.length / limits.pageKeys) * limits.pageBytes, times);
    // The wait for an owner's round makes no owner late ([ROUND-6]).
    if (mayWait) timers.at(now + this.#pace.patienceMs(now), { kind: 'hedge', of: 'round-get', id });
    else checkLater(this.#env, 'round-get', id);
    timers.at(now + (mayWait ? this.#longestMs : Math.min(lateMs, this.#longestMs)), {
      kind: 'end',
      of: 'round-get',
      id,
    });
    for (const [owner, share] of round) {
      const keys = share.map(({ request, readers }) => [request.key, readers[0] === owner] as const);
      const hasWriters = share.some(({ request }) => request.writers?.length);
      parts.set(
        owner,
        hasWriters ? { id, keys, writers: share.map(({ request }) => request.writers ?? []) } : { id, keys },
      );
    }
    return parts;
  }

  /** A round may use half of the request timeout. The other half is left for the gets that begin again alone ([REQ-1]). */
  get #longestMs(): number {
    return this.#env.times.requestTimeout / 2;
  }

  heard(from: NodeId, { id, first, states }: RoundPart<'answers'>): void {
    const share = this.#rounds.get(id)?.get(from);
    if (share === undefined) return;
    this.#pace.answered(this.#env.now, share[0]?.askedAt ?? this.#env.now);
    for (const [at, state] of states.entries()) {
      const get = share[first + at];
      if (get && !get.isOver) this.#add(get, from, state);
    }
    if (share.every(({ isOver, answers }) => isOver || answers.found.has(from))) this.#stopWaiting(id, from);
  }

  suspected(peer: NodeId, id: number): void {
    this.#stopWaiting(id, peer);
  }

  passSilent(id: number): void {
    const { silence } = this.#env;
    for (const [owner, share] of this.#rounds.get(id) ?? []) {
      const isPatient = share.every((get) => get.isPatient);
      if (isPatient ? silence.isSilent(owner) : silence.isLate(owner)) this.#stopWaiting(id, owner);
    }
  }

  /** A busy node gives up only on owners that have sent nothing. If the others are slow too, gets that go alone would add to their load. */
  hedge(id: number): void {
    for (const [owner, [get]] of this.#rounds.get(id) ?? []) {
      if (owner === this.#env.self || (this.#detector.heardAt(owner) ?? 0) > (get?.askedAt ?? 0)) continue;
      this.#env.silence.missed(owner);
      // Earlier rounds still wait if the owner's last message came just after their questions.
      for (const earlier of this.#rounds.keys()) {
        this.#stopWaiting(earlier, owner);
        if (earlier === id) break;
      }
    }
  }

  /** The owners that have not answered are late. The gets that begin again ask them last. */
  end(id: number): void {
    for (const owner of this.#rounds.get(id)?.keys() ?? []) {
      this.#env.silence.missed(owner);
      this.#stopWaiting(id, owner);
    }
  }

  /** The gets that lack the owner's answer begin again alone. */
  #stopWaiting(id: number, owner: NodeId): void {
    const { calls } = this.#env;
    const round = this.#rounds.get(id);
    const share = round?.get(owner);
    if (round === undefined || share === undefined) return;
    round.delete(owner);
    calls.answered(id, owner);
    for (const get of share) if (!get.isOver && !get.answers.found.has(owner)) this.#beginAlone(get);
    if (round.size > 0) return;
    this.#rounds.delete(id);
    calls.end(id);
  }

  #add(get: RoundGet, owner: NodeId, state: KeyState<Told> | false): void {
    if (!state) return this.#beginAlone(get);
    const env = this.#env;
    const { client, readers, answers } = get;
    const { key, r } = get.request;
    const { seen, live } = state;
    answers.add(owner, { seen, live, settled: true }, (merged) => this.#replica.withoutReaped(key, merged));
    this.#writer.hears(key, seen);
    if (answers.found.size < readers.length) return;
    const isDoubtfulMiss = answers.isMiss && env.reach.mayBeApart;
    // The keeper may have come within reach since the round began ([KEEP-14]).
    const lacksKeptNode = r === 0 && env.keptNodes.readers().some((node) => !readers.includes(node));
    if (lacksKeptNode) return this.#beginAlone(get);
    if (isDoubtfulMiss || !answers.coversSession || answers.missing.length > 0) return this.#beginAlone(get);
    get.isOver = true;
    env.out.reply(client, { kind: 'get', outcome: outcomeOf(answers, 'met') });
    const asked = readers.map((node) => ({ node, primary: true, hintFor: [] }));
    readRepair(env, key, answers, asked, () => get.askedAt);
  }

  #beginAlone(get: RoundGet): void {
    const { now, out, silence } = this.#env;
    get.isOver = true;
    out.mark('get-left-round');
    const id = this.#gets.request(get.client, get.request, Math.min(now - get.askedAt, this.#longestMs));
    // A round asks no silent owner. So this one has turned silent while the get waited, and gets no second wait ([REQ-4]).
    if (get.readers.some((owner) => silence.isSilent(owner))) this.#gets.passSilent(id);
  }
}
