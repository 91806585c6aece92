/**
 * Delays the answer to a keeper's comparison while this node's prefix watches (its lists) fetch the keys that they have missed. After that the
 * Merkle roots are most likely equal. If they differed, the keeper would have to load all its entries ([WAKE-4]).
 */

import type { Needs } from '../../capabilities/needs.ts';
import type { AntiEntropyAnswers } from '../../dynamo/repair/anti-entropy-answers.ts';
import { keepersOf } from '../../dynamo/ring/kept.ts';
import type { NodeId } from '../../ids.ts';
import type { MessageOf } from '../../message.ts';
import type { Handlers } from '../../step/handlers.ts';

/** In ms: the longest delay. */
const LISTS_FIRST_MS = 2000;

interface Parts {
  readonly env: Needs<'pacing'>;
  readonly answers: AntiEntropyAnswers;
  /** `awaits`: whether the peer may have keys that a prefix watch has yet to get. */
  readonly watches: { awaits(peer: NodeId): boolean };
}

export class ListsFirst {
  readonly #parts: Parts;
  /** The comparison of each keeper that waits, and until when. */
  readonly #waiting = new Map<NodeId, { readonly message: MessageOf<'compare'>; readonly until: number }>();

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  register(on: Handlers): void {
    const { env, answers } = this.#parts;
    on.messages.intercept('compare', (message, from) => {
      if (!keepersOf(env.ring).includes(from) && !this.#waiting.has(from)) return false;
      answers.whenComparable(message, () => this.#receive(from, message));
      return true;
    });
  }

  #receive(from: NodeId, message: MessageOf<'compare'>): void {
    const { env, answers } = this.#parts;
    this.#waiting.delete(from);
    if (!keepersOf(env.ring).includes(from) || !this.#awaitsLists(from)) return answers.receive(from, message);
    this.#waiting.set(from, { message, until: env.now + Math.min(LISTS_FIRST_MS, env.times.requestTimeout / 2) });
  }

  #awaitsLists(peer: NodeId): boolean {
    return this.#parts.watches.awaits(peer) && !this.#parts.env.pacing.movesManyKeys();
  }

  stepped(): void {
    const { env, answers } = this.#parts;
    for (const [peer, { message, until }] of this.#waiting) {
      if (env.now < until && this.#awaitsLists(peer)) continue;
      this.#waiting.delete(peer);
      answers.receive(peer, message);
    }
  }

  /** The peer's roots may be out of date by the time that it is back. */
  outOfReach(peer: NodeId): void {
    this.#waiting.delete(peer);
  }
}
