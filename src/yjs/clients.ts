/** The Yjs client ids that restores use. Yjs gives users ids below all of them, and orders concurrent insertions by id. */
import { sha256 } from '@noble/hashes/sha2.js';
import type { ID, Item } from 'yjs';

export const firstRestoreClient = 2 ** 32;
/** One for each run of text that readers put back (passages.ts). */
export const firstRevivedClient = 2 ** 33;
/** One for each author of a block that readers put back (removed-blocks.ts). */
export const firstBlockClient = 2 ** 41;

export const isRestore = (client: number): boolean => client >= firstRestoreClient && client < firstRevivedClient;

export const isRevived = (client: number): boolean => client >= firstRevivedClient && client < firstBlockClient;

export const isUser = (client: number): boolean => !isRestore(client) && !isRevived(client);

/** 40 bits. */
export const hashOf = ({ client, clock }: ID, reason = ''): number =>
  sha256(new TextEncoder().encode(`${client} ${clock}${reason}`))
    .subarray(0, 5)
    .reduce((sum, byte) => 256 * sum + byte);

export function lastClocksOf(items: readonly Item[]): Record<number, number> {
  const clocks: Record<number, number> = {};
  for (const { lastId } of items) clocks[lastId.client] = Math.max(clocks[lastId.client] ?? 0, lastId.clock);
  return clocks;
}
