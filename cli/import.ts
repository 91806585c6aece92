/** `tabring import`: merges the lines that `tabring export` wrote into a room, or restores them. */
import { createReadStream } from 'node:fs';
import { access, constants, stat } from 'node:fs/promises';
import { fileError } from '../src/node/commands/output.ts';
import { importRoom } from '../src/node/index.ts';
import { readArguments } from './arguments.ts';
import { ImportReport } from './import-report.ts';
import { linkAndFiles, visit, visitHelp, visitOptions } from './visit.ts';

export const help = `Usage: tabring import LINK [FILE …] [--restore] [--prefix TEXT] [--dry-run]

Merges each FILE, or standard input, into the room of the invitation LINK. Newer values in the room
are kept and deleted keys stay deleted, so it is safe to import a file twice. A minimal line is
{"key": "a", "value": 1}. A tab or a kept node must be online in the room.

  --restore         overwrite newer values too. Keys that are not in the file are left alone.
                    Restoring deleted text requires the yjs package
  --prefix TEXT     import only keys with this prefix
  --dry-run         list the keys that would change, without changing them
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
