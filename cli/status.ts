/** `tabring status`: what the kept nodes of a folder hold. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { readArguments } from './arguments.ts';
import { KeeperFolder } from './keeper/folder.ts';
import { diskProblem } from './keeper/health.ts';
import { lineOf, listingOf } from './keeper/listing.ts';
import { asideBytes } from './keeper/replacements.ts';
import { dataFolder, type FoundStatus, readStatus } from './kept-status.ts';
import { counted, formatted, printable } from './output.ts';

export const help = `Usage: tabring status [--data DIR] [--json]

Prints the rooms of "tabring serve --keep", and what each node of "tabring keep" holds. Exits with 1 if
the server or a node does not run, if a room cannot be opened, or if the keeper's disk is full.

  --data DIR   the folder that "tabring serve --keep" or "tabring keep" was given
  --json       one line of JSON for each room`;

export async function run(args: readonly string[]): Promise<void> {
  const { values } = readArguments({
    args: [...args],
    options: { data: { type: 'string' }, json: { type: 'boolean' } },
  });
  const folder = dataFolder(values.data);
  const keeperFolder = new KeeperFolder(folder);
  const found = existsSync(folder) ? readStatus(folder) : [];
  if (found.length === 0 && !keeperFolder.exists)
    throw new Error(`no node has run with its data in ${folder}: name the right folder with --data`);
  const asJson = values.json ?? false;
  if (keeperFolder.exists) printKeeper(keeperFolder, asJson);
  printNodes(found, asJson);
}

function printKeeper(folder: KeeperFolder, asJson: boolean): void {
  const { pid, rooms } = listingOf(folder);
  const runs = pid !== undefined;
  const open = rooms.filter(({ state }) => state === 'open').length;
  const state = runs ? `runs (process ${pid})` : 'does not run';
  if (!asJson) print([`The keeper ${state}: ${counted(rooms.length, 'room')}, ${open} open`]);
  const disk = diskProblem(folder.path);
  if (disk !== undefined) console[asJson ? 'error' : 'log'](`The keeper has a problem: ${disk}`);
  for (const room of rooms) {
    const problems = room.problem === undefined ? [] : [room.problem];
    print(asJson ? [JSON.stringify({ ...room, runs })] : [lineOf(room), ...problems]);
  }
  const asideKb = Math.ceil(asideBytes(folder) / 1000);
  if (!asJson && asideKb > 0)
    print([
      `Replaced and damaged files take ${formatted(asideKb)} kB in ${join(folder.path, 'aside')}: delete them if no room lacks data`,
    ]);
  if (!runs || disk !== undefined || rooms.some(({ state }) => state === 'failed')) process.exitCode = 1;
}

function printNodes(found: readonly FoundStatus[], asJson: boolean): void {
  for (const status of found) {
    const { room, runs, pid, at, holds, alarms } = status;
    const state = runs ? `runs (process ${pid})` : `has not run since ${new Date(at).toISOString()}`;
    print(asJson ? [JSON.stringify(status)] : [`${room} ${state}: ${holds}`, ...alarms]);
  }
  if (found.some(({ runs }) => !runs)) process.exitCode = 1;
}

/** Lines after the first are indented. */
const print = (lines: readonly string[]): void => console.log(lines.map(printable).join('\n  '));
