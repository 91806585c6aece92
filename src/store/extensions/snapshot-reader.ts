/** Asks the keeper about snapshots. One answer is under way at a time, and takes about half a second to transfer. */
import { KeepError } from '../../api/errors.ts';
import { abortable } from '../../async/abortable.ts';
import { sleep } from '../../async/sleep.ts';
import { withTimeout } from '../../async/timeout.ts';
import type { NodeId } from '../../core/ids.ts';
import {
  answerBytes,
  parseSnapshotAnswer,
  type SnapshotAnswer,
  type SnapshotQuestion,
} from '../../wire/snapshot-messages.ts';
import type { Attachments } from './attachments.ts';

/** In ms. Waits count by their looks, so the time of a frozen tab does not. */
const lookMs = 250;
const againMs = 5000;
const patienceMs = 45_000;
const answerMs = 500;

type Question = Pick<SnapshotQuestion, 'day' | 'key' | 'from' | 'restores'>;

const silent = 'the keeper of this room does not answer: try again when this tab is online';
const gone = 'the keeper no longer has this day: choose another one';
const failed = 'the keeper cannot read this day: try again, or ask its operator to check its log';

export class SnapshotReader {
  readonly #attachments: Attachments;
  readonly #closed: AbortSignal;
  #bytes = 2 * answerBytes.least;
  /** Stands for the round trip of the connection. */
  #quickestMs = Number.POSITIVE_INFINITY;

  constructor(attachments: Attachments, closed: AbortSignal) {
    this.#attachments = attachments;
    this.#closed = closed;
  }

  /** Whether the room is kept by a server that keeps snapshots. */
  async hasSnapshots(signal: AbortSignal | undefined): Promise<boolean> {
    for (let waited = 0; waited < patienceMs; waited += lookMs) {
      const keeper = this.#attachments.files().keeper();
      if (keeper?.state !== 'unknown') return keeper?.state === 'kept' && keeper.nodeWithDays !== undefined;
      await abortable(sleep(lookMs), signal, this.#closed);
    }
    throw new KeepError('unreachable', silent);
  }

  async *pages(question: Question, signal: AbortSignal | undefined): AsyncGenerator<SnapshotAnswer> {
    let from: Question['from'];
    do {
      const answer = await this.#ask({ ...question, from }, signal);
      yield answer;
      from = answer.next;
    } while (from !== undefined);
  }

  async #ask(question: Question, signal: AbortSignal | undefined): Promise<SnapshotAnswer> {
    const began = performance.now();
    const answer = await this.#answerTo(question, signal);
    if (answer.refusal !== undefined) throw new KeepError('failed', answer.refusal === 'gone' ? gone : failed);
    const ms = performance.now() - began;
    this.#quickestMs = Math.min(this.#quickestMs, ms);
    const factor = Math.min(2, answerMs / (ms - this.#quickestMs));
    this.#bytes = Math.round(Math.max(answerBytes.least, Math.min(this.#bytes * factor, answerBytes.most)));
    return answer;
  }

  async #answerTo(question: Question, signal: AbortSignal | undefined): Promise<SnapshotAnswer> {
    const port = this.#attachments.snapshots();
    const id = port.nextId();
    let asked: { readonly node: NodeId; readonly at: number } | undefined;
    let stop: (() => void) | undefined;
    const answered = new Promise<SnapshotAnswer | undefined>((resolve) => {
      stop = port.listen((peer, text) => {
        const answer = peer === asked?.node ? parseSnapshotAnswer(text) : undefined;
        if (answer?.id === id) resolve(answer);
      });
    });
    try {
      for (let waited = 0; waited < patienceMs; waited += lookMs) {
        const node = this.#attachments.files().keeper()?.nodeWithDays?.();
        if (node === undefined) asked = undefined;
        else if (node !== asked?.node || waited - asked.at >= againMs) {
          // The first answer may still be on a connection that has become slow.
          const bytes = asked === undefined ? this.#bytes : answerBytes.least;
          asked = { node, at: waited };
          port.send(node, { type: 'ask-days', id, bytes, ...question } satisfies SnapshotQuestion);
        }
        const look = withTimeout(lookMs, answered, () => undefined);
        const answer = await abortable(look, signal, this.#closed);
        if (answer !== undefined) return answer;
      }
      throw new KeepError('unreachable', silent);
    } finally {
      stop?.();
    }
  }
}
