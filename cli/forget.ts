/** `tabring forget`: deletes a room of `tabring serve --keep`, whether or not that server runs ([KEEP-11]). */
import { setTimeout as wait } from 'node:timers/promises';
import { readArguments, UsageError, unusedArgument } from './arguments.ts';
import { KeeperFolder } from './keeper/folder.ts';
import { listingOf, roomNamed } from './keeper/listing.ts';
import { dataFolder } from './kept-status.ts';
import { printable } from './output.ts';

export const help = `Usage: tabring forget ROOM [--data DIR]

Deletes a room that "tabring serve --keep" has, with its data and its secret. The server may be running.
ROOM is the id or the name that "tabring status" prints. Browsers keep their own copies.

  --data DIR   the folder that "tabring serve --keep" was given`;

/** How long a running server gets to close the room, in ms. */
const patienceMs = 30_000;
const lookMs = 100;

export async function run(args: readonly string[]): Promise<void> {
  const options = { data: { type: 'string' } } as const;
  const { values, positionals } = readArguments({ args: [...args], options, allowPositionals: true });
  const [name, second] = positionals;
  if (name === undefined) throw new UsageError('name the room to forget, as "tabring status" prints it');
  if (second !== undefined) throw unusedArgument(second, 'forget takes one room, and a folder needs --data before it');
  const folder = new KeeperFolder(dataFolder(values.data));
  if (!folder.exists) throw new Error(`no server has kept rooms in ${folder.path}: name the right folder with --data`);
  const room = roomNamed(name, listingOf(folder).rooms);
  folder.askToForget(room.id);
  await untilDeleted(folder, room.id);
  console.log(printable(`Forgot ${room.id} ${room.room ?? ''}`.trim()));
}

/** The holder of the folder's lock deletes the room: the server, or else this command. */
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
