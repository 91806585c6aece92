/** The presence of a node as bytes: the way from `openPresence` to the core, and back. It is not public. */
import type { NodeId } from '../core/ids.ts';
import type { OwnPresence } from '../core/ready.ts';
import type { Cipher } from '../room/sealed/sealing.ts';

export class PresencePort {
  /** Called with the states of all other nodes, whenever one has changed. */
  heard: (states: ReadonlyMap<NodeId, Uint8Array>) => void = () => undefined;
  /** The one user of this port. It is noted here, since the inspector's bundle has its own copy of each module. */
  user: object | undefined;
  readonly #cipher: Cipher;
  readonly #feed: (own: OwnPresence | undefined) => void;
  /** The plaintext of each state, which stays the same object while the state does. Undefined if it does not decrypt. */
  #opened = new WeakMap<Uint8Array, Uint8Array | undefined>();
  /** The last states, if one of them did not decrypt. */
  #unread: ReadonlyMap<NodeId, Uint8Array> | undefined;

  constructor(cipher: Cipher, feed: (own: OwnPresence | undefined) => void) {
    this.#cipher = cipher;
    this.#feed = feed;
  }

  /** Throws a TypeError if the store has only a keeper's secret. */
  seal(self: NodeId, state: Uint8Array): Uint8Array {
    return this.#cipher.seal(self, state);
  }

  /** Opens presence if it is closed. `state` is a result of `seal`. Without it, this node sees the others and is not seen. */
  set(state: Uint8Array | undefined): void {
    this.#feed({ state, time: Date.now() });
  }

  /** Takes the states from the core. A node whose state does not decrypt is left out. */
  receive(states: ReadonlyMap<NodeId, Uint8Array>): void {
    const opened = new Map<NodeId, Uint8Array>();
    for (const [node, stored] of states) {
      if (!this.#opened.has(stored)) this.#opened.set(stored, this.#open(node, stored));
      const state = this.#opened.get(stored);
      if (state !== undefined) opened.set(node, state);
    }
    this.#unread = opened.size < states.size ? states : undefined;
    this.heard(opened);
  }

  /** The store has a further data key. A state keeps the key that it was set with, also through a revocation. */
  decryptAgain(): void {
    if (this.#unread === undefined) return;
    this.#opened = new WeakMap();
    this.receive(this.#unread);
  }

  #open(node: NodeId, stored: Uint8Array): Uint8Array | undefined {
    try {
      return this.#cipher.open(node, stored);
    } catch {
      return undefined;
    }
  }

  close(): void {
    this.#unread = undefined;
    this.#feed(undefined);
  }
}
