/**
 * Coordinates a *multi-get*: many gets at once, as for `getMany` or an export, without a message for each key ([PAGE-3]). Each owner is asked
 * for its share of the keys in one message, and answers with one. Only the case without faults is handled here.
 *
 *   gets ─► a `fetch-page` to R owners of each key ─► each get is answered when its R owners have answered
 *             └ an owner leaves the key out, is suspected, late or silent, or the answers do not suffice: the get begins again alone (get.ts)
 *
 * The invariant: a multi-get answers a get only if that get alone, with the same answers, would have met its quorum.
 * Scenarios: sim/scenarios/pages.test.ts.
 */

import type { Needs } from '../capabilities/needs.ts';
import type { GetRequest } from '../client-requests.ts';
import { lateAfter } from '../config.ts';
import { Answers } from '../dynamo/coordinator/answers.ts';
import { checkLater } from '../dynamo/coordinator/checks.ts';
import { type Gets, outcomeOf } from '../dynamo/coordinator/get.ts';
import { readRepair } from '../dynamo/coordinator/read-repair.ts';
import type { Writer } from '../dynamo/coordinator/writer.ts';
import type { Replica } from '../dynamo/replica/replica.ts';
import type { NodeId } from '../ids.ts';
import type { KeyedState } from '../messages/prefix-messages.ts';
import type { Answer, CallOwner } from '../step/calls.ts';
import type { Handlers } from '../step/handlers.ts';
import type { Asked } from './bulk.ts';

type Env = Needs<'out' | 'calls' | 'timers' | 'placement' | 'reach' | 'silence' | 'inventory' | 'pacing' | 'keptNodes'>;

interface BundledGet extends Asked<GetRequest> {
  readonly readers: readonly NodeId[];
  readonly answers: Answers;
  readonly askedAt: number;
  /** Whether the get has its reply, or goes on alone. */
  isOver: boolean;
}

/** By owner that has not answered yet, the gets that it was asked for. */
type MultiGet = Map<NodeId, BundledGet[]>;

export class MultiGets implements CallOwner {
  readonly #env: Env;
  readonly #gets: Gets;
  readonly #writer: Writer;
  readonly #replica: Replica;
  readonly #multis = new Map<number, MultiGet>();

  constructor(env: Env, gets: Gets, writer: Writer, replica: Replica) {
    this.#env = env;
    this.#gets = gets;
    this.#writer = writer;
    this.#replica = replica;
  }

  register(on: Handlers): void {
    on.callers.set('multi-get', this);
  }

  request(asked: readonly Asked<GetRequest>[]): void {
    const multi: MultiGet = new Map();
    for (const { client, request } of asked) {
      const readers = this.#readersOf(request);
      if (readers === undefined) {
        this.#gets.request(client, request);
        continue;
      }
      const answers = new Answers(request.session);
      const get = { client, request, readers, answers, askedAt: this.#env.now, isOver: false };
      for (const reader of readers) {
        const share = multi.get(reader);
        if (share) share.push(get);
        else multi.set(reader, [get]);
      }
    }
    if (multi.size > 0) this.#send(multi, asked.length);
  }

  /**
   * The nodes to ask for the key: R owners, this node first ([GET-3]), and the keeper ([KEEP-14]). Undefined if the get
   * cannot go in a multi-get: too few owners are ready, or nodes that do not own the key may have it as well ([GET-9]).
   */
  #readersOf({ key, r, writers = [] }: GetRequest): readonly NodeId[] | undefined {
    const env = this.#env;
    if (writers.length > env.limits.writersMax) return undefined;
    const { self, ring } = env;
    const partition = env.placement.partitionOf(key);
    const { primaries } = env.placement.preference(partition);
    const keepsForOthers = !primaries.includes(self) && this.#replica.ringEntry(key) !== undefined;
    if (keepsForOthers || env.inventory.nonOwnersWith(partition).length > 0) return undefined;
    const isReady = (node: NodeId): boolean => env.reach.isUsableDirectly(node) && !env.silence.isLate(node);
    const owners = primaries.slice(0, ring.n).filter(isReady);
    const needed = Math.min(r || ring.r, env.reach.copies);
    const kept = r > 0 ? [] : env.keptNodes.readers();
    if (owners.length < needed || !kept.every((node) => env.reach.isDirect(node))) return undefined;
    const rank = (node: NodeId): number => (node === self || kept.includes(node) ? 0 : 1);
    return [...new Set([...owners.sort((a, b) => rank(a) - rank(b)).slice(0, needed), ...kept])];
  }

