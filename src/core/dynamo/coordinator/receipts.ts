/**
 * Gives a client the *receipt* (the result) of its put.
 * The invariant: before the client gets its receipt, this node's other copies of the key have the write (`Copies.wrote`).
 */

import type { PutOutcome } from '../../message.ts';
import type { Needs } from '../capabilities/needs.ts';
import type { KeyState, Version } from '../version/state.ts';
import { underPolicy } from './quorum.ts';

/** A part that has sent a put on behalf of clients, and gives them their receipts itself. */
export interface PutSender {
  ended(client: number, key: string, outcome: PutOutcome, write?: KeyState<Version>): void;
}

export class Receipts {
  readonly #env: Needs<'out' | 'copies'>;
  /** By the id of the request. */
  readonly #senders = new Map<number, PutSender>();

  constructor(env: Needs<'out' | 'copies'>) {
    this.#env = env;
  }

  /** The outcome of this request goes to the sender instead of the client, once. */
  redirect(client: number, sender: PutSender): void {
    this.#senders.set(client, sender);
  }

  /** `write`: set if some node has committed the put. It is undefined for a `putCopy`, whose write the owners may have stored under another dot. */
  give(client: number, key: string, outcome: PutOutcome, write?: KeyState<Version>): void {
    const { out, options, copies } = this.#env;
    const sender = this.#senders.get(client);
    this.#senders.delete(client);
    if (sender) return sender.ended(client, key, outcome, write);
    const reply = (): void => out.reply(client, { kind: 'put', outcome: underPolicy(outcome, options.underQuorum) });
    if (write === undefined) reply();
    else copies.wrote(key, write, outcome.acks, reply);
  }
}
