/**
 * If two devices restore a document concurrently, each inserts its own copy of the old content, and Yjs would show both copies. So every reader
 * picks the same winner from the restores' notes (notes.ts), and deletes the copies of the restores that have lost ([BACK-7]).
 */
import type { Item, Transaction } from 'yjs';
import type { Extent } from '../extent.ts';
import { deleteItems, shownItemsBy } from './deletions.ts';
import { type Restore, restoresIn } from './notes.ts';

const [firstRank, generations, lengths, hashes] = [2 ** 51, 2 ** 5, 2 ** 22, 2 ** 24];

/**
 * Ranks a restore: a later generation is higher, and within a generation, the restore that has kept the least content. The deletions of all
 * concurrent restores take effect, so that restore is the one whose result is still whole.
 *
 * The rank is also the client id under which the restore writes map values: of concurrent values, Yjs keeps that of the highest client id.
 */
export function rankOf(client: number, generation: number, keptLength: number): number {
  const order = Math.min(generation, generations - 1) * lengths + Math.max(0, lengths - 1 - keptLength);
  return firstRank + order * hashes + (client % hashes);
}

/**
 * To compare two restores, take for each the set of itself and the restores that it has seen. The highest ranking restore that is in only one set
 * decides for that set. So a restore wins against all restores that it has seen, and a loser stays a loser when a further one arrives.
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

/** Deletes the content that the losing restores have inserted, and returns these deletions. */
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

/** Whether the item is a map value that has replaced the winner's value. It must stay, or its key would have no value at all. */
function hasReplacedValueOf({ rank }: Restore, { parentSub, left }: Item): boolean {
  for (let item = left; item && parentSub !== null; item = item.left) if (item.id.client === rank) return true;
  return false;
}
