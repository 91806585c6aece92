/**
 * Write transactions. The invariants: each reads nothing, and makes all its requests in the task that begins it ([ID-12]). It counts as
 * stored only if each request has succeeded ([STO-1]).
 */
import { isFirefox } from '../engine.ts';
import { endOf } from './reading.ts';

/** `fill` makes all requests. Resolves at the `complete` event. If `isStrict`, the browser flushes to the disk before that. */
export async function writeAtOnce(
  database: IDBDatabase,
  stores: readonly string[],
  isStrict: boolean,
  fill: (transaction: IDBTransaction) => void,
): Promise<void> {
  const transaction = beginWriting(database, stores, isStrict);
  const ended = endOf(transaction);
  try {
    fill(transaction);
    commitEarly(transaction);
  } catch (error) {
    // Without this the writes before the one that failed would be committed.
    ended.catch(() => undefined);
    transaction.abort();
    throw error;
  }
  await ended;
}

/**
 * Lets the browser end the transaction without its tab, which may be frozen or closed by then. After `commit`, Firefox aborts only if the
 * last request has failed, and stores the others. So there, a write ends when the tab has taken all answers.
 */
export function commitEarly(transaction: Pick<IDBTransaction, 'mode' | 'commit'>): void {
  if (transaction.mode === 'readonly' || !writesNeedTab()) transaction.commit();
}

export const writesNeedTab = isFirefox;

/** Stores or removes one note. With a single request, each browser may end the transaction without its tab. */
export async function writeAlone(database: IDBDatabase, name: string, note: string | undefined): Promise<void> {
  const transaction = beginWriting(database, ['notes'], false);
  if (note === undefined) transaction.objectStore('notes').delete(name);
  else transaction.objectStore('notes').put(note, name);
  transaction.commit();
  await endOf(transaction);
}

/**
 * After a quota error, Firefox gives the next transaction the mode `cleanup`. That one refuses each put, and frees the space of SQLite's
 * journal if it has a request. So it gets one that changes nothing: no record has the key ''.
 */
function beginWriting(database: IDBDatabase, stores: readonly string[], isStrict: boolean): IDBTransaction {
  const begin = () => database.transaction(stores, 'readwrite', { durability: isStrict ? 'strict' : 'relaxed' });
  const first = begin();
  if (String(first.mode) !== 'cleanup') return first;
  for (const store of stores) first.objectStore(store).delete('');
  return begin();
}

export const isFull = (error: unknown): boolean => Object(error).name === 'QuotaExceededError';
