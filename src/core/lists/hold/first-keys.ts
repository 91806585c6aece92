/**
 * Saves a new tab the round trips before it can show its first list ([HOLD-20]). If the room is small, the keeper sends the keys in its first
 * answer. The tab asks before it knows the ring, or which lists the application will open. So each key waits in memory until the node owns it,
 * or holds (stores) its prefix.
 * If the keeper sends no page (a message of keys) for a request timeout, the keys that still wait are dropped.
 *
 *   status, pull ─► history, pages ─► the node joins, and a list opens ─► commit ─► the hold compares
 *
 * The invariant: this only saves time. The hold's comparison follows, whatever has come.
 * Scenarios: sim/scenarios/first-keys.test.ts.
 */
import type { Needs } from '../../capabilities/needs.ts';
import type { Entrance } from '../../dynamo/replica/entrance.ts';
import type { Replica } from '../../dynamo/replica/replica.ts';
import type { NodeId } from '../../ids.ts';
import type { MessageOf, PagedState } from '../../message.ts';

interface Parts {
  readonly env: Needs<'out' | 'calls' | 'placement' | 'reach' | 'holds'>;
  readonly replica: Pick<Replica, 'isOpen' | 'size'>;
  readonly entrance: Entrance;
  /** Called when the keeper's answer is complete and its disk writes have ended. Holds and comparisons wait for that (see `areAwaited`). */
  arrived(): void;
}

interface Answer {
  readonly from: NodeId;
  readonly id: number;
  /** When the node asked, or the last page came. */
  heardAt: number;
  pages: number;
  isWhole: boolean;
  /** The keys that the node neither holds nor owns so far. */
  spare: PagedState[];
  readonly writes: Set<number>;
}

export class FirstKeys {
  readonly #parts: Parts;
  #mayAsk: boolean;
  #answer: Answer | undefined;

  constructor(parts: Parts) {
    this.#parts = parts;
    this.#mayAsk = parts.env.options.asksForFirstKeys === true;
  }

  /** Whether keys are on their way to the disk, which a comparison would bring a second time. */
  get areAwaited(): boolean {
    if (this.#answer === undefined) return false;
    const { from, isWhole, writes } = this.#answer;
    return this.#parts.env.placement.isKept(from) && (!isWhole || writes.size > 0);
  }

  /** A link has opened. A new, empty node asks the peer of its first link for the keys: if the room has a keeper, that peer is the keeper. */
  linked(peer: NodeId): void {
    const { env, replica } = this.#parts;
    const isNew = this.#mayAsk && env.ring.members.size === 0 && replica.size === 0;
    this.#mayAsk = false;
    if (!isNew) return;
    const id = env.calls.nextId();
    this.#answer = { from: peer, id, heardAt: env.now, pages: 0, isWhole: false, spare: [], writes: new Set() };
    env.out.send(peer, { type: 'pull', id, partitions: [], after: '' });
  }

  receive(from: NodeId, { id, states, done: pages }: MessageOf<'page'>): void {
    const { env } = this.#parts;
    const answer = this.#answer;
    if (answer?.from !== from || answer.id !== id || answer.isWhole) return;
    answer.heardAt = env.now;
    answer.pages += 1;
    answer.spare.push(...states);
    answer.isWhole =
      answer.pages >= Math.min(pages, env.limits.firstKeys) || answer.spare.length > env.limits.firstKeys;
    this.store();
    if (!this.areAwaited) this.#parts.arrived();
  }

  /** Gives the replica the keys that the node holds or owns by now. */
  store(): void {
    const { env, replica, entrance } = this.#parts;
    if (this.#answer === undefined || !replica.isOpen) return;
    const { from, spare, writes } = this.#answer;
    for (const state of spare.splice(0)) {
      const { key, seen, live } = state;
      const isHeld = env.holds.covers(key);
      if (isHeld || env.placement.ownsKey(key)) {
        const write = entrance.enter(key, { seen, live }, isHeld ? { way: 'fetched', from } : { way: 'pull', from });
        if (write !== undefined) writes.add(write);
      } else spare.push(state);
    }
  }

  writeEnded(write: number): void {
    if (this.#answer?.writes.delete(write) && !this.areAwaited) this.#parts.arrived();
  }

  /** Stores the keys that have become held or owned. If the keeper is out of reach or has sent no page for a while, drops the waiting keys. */
  tick(): void {
    if (this.#answer === undefined) return;
    const { now, times, reach } = this.#parts.env;
    const { from, heardAt } = this.#answer;
    if (now >= heardAt + times.requestTimeout || !reach.isUsable(from)) this.#answer = undefined;
    else this.store();
  }
}
