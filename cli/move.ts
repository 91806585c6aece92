/** `tabring move`: gives labels with their rooms to another keeper, whether or not the servers run. */
import { realpathSync } from 'node:fs';
import { KeeperFolder } from '../src/keeper/node/folder.ts';
import { Labels } from '../src/keeper/node/labels/labels.ts';
import { adviceOn, moveLabels, unfinishedMove } from '../src/keeper/node/labels/moving.ts';
import { Share } from '../src/keeper/node/labels/share.ts';
import { counted, fileError, formatted, messageOf, printable, progress } from '../src/node/commands/output.ts';
import { UsageError } from '../src/node/commands/usage-error.ts';
import { readArguments, unusedArgument } from './arguments.ts';
import { dataFolder } from './kept-status.ts';

export const help = `Usage: tabring move LABELS --to DIR [--data DIR]

Moves all rooms with these labels to another keeper's folder, including their snapshots, owners and
revocations. The old keeper then refuses those labels. Both servers can keep running. If the command
is interrupted, run it again.

  LABELS       a range such as 800-fff, one room's label from "tabring status --json", or a
               comma-separated list of these
  --to DIR     the other keeper's folder, or a new folder
  --data DIR   the folder passed to "tabring serve --keep"`;

export async function run(args: readonly string[]): Promise<void> {
  const { labels, from, to } = moveArguments(args);
  const show = progress();
  try {
    const moved = await moveLabels(labels, from, to, (at, all) =>
      show(`Room ${formatted(at + 1)} of ${formatted(all)}`),
    );
    console.log(`Moved ${counted(moved, 'room')}. Configure the proxy to route these labels to each keeper:`);
  } catch (error) {
    const [failure, unfinished] = [fileError(error, 'write', to.path), unfinishedMove(from)];
    // The system's errors do not say how to go on.
    if (unfinished === undefined || Object(error).code === undefined) throw failure;
    throw new Error(`${messageOf(failure)}\n${adviceOn(unfinished)}`, { cause: error });
  }
  for (const folder of [from, to]) console.log(printable(`  ${folder.path}: ${new Share(folder).labels().text}`));
}

function moveArguments(args: readonly string[]): { labels: Labels; from: KeeperFolder; to: KeeperFolder } {
  const options = { data: { type: 'string' }, to: { type: 'string' } } as const;
  const { values, positionals } = readArguments({ args: [...args], options, allowPositionals: true });
  const [text = '', second] = positionals;
  const labels = Labels.parse(text);
  if (labels === undefined || labels.isEmpty)
    throw new UsageError('name the labels to move, from 000 to fff: one such as 3f9, or a range such as 800-fff');
  if (second !== undefined)
    throw unusedArgument(second, 'separate labels with commas, and name folders with --data and --to');
  if (!values.to?.trim()) throw new UsageError("name the other keeper's folder with --to");
  const [from, to] = [new KeeperFolder(dataFolder(values.data)), new KeeperFolder(values.to)];
  if (!from.exists) throw new Error(`no server has kept rooms in ${from.path}: name the right folder with --data`);
  if (to.exists && realpathSync(from.path) === realpathSync(to.path))
    throw new UsageError('--data and --to name the same folder: each keeper needs its own');
  return { labels, from, to };
}
