/** `tabring export`: all keys of a room, as lines on standard output. */
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { exportRoom, type RoomExport } from '../src/index.ts';
import { counted, progress, visit, visitHelp } from './visit.ts';

export const help = `Usage: tabring export LINK > room.jsonl

Writes all keys of the room of an invitation link, one a line, as JSON that you can read and edit.
"tabring import" reads them. Another node must be in the room: a tab, or a kept node.

  --prefix TEXT     only keys that begin with this
${visitHelp}`;

export function run(args: readonly string[]): Promise<void> {
  return visit(args, true, async ({ store, prefix = '' }) => {
    const lines = exportRoom(store, { prefix });
    try {
      await pipeline(Readable.from(told(lines)), process.stdout, { end: false });
    } catch (error) {
      // The program that reads the lines has ended early, as "head" does.
      if (Object(error).code === 'EPIPE') return;
      throw error;
    }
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
    if (failed > 0 || coverage < 1) process.exitCode = 1;
  });
}

async function* told(lines: RoomExport): AsyncGenerator<string> {
  const say = progress();
  for await (const line of lines) {
    say(`${counted(lines.keys, 'key')} of about ${counted(lines.total, 'key')}`);
    yield line;
  }
}
