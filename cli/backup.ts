/** `tabring backup`: copies the rooms of `tabring serve --keep`, whether or not that server runs ([KEEP-30]). */
import { doubtOf } from '../src/keeper/same-room.ts';
import { backupArguments } from './backup-arguments.ts';
import { backUpRoom, lacksDataOf } from './keeper/backup-room.ts';
import type { KeeperFolder } from './keeper/folder.ts';
import { type ListedRoom, listingOf, roomNamed } from './keeper/listing.ts';
import { adviceOn, unfinishedMove } from './keeper/moving.ts';
import { discard, replacementsIn } from './keeper/replacements.ts';
import { RoomFinder } from './keeper/room-finder.ts';
import { Share } from './keeper/share.ts';
import { counted, fileError, formatted, printable, progress, reportFailure } from './output.ts';

export const help = `Usage: tabring backup FOLDER [--room ROOM] [--data DIR]

Copies the rooms of "tabring serve --keep" into FOLDER, and verifies them. The server may be running.
If FOLDER has an earlier backup, only changed rooms are copied, and a copy with data that its room lacks
stays. Exits with 1 if a room fails, which then keeps its earlier backup. A backup has the keeper's secrets.

  --room ROOM  only this room: the id or the name that "tabring status" prints
  --data DIR   the folder that "tabring serve --keep" was given`;

export async function run(args: readonly string[]): Promise<void> {
  const { folder, backup, room } = backupArguments(args);
  if (!folder.exists) throw new Error(`no server has kept rooms in ${folder.path}: name the right folder with --data`);
  const move = unfinishedMove(folder);
  // A room's files may be in two folders.
  if (move !== undefined) throw new Error(adviceOn(move));
  const { rooms } = listingOf(folder);
  const chosen = room === undefined ? rooms : [roomNamed(room, rooms)];
  const unlock = lock(backup);
  try {
    for (const draft of replacementsIn(backup, 'drafts')) discard(draft);
    await backUp(folder, backup, chosen);
    if (room === undefined) new Share(backup).copyFrom(new Share(folder));
  } finally {
    unlock();
  }
  if (room === undefined) reportOthers(folder, backup);
}

const restoreCommand = (folder: KeeperFolder, backup: KeeperFolder, id: string): string =>
  `"tabring restore ${backup.path} --room ${id} --data ${folder.path}"`;

/** The backup's rooms whose ids the keeper lacks. They were forgotten or lost, and devices may have brought a lost one back. */
function reportOthers(folder: KeeperFolder, backup: KeeperFolder): void {
  const kept = new Set(folder.ids());
  const others = backup.ids().filter((id) => !kept.has(id));
  if (others.length === 0) return;
  const [rooms, gone] = [new RoomFinder(folder), [] as string[]];
  for (const id of others) {
    const record = backup.record(id);
    const [heir] = record ? rooms.find(record).same : [];
    if (record === undefined || heir === undefined) gone.push(id);
    else if (
      lacksDataOf(
        backup.databasePath(heir),
        backup.databasePath(id),
        doubtOf(record, rooms.records.get(heir) ?? record),
      )
    )
      console.log(
        printable(`${heir} lacks data of its earlier backup ${id}: ${restoreCommand(folder, backup, id)} adds it`),
      );
  }
  if (gone.length > 0)
    console.log(
      `The backup also has ${counted(gone.length, 'room')} that the keeper lacks, and may have the only copy. ${restoreCommand(folder, backup, 'ID')} brings one back: ${gone.join(' ')}`,
    );
}

function lock(backup: KeeperFolder): () => void {
  if (backup.report !== undefined)
    throw new Error(
      `a server has kept its rooms in ${backup.path}: name another folder for the backup, or use "tabring restore"`,
    );
  try {
    const unlock = backup.lock(0);
    if (unlock !== undefined) return unlock;
  } catch (error) {
    throw fileError(error, 'write', backup.path);
  }
  throw new Error(`another backup writes to ${backup.path}: wait until it has ended`);
}

async function backUp(folder: KeeperFolder, backup: KeeperFolder, rooms: readonly ListedRoom[]): Promise<void> {
  const counts = { copied: 0, unchanged: 0, failed: 0 };
  const show = progress();
  for (const [at, { id }] of rooms.entries()) {
    show(`Room ${formatted(at + 1)} of ${formatted(rooms.length)}`);
    try {
      const { isCopied, aside } = await backUpRoom(folder, backup, id);
      counts[isCopied ? 'copied' : 'unchanged'] += 1;
      if (aside?.cause === 'damaged')
        console.log(printable(`The previous backup of ${id} is damaged, and stays in ${aside.files.path}`));
      else if (aside !== undefined)
        console.log(
          printable(
            `${id} lacks data of its previous backup, which stays in ${aside.files.path}: ${restoreCommand(folder, backup, id)} adds it`,
          ),
        );
    } catch (error) {
      // The room was forgotten meanwhile.
      if (folder.exists && !folder.records().has(id)) continue;
      counts.failed += 1;
      reportFailure(`${id} is not backed up, and keeps any earlier backup`, error);
    }
  }
  const summary = Object.entries(counts).map(([name, count]) => `${formatted(count)} ${name}`);
  console.log(
    printable(
      `Backed up ${counted(counts.copied + counts.unchanged, 'room')} in ${backup.path}: ${summary.join(', ')}`,
    ),
  );
}
