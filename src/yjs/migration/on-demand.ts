/** Loads the rest of this folder only for a document that 1.4.0 has restored ([BACK-15]). */
import { hasStamps, restoresMadeBy } from '../restores/stamps.ts';

let reader: typeof import('./migrate.ts') | undefined;

/** A restore of 1.4.0 lacks its own stamp. */
const oldRestoresIn = (updates: readonly Uint8Array[]): number[] =>
  updates.flatMap((update) => restoresMadeBy(update).filter((client) => !hasStamps(update, [client])));

export const lacksMigration = (updates: readonly Uint8Array[]): boolean => !reader && oldRestoresIn(updates).length > 0;

export async function loadMigration(): Promise<void> {
  reader = await import('./migrate.ts').catch((cause: unknown) => {
    throw new Error(
      'the code for documents that Tabring 1.4.0 has restored did not load: go online, and reload the page',
      { cause },
    );
  });
}

/**
 * The updates after which plain Yjs shows what 1.4.0 shows. They are due only if some of the `added` updates are from an older tab,
 * or have missed such a restore.
 */
export function migrationOf(all: readonly Uint8Array[], added = all): Uint8Array[] {
  if (!reader) return [];
  const restores = oldRestoresIn(all);
  if (added.every((update) => hasStamps(update, restores))) return [];
  return reader.migrate(all, restores);
}
