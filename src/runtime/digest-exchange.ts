/**
 * Asks other nodes for their view, and sends them this node's. The invariant: a node is asked at most once a second, and a
 * peer is answered at most four times a second. A question ends with its answer, or after 2 s. Without questions, nothing is done.
 */
import type { NodeDigest } from '../api/node-digest.ts';
import type { TransportPort } from '../api/ports.ts';
import type { NodeId } from '../core/ids.ts';
import { decodePayload, encodeDigest, whatDoYouSee } from '../wire/digest-messages.ts';
import type { Deadlines } from './deadlines.ts';

/** Milliseconds between two questions to a node, and until a question ends without an answer. */
const askedMs = 1000;
const askMs = 2000;
/** Milliseconds between two answers to a peer. */
const answeredMs = 250;

class Question {
  answered: (digest: NodeDigest) => void = () => undefined;
  failed: (reason: Error) => void = () => undefined;
  readonly answer = new Promise<NodeDigest>((resolve, reject) => {
    this.answered = resolve;
    this.failed = reject;
  });
  readonly at: number;

  constructor(at: number) {
    this.at = at;
  }
}

export class DigestExchange {
  readonly #deadlines: Deadlines;
  readonly #transport: TransportPort;
  readonly #own: () => NodeDigest | undefined;
  /** Each question, with its answer if that has come, until its node may be asked again. */
  readonly #questions = new Map<NodeId, Question>();
  /** Peers that were answered just now. */
  readonly #answered = new Set<NodeId>();

  /** `own`: the view of this node; undefined before it is open. */
  constructor(deadlines: Deadlines, transport: TransportPort, own: () => NodeDigest | undefined) {
    this.#deadlines = deadlines;
    this.#transport = transport;
    this.#own = own;
  }

  async ask(node: NodeId): Promise<NodeDigest> {
    const known = this.#questions.get(node);
    if (known !== undefined) return known.answer;
    const own = this.#own();
    if (own?.node === node) return own;
    const question = new Question(this.#deadlines.now());
    this.#endAt(node, question.at + askMs);
    this.#questions.set(node, question);
    this.#transport.sendPayload?.(node, whatDoYouSee);
    return question.answer;
  }

  /** Takes a payload from the other end of a link. Returns false if it is malformed. */
  hear(peer: NodeId, bytes: Uint8Array): boolean {
    const payload = decodePayload(bytes);
    const question = this.#questions.get(peer);
    if (payload?.type === 'ask') this.#answer(peer);
    // An answer that comes too late is ignored, and is no fault.
    else if (payload !== undefined && question !== undefined) {
      question.answered({ node: peer, at: this.#deadlines.now(), ...payload.digest });
      this.#endAt(peer, question.at + askedMs);
    }
    return payload !== undefined;
  }

  #answer(peer: NodeId): void {
    const own = this.#answered.has(peer) ? undefined : this.#own();
    if (own === undefined) return;
    this.#answered.add(peer);
    this.#deadlines.set(`answered ${peer}`, this.#deadlines.now() + answeredMs, () => this.#answered.delete(peer));
    this.#transport.sendPayload?.(peer, encodeDigest(own));
  }

  /** Ends the question. An answer that has come stays. */
  #endAt(node: NodeId, time: number): void {
    this.#deadlines.set(`ask ${node}`, time, () => {
      this.#questions.get(node)?.failed(new DOMException(`${node} has not answered for ${askMs} ms`, 'TimeoutError'));
      this.#questions.delete(node);
    });
  }
}
