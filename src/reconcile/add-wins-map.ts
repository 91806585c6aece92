/**
 * A map from items to quantities, such as a cart, that several writers can edit while they are disconnected ([MAP-1]). All additions count.
 * A removal, and a quantity that was set, replace only what their writer had seen. A subtraction never takes an addition that no
 * subtracting writer had seen.
 *
 * It is an observed-remove map of resettable counters, as a plain JSON value; equal maps have equal texts. Its size grows with the
 * number of editors, not of edits. The invariant: an edit in `seen` that is not among the entries was taken away.
 *
 * @module
 */

import { lifeOf, quantityOf, settled } from './quantity.ts';
import type { SeenTags, Tag, TagParts } from './seen-tags.ts';
import {
  hasSeen,
  isPositive,
  isSeenTags,
  isSortedPairs,
  isWhole,
  mergeSeen,
  parseTag,
  sizeOf,
  sortedByKey,
} from './seen-tags.ts';
import { type Count, exposedShare, isCount, isEnded, isShares, joinShares, type Share, takenAway } from './shares.ts';

export type { Tag } from './seen-tags.ts';

type Shares = readonly (readonly [tag: Tag, share: Share])[];

/** The stored form of the map. Read it with `entries`, and change it with the functions of this module. */
export interface AddWinsMap {
  /**
   * The counts that make up each item's quantity, by the tag of the edit that began each. Pairs, so that an item can be called
   * `__proto__`. Empty counts stay until their editor's next edit.
   */
  readonly entries: readonly (readonly [item: string, shares: Shares])[];
  /** All edits that this map includes, as ranges: after a read under quorum, a writer may have missed its own last edit. */
  readonly seen: SeenTags;
}

/** A map without items. */
export function emptyMap(): AddWinsMap {
  return { entries: [], seen: [] };
}

/**
 * Adds a quantity of an item, or takes it away if it is negative. An item with nothing left is removed. `tag` names the edit: an edit with a
 * known tag changes nothing.
 *
 * Throws a RangeError for a quantity that is 0, no whole number or too large, and a TypeError for a wrong item or tag.
 */
export function add(map: AddWinsMap, item: string, quantity: number, tag: Tag): AddWinsMap {
  checkItem(item);
  const present = quantityOf(valuesOf(sharesOf(map, item)));
  if (quantity === 0 || !isWhole(quantity))
    throw new RangeError(`an addition must be a whole number other than 0, not ${quantity}`);
  if (quantity > 0 && !isWhole(present + quantity))
    throw new RangeError(
      `the quantity is already ${present}: adding ${quantity} would make it too large to count exactly`,
    );
  const edit = partsOf(tag);
  if (hasSeen(map.seen, edit.editor, edit.counter)) return map;
  if (present + quantity <= 0) return noted(forgetEnded(remove(map, item), edit), edit);
  const life = present === 0 ? newLife(map) : lifeOf(valuesOf(sharesOf(map, item)));
  const prepared = present === 0 ? remove(map, item) : quantity < 0 ? exposed(map, item) : map;
  return noted(counted(forgetEnded(prepared, edit), item, { quantity, life, tag, edit }), edit);
}

/**
 * Sets the quantity of an item, a whole number from 1. Concurrent additions count on top of it, and concurrent subtractions take nothing
 * of it. Of several quantities set at the same time, the largest holds.
 *
 * Throws a RangeError for other quantities, and a TypeError for a wrong item or tag.
 */
export function setQuantity(map: AddWinsMap, item: string, quantity: number, tag: Tag): AddWinsMap {
  checkItem(item);
  if (!isPositive(quantity)) throw new RangeError(`a quantity must be a whole number of at least 1, not ${quantity}`);
  const edit = partsOf(tag);
  if (hasSeen(map.seen, edit.editor, edit.counter)) return map;
  const kept = forgetEnded(remove(map, item), edit);
  const typed = { typed: quantity, life: newLife(map), isExposed: false };
  return noted(withShares(kept, item, [...sharesOf(kept, item), [tag, typed]]), edit);
}

/** Removes an item. Additions that this map has not seen survive. */
export function remove(map: AddWinsMap, item: string): AddWinsMap {
  return withShares(map, item, changed(sharesOf(map, item), takenAway));
}

/** Merges two maps. The operation is commutative, associative and idempotent. */
export function merge(a: AddWinsMap, b: AddWinsMap): AddWinsMap {
  const [inA, inB] = [new Map(a.entries), new Map(b.entries)];
  const items = new Set([...inA.keys(), ...inB.keys()]);
  const entries = [...items].map((item): AddWinsMap['entries'][number] => {
    const left = inA.get(item) ?? [];
    const right = inB.get(item) ?? [];
    const others = new Map(right);
    const shared = left.flatMap(([tag, share]) => {
      const other = others.get(tag);
      return other === undefined ? [] : [[tag, joinShares(share, other)] as const];
    });
    return [item, sortedByKey([...shared, ...unseenBy(b.seen, left), ...unseenBy(a.seen, right)])];
  });
  return {
    entries: sortedByKey(entries.filter(([, shares]) => shares.length > 0)),
    seen: mergeSeen(a.seen, b.seen),
  };
}

