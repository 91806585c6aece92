/** The node's note on disk: the room's time, and all that its parts remember through a restart beside keys and ring. */
import type { Needs } from '../capabilities/needs.ts';
import type { KeeperNote } from '../notes/keeper-note.ts';
import type { Uptime } from '../version/uptime.ts';
import type { EntryLoader } from './entry-loader.ts';

interface Parts {
  readonly env: Needs<'out'>;
  readonly uptime: Pick<Uptime, 'note'>;
  readonly loader: Pick<EntryLoader, 'isLoading'>;
  /** Each has some fields of the note. */
  readonly authors: readonly { toStore(): Partial<KeeperNote> }[];
}

/** Returns the write; undefined if the node cannot write its note yet. */
export function writeNote({ env, uptime, loader, authors }: Parts): number | undefined {
  const time = uptime.note(env.now);
  if (!time || loader.isLoading) return undefined;
  const alive = { ...time };
  for (const author of authors) Object.assign(alive, author.toStore());
  return env.out.write({ kind: 'alive', alive }, false);
}
