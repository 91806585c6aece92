/** Write transactions of a node's database. The invariant: each is committed in the task that begins it, and reads nothing ([ID-12]). */
import { endOf } from './reading.ts';

/** `fill` makes all requests. Resolves at the `complete` event. If `isStrict`, the browser flushes to the disk before that. */
export async function writeAtOnce(
  database: IDBDatabase,
  stores: readonly string[],
  isStrict: boolean,
  fill: (transaction: IDBTransaction) => void,
): Promise<void> {
  const transaction = database.transaction(stores, 'readwrite', { durability: isStrict ? 'strict' : 'relaxed' });
  const ended = endOf(transaction);
  try {
    fill(transaction);
    transaction.commit();
  } catch (error) {
    // Without this the writes before the one that failed would be committed.
    ended.catch(() => undefined);
    transaction.abort();
    throw error;
  }
  await ended;
}

export const isFull = (error: unknown): boolean => Object(error).name === 'QuotaExceededError';
