/** The faults that keep the keeper from storing. The invariant: these texts are public, so they name no path and no room. */
import { statfsSync } from 'node:fs';
import { counted } from '../../../node/commands/output.ts';

/** With less, the disk counts as full: a photo no longer fits. */
const leastFreeBytes = 1_000_000;

const fullDisk = 'its disk is full, so rooms are read-only: free some space';

/** Infinite if the file system does not say. */
function freeBytes(path: string): number {
  try {
    const { bavail, bsize, blocks } = statfsSync(path);
    return blocks > 0 ? bavail * bsize : Number.POSITIVE_INFINITY;
  } catch {
    return Number.POSITIVE_INFINITY;
  }
}

/** `refusal`: the error of the last write in the folder, if it has failed. */
export function diskProblem(path: string, refusal?: unknown): string | undefined {
  const { code = 'an error' } = Object(refusal);
  if (code === 'ENOSPC' || code === 'EDQUOT' || freeBytes(path) < leastFreeBytes) return fullDisk;
  return refusal === undefined ? undefined : `its folder is not writable (${code}): see the server's log`;
}

export const roomsProblem = (failed: number): string | undefined =>
  failed === 0 ? undefined : `it cannot store ${counted(failed, 'room')}: "tabring status" says why`;

export const atLimit =
  'this room is at its limit, and accepts no new values: raise TABRING_KEEPER_ROOM_BYTES, or delete keys';