  #send(multi: MultiGet, keys: number): void {
    const { calls, out, timers, now, times, limits } = this.#env;
    const id = calls.begin('multi-get', ...multi.keys());
    this.#multis.set(id, multi);
    for (const [owner, share] of multi) {
      const writers = share.map(({ request }) => request.writers ?? []);
      const asked = writers.some(({ length }) => length > 0) && { writers };
      out.send(owner, { type: 'fetch-page', id, keys: share.map(({ request }) => request.key), ...asked });
    }
    out.mark('get-page');
    checkLater(this.#env, 'multi-get', id);
    // The size of the answers is not known yet. So the deadline assumes the largest answer for a full multi-get, and proportionally less for fewer keys.
    const bytes = (keys / limits.pageKeys) * limits.pageBytes;
    timers.at(now + Math.min(lateAfter(bytes, times), this.#longestMs), { kind: 'end', of: 'multi-get', id });
  }

  /** A multi-get may use half of the request timeout. The other half is left for the gets that begin again alone ([REQ-1]). */
  get #longestMs(): number {
    return this.#env.times.requestTimeout / 2;
  }

  answered(from: NodeId, answer: Answer): void {
    const states = answer.type === 'fetched-page' ? answer.states : [];
    this.#heard(answer.id, from, new Map(states.map((state) => [state.key, state])));
  }

  suspected(peer: NodeId, id: number): void {
    this.#heard(id, peer, new Map());
  }

  /** The gets that wait for a silent owner begin again alone (checks.ts). */
  passSilent(id: number): void {
    for (const owner of [...(this.#multis.get(id)?.keys() ?? [])])
      if (this.#env.silence.isSilent(owner)) this.#heard(id, owner, new Map());
  }

  /** The owners that have not answered are late. The gets that begin again ask them last. */
  end(id: number): void {
    for (const owner of [...(this.#multis.get(id)?.keys() ?? [])]) {
      this.#env.silence.missed(owner);
      this.#heard(id, owner, new Map());
    }
  }

  /** `states`: all keys in the owner's answer. If a key is not among them, its get begins again alone. */
  #heard(id: number, owner: NodeId, states: ReadonlyMap<string, KeyedState>): void {
    const multi = this.#multis.get(id);
    const share = multi?.get(owner);
    if (multi === undefined || share === undefined) return;
    multi.delete(owner);
    for (const get of share) if (!get.isOver) this.#add(get, owner, states.get(get.request.key));
    if (multi.size > 0) return;
    this.#multis.delete(id);
    this.#env.calls.end(id);
  }

  #add(get: BundledGet, owner: NodeId, state: KeyedState | undefined): void {
    if (state === undefined) return this.#beginAlone(get);
    const env = this.#env;
    const { client, readers, answers } = get;
    const { key, seen, live } = state;
    answers.add(owner, { seen, live, settled: true }, (merged) => this.#replica.withoutReaped(key, merged));
    this.#writer.hears(state.key, state.seen);
    if (answers.found.size < readers.length) return;
    const isDoubtfulMiss = answers.isMiss && env.reach.mayBeApart;
    if (isDoubtfulMiss || !answers.coversSession || answers.missing.length > 0) return this.#beginAlone(get);
    get.isOver = true;
    env.out.reply(client, { kind: 'get', outcome: outcomeOf(answers, 'met') });
    const asked = readers.map((node) => ({ node, primary: true, hintFor: [] }));
    readRepair(env, state.key, answers, asked, () => get.askedAt);
  }

  #beginAlone(get: BundledGet): void {
    get.isOver = true;
    this.#env.out.mark('get-left-page');
    this.#gets.request(get.client, get.request, false, Math.min(this.#env.now - get.askedAt, this.#longestMs));
  }
}
