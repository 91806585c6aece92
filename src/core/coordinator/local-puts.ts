/**
 * Puts whose receipt waits only for this node's disk ([PUT-17]). The invariant: no other node gets such a write from here before this
 * disk has it. The key is then unsynced, so it travels also after a reload.
 * Tests: src/files/visits.test.ts.
 */

import type { Needs } from '../capabilities/needs.ts';
import type { PutRequest } from '../client-requests.ts';
import { isChunk } from '../file-keys.ts';
import type { PutOutcome } from '../message.ts';
import { contextOf, type KeyState, type Version } from '../version/state.ts';
import type { Puts } from './put.ts';

interface Parts {
  readonly env: Needs<'out'>;
  readonly puts: Pick<Puts, 'begin' | 'request'>;
  readonly holds: { store(key: string, write: KeyState<Version>, reply: (isStored: boolean) => void): void };
}

export function putLocally({ env, puts, holds }: Parts, client: number, request: PutRequest): void {
  const reply = (outcome: PutOutcome): void => env.out.reply(client, { kind: 'put', outcome });
  if (env.leaves) return reply({ ok: false, error: 'closed', acks: [], needed: 1 });
  const write = puts.begin(client, request);
  holds.store(request.key, write, (isStored) => {
    if (!isStored) return reply({ ok: false, error: 'storage', acks: [], needed: 1 });
    reply({ ok: true, context: contextOf(write), acks: [env.self], hinted: [], quorum: 'met', durable: 0, needed: 1 });
    // The sync state sends the bytes of a chunk, as fast as the line takes them.
    if (!env.leaves && (request.deleted || !isChunk(request.key))) puts.request(client, request, false, write);
  });
}
