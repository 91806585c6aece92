/** `tabring export`: all keys of a room, as lines in a file or on standard output. */
import { text } from 'node:stream/consumers';
import { pipeline } from 'node:stream/promises';
import { type DetailedExport, exportInDetail } from '../src/backup/room-file/export-room.ts';
import { counted, escaped, printable, progress } from '../src/node/commands/output.ts';
import type { RoomExport } from '../src/node/index.ts';
import { readArguments, unusedArgument } from './arguments.ts';
import { chunksInBackup } from './earlier-chunks.ts';
import { checkWritable, replaceFile } from './replace-file.ts';
import { linkAndFiles, visit, visitHelp, visitOptions } from './visit.ts';

export const help = `Usage: tabring export LINK [FILE] [--prefix TEXT]

Exports the room of the invitation LINK as editable JSON, one key per line, for "tabring import".
A tab or a kept node must be online in the room.

If the export is empty or lacks keys, an existing FILE stays, the export goes to FILE.incomplete,
and the command exits with code 1. Any other empty export only prints a warning.

An unreachable file, such as a photo, does not stop the export from replacing FILE. The command copies
that file from the old FILE. If that lacks it too, the command names it and exits with code 1.

Without FILE, the command writes to standard output and escapes non-ASCII characters,
because some shells would corrupt them.

  --prefix TEXT     export only keys with this prefix
${visitHelp}`;

export async function run(args: readonly string[]): Promise<void> {
  const { values, positionals } = readArguments({ args: [...args], options: visitOptions, allowPositionals: true });
  const { link, files } = linkAndFiles(positionals);
  const [named, further] = files;
  if (further !== undefined) throw unusedArgument(further, 'export writes only one file');
  const file = named === '-' ? undefined : named;
  if (file !== undefined) await checkWritable(file);
  await visit(link ?? (await linkOfStandardInput()), values, async (store) => {
    const spareChunks = file === undefined ? undefined : chunksInBackup(file);
    const exported = exportInDetail(store, { prefix: values.prefix ?? '' }, spareChunks);
    const { lines } = exported;
    // Without any key, not even a deleted one, the room may have lost its data, or the prefix may be wrong.
    const isComplete = () => !exported.lacksKeys() && lines.keys > 0;
    let written = file;
    try {
      if (file === undefined) await pipeline(withProgress(lines), forShells, process.stdout, { end: false });
      else written = await replaceFile(file, withProgress(lines), isComplete);
    } catch (error) {
      // The program that reads the lines has ended early, as "head" does.
      if (Object(error).code === 'EPIPE') return;
      throw error;
    }
    report(exported);
    if (written === file) return;
    const flaw = lines.keys > 0 ? 'incomplete' : 'empty';
    console.error(
      printable(
        `${file} was not replaced, because this export is ${flaw}. It is in ${written}: rename that file if you want it instead.`,
      ),
    );
    process.exitCode = 1;
  });
}

function linkOfStandardInput(): Promise<string> {
  if (process.stdin.isTTY) console.error('Paste the invitation link, press Enter, then Ctrl+D:');
  return text(process.stdin);
}

/** Windows PowerShell reads the output of a command in a code page, and pipes it on as ASCII. */
async function* forShells(lines: AsyncIterable<string>): AsyncGenerator<string> {
  for await (const line of lines) yield process.stdout.isTTY ? line : line.replace(/[\u0080-\uffff]/g, escaped);
}

function report({ lines, missingFiles, copiedFiles }: DetailedExport): void {
  const { keys, failed, unreached, coverage } = lines;
  console.error(`Exported ${counted(keys - failed, 'key')}.`);
  if (keys === 0) console.error('Warning: the export is empty. Check the invitation, and any --prefix.');
  const failedKeys = failed - missingFiles().length;
  if (failedKeys > 0)
    console.error(`${counted(failedKeys, 'key')} could not be read: their lines in the export say why.`);
  if (copiedFiles() > 0)
    console.error(`Note: the export has ${counted(copiedFiles(), 'unreachable file')} from the previous backup.`);
  for (const name of missingFiles())
    console.error(
      printable(
        `The export lacks the file ${JSON.stringify(name)}. Open the app on a device that has it, check that the room is not full, and export again.`,
      ),
    );
  const away = counted(unreached.length, 'node');
  if (coverage < 1) {
    const share = Math.ceil((1 - coverage) * 100);
    console.error(
      `Keys may be missing: no owner answered for ${share}% of the ring, and ${away} could not be asked. Open the missing tabs, and export again.`,
    );
  } else if (unreached.length > 0) {
    console.error(
      `Note: ${away} of the room could not be asked. Writes that no other node has seen yet are not in the file.`,
    );
  }
  if (failed > 0 || coverage < 1) process.exitCode = 1;
}

async function* withProgress(lines: RoomExport): AsyncGenerator<string> {
  const say = progress();
  for await (const line of lines) {
    say(`${counted(lines.keys, 'key')} of about ${counted(lines.total, 'key')}`);
    yield line;
  }
}
