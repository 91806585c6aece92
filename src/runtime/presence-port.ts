/** The presence of a node as bytes: the way from `openPresence` to the core, and back. It is not public. */
import type { NodeId } from '../core/ids.ts';
import type { OwnPresence } from '../core/ready.ts';

/** The key under which a store has its port. A copy of the store, such as a component's, has the same port. */
export const presencePort: unique symbol = Symbol.for('tabring.presence');

export class PresencePort {
  /** Called with the states of all other nodes, whenever one has changed. */
  heard: (states: ReadonlyMap<NodeId, Uint8Array>) => void = () => undefined;
  readonly #feed: (own: OwnPresence | undefined) => void;

  constructor(feed: (own: OwnPresence | undefined) => void) {
    this.#feed = feed;
  }

  /** Opens presence if it is closed. Without a state, this node sees the others and is not seen. */
  set(state: Uint8Array | undefined): void {
    this.#feed({ state, time: Date.now() });
  }

  close(): void {
    this.#feed(undefined);
  }
}
