/**
 * Coordinates the puts of a round ([ROUND-2]). Each owner gets its share of them in one message, commits it in one write, and acks it with a count.
 *
 *   puts ─► a share to each owner ─► a put is answered when W of its owners have acked ─► all have acked: end
 *             └ an owner leaves a put out of its count, or is suspected, late or silent: the put goes on alone (put.ts), with its acks so far
 *
 * The invariant: a round handles only owners that ack in time. So a put gets the receipt that it would have got alone.
 * Scenarios: sim/scenarios/rounds.test.ts.
 */

import type { Needs } from '../capabilities/needs.ts';
import { lateAfter, mustBeStrict } from '../config.ts';
import { checkLater } from '../dynamo/coordinator/checks.ts';
import type { NamedPut, Puts, SentPut } from '../dynamo/coordinator/put.ts';
import { contextOf, sizeOf } from '../dynamo/version/state.ts';
import { withLastWriters } from '../dynamo/version/writer-limit.ts';
import type { NodeId } from '../ids.ts';
import type { RoundPart } from '../messages/round-message.ts';
import type { CallOwner } from '../step/calls.ts';
import type { Handlers } from '../step/handlers.ts';
import type { Pace } from './pace.ts';

type Env = Needs<'out' | 'calls' | 'timers' | 'placement' | 'reach' | 'silence' | 'unsynced' | 'routes'>;

export interface RoundPut extends SentPut {
  /** The first N owners, whose acks count towards W, and the kept nodes, for which the receipt waits ([KEEP-2]). The ring may change meanwhile. */
  readonly counted: readonly NodeId[];
  readonly kept: readonly NodeId[];
  readonly acks: NodeId[];
  isReplied: boolean;
  /** The id under which the put goes on alone, once it does. */
  alone: number | undefined;
}

interface Round {
  readonly sentAt: number;
  readonly puts: readonly RoundPut[];
  /** The puts of each owner that has yet to ack. */
  readonly shares: Map<NodeId, RoundPut[]>;
}

export class RoundPuts implements CallOwner {
  readonly #env: Env;
  readonly #puts: Puts;
  readonly #pace: Pace;
  readonly #rounds = new Map<number, Round>();

  constructor(env: Env, puts: Puts, pace: Pace) {
    this.#pace = pace;
    this.#env = env;
    this.#puts = puts;
  }

  register(on: Handlers): void {
    on.callers.set('round-put', this);
  }

