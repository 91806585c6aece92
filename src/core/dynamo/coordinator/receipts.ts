/**
 * Gives a client the *receipt* (the result) of its put, but first shows the write to the rest of this node. Otherwise the
 * client could have its receipt while its own lists still lack the write, or while the device says that all writes are synced.
 * The invariant: before the client gets its receipt, the sync state (which tracks the writes that no other device has) knows of
 * the write, and this node's prefix watches and local copies of prefixes (*holds*) have it.
 */
import type { Needs } from '../../capabilities/needs.ts';
import type { PutOutcome } from '../../message.ts';
import type { Entrance } from '../replica/entrance.ts';
import type { EntryLoader } from '../replica/entry-loader.ts';
import type { KeyState, Version } from '../version/state.ts';
import { underPolicy } from './quorum.ts';

interface Parts {
  readonly env: Needs<'out' | 'unsynced'>;
  readonly loader: Pick<EntryLoader, 'whenKnown'>;
  readonly entrance: Entrance;
  readonly holds: { wrote(key: string, write: KeyState<Version>, then: () => void): void };
  readonly prefixClients: { wrote(key: string, write: KeyState<Version>): void };
}

export class Receipts {
  readonly #parts: Parts;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  /** `write`: set if some node has committed the put. It is undefined for a `putCopy`, whose write the owners may have stored under another dot. */
  give(client: number, key: string, outcome: PutOutcome, write?: KeyState<Version>): void {
    const { env, loader, entrance, holds, prefixClients } = this.#parts;
    const reply = (): void =>
      env.out.reply(client, { kind: 'put', outcome: underPolicy(outcome, env.options.underQuorum) });
    if (write === undefined) return reply();
    const { acks } = outcome;
    env.unsynced.acknowledged(key, write.seen, acks);
    if (env.unsynced.needsCopy(key, acks)) loader.whenKnown(key, () => entrance.enter(key, write, { way: 'receipt' }));
    holds.wrote(key, write, () => {
      prefixClients.wrote(key, write);
      reply();
    });
  }
}
