/**
 * Coordinates a *multi-put*: many puts at once, as for `putMany` or an import, without a message and a commit for each key ([PAGE-2]). Each
 * owner gets its share of the puts in one message, commits it in one write, and sends one ack.
 *
 *   puts ─► a `store-page` to each owner ─► each put is answered when W of its owners have acked ─► all have acked: end
 *             └ an owner refuses, or is suspected, late or silent: the multi-put is split, and its puts go on one by one (put.ts)
 *
 * The invariant: a multi-put handles only owners that ack in time. So a put gets the receipt that it would have got alone.
 * Scenarios: sim/scenarios/pages.test.ts.
 */

import type { Needs } from '../capabilities/needs.ts';
import type { PutRequest } from '../client-requests.ts';
import { lateAfter, mustBeStrict } from '../config.ts';
import { checkLater } from '../dynamo/coordinator/checks.ts';
import type { Puts, SentPut } from '../dynamo/coordinator/put.ts';
import { contextOf } from '../dynamo/version/state.ts';
import { withLastWriters } from '../dynamo/version/writer-limit.ts';
import type { NodeId } from '../ids.ts';
import type { PagedState } from '../message.ts';
import { lengthOf } from '../message-contents.ts';
import type { Answer, CallOwner } from '../step/calls.ts';
import type { Handlers } from '../step/handlers.ts';
import type { Asked } from './bulk.ts';

type Env = Needs<'out' | 'calls' | 'timers' | 'placement' | 'reach' | 'silence' | 'unsynced' | 'routes'>;

interface BundledPut extends SentPut {
  /** The first N owners. Only their acks count towards W. */
  readonly counted: readonly NodeId[];
  /** The kept nodes among the owners. The receipt waits for them ([KEEP-2]). */
  readonly kept: readonly NodeId[];
  isReplied: boolean;
  /** The id under which the put goes on alone, once the multi-put is split. */
  alone: number | undefined;
}

interface MultiPut {
  readonly id: number;
  readonly puts: readonly BundledPut[];
  /** The puts that each owner was sent. */
  readonly shares: ReadonlyMap<NodeId, readonly BundledPut[]>;
  /** The owners that have acked, in that order, and whether their commits were strict. */
  readonly acks: Map<NodeId, boolean>;
  /** The owners that have asked for their puts one by one. */
  readonly resent: Set<NodeId>;
  isSplit: boolean;
}

export class MultiPuts implements CallOwner {
  readonly #env: Env;
  readonly #puts: Puts;
  readonly #multis = new Map<number, MultiPut>();

  constructor(env: Env, puts: Puts) {
    this.#env = env;
    this.#puts = puts;
  }

  register(on: Handlers): void {
    on.callers.set('multi-put', this);
  }

  request(asked: readonly Asked<PutRequest>[]): void {
    const bundled = new Map<string, BundledPut>();
    for (const { client, request } of asked) {
      // An owner checks the sibling limit for the whole multi-put before it stores any put, and would miss two puts of one
      // key. So the second one goes alone.
      const put = bundled.has(request.key) ? undefined : this.#bundled(client, request);
      if (put) bundled.set(put.key, put);
      else this.#puts.request(client, request);
    }
    if (bundled.size > 0) this.#send([...bundled.values()]);
  }

