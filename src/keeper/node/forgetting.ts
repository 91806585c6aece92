/** Deletes a room from a folder whose server may run in another process. */
import { setTimeout as wait } from 'node:timers/promises';
import { tombstonesOf } from '../tombstones.ts';
import { noteOf } from './disk/backup-note.ts';
import type { KeeperFolder } from './folder.ts';

/** How long a running server gets to close the room, in ms. */
const patienceMs = 30_000;
const lookMs = 100;

/** Resolves with false if there is no such room. */
export async function forgetRoom(folder: KeeperFolder, id: string): Promise<boolean> {
  if (!folder.has(id)) return false;
  // A backup's copy may be deleted while its room lives on.
  const isCopy = folder.report === undefined && noteOf(folder, id) !== undefined;
  const tombstones = isCopy ? [] : tombstonesOf(folder.record(id) ?? folder.spareRecord(id));
  try {
    folder.addTombstones(tombstones);
  } catch {
    // A full disk takes them after the deletion.
  }
  folder.askToForget(id);
  await untilDeleted(folder, id);
  folder.addTombstones(tombstones);
  return true;
}

/** The holder of the folder's lock deletes the room: the server, or else this process. */
async function untilDeleted(folder: KeeperFolder, id: string): Promise<void> {
  for (let waitedMs = 0; folder.toForget().includes(id); waitedMs += lookMs) {
    if (waitedMs >= patienceMs)
      throw new Error('the server has not deleted the room yet: see its log. It tries again at its next start');
    const unlock = folder.lock(0);
    if (unlock === undefined) {
      await wait(lookMs);
      continue;
    }
    try {
      folder.delete(id);
    } finally {
      unlock();
    }
  }
}
