/**
 * A closed tab may never open again, and its database may have the only copy of a write. So another tab of the same browser
 * takes that data over ([ID-2]). This file merges the keys and the records of old deletions (the *reaped set*) into this node's
 * replica. Anti-entropy then brings the keys to their owners.
 * The invariant: a request is `done` only when the disk has all of it durably, since the other database is then deleted.
 * Tests: tests/stores/browser/heirs.test.ts.
 */

import type { Needs } from '../../capabilities/needs.ts';
import type { ClientRequest } from '../../client-requests.ts';
import type { DynamoParts } from '../../dynamo/parts.ts';
import type { Entrance } from '../../dynamo/replica/entrance.ts';
import type { Replica } from '../../dynamo/replica/replica.ts';
import type { Forgetting } from '../../forgetting/forgetting.ts';
import type { ReapedSet } from '../../forgetting/reaped-set.ts';
import type { Handlers } from '../../step/handlers.ts';

export class Inheritance {
  readonly #env: Needs<'out'>;
  readonly #replica: Replica<ReapedSet>;
  readonly #forgetting: Forgetting;
  readonly #entrance: Entrance;
  /** By request, the writes that it waits for. */
  readonly #waiting = new Map<number, Set<number>>();

  constructor(env: Needs<'out'>, replica: Replica<ReapedSet>, forgetting: Forgetting, entrance: Entrance) {
    this.#env = env;
    this.#replica = replica;
    this.#forgetting = forgetting;
    this.#entrance = entrance;
  }

  register(
    on: Handlers,
    { env, loader, membership, handOff }: Pick<DynamoParts, 'env' | 'loader' | 'membership' | 'handOff'>,
  ): void {
    on.requests.handle('inherit', (request, { id }) => loader.whenAllKnown(() => this.request(id, request)));
    on.requests.handle('inherited', ({ node, history }, { id }) => {
      membership.inherited(id, node, history);
      // The other owners do not know that this node has taken over data, so it begins the comparisons.
      handOff.mayLack(env.reach.linked());
      env.events.emit('historyMayHaveChanged');
      env.events.emit('mayBeBehind');
    });
  }

  request(id: number, { states, reaped }: Extract<ClientRequest, { kind: 'inherit' }>): void {
    if (this.#env.leaves) return this.#env.out.reply(id, { kind: 'failed', error: 'closed' });
    const replica = this.#replica;
    if (replica.reaped.add(reaped)) this.#forgetting.purge();
    const merged = states.map(({ key, heldOnly, syncedBy, ...state }) =>
      this.#entrance.enter(key, state, { way: 'heir', heldOnly, syncedBy }),
    );
    const writes = [...merged, replica.reaped.save(true), replica.flush()];
    this.#waiting.set(id, new Set(writes.filter((write) => write !== undefined)));
  }

  writeEnded(write: number, complete: boolean): void {
    for (const [id, writes] of this.#waiting) {
      if (!writes.delete(write) || (complete && writes.size > 0)) continue;
      this.#waiting.delete(id);
      this.#env.out.replyStored(id, complete);
    }
  }

  /** Storage was opened again: writes on their way to the old one are void. */
  clear(): void {
    for (const id of this.#waiting.keys()) this.#env.out.replyStored(id, false);
    this.#waiting.clear();
  }
}
