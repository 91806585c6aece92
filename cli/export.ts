/** `tabring export`: all keys of a room, as lines in a file or on standard output. */
import { text } from 'node:stream/consumers';
import { pipeline } from 'node:stream/promises';
import { lacksKeys } from '../src/backup/room-file/export-room.ts';
import { exportRoom, type RoomExport } from '../src/node/index.ts';
import { counted, escaped, printable, progress } from '../src/node/output.ts';
import { readArguments, unusedArgument } from './arguments.ts';
import { checkWritable, replaceFile } from './replace-file.ts';
import { linkAndFiles, visit, visitHelp, visitOptions } from './visit.ts';

export const help = `Usage: tabring export LINK [FILE] [--prefix TEXT]

Exports the room of the invitation LINK as editable JSON, one key per line, for "tabring import".
A tab or a kept node must be online in the room.

FILE is replaced only when the export is complete and not empty. Otherwise an existing FILE stays,
the export goes to FILE.incomplete, and the command exits with code 1.

Without FILE, the command writes to standard output and escapes non-ASCII characters,
because some shells would corrupt them.

  --prefix TEXT     export only keys with this prefix
${visitHelp}`;

export async function run(args: readonly string[]): Promise<void> {
  const { values, positionals } = readArguments({ args: [...args], options: visitOptions, allowPositionals: true });
  const { link, files } = linkAndFiles(positionals);
  const [named, further] = files;
  if (further !== undefined) throw unusedArgument(further, 'an export has one file');
  const file = named === '-' ? undefined : named;
  if (file !== undefined) await checkWritable(file);
  await visit(link ?? (await linkOfStandardInput()), values, async (store) => {
    const lines = exportRoom(store, { prefix: values.prefix ?? '' });
    // Without any key, not even a deleted one, the room may have lost its data, or the prefix may be wrong.
    const isComplete = () => !lacksKeys(lines) && lines.keys > 0;
    let written = file;
    try {
      if (file === undefined) await pipeline(withProgress(lines), forShells, process.stdout, { end: false });
      else written = await replaceFile(file, withProgress(lines), isComplete);
    } catch (error) {
      // The program that reads the lines has ended early, as "head" does.
      if (Object(error).code === 'EPIPE') return;
      throw error;
    }
    report(lines);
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

function report(lines: RoomExport): void {
  const { keys, failed, unreached, coverage } = lines;
  console.error(`Exported ${counted(keys - failed, 'key')}.`);
  if (failed > 0) console.error(`${counted(failed, 'key')} could not be read: the lines say why.`);
  const away = counted(unreached.length, 'node');
  if (coverage < 1) {
    const share = Math.ceil((1 - coverage) * 100);
    console.error(
      `Keys may be missing: no owner answered for ${share}% of the ring, and ${away} could not be asked. Open the tabs that are away, and export again.`,
    );
  } else if (unreached.length > 0) {
    console.error(
      `Note: ${away} of the room could not be asked. Writes that no other node has seen yet are not in the file.`,
    );
  }
  if (lacksKeys(lines)) process.exitCode = 1;
}

async function* withProgress(lines: RoomExport): AsyncGenerator<string> {
  const say = progress();
  for await (const line of lines) {
    say(`${counted(lines.keys, 'key')} of about ${counted(lines.total, 'key')}`);
    yield line;
  }
}
