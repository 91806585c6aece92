/**
 * Bounds the memory that a kept node needs to send large values to many readers ([NET-30]). An answer is in memory until its link has
 * carried it, and each reader asks for megabytes at once. So the readers share one window of bytes, and a further request waits here,
 * before its values are read.
 *
 * The invariant: an answer waits only for earlier answers to the same reader, so a slow reader holds up no other.
 * Tests: tests/stores/files/slow-connections.test.ts.
 */

import type { LongAnswer } from '../dynamo/extensions/pacing.ts';
import type { NodeId } from '../ids.ts';
import { limits } from '../limits.ts';

/** A reader's least share of the window: two chunks of a file. One is on the link while the pong that confirms the other returns. */
const LEAST_BYTES = 524_288;
/** The most requests of one reader that wait: enough to fill several windows. Further ones are dropped, and time out at their reader. */
const WAITING_MAX = 256;

interface Reader {
  readonly waiting: LongAnswer[];
  readonly underWay: Map<LongAnswer, 'reading' | 'sent'>;
}

export class AnswerQueue {
  readonly #readers = new Map<NodeId, Reader>();

  add(peer: NodeId, answer: LongAnswer): void {
    const reader: Reader = this.#readers.get(peer) ?? { waiting: [], underWay: new Map() };
    this.#readers.set(peer, reader);
    if (reader.waiting.length < WAITING_MAX) reader.waiting.push(answer);
    this.#fill(reader);
  }

  /** The link to the peer has made progress. */
  progressed(peer: NodeId, hasArrived: (id: number) => boolean): void {
    const reader = this.#readers.get(peer);
    if (reader === undefined) return;
    for (const [answer, stage] of reader.underWay)
      if (stage === 'sent' && hasArrived(answer.id)) reader.underWay.delete(answer);
    this.#fill(reader);
    if (reader.underWay.size === 0) this.#readers.delete(peer);
  }

  lost(peer: NodeId): void {
    this.#readers.delete(peer);
  }

  #fill({ waiting, underWay }: Reader): void {
    const share = Math.max(LEAST_BYTES, limits.windowBytes / this.#readers.size);
    while ([...underWay.keys()].reduce((sum, { bytes }) => sum + bytes, 0) < share) {
      const answer = waiting.shift();
      if (answer === undefined) return;
      underWay.set(answer, 'reading');
      answer.send(() => underWay.set(answer, 'sent'));
    }
  }
}
