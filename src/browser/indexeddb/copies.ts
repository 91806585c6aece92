/** The database in which a room keeps the copies of its collections ([COLL-2]). src/collection has its content. */
import { deleteDB } from 'idb';
import { withTimeout } from '../../async/timeout.ts';
import type { Copies } from '../../runtime/host.ts';

/** In ms. A frozen tab that has the database open delays its deletion, which the browser then completes by itself. */
const deletionMs = 1000;

/** `prefixes`: those of the room's namespace, which change when its secret is replaced. */
export function copiesOf(prefixes: () => readonly string[]): Copies {
  // The prefix of 0.1.0 is left out, since the rooms of several servers share it.
  const databases = (): string[] =>
    prefixes()
      .filter((prefix) => !prefix.startsWith('tabring/'))
      .map((prefix) => `copies of ${prefix}`);
  const remove = async (): Promise<void> => {
    const deletions = Promise.allSettled(databases().map(async (name) => deleteDB(name)));
    await withTimeout<unknown>(deletionMs, deletions, () => undefined);
  };
  return { databases, remove };
}
