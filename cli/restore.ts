/** `tabring restore`: merges the rooms of a backup with those of `tabring serve --keep`, whether or not that server runs. */

import { existsSync } from 'node:fs';
import { type Copy, Restoring } from '../src/keeper/node/backups/restoring.ts';
import { WorkerClient } from '../src/keeper/node/backups/worker-client.ts';
import { WorkerRestoring } from '../src/keeper/node/backups/worker-restoring.ts';
import type { KeeperFolder } from '../src/keeper/node/folder.ts';
import { labelOfRoom, Share } from '../src/keeper/node/labels/share.ts';
import { listingOf, roomNamed } from '../src/keeper/node/listing.ts';
import { discard, type Replacement, replacementsIn } from '../src/keeper/node/repair/replacements.ts';
import { isSameRoom } from '../src/keeper/same-room.ts';
import { backupDays } from '../src/keeper/sqlite/merge.ts';
import { possibleTombstonesOf, tombstoneFor, tombstonesOf } from '../src/keeper/tombstones.ts';
import { counted, printable, reportFailure } from '../src/node/commands/output.ts';
import { backupArguments } from './backup-arguments.ts';
import { workerHelp } from './keeper-argument.ts';

export const help = `Usage: tabring restore FOLDER [--room ROOM] [--data DIR]

Verifies the backup in FOLDER and merges its rooms into the keeper. The server can keep running.
Each room keeps its newer writes and deletes and its newest secret, so you can restore several
backups in any order. Exits with code 1 if a room cannot be restored.

  --room ROOM  restore one room, by the id or name that "tabring status --data FOLDER" prints
  --data DIR   the folder passed to "tabring serve --keep", or a new folder
  --data URL   ${workerHelp}`;

/** A running server merges this many rooms at a time. */
const roomsAtOnce = 20;
const tombstonesAtOnce = 1000;

export async function run(args: readonly string[]): Promise<void> {
  const { keeper, backup, room } = backupArguments(args);
  if (!backup.exists)
    throw new Error(`${backup.path} has no backup: name the folder that you passed to "tabring backup"`);
  const restored = new Set<string>();
  const report = (ids: readonly string[]): void => {
    for (const id of ids) {
      if (!restored.has(id)) console.log(`${id} is restored`);
      restored.add(id);
    }
  };
  const job = { backup, room, asked: copiesIn(backup, room), report };
  const tombstones = new Set(await keeper.tombstones());
  const before = await (keeper instanceof WorkerClient ? toWorker(keeper, job) : toFolder(keeper, job));
  const deleted = job.asked.filter(({ id, record }) => {
    if (room !== undefined || record === undefined) return false;
    const isBack = restored.has(id) && !before.has(id);
    const wasDeletedHere = [tombstoneFor(record), ...tombstonesOf(record)].some((each) => tombstones.has(each));
    return backup.wasDeleted(record) || (isBack && wasDeletedHere);
  });
  for (const id of new Set(deleted.map((copy) => copy.id)))
    console.log(
      printable(
        `${id} was once deleted from its account. To keep it deleted, run "tabring forget ${id} --data ${keeper.path}"`,
      ),
    );
  console.log(printable(`Restored ${counted(restored.size, 'room')} in ${keeper.path}`));
  if ([...restored].some((id) => before.has(id)))
    console.log(
      `Later changes are kept, including deletes. To undo any of them, a member can choose "Go back to an earlier day" in the room's menu within ${backupDays} days.`,
    );
}

interface Job {
  readonly backup: KeeperFolder;
  readonly room: string | undefined;
  readonly asked: readonly Copy[];
  /** Gets the keeper's ids of restored rooms. */
  report(ids: readonly string[]): void;
}

/** This and `toWorker` resolve with the ids that the keeper had before. */
async function toFolder(folder: KeeperFolder, { backup, room, asked, report }: Job): Promise<Set<string>> {
  using restoring = new Restoring(folder);
  const share = new Share(folder);
  if (room === undefined && folder.records().size === 0 && share.labels().isAll) share.copyFrom(new Share(backup));
  else share.addReplaced(new Share(backup).replaced());
  const labels = share.labels();
  const chosen = asked.filter(({ record }) => record === undefined || labels.has(labelOfRoom(record)));
  const others = `this keeper has only the labels ${labels.text}`;
  if (room !== undefined && chosen.length === 0)
    throw new Error(`${others}: restore the room to the keeper of its label`);
  if (chosen.length < asked.length)
    console.log(`Left out ${counted(asked.length - chosen.length, 'room')}, since ${others}`);
  if (room === undefined) folder.addTombstones(backup.tombstones());
  const before = new Set(folder.ids());
  for (let from = 0; from < chosen.length; from += roomsAtOnce)
    report(await restoreAll(restoring, chosen.slice(from, from + roomsAtOnce)));
  folder.removeStaleTombstones();
  return before;
}

async function toWorker(worker: WorkerClient, { backup, room, asked, report }: Job): Promise<Set<string>> {
  const before = new Set((await worker.rooms()).map(({ id }) => id));
  const stale = new Set([...worker.records.values()].flatMap(possibleTombstonesOf));
  const tombstones = room === undefined ? backup.tombstones().filter((each) => !stale.has(each)) : [];
  while (tombstones.length > 0) await worker.calls.addTombstones(tombstones.splice(0, tombstonesAtOnce));
  const restoring = new WorkerRestoring(worker);
  for (const copy of asked) {
    try {
      report(await restoring.restore(copy));
    } catch (error) {
      reportFailure(`${copy.id} is not restored from ${copy.files.path}`, error);
    }
  }
  return before;
}

/** Resolves with the keeper's ids of the rooms that are merged. */
async function restoreAll(restoring: Restoring, copies: readonly Copy[]): Promise<string[]> {
  const submitted: Replacement[] = [];
  for (const copy of copies) {
    try {
      submitted.push(...(await restoring.submit(copy)));
    } catch (error) {
      reportFailure(`${copy.id} is not restored from ${copy.files.path}`, error);
    }
  }
  await restoring.untilMerged();
  const failed = submitted.filter(({ files }) => existsSync(files.path));
  for (const each of failed) {
    discard(each);
    reportFailure(
      `${each.id} is not restored, and stays as it was`,
      'the merge failed. If the server is running, its log says why',
    );
  }
  return submitted.filter((each) => !failed.includes(each)).map(({ id }) => id);
}

/** With the copies that "tabring backup" has set aside. The newest secrets come first, so that no room opens to a revoked one meanwhile. */
function copiesIn(backup: KeeperFolder, room: string | undefined): Copy[] {
  const { rooms } = listingOf(backup);
  const aside = replacementsIn(backup, 'aside').filter(
    ({ cause }) => cause === 'replaced' && backup.report === undefined,
  );
  const copies = [...rooms.map(({ id }) => ({ id, files: backup })), ...aside]
    .map(({ id, files }) => ({ id, files, record: files.record(id) ?? files.spareRecord(id) }))
    .sort((a, b) => (b.record?.former?.length ?? 0) - (a.record?.former?.length ?? 0));
  if (room === undefined) return copies;
  // A backup may have one room under several ids.
  const isNamed = ({ id, record }: Copy) => id === room || record?.room.normalize() === room.normalize();
  const first = copies.find(isNamed);
  const same = copies.filter(
    ({ id, record }) => id === first?.id || (record && first?.record && isSameRoom(record, first.record)),
  );
  // This throws if the name is unknown or ambiguous.
  roomNamed(
    room,
    rooms.filter(({ id }) => id === first?.id || !same.some((copy) => copy.id === id)),
  );
  return same;
}
