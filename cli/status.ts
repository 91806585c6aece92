/** `tabring status`: what the kept nodes of a folder hold. */

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { WorkerClient } from '../src/keeper/node/backups/worker-client.ts';
import type { KeeperFolder } from '../src/keeper/node/folder.ts';
import { adviceOn, unfinishedMove } from '../src/keeper/node/labels/moving.ts';
import { Share } from '../src/keeper/node/labels/share.ts';
import { type ListedRoom, lineOf, listingOf } from '../src/keeper/node/listing.ts';
import { asideBytes } from '../src/keeper/node/repair/replacements.ts';
import { diskProblem } from '../src/keeper/node/upkeep/health.ts';
import { counted, formatted, printable } from '../src/node/commands/output.ts';
import { readArguments } from './arguments.ts';
import { keeperAt, workerHelp } from './keeper-argument.ts';
import { type FoundStatus, readStatus } from './kept-status.ts';

export const help = `Usage: tabring status [--data DIR] [--owner OWNER] [--json]

Lists the rooms stored by "tabring serve --keep" or "tabring keep". Exits with code 1 if the server or
a node is not running, a room cannot be opened, or the keeper's disk is full.

  --data DIR      the data folder of "tabring serve --keep" or "tabring keep"
  --data URL      ${workerHelp}
  --owner OWNER   list only this account's rooms
  --json          print one line of JSON per room`;

const noReport =
  "its folder is locked but has no recent report, so this list may be outdated. Unless another tabring command is using the folder, the server is stuck or cannot write: see the server's log";

export async function run(args: readonly string[]): Promise<void> {
  const { values } = readArguments({
    args: [...args],
    options: { data: { type: 'string' }, owner: { type: 'string' }, json: { type: 'boolean' } },
  });
  const [keeper, asJson] = [keeperAt(values.data), values.json ?? false];
  if (keeper instanceof WorkerClient) return printWorker(keeper, asJson, values.owner);
  const folder = keeper.path;
  const found = existsSync(folder) ? readStatus(folder) : [];
  if (found.length === 0 && !keeper.exists)
    throw new Error(`no node has run with its data in ${folder}: name the right folder with --data`);
  if (keeper.exists) printKeeper(keeper, asJson, values.owner);
  if (values.owner === undefined) printNodes(found, asJson);
}

function printKeeper(folder: KeeperFolder, asJson: boolean, owner: string | undefined): void {
  const { pid, rooms: all } = listingOf(folder);
  const rooms = all.filter((room) => owner === undefined || room.owner === owner);
  const isSilent = pid === undefined && folder.isLocked();
  const runs = pid !== undefined || isSilent;
  const state = runs ? 'is running' : 'is not running';
  if (!asJson) print([`The keeper ${state}${pid === undefined ? '' : ` (process ${pid})`}: ${totalOf(rooms)}`]);
  const labels = new Share(folder).labels();
  if (!asJson && !labels.isAll) print([`Its labels: ${labels.text}`]);
  const move = unfinishedMove(folder);
  const faults = [diskProblem(folder.path), move && adviceOn(move)].filter((fault) => fault !== undefined);
  if (isSilent) faults.push(noReport);
  printRooms(rooms, faults, runs, asJson);
  if (!asJson && !runs && rooms.length > 0 && folder.report?.hasEnded === false)
    print([
      "It did not stop cleanly, so a room's key count may miss the last hour of writes until the room opens again",
    ]);
  const asideKb = Math.ceil(asideBytes(folder) / 1000);
  if (!asJson && asideKb > 0)
    print([
      `Replaced and damaged files take ${formatted(asideKb)} kB in ${join(folder.path, 'aside')}: delete them if no room is missing data`,
    ]);
}

async function printWorker(worker: WorkerClient, asJson: boolean, owner: string | undefined): Promise<void> {
  const rooms = await worker.rooms(owner);
  if (!asJson) print([`The keeper is running (${worker.path}): ${totalOf(rooms)}`]);
  printRooms(rooms, await worker.calls.problems(), true, asJson);
}

const totalOf = (rooms: readonly ListedRoom[]): string =>
  `${counted(rooms.length, 'room')}, ${rooms.filter(({ state }) => state === 'open').length} open`;

function printRooms(rooms: readonly ListedRoom[], faults: readonly string[], runs: boolean, asJson: boolean): void {
  for (const fault of faults) console[asJson ? 'error' : 'log'](printable(`The keeper has a problem: ${fault}`));
  for (const room of rooms) {
    const problems = room.problem === undefined ? [] : [room.problem];
    print(asJson ? [JSON.stringify({ ...room, runs })] : [lineOf(room), ...problems]);
  }
  if (!runs || faults.length > 0 || rooms.some(({ state }) => state === 'failed')) process.exitCode = 1;
}

function printNodes(found: readonly FoundStatus[], asJson: boolean): void {
  for (const status of found) {
    const { room, runs, pid, at, holds, alarms } = status;
    const state = runs ? `is running (process ${pid})` : `has not run since ${new Date(at).toISOString()}`;
    print(asJson ? [JSON.stringify(status)] : [`${room} ${state}: ${holds}`, ...alarms]);
  }
  if (found.some(({ runs }) => !runs)) process.exitCode = 1;
}

/** Lines after the first are indented. */
const print = (lines: readonly string[]): void => console.log(lines.map(printable).join('\n  '));
