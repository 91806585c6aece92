/** The functions that a store provides to both ends of the transfer of a snapshot. */
import type { TransportPort } from '../../api/ports.ts';
import { jsonBytes } from '../../core/basics/utf8.ts';
import type { NodeId } from '../../core/ids.ts';
import type { Names } from '../../room/sealed/names.ts';
import type { Cipher, Sealing } from '../../room/sealed/sealing.ts';
import { typeOf } from '../../wire/signaling/protocol.ts';

type Listener = (peer: NodeId, text: string) => void;

/** Its members are closures, so that it also works behind a Proxy such as Vue's. */
export interface SnapshotPort extends Pick<Cipher, 'open'>, Pick<Names, 'plain'> {
  /** Resolves when the store has the room's earlier data keys, or has waited for them. */
  keysLoaded(): Promise<void> | undefined;
  nextId(): number;
  send(peer: NodeId, message: object): void;
  /** Returns a function that ends this. */
  listen(listener: Listener): () => void;
  /** Returns false if the payload is not about snapshots. */
  hear(peer: NodeId, payload: Uint8Array): boolean;
}

export function createSnapshotPort(
  transport: TransportPort,
  { values, names }: Sealing,
  keysLoaded: SnapshotPort['keysLoaded'],
): SnapshotPort {
  const listeners = new Set<Listener>();
  let lastId = 0;
  /** The question that wakes a keeper comes before its store is open ([SLEEP-4]). */
  let unheard: Parameters<Listener> | undefined;
  return {
    open: (key, stored) => values.open(key, stored),
    plain: (stored) => names.plain(stored),
    keysLoaded,
    nextId: () => ++lastId,
    send: (peer, message) => transport.sendPayload?.(peer, jsonBytes(message)),
    listen(listener) {
      listeners.add(listener);
      if (unheard) listener(...unheard);
      unheard = undefined;
      return () => void listeners.delete(listener);
    },
    hear(peer, payload) {
      const text = new TextDecoder().decode(payload);
      if (!['ask-days', 'days'].includes(typeOf(text) ?? '')) return false;
      if (listeners.size === 0 && typeOf(text) === 'ask-days') unheard = [peer, text];
      for (const listener of listeners) listener(peer, text);
      return true;
    },
  };
}