/** Merges all versions of a key into one map. Throws a TypeError if one of them is no such map. */
export function addWins(siblings: readonly AddWinsMap[]): AddWinsMap {
  if (!siblings.every(isAddWinsMap))
    throw new TypeError('addWins: not all siblings are add-wins maps: filter them with isAddWinsMap()');
  return siblings.reduce((a, b) => merge(a, b), emptyMap());
}

/** The items of the map, with their quantities. */
export function entries(map: AddWinsMap): { item: string; quantity: number }[] {
  return map.entries
    .map(([item, shares]) => ({ item, quantity: quantityOf(valuesOf(shares)) }))
    .filter(({ quantity }) => quantity > 0);
}

/** Whether a value of unknown origin is an add-wins map. Those that earlier versions have stored are. */
export function isAddWinsMap(value: unknown): value is AddWinsMap {
  if (typeof value !== 'object' || value === null || !('entries' in value) || !('seen' in value)) return false;
  const { entries, seen } = value;
  return isSeenTags(seen) && isSortedPairs(entries, (shares): shares is Shares => isShares(shares, seen));
}

const newLife = ({ seen }: AddWinsMap): number => sizeOf(seen) + 1;

/** The map after a subtraction has seen the item. */
function exposed(map: AddWinsMap, item: string): AddWinsMap {
  const shares = sharesOf(map, item);
  return withShares(map, item, changed(changed(shares, settled(valuesOf(shares))), exposedShare));
}

interface Press {
  readonly quantity: number;
  readonly life: number;
  readonly tag: Tag;
  readonly edit: TagParts;
}

/** Goes on with the editor's own count of additions or of subtractions, or begins one. */
function counted(map: AddWinsMap, item: string, press: Press): AddWinsMap {
  const { quantity, life, tag, edit } = press;
  const shares = sharesOf(map, item);
  const own = shares.find(
    (pair): pair is readonly [Tag, Count] => isOwn(map, ...pair, edit) && hasRoomFor(press, pair[1]),
  );
  const [began, [, sum, ...marks]] = own ?? [tag, [0, 0, 0, 0, 0, 0, life] as const];
  const count: Count = [edit.counter, sum + quantity, ...marks];
  const others = shares.filter(([other]) => other !== began);
  return withShares(map, item, [...others, [began, quantity < 0 ? exposedShare(count) : count]]);
}

/**
 * Whether a count is the editor's own, and all that it ever added to it is known here. After a gap it is
 * not, and the editor begins another count: two that go on from one state apart would be taken for one.
 */
function isOwn({ seen }: AddWinsMap, began: Tag, share: Share, { editor, counter }: TagParts): boolean {
  const first = parseTag(began);
  if (first?.editor !== editor || !isCount(share) || share[0] >= counter) return false;
  return hasSeen(seen, editor, first.counter, counter - 1);
}

/** A count has one sign and one life, and stays within the exact numbers. */
const hasRoomFor = ({ quantity, life }: Press, share: Share): boolean =>
  isCount(share) && share[6] === life && Math.sign(share[1]) === Math.sign(quantity) && isWhole(share[1] + quantity);

/** An editor's own counts that were taken away are forgotten: it does not go on with them. */
function forgetEnded(map: AddWinsMap, edit: TagParts): AddWinsMap {
  const entries = map.entries.map(
    ([item, shares]) =>
      [item, shares.filter(([tag, share]) => !isEnded(share) || !isOwn(map, tag, share, edit))] as const,
  );
  return { entries: entries.filter(([, shares]) => shares.length > 0), seen: map.seen };
}

function noted({ entries, seen }: AddWinsMap, { editor, counter }: TagParts): AddWinsMap {
  return { entries, seen: mergeSeen(seen, [[editor, [[counter, counter]]]]) };
}

function withShares({ entries, seen }: AddWinsMap, item: string, shares: Shares): AddWinsMap {
  const others = entries.filter(([other]) => other !== item);
  return { entries: shares.length === 0 ? others : sortedByKey([...others, [item, sortedByKey(shares)]]), seen };
}

function sharesOf(map: AddWinsMap, item: string): Shares {
  return map.entries.find(([other]) => other === item)?.[1] ?? [];
}

const valuesOf = (shares: Shares): Share[] => shares.map(([, share]) => share);

/** A share for which `change` returns undefined is dropped. */
const changed = (shares: Shares, change: (share: Share) => Share | undefined): Shares =>
  shares.flatMap(([tag, share]) => {
    const rest = change(share);
    return rest === undefined ? [] : [[tag, rest] as const];
  });

function unseenBy(seen: SeenTags, shares: Shares): Shares {
  return shares.filter(([tag]) => {
    const began = parseTag(tag);
    return began === undefined || !hasSeen(seen, began.editor, began.counter);
  });
}

function checkItem(item: unknown): void {
  if (typeof item !== 'string') throw new TypeError(`an item must be a string, not ${item}`);
}

function partsOf(tag: Tag): TagParts {
  const parts = typeof tag === 'string' ? parseTag(tag) : undefined;
  if (parts === undefined)
    throw new TypeError(`a tag must be editor#counter, as createEditor() makes them, not ${tag}`);
  return parts;
}
