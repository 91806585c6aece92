/** `tabring backup`: copies the rooms of `tabring serve --keep`, whether or not that server runs. */

import { backUpRoom, lacksDataOf, type Outcome } from '../src/keeper/node/backups/backup-room.ts';
import { RoomFinder } from '../src/keeper/node/backups/room-finder.ts';
import { backUpFromWorker } from '../src/keeper/node/backups/worker-backup.ts';
import { WorkerClient } from '../src/keeper/node/backups/worker-client.ts';
import type { KeeperFolder } from '../src/keeper/node/folder.ts';
import { adviceOn, unfinishedMove } from '../src/keeper/node/labels/moving.ts';
import { Share } from '../src/keeper/node/labels/share.ts';
import { type ListedRoom, listingOf, roomNamed } from '../src/keeper/node/listing.ts';
import { discard, replacementsIn } from '../src/keeper/node/repair/replacements.ts';
import { doubtOf } from '../src/keeper/same-room.ts';
import { counted, fileError, formatted, printable, progress, reportFailure } from '../src/node/commands/output.ts';
import { backupArguments } from './backup-arguments.ts';
import { workerHelp } from './keeper-argument.ts';

export const help = `Usage: tabring backup FOLDER [--room ROOM] [--data DIR]

Copies the keeper's rooms to FOLDER and verifies them. The server can keep running.
If FOLDER already contains a backup, only changed rooms are copied. An older copy is kept if it has
data that the room lacks. If a room fails, its previous backup is kept and the command exits with code 1.
Store backups safely: they contain the keeper's secrets.

  --room ROOM  back up one room, by the id or name that "tabring status" prints
  --data DIR   the folder passed to "tabring serve --keep"
  --data URL   ${workerHelp}`;

/** A keeper on either host. */
interface Source {
  /** As it follows `--data`. */
  readonly path: string;
  /** The chosen ones. */
  readonly rooms: readonly ListedRoom[];
  finder(): RoomFinder;
  copy(backup: KeeperFolder, id: string): Promise<Outcome>;
  /** Copies the facts that belong to no kept room. */
  copyRest(backup: KeeperFolder): Promise<void>;
  isGone(id: string): Promise<boolean>;
}

function inFolder(folder: KeeperFolder, room: string | undefined): Source {
  if (!folder.exists) throw new Error(`no server has kept rooms in ${folder.path}: name the right folder with --data`);
  const move = unfinishedMove(folder);
  // A room's files may be in two folders.
  if (move !== undefined) throw new Error(adviceOn(move));
  const { rooms } = listingOf(folder);
  return {
    path: folder.path,
    rooms: room === undefined ? rooms : [roomNamed(room, rooms)],
    finder: () => RoomFinder.in(folder),
    copy: (backup, id) => backUpRoom(folder, backup, id),
    async copyRest(backup) {
      new Share(backup).copyFrom(new Share(folder));
      backup.addTombstones(folder.tombstones());
    },
    isGone: async (id) => folder.exists && !folder.ids().includes(id),
  };
}

const onWorker = async (worker: WorkerClient, room: string | undefined): Promise<Source> => ({
  path: worker.path,
  rooms: room === undefined ? await worker.rooms() : [await worker.roomNamed(room)],
  finder: () => new RoomFinder(worker.records),
  copy: (backup, id) => backUpFromWorker(worker, backup, id),
  copyRest: async (backup) => backup.addTombstones(await worker.tombstones()),
  isGone: async (id) => (await worker.room(id).describe().catch(String)) === undefined,
});

export async function run(args: readonly string[]): Promise<void> {
  const { keeper, backup, room } = backupArguments(args);
  const source = keeper instanceof WorkerClient ? await onWorker(keeper, room) : inFolder(keeper, room);
  const unlock = lock(backup);
  try {
    for (const draft of replacementsIn(backup, 'drafts')) discard(draft);
    await backUp(source, backup);
    if (room === undefined) await source.copyRest(backup);
  } finally {
    unlock();
  }
  if (room === undefined) reportOthers(source, backup);
}

const restoreCommand = (source: Source, backup: KeeperFolder, id: string): string =>
  `"tabring restore ${backup.path} --room ${id} --data ${source.path}"`;

/** The backup's rooms whose ids the keeper lacks. They were forgotten or lost, and devices may have brought a lost one back. */
function reportOthers(source: Source, backup: KeeperFolder): void {
  const kept = new Set(source.rooms.map(({ id }) => id));
  const others = backup.ids().filter((id) => !kept.has(id));
  if (others.length === 0) return;
  const [rooms, gone] = [source.finder(), [] as string[]];
  for (const id of others) {
    const record = backup.record(id);
    const [heir] = record ? rooms.find(record).same : [];
    if (record && heir === undefined && backup.wasDeleted(record))
      console.log(
        printable(
          `${id} was deleted from its account: "tabring forget ${id} --data ${backup.path}" deletes its backup too`,
        ),
      );
    else if (record === undefined || heir === undefined) gone.push(id);
    else if (
      lacksDataOf(
        backup.databasePath(heir),
        backup.databasePath(id),
        doubtOf(record, rooms.records.get(heir) ?? record),
      )
    )
      console.log(
        printable(
          `${heir} lacks some data from its earlier backup ${id}: to add it, run ${restoreCommand(source, backup, id)}`,
        ),
      );
  }
  if (gone.length > 0)
    console.log(
      `The backup also has ${counted(gone.length, 'room')} that the keeper lacks, and may have the only copy. To bring one back, run ${restoreCommand(source, backup, 'ID')}: ${gone.join(' ')}`,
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
  throw new Error(`another backup is writing to ${backup.path}: wait until it finishes`);
}

async function backUp(source: Source, backup: KeeperFolder): Promise<void> {
  const { rooms } = source;
  const counts = { copied: 0, unchanged: 0, failed: 0 };
  const show = progress();
  for (const [at, { id }] of rooms.entries()) {
    show(`Room ${formatted(at + 1)} of ${formatted(rooms.length)}`);
    try {
      const { isCopied, aside } = await source.copy(backup, id);
      counts[isCopied ? 'copied' : 'unchanged'] += 1;
      if (aside?.cause === 'damaged')
        console.log(printable(`The previous backup of ${id} is damaged, and stays in ${aside.files.path}`));
      else if (aside !== undefined)
        console.log(
          printable(
            `${id} lacks some data from its previous backup, which stays in ${aside.files.path}: to add it, run ${restoreCommand(source, backup, id)}`,
          ),
        );
    } catch (error) {
      // The room was forgotten meanwhile.
      if (await source.isGone(id)) continue;
      counts.failed += 1;
      reportFailure(`${id} was not backed up, and any earlier backup of it is kept`, error);
    }
  }
  const summary = Object.entries(counts).map(([name, count]) => `${formatted(count)} ${name}`);
  console.log(
    printable(
      `Backed up ${counted(counts.copied + counts.unchanged, 'room')} in ${backup.path}: ${summary.join(', ')}`,
    ),
  );
}
