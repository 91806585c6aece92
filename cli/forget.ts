/** `tabring forget`: deletes a room of `tabring serve --keep`, whether or not that server runs ([KEEP-11]). */
import { setTimeout as wait } from 'node:timers/promises';
import { readArguments, UsageError, unusedArgument } from './arguments.ts';
import { KeeperFolder } from './keeper/folder.ts';
import { type ListedRoom, lineOf, listingOf } from './keeper/listing.ts';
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

/** The error does not quote the name: it may be a link with a secret. */
function roomNamed(name: string, rooms: readonly ListedRoom[]): ListedRoom {
  const byId = rooms.filter(({ id }) => id === name);
  const found = byId.length > 0 ? byId : rooms.filter(({ room }) => room?.normalize() === name.normalize());
  const [room, other] = found;
  if (room === undefined) throw new Error('no kept room has that id or name: "tabring status" lists the rooms');
  if (other === undefined) return room;
  throw new Error(`several rooms have that name: give the id of one\n${found.map(lineOf).map(printable).join('\n')}`);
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
