/** The initial content of a document ([YJS-13]). The invariant: a seed hides no plain value that a user has written. */
import { sha256 } from '@noble/hashes/sha2.js';
import { ContentType, Doc, encodeStateAsUpdateV2, getItem, getState, type ID, Item, type Transaction } from 'yjs';
import { Copier } from './copier.ts';
import { hasContent } from './excerpt.ts';
import { deletes, type Extent, extentOfItem } from './extent.ts';
import { deletionsIn } from './restores/notes.ts';

/** The clients of seeds are hashes of 24 bits. Those of users have 32. */
const clientOf = (bytes: Uint8Array): number =>
  sha256(bytes)
    .subarray(0, 3)
    .reduce((hash, byte) => 256 * hash + byte);

const isOfSeed = ({ id }: Item): boolean => id.client < 2 ** 24;

/** A copy of a user's value follows another client's value. A seed's value follows none, or one of the same seed. */
const isCopy = (item: Item): boolean => isOfSeed(item) && (item.origin ?? item.id).client !== item.id.client;

const clientOfCopy = (of: Item, after: ID | null): number =>
  clientOf(new TextEncoder().encode(JSON.stringify([of.lastId, after])));

/** The update's client is a hash of the content. So equal seeds are the same changes, which Yjs takes once, and different seeds share no clock. */
export function seedUpdate(fill: (doc: Doc) => void): Uint8Array {
  const madeBy = (clientID: number): Uint8Array => {
    const doc = Object.assign(new Doc(), { clientID });
    const result: unknown = doc.transact(() => fill(doc));
    if (result instanceof Promise)
      throw new TypeError('seed must fill the document synchronously: load its content first');
    refuseNestedTypes(doc);
    return encodeStateAsUpdateV2(doc);
  };
  return madeBy(clientOf(madeBy(0)));
}

/** Of two types under one key, Yjs keeps one and deletes all content of the other. No merge can join them. */
function refuseNestedTypes(seed: Doc): void {
  for (const { _map } of seed.share.values())
    for (const [key, { content, deleted }] of _map)
      if (content instanceof ContentType && !deleted)
        throw new TypeError(
          `the seed is not used, since it puts a shared type under the key ${JSON.stringify(key)} of a map. A changed seed would hide all that ` +
            `users have put there. Use a top-level type instead, such as \`doc.getArray(${JSON.stringify(key)})\`, which needs no seed`,
        );
}

/**
 * A user's value replaces that of one seed, and Yjs may prefer that of another seed to both. Writes each such value again after the winner,
 * and returns the extents of the copy and the winner. All devices make the same copy, and it counts as a seed's value.
 */
export function copyValuesBeatenBySeeds(
  transaction: Transaction,
  stored: () => Extent,
): { copy: Extent; winner: Extent }[] {
  const { doc, changed, deleteSet } = transaction;
  const isJustBeaten = (item: Item | null): boolean =>
    item !== null &&
    hasContent(item) &&
    !(item.content instanceof ContentType) &&
    deletes(deletionsIn(deleteSet), item.lastId) &&
    !deletes(stored(), item.lastId);
  return [...doc.share.values()].flatMap((root) =>
    [...(changed.get(root) ?? [])].flatMap((key) => {
      const winner = key === null ? undefined : root._map.get(key);
      if (!(winner instanceof Item) || winner.deleted || !isOfSeed(winner)) return [];
      const original = nearestBefore(winner, (item) => !isOfSeed(item));
      // A copy stands for its original against a further seed. Of two copies, only the originals tell which is the later.
      const beaten = [original, isCopy(winner) ? null : nearestBefore(winner, isCopy)].find(isJustBeaten);
      if (!beaten || buildsOn(doc, winner, beaten) || winner.id.client === clientOfCopy(beaten, winner.origin))
        return [];
      const client = clientOfCopy(beaten, winner.lastId);
      if (getState(doc.store, client) > 0) return [];
      const copy = new Copier(transaction, client, client).copy(beaten, beaten.content.copy(), root, winner);
      return { copy: extentOfItem('+', copy), winner: extentOfItem('+', winner) };
    }),
  );
}

/** Whether the author of a value knew the earlier one. That author is a user, whose random client may be as small as a seed's. */
function buildsOn({ store }: Doc, value: Item, earlier: Item): boolean {
  let item = value;
  while (item !== earlier && item.origin) item = getItem(store, item.origin);
  return item === earlier;
}

function nearestBefore({ left }: Item, isWanted: (item: Item) => boolean): Item | null {
  let item = left;
  while (item && !isWanted(item)) item = item.left;
  return item;
}
