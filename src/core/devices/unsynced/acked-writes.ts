/**
 * Shows an acked write to the rest of this node, before the client gets the *receipt* (the result) of its put. Otherwise the
 * client could have its receipt while its own lists still lack the write, or while the device says that all writes are synced.
 * The invariant: before the client gets its receipt, the sync state (which tracks the writes that no other device has) knows of
 * the write, and this node's prefix watches and local copies of prefixes (*holds*) have it.
 */

import type { Needs } from '../../capabilities/needs.ts';
import type { Entrance } from '../../dynamo/replica/entrance.ts';
import type { EntryLoader } from '../../dynamo/replica/entry-loader.ts';
import type { KeyState, Version } from '../../dynamo/version/state.ts';
import type { NodeId } from '../../ids.ts';

interface Parts {
  readonly env: Needs<'unsynced'>;
  readonly loader: Pick<EntryLoader, 'whenKnown'>;
  readonly entrance: Entrance;
  readonly holds: { wrote(key: string, write: KeyState<Version>, then: () => void): void };
  readonly prefixClients: { wrote(key: string, write: KeyState<Version>): void };
}

export class AckedWrites {
  readonly #parts: Parts;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  show(key: string, write: KeyState<Version>, acks: readonly NodeId[], reply: () => void): void {
    const { env, loader, entrance, holds, prefixClients } = this.#parts;
    env.unsynced.acknowledged(key, write.seen, acks);
    if (env.unsynced.needsCopy(key, acks)) loader.whenKnown(key, () => entrance.enter(key, write, { way: 'receipt' }));
    holds.wrote(key, write, () => {
      prefixClients.wrote(key, write);
      reply();
    });
  }
}
