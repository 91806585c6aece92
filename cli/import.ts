/** `tabring import`: merges the lines that `tabring export` wrote into a room, or restores them. */
import { createReadStream } from 'node:fs';
import { access, constants, stat } from 'node:fs/promises';
import { importRoom } from '../src/node/index.ts';
import { readArguments } from './arguments.ts';
import { ImportReport } from './import-report.ts';
import { fileError } from './output.ts';
import { linkAndFiles, visit, visitHelp, visitOptions } from './visit.ts';

export const help = `Usage: tabring import LINK [FILE …] [--restore] [--prefix TEXT] [--dry-run]

Merges the keys of each file, or of standard input, into the room of an invitation link. Newer data in
the room stays, and keys that were deleted there stay deleted, so you can import the same file again.
A line needs no more than {"key": "a", "value": 1}. Another node must be in the room: a tab, or a kept
node.

  --restore         makes the values of the file the present ones, also where the room has newer
                    ones. Keys that are not in the file stay. Deleted text comes back if yjs is installed
  --prefix TEXT     only keys that begin with this
  --dry-run         lists the keys that would change, and changes nothing
${visitHelp}`;

const options = {
  ...visitOptions,
  restore: { type: 'boolean' },
  'dry-run': { type: 'boolean' },
} as const;

const standardInput = '-';

export async function run(args: readonly string[]): Promise<void> {
  const { values, positionals } = readArguments({ args: [...args], options, allowPositionals: true });
  const { link = '', files } = linkAndFiles(positionals);
  // A wrong name ends the command before the first file has changed the room.
  for (const file of files) if (file !== standardInput) await checkReadable(file);
  const { prefix = '', restore = false, 'dry-run': dryRun = false } = values;
  const wanted = { prefix, restore, dryRun };
  // Yjs is optional. Without it, the import names each document whose text it cannot bring back.
  if (restore) await import('../src/yjs/provide-tools.ts').catch(() => undefined);
  await visit(link, values, async (store) => {
    const report = new ImportReport(store.view().self.id, wanted);
    for (const file of files.length > 0 ? files : [standardInput]) {
      const isNamed = file !== standardInput;
      if (!isNamed && process.stdin.isTTY) console.error('Paste the lines, press Enter, then Ctrl+D:');
      const source = isNamed ? createReadStream(file) : process.stdin;
      for await (const outcome of importRoom(store, source, wanted)) report.add(outcome, isNamed ? file : undefined);
    }
    report.end();
    if (report.hasFailed) process.exitCode = 1;
  });
}

async function checkReadable(file: string): Promise<void> {
  try {
    await access(file, constants.R_OK);
  } catch (error) {
    throw fileError(error, 'read', file);
  }
  if ((await stat(file)).isDirectory()) throw new Error(`cannot read ${file}: it is a folder`);
}
