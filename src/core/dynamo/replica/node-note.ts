/**
 * Writes the node's *note*: the one record on disk with all that must survive a restart beside the keys and the ring. It has the room's
 * time (how long the room has run), and the fields that other parts of the node contribute, such as which partitions are incomplete.
 */
import type { Needs } from '../../capabilities/needs.ts';
import type { Uptime } from '../../forgetting/uptime.ts';
import type { KeeperNote } from '../../notes/keeper-note.ts';
import type { EntryLoader } from './entry-loader.ts';

interface Parts {
  readonly env: Needs<'out'>;
  readonly uptime: Pick<Uptime, 'note'>;
  readonly loader: Pick<EntryLoader, 'isLoading'>;
  /** The parts of the node that contribute fields to the note. */
  readonly authors: readonly { toStore(): Partial<KeeperNote> }[];
}

/** Returns the number of the disk write; undefined if the node cannot write its note yet. */
export function writeNote({ env, uptime, loader, authors }: Parts): number | undefined {
  const time = uptime.note(env.now);
  if (!time || loader.isLoading) return undefined;
  const alive = { ...time };
  for (const author of authors) Object.assign(alive, author.toStore());
  return env.out.write({ kind: 'alive', alive }, false);
}
