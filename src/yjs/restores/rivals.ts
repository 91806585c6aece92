/** Of concurrent restores, one wins: readers delete the copies of the others ([BACK-7]). */
import type { Item, Transaction } from 'yjs';
import type { Extent } from '../extent.ts';
import { deleteItems, shownItemsBy } from './deletions.ts';
import { type Restore, restoresIn } from './notes.ts';

const [firstRank, generations, lengths, hashes] = [2 ** 51, 2 ** 5, 2 ** 22, 2 ** 24];

/**
 * The deletions of all restores hold. So the one that has kept least ranks highest, since its result is still whole. The rank is a client
 * id, because of concurrent values in a map, Yjs keeps that of the highest client.
 */
export function rankOf(client: number, generation: number, keptLength: number): number {
  const order = Math.min(generation, generations - 1) * lengths + Math.max(0, lengths - 1 - keptLength);
  return firstRank + order * hashes + (client % hashes);
}

/**
 * Of two restores, the one wins that is, or has seen, the highest ranking restore that the other lacks. So a restore wins against all that
 * it has seen, and one that has lost never wins when a further one arrives.
 */
function winnerOf(all: readonly Restore[]): Restore | undefined {
  let candidates = all;
  for (const { client } of [...all].sort((a, b) => b.rank - a.rank)) {
    const heirs = candidates.filter((each) => hasSeen(each, client));
    if (heirs.length > 0) candidates = heirs;
  }
  return candidates[0];
}

const hasSeen = ({ client, after }: Restore, other: number): boolean => client === other || after.includes(other);

/** Returns the deletions. */
export function dropBeatenCopies(transaction: Transaction): Extent {
  const all = restoresIn(transaction.doc);
  const winner = winnerOf(all);
  if (!winner) return {};
  const copies = all
    .filter(({ client }) => !hasSeen(winner, client))
    .flatMap(({ client, rank }) => [client, rank].flatMap((each) => shownItemsBy(transaction.doc, each)));
  return deleteItems(
    transaction,
    copies.filter((copy) => !hasReplacedValueOf(winner, copy)),
  );
}

/** Without such a value, its key would have none. */
function hasReplacedValueOf({ rank }: Restore, { parentSub, left }: Item): boolean {
  for (let item = left; item && parentSub !== null; item = item.left) if (item.id.client === rank) return true;
  return false;
}
