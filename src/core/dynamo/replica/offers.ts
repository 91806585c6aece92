/**
 * The receiver's side of an `offer`, which names the versions of a state and has few or none of their values. That saves the transfer of a
 * large value that the receiver already has ([NET-18]), and brings a long state in parts ([VER-4]). The receiver asks for the values that it
 * lacks, and treats the offer as a `store` once it has them all.
 * The invariant: the node accepts an offer only with all its values at hand, read from its own replica if need be. So its ack means the same as
 * that of a `store`.
 */

import { compareDots, type NodeId } from '../../ids.ts';
import type { MessageOf, Told } from '../../message.ts';
import type { Handlers } from '../../step/handlers.ts';
import type { Outbox } from '../../step/outbox.ts';
import { dotsInBoth, type KeyState, merge, onlyVersions, versionAt } from '../version/state.ts';
import type { Entrance } from './entrance.ts';
import type { EntryLoader } from './entry-loader.ts';
import type { ValueReader } from './value-reader.ts';
import type { WaitingValues } from './waiting-values.ts';

interface Parts {
  readonly out: Pick<Outbox, 'send' | 'mark'>;
  readonly values: Pick<ValueReader, 'read'>;
  readonly waiting: WaitingValues;
  readonly entrance: Entrance;
  stateOf(key: string): KeyState;
}

export class Offers {
  readonly #parts: Parts;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  register(on: Handlers, { loader }: { readonly loader: EntryLoader }): void {
    on.messages.handle('offer', (offer, from) =>
      loader.whenKnown(offer.key, () => this.receive(from, offer, (store) => on.messages.dispatch(store, from))),
    );
  }

  /** Calls `accept` with the message that the offer stands for, or asks the peer for values. */
  receive(from: NodeId, offer: MessageOf<'offer'>, accept: (store: MessageOf<'store'>) => void): void {
    const { out, values, waiting, entrance, stateOf } = this.#parts;
    const { id, key, reason, strict, hintFor = [] } = offer;
    const own = stateOf(key);
    // The other offered versions have been replaced here, so their values are not needed.
    const needed = merge<Told>(offer, own).live.filter(({ dot }) => versionAt(offer.live, dot));
    const came = needed.flatMap((version) => waiting.withValue(key, version) ?? []);
    const rest = needed.filter(({ dot }) => !versionAt(came, dot));
    const askFor = (lacking: readonly Told[]): void => {
      // Values that do not fit into memory go to the disk. They come without the clock, so they replace nothing yet.
      if (!waiting.add(key, came))
        entrance.enter(key, onlyVersions(offer, came), { way: reason, from, hintFor, strict });
      out.send(from, { type: 'lacking', id, dots: lacking.map(({ dot }) => dot) });
    };
    const lacking = rest.filter((version) => dotsInBoth([version], own.live).length === 0);
    if (lacking.length > 0) return askFor(lacking);
    values.read(key, rest, (found) => {
      if (stateOf(key).live !== own.live) return this.receive(from, offer, accept);
      if (found.length < rest.length) return askFor(rest.filter(({ dot }) => !versionAt(found, dot)));
      if (came.length > 0) waiting.forget(key);
      else out.mark('offer-accepted');
      accept({ ...offer, type: 'store', hintFor, live: [...found, ...came].sort((a, b) => compareDots(a.dot, b.dot)) });
    });
  }
}
