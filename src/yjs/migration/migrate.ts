/**
 * Chooses the updates to which the rules of 1.4.0 apply ([BACK-15]). The rules end at a newer restore. They would also change the edits
 * that follow a resolved conflict, so the migration marks that moment, and those edits get a stamp for it.
 */
import { authorsOf, knowsOnly, marksOf, stamped } from '../restores/stamps.ts';
import { firstRevivedClient, isReader } from './clients.ts';
import { resolve } from './resolve.ts';

/** A restore that changes nothing, and has no note. */
const migrated = firstRevivedClient - 1;

/** `restores`: those of 1.4.0. Returns the updates to store. */
export function migrate(all: readonly Uint8Array[], restores: readonly number[]): Uint8Array[] {
  const earlier = all.filter((update) => knowsOnly(update, restores));
  const withLater = all.filter((update) => knowsOnly(update, [...restores, migrated]));
  let changes = resolve(earlier);
  // A further conflict must drop no text that a user has edited since.
  if (changes.length > 0 && withLater.length > earlier.length) changes = resolve(withLater);
  const authors = [...withLater, ...changes].flatMap(authorsOf);
  const isMarkDue = !authors.includes(migrated) && (changes.length > 0 || authors.some(isReader));
  return isMarkDue ? [...changes, stamped(marksOf([migrated]), [...restores, migrated])] : changes;
}
