/** `tabring forget`: deletes a room of `tabring serve --keep`, whether or not that server runs. */

import { WorkerClient } from '../src/keeper/node/backups/worker-client.ts';
import type { KeeperFolder } from '../src/keeper/node/folder.ts';
import { forgetRoom } from '../src/keeper/node/forgetting.ts';
import { type ListedRoom, listingOf, roomNamed } from '../src/keeper/node/listing.ts';
import { printable } from '../src/node/commands/output.ts';
import { UsageError } from '../src/node/commands/usage-error.ts';
import { readArguments, unusedArgument } from './arguments.ts';
import { keeperAt, workerHelp } from './keeper-argument.ts';

export const help = `Usage: tabring forget ROOM [--data DIR]

Deletes a room's data and secret from the keeper. The server can keep running.
ROOM is the id or name that "tabring status" prints. Browsers keep their own copies, and can upload
the room again unless it belonged to an account.

  --data DIR   the folder passed to "tabring serve --keep"
  --data URL   ${workerHelp}`;

export async function run(args: readonly string[]): Promise<void> {
  const options = { data: { type: 'string' } } as const;
  const { values, positionals } = readArguments({ args: [...args], options, allowPositionals: true });
  const [name, second] = positionals;
  if (name === undefined) throw new UsageError('name the room to forget, as "tabring status" prints it');
  if (second !== undefined) throw unusedArgument(second, 'forget takes one room. Put --data before a folder');
  const keeper = keeperAt(values.data);
  const room = await (keeper instanceof WorkerClient ? onWorker(keeper, name) : inFolder(keeper, name));
  console.log(printable(`Forgot ${room.id} ${room.room ?? ''}`.trim()));
  if (room.owner === undefined) console.log('The room had no owner, so a device that still has it can bring it back.');
}

async function onWorker(worker: WorkerClient, name: string): Promise<ListedRoom> {
  const room = await worker.roomNamed(name);
  await worker.calls.forget(room.id);
  return room;
}

async function inFolder(folder: KeeperFolder, name: string): Promise<ListedRoom> {
  if (!folder.exists) throw new Error(`no server has kept rooms in ${folder.path}: name the right folder with --data`);
  const room = roomNamed(name, listingOf(folder).rooms);
  await forgetRoom(folder, room.id);
  return room;
}
