/**
 * The Yjs client ids that the readers of 1.4.0 use. Yjs orders concurrent insertions by id. 1.4.0 takes each id in these ranges for its own,
 * even a user's, and the migration must show what 1.4.0 shows.
 */
import { sha256 } from '@noble/hashes/sha2.js';
import type { ID } from 'yjs';
import { isRestoreId } from '../restores/stamps.ts';

/** One for each run of text that readers put back (passages.ts). */
export const firstRevivedClient = 2 ** 33;
/** One for each author of a block that readers put back (removed-blocks.ts). */
export const firstBlockClient = 2 ** 41;

export const isRevived = (client: number): boolean => client >= firstRevivedClient && client < firstBlockClient;

/** Ranks and stamps have higher ids than any copy of a block. */
export const isReader = (client: number): boolean => client >= firstRevivedClient && client < 2 ** 51;

export const isUser = (client: number): boolean => !isRestoreId(client) && !isRevived(client);

/** 40 bits. */
export const hashOf = ({ client, clock }: ID, reason = ''): number =>
  sha256(new TextEncoder().encode(`${client} ${clock}${reason}`))
    .subarray(0, 5)
    .reduce((sum, byte) => 256 * sum + byte);
