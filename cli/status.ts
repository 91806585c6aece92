/** `tabring status`: what the kept nodes of a folder hold. */
import { existsSync } from 'node:fs';
import { readArguments } from './arguments.ts';
import { dataFolder, readStatus } from './kept-status.ts';
import { printable } from './output.ts';

export const help = `Usage: tabring status [--data DIR] [--json]

Prints what each node of "tabring keep" holds. Exits with 1 if one of them does not run.

  --data DIR   the folder that "tabring keep" was given
  --json       one line of JSON for each node`;

export async function run(args: readonly string[]): Promise<void> {
  const { values } = readArguments({
    args: [...args],
    options: { data: { type: 'string' }, json: { type: 'boolean' } },
  });
  const folder = dataFolder(values.data);
  const found = existsSync(folder) ? readStatus(folder) : [];
  if (found.length === 0)
    throw new Error(`no node has run with its data in ${folder}: name the right folder with --data`);
  for (const status of found) {
    const { room, runs, pid, at, holds, alarms } = status;
    const state = runs ? `runs (process ${pid})` : `has not run since ${new Date(at).toISOString()}`;
    const lines = values.json ? [JSON.stringify(status)] : [`${room} ${state}: ${holds}`, ...alarms];
    console.log(lines.map(printable).join('\n  '));
  }
  if (found.some(({ runs }) => !runs)) process.exitCode = 1;
}
