/**
 * Transactions that need their tab no more once its task has ended ([ID-12]). Without `commit`, a browser keeps a transaction open until
 * the tab has taken all answers. In a frozen tab, even one that only reads would then block the database for all tabs.
 */
import { commitEarly } from './writing.ts';

interface Transaction extends Pick<IDBTransaction, 'mode' | 'commit'> {
  readonly done: Promise<void>;
}

/**
 * `ask` makes all requests of the transaction. Resolves with their results when the transaction is complete. Records that may
 * exceed 64 KiB need `readAtOnce`, since Chromium gives them later.
 */
export async function atOnce<T extends Transaction, R extends readonly unknown[] | []>(
  transaction: T,
  ask: (transaction: T) => R,
) {
  // A request's own error says more than that of its transaction.
  transaction.done.catch(() => undefined);
  const answers = Promise.all(ask(transaction));
  // If the transaction has ended already, `commit` throws.
  answers.catch(() => undefined);
  commitEarly(transaction);
  // If Firefox cannot deserialize a result, its promise never settles ([STO-14]). All others have by the transaction's end.
  const results = await Promise.race([answers, transaction.done.then(notDeserialized)]);
  await transaction.done;
  return results;
}

function notDeserialized(): never {
  throw new DOMException('a record of the database is damaged', 'DataError');
}

/** Whether an `add` has found its key taken. That stands in for a read and a write in one transaction. */
export const isTaken = (error: unknown): boolean => Object(error).name === 'ConstraintError';