  /** Gives the write its dot. Returns undefined if the put cannot go in a multi-put: it needs more than its owners' acks, or a message of its own. */
  #bundled(client: number, request: PutRequest): BundledPut | undefined {
    const env = this.#env;
    const { key, w, context } = request;
    // Two cases need a message for each put. With `one-strict`, each put chooses the owner that commits strictly. And
    // if the context has many writers, the put carries only the latest of them ([VER-9]).
    if (env.options.durability === 'one-strict' || context.seen.length >= env.limits.writersTold) return undefined;
    const preference = env.placement.preferenceOf(key);
    const { primaries } = preference;
    const counted = primaries.slice(0, env.ring.n);
    const needed = Math.min(w || env.ring.w, env.reach.copies);
    // The hub forwards single puts to other tabs, but not multi-puts. Such a put goes alone, so that a phone uploads it only once ([GROUP-4]).
    const takesMulti = (node: NodeId): boolean =>
      env.reach.isUsableDirectly(node) && !env.routes.goesThroughHub(key, node);
    if (counted.length < needed || !primaries.every(takesMulti)) return undefined;
    const kept = primaries.filter((node) => env.placement.isKept(node));
    const write = this.#puts.begin(client, request);
    return {
      client,
      key,
      write,
      preference,
      needed,
      counted,
      kept,
      isExplicit: w > 0,
      isPatient: request.isPatient ?? false,
      isReplied: false,
      alone: undefined,
    };
  }

  #send(puts: readonly BundledPut[]): void {
    const { calls, out, timers, now, times, options, self, limits } = this.#env;
    const shares = new Map<NodeId, BundledPut[]>();
    for (const put of puts) {
      for (const owner of put.preference.primaries) {
        const share = shares.get(owner);
        if (share) share.push(put);
        else shares.set(owner, [put]);
      }
    }
    const id = calls.begin('multi-put', ...shares.keys());
    this.#multis.set(id, { id, puts, shares, acks: new Map(), resent: new Set(), isSplit: false });
    const messageOf = (share: readonly BundledPut[]) =>
      ({ type: 'store-page', id, states: share.map(stateOf), strict: mustBeStrict(options) }) as const;
    // Owners of all the keys share one message, so that it is encoded once.
    const whole = messageOf(puts);
    for (const [owner, share] of shares) {
      const message = share.length === puts.length ? whole : messageOf(share);
      // A long multi-put takes the link's bulk lane. In the control lane of a slow connection, it would hold up the pings until its owner is suspected.
      if (owner !== self && lengthOf(message) > limits.frameBytes) out.sendBehind(owner, message);
      else out.send(owner, message);
    }
    out.mark('put-page');
    checkLater(this.#env, 'multi-put', id);
    const bytes = puts.reduce((sum, { write }) => sum + (write.live[0]?.size ?? 0), 0);
    timers.at(now + lateAfter(bytes, times), { kind: 'hedge', of: 'multi-put', id });
    timers.at(now + times.requestTimeout, { kind: 'end', of: 'multi-put', id });
  }

  /** Whether a put of the key in a multi-put has no reply yet. The puts of a split multi-put are left out, since `Puts.isWriting` reports those. */
  isWriting(key: string): boolean {
    const isOpen = (put: BundledPut): boolean => put.key === key && !put.isReplied;
    return [...this.#multis.values()].some(({ puts, isSplit }) => !isSplit && puts.some(isOpen));
  }

  answered(from: NodeId, answer: Answer): void {
    const multi = this.#multis.get(answer.id);
    const share = multi?.shares.get(from);
    if (multi === undefined || share === undefined || multi.acks.has(from)) return;
    if (answer.type === 'stored' && !multi.isSplit) return this.#acked(multi, from, answer.strict);
    const ids = this.#split(multi, share);
    if (answer.type === 'stored') multi.acks.set(from, answer.strict);
    if (answer.type !== 'refused' || answer.why !== 'page') {
      for (const id of ids) this.#puts.answered(from, { ...answer, id });
    } else if (!multi.resent.has(from)) {
      multi.resent.add(from);
      for (const id of ids) this.#puts.resend(id, from);
    }
  }

  #acked(multi: MultiPut, from: NodeId, strict: boolean): void {
    const { acks, shares } = multi;
    acks.set(from, strict);
    const hasAcked = (node: NodeId): boolean => acks.has(node);
    for (const put of shares.get(from) ?? []) {
      this.#env.unsynced.committed(from, put.key, put.write.seen);
      if (put.isReplied || put.counted.filter(hasAcked).length < put.needed || !put.kept.every(hasAcked)) continue;
      put.isReplied = true;
      const owners = [...acks.keys()].filter((node) => put.preference.primaries.includes(node));
      this.#puts.succeed(put, {
        ok: true,
        context: contextOf(withLastWriters(put.write, this.#env.limits.writersMax)),
        acks: owners,
        hinted: [],
        quorum: 'met',
        durable: owners.filter((node) => acks.get(node)).length,
        needed: put.needed,
        ...(put.kept.length > 0 && { kept: true }),
      });
    }
    if (acks.size === shares.size) this.#forget(multi.id);
  }

  suspected(peer: NodeId, id: number): void {
    const multi = this.#multis.get(id);
    if (multi === undefined || multi.acks.has(peer)) return;
    for (const put of this.#split(multi, multi.shares.get(peer) ?? [])) this.#puts.suspected(peer, put);
  }

  /** If puts wait for a silent owner, splits the multi-put, so that they can do without it (checks.ts). */
  passSilent(id: number): void {
    const { calls, silence } = this.#env;
    const multi = this.#multis.get(id);
    if (multi === undefined || multi.puts.every(({ isReplied }) => isReplied)) return;
    if (!calls.awaited(id).some((owner) => silence.isSilent(owner))) return;
    for (const put of this.#split(multi, multi.puts)) this.#puts.passSilent(put);
  }

  /** Owners are late: splits the multi-put, so that its puts can ask fallback nodes. That is needless if each put has its receipt. */
  hedge(id: number): void {
    const multi = this.#multis.get(id);
    if (multi === undefined || multi.puts.every(({ isReplied }) => isReplied)) return;
    for (const put of this.#split(multi, multi.puts)) this.#puts.hedge(put);
  }

  /** The time is up. A multi-put that was split stays until then: its puts have no deadline of their own, and it passes late acks on. */
  end(id: number): void {
    const multi = this.#multis.get(id);
    if (multi === undefined) return;
    for (const put of this.#split(multi, multi.puts)) this.#puts.end(put);
    this.#forget(id);
  }

  #forget(id: number): void {
    this.#multis.delete(id);
    this.#env.calls.end(id);
  }

  /** Splits the multi-put, unless that has happened: put.ts takes over each put that lacks an ack. Returns the ids that the puts in `some` have there. */
  #split(multi: MultiPut, some: readonly BundledPut[]): number[] {
    if (!multi.isSplit) {
      multi.isSplit = true;
      this.#env.out.mark('put-page-split');
      const lacksAck = ({ preference }: BundledPut): boolean =>
        preference.primaries.some((node) => !multi.acks.has(node));
      for (const put of multi.puts.filter(lacksAck)) put.alone = this.#puts.takeOver(put, multi.acks);
    }
    return some.flatMap(({ alone }) => alone ?? []);
  }
}

const stateOf = ({ key, write }: BundledPut): PagedState => ({ key, seen: write.seen, live: write.live });
