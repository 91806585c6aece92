/** The arguments of `tabring backup` and `tabring restore`. */
import { realpathSync } from 'node:fs';
import type { WorkerClient } from '../src/keeper/node/backups/worker-client.ts';
import { KeeperFolder } from '../src/keeper/node/folder.ts';
import { UsageError } from '../src/node/commands/usage-error.ts';
import { readArguments, unusedArgument } from './arguments.ts';
import { keeperAt } from './keeper-argument.ts';
import { isUrl } from './kept-status.ts';

interface BackupArguments {
  readonly keeper: KeeperFolder | WorkerClient;
  readonly backup: KeeperFolder;
  /** Undefined for all rooms. */
  readonly room: string | undefined;
}

/** Also throws if this Node.js has no SQLite. */
export function backupArguments(args: readonly string[]): BackupArguments {
  const options = { data: { type: 'string' }, room: { type: 'string' } } as const;
  const { values, positionals } = readArguments({ args: [...args], options, allowPositionals: true });
  const [path = '', second] = positionals;
  if (path.trim() === '') throw new UsageError('name the folder of the backup');
  if (second !== undefined)
    throw unusedArgument(second, "put --room before a room, and --data before the keeper's folder");
  if (isUrl(path)) throw new UsageError("name the folder of the backup, and put --data before the Worker's URL");
  const [keeper, backup] = [keeperAt(values.data), new KeeperFolder(path)];
  if (
    keeper instanceof KeeperFolder &&
    keeper.exists &&
    backup.exists &&
    realpathSync(keeper.path) === realpathSync(backup.path)
  )
    throw new UsageError(`${path} is the keeper's own folder: name the folder of the backup`);
  return { keeper, backup, room: values.room };
}
