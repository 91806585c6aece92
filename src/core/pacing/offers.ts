/**
 * Saves the transfer of a large value that the receiver already has. The sender first sends an `offer`, which names the versions without their
 * bytes ([NET-18]). This file is the receiver's side: it treats the offer as a `store` if it has the values, and otherwise asks for them.
 * The invariant: the node accepts an offer only after it has read the values from its own replica. So its ack means the same as
 * that of a `store`.
 */
import type { NodeId } from '../ids.ts';
import type { MessageOf } from '../message.ts';
import type { ValueReader } from '../replica/value-reader.ts';
import type { Outbox } from '../step/outbox.ts';
import { type KeyState, merge, versionAt } from '../version/state.ts';

interface Parts {
  readonly out: Pick<Outbox, 'send' | 'mark'>;
  readonly values: Pick<ValueReader, 'read'>;
  stateOf(key: string): KeyState;
}

export class Offers {
  readonly #parts: Parts;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  /** Calls `accept` with the message that the offer stands for, or asks the peer for that message. */
  receive(from: NodeId, offer: MessageOf<'offer'>, accept: (store: MessageOf<'store'>) => void): void {
    const { out, values, stateOf } = this.#parts;
    const { id, key } = offer;
    const own = stateOf(key);
    const askForValues = (): void => out.send(from, { type: 'lacking', id });
    if (merge(own, offer).live.some((version) => versionAt(own.live, version.dot) !== version)) return askForValues();
    // An offered version that this node does not store has been replaced here, so only the values of the shared versions are needed.
    const shared = own.live.filter(({ dot }) => versionAt(offer.live, dot));
    values.read(key, shared, (live) => {
      if (live.length < shared.length || stateOf(key).live !== own.live) return askForValues();
      out.mark('offer-accepted');
      accept({ hintFor: [], ...offer, type: 'store', live });
    });
  }
}