  /** Gives the write its dot. Returns undefined if the put must go alone: it needs more than its owners' acks, or a message of its own. */
  prepare(client: number, request: NamedPut): RoundPut | undefined {
    const env = this.#env;
    const { key, w, context } = request;
    // A put with a given dot repeats a write, which has other rules ([VER-6]). A long value fills frames and a commit by itself.
    if (request.dot !== undefined || request.value.length > env.limits.answerBytes) return undefined;
    // With `one-strict`, each put chooses the owner that commits strictly. And if the context has many writers, the put carries only the
    // latest of them ([VER-9]).
    if (env.options.durability === 'one-strict' || context.seen.length >= env.limits.writersTold) return undefined;
    const preference = env.placement.preferenceOf(key);
    const { primaries } = preference;
    const needed = Math.min(w || env.ring.w, env.reach.copies);
    // The hub passes on single puts to other tabs, but no rounds. Such a put goes alone, so that a phone uploads it only once ([GROUP-4]).
    const isDirect = (node: NodeId): boolean =>
      env.reach.isUsableDirectly(node) && !env.routes.goesThroughHub(key, node);
    const counted = primaries.slice(0, env.ring.n);
    if (!primaries.every(isDirect) || !this.#hasQuorum(counted, needed)) return undefined;
    return {
      client,
      key,
      write: this.#puts.begin(client, request),
      preference,
      needed,
      isExplicit: w > 0,
      isPatient: request.isPatient ?? false,
      counted,
      kept: primaries.filter((node) => env.placement.isKept(node)),
      acks: [],
      isReplied: false,
      alone: undefined,
    };
  }

  #hasQuorum(owners: readonly NodeId[], needed: number): boolean {
    return owners.filter((node) => !this.#env.silence.isSilent(node)).length >= needed;
  }

  /** Returns each owner's part of the round's message. `mayWait`: the owners may leave it to their next rounds. */
  begin(puts: readonly RoundPut[], mayWait: boolean): Map<NodeId, RoundPart<'puts'>> {
    const parts = new Map<NodeId, RoundPart<'puts'>>();
    if (puts.length === 0) return parts;
    const { calls, out, timers, now, times, options } = this.#env;
    const shares = new Map<NodeId, RoundPut[]>();
    let bytes = 0;
    for (const put of puts) {
      bytes += sizeOf(put.write.live);
      for (const owner of put.preference.primaries) {
        const share = shares.get(owner);
        if (share) share.push(put);
        else shares.set(owner, [put]);
      }
    }
    const id = calls.begin('round-put', ...shares.keys());
    this.#rounds.set(id, { sentAt: now, puts, shares });
    out.mark('put-round');
    // The wait for an owner's round makes no owner late ([ROUND-6]).
    if (!mayWait) checkLater(this.#env, 'round-put', id);
    const lateAt =
      now + lateAfter(bytes, times) + (mayWait ? Math.min(this.#pace.patienceMs(now), times.requestTimeout / 2) : 0);
    timers.at(lateAt, { kind: 'hedge', of: 'round-put', id });
    timers.at(now + times.requestTimeout, { kind: 'end', of: 'round-put', id });
    for (const [owner, share] of shares) {
      const states = share.map(({ key, write }) => ({ key, seen: write.seen, live: write.live }));
      parts.set(owner, { id, states, strict: mustBeStrict(options) });
    }
    return parts;
  }

  /** Whether a put of the key in a round has no reply yet. `Puts.isWriting` reports those that go on alone. */
  isWriting(key: string): boolean {
    const isOpen = (put: RoundPut): boolean => put.key === key && !put.isReplied && put.alone === undefined;
    return [...this.#rounds.values()].some(({ puts }) => puts.some(isOpen));
  }

  acked(from: NodeId, { id, count }: RoundPart<'acks'>): void {
    const round = this.#rounds.get(id);
    const share = round?.shares.get(from);
    if (round === undefined || share === undefined) return;
    this.#pace.answered(this.#env.now, round.sentAt);
    round.shares.delete(from);
    this.#env.calls.answered(id, from);
    for (const put of share.slice(0, count)) this.#stored(put, from);
    for (const put of share.slice(count)) this.#puts.resend(this.#alone(put), from);
    // A put that goes on alone has no deadline but that of its round.
    if (round.shares.size === 0 && round.puts.every(({ alone }) => alone === undefined)) this.#forget(id);
  }

  #stored(put: RoundPut, owner: NodeId): void {
    const { unsynced, options, limits } = this.#env;
    const strict = mustBeStrict(options);
    if (put.alone !== undefined) return this.#puts.answered(owner, { type: 'stored', id: put.alone, strict });
    const { key, write, acks, needed, counted, kept } = put;
    acks.push(owner);
    unsynced.committed(owner, key, write.seen);
    if (put.isReplied || acks.length < needed) return;
    const hasAcked = (node: NodeId): boolean => acks.includes(node);
    if (counted.filter(hasAcked).length < needed || !kept.every(hasAcked)) return;
    put.isReplied = true;
    this.#puts.succeed(put, {
      ok: true,
      context: contextOf(withLastWriters(write, limits.writersMax)),
      acks: [...acks],
      hinted: [],
      quorum: 'met',
      durable: strict ? acks.length : 0,
      needed,
      ...(kept.length > 0 && { kept: true }),
    });
  }

  /** Even a put with a receipt goes on alone, so that a fallback node gets the owner's copy. */
  suspected(peer: NodeId, id: number): void {
    for (const put of this.#rounds.get(id)?.shares.get(peer) ?? []) this.#puts.suspected(peer, this.#alone(put));
  }

  /** The puts that need the ack of a silent owner go on alone, and do without it (checks.ts). */
  passSilent(id: number): void {
    for (const put of this.#rounds.get(id)?.puts ?? []) {
      const isStuck = !put.isReplied && !this.#hasQuorum(put.counted, put.needed);
      if (isStuck || put.alone !== undefined) this.#puts.passSilent(this.#alone(put));
    }
  }

  /** Owners are late, so the puts ask fallback nodes. */
  hedge(id: number): void {
    for (const put of this.#unfinished(id)) this.#puts.hedge(put);
  }

  /** The time is up. A put may still wait for this node's own disk ([PUT-20]), whose ack must then come under the put's id. */
  end(id: number): void {
    const { self } = this.#env;
    for (const put of this.#unfinished(id)) this.#puts.end(put);
    for (const { alone } of this.#rounds.get(id)?.shares.get(self) ?? [])
      if (alone !== undefined) this.#puts.resend(alone, self);
    this.#forget(id);
  }

  #forget(id: number): void {
    this.#rounds.delete(id);
    this.#env.calls.end(id);
  }

  /** Lets the puts without a receipt go on alone. Returns the ids of all that do. */
  #unfinished(id: number): number[] {
    const puts = this.#rounds.get(id)?.puts ?? [];
    return puts.filter((put) => !put.isReplied || put.alone !== undefined).map((put) => this.#alone(put));
  }

  #alone(put: RoundPut): number {
    if (put.alone === undefined) this.#env.out.mark('put-left-round');
    put.alone ??= this.#puts.takeOver(put);
    return put.alone;
  }
}
