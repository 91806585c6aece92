/**
 * A *block* is any nested type. If a restore removes one that a user edits concurrently, readers put it back whole.
 *
 * Yjs cannot undo a deletion, so they make a copy. Each item keeps its clock, and its client is shifted by a hash of the block's id. So all
 * readers make the same copy, and edits that arrive later find their place in it.
 */

import {
  applyUpdateV2,
  ContentType,
  compareIDs,
  createID,
  Doc,
  GC,
  getState,
  type ID,
  Item,
  type Transaction,
  XmlText,
} from 'yjs';
import { excerptOf } from '../excerpt.ts';
import { contains, deletionsOf, type Extent, isEmpty, rangesOf, unionOf, without } from '../extent.ts';
import { isRestoreId } from '../restores/stamps.ts';
import { firstBlockClient, hashOf, isUser } from './clients.ts';

/** It is stored in the restore's note. */
export interface RemovedBlocks {
  readonly blocks: readonly ID[];
  /** By client, the last clock that the restore saw in them. */
  readonly seen: Record<number, number>;
}

/** Includes deleted items. */
function childrenOf({ content }: Item): Item[] {
  const items: Item[] = [];
  if (!(content instanceof ContentType)) return items;
  for (let item = content.type._start; item; item = item.right) items.push(item);
  for (const last of content.type._map.values())
    for (let item: Item | null = last; item; item = item.left) items.push(item);
  return items;
}

export function itemsIn(block: Item): Item[] {
  const items = childrenOf(block);
  // The loop also visits the items that it adds.
  for (const item of items) for (const child of childrenOf(item)) items.push(child);
  return items;
}

export const parentOf = ({ parent }: Item): Item | null => Object(parent)._item;

/** Stops Yjs, and so compaction, from freeing the block. Returns it with all its items. */
export function keep(block: Item): Item[] {
  const items = [block, ...itemsIn(block)];
  for (const item of items) item.keep = true;
  return items;
}

/** Whether a user has added an item that the restore has not seen. */
const hasEdit = (items: readonly Item[], seen: RemovedBlocks['seen']): boolean =>
  items.some(({ lastId: { client, clock } }) => clock > (seen[client] ?? -1) && isUser(client));

/** Keeps all blocks, and returns the edited ones. A text brings the element before it, such as a line break, so that it joins no other text. */
export function returningOf(blocks: readonly Item[], seen: RemovedBlocks['seen']): Item[] {
  const edited = blocks.filter((block) => hasEdit(keep(block), seen));
  const texts = edited.filter(({ content }) => content instanceof ContentType && content.type instanceof XmlText);
  return blocks.filter((block) => edited.includes(block) || texts.some(({ origin }) => compareIDs(origin, block.id)));
}

/** Creates or updates the block's copy, and returns the changes that are not `stored`. That extent must omit the block's removal. */
export function reviveBlock({ doc }: Transaction, block: Item, stored: Extent): Extent[] {
  const items = keep(block);
  const shift = firstBlockClient + 64 * hashOf(block.id);
  // A user who deletes a block deletes its children too. A reader that drops it does not.
  const isGone = contains(stored, deletionsOf([block, ...childrenOf(block)]));
  if (getState(doc.store, block.id.client + shift) === 0 && (isGone || isKeyTaken(block))) return [];

  const possible = deletionsOf(isGone ? items : items.slice(1));
  const deletions = rangesOf(without(possible, without(possible, stored)), '-');
  const copy = copyOf(block, items, shift);
  const all = unionOf([
    ...Array.from(
      copy.store.clients.keys(),
      (client): Extent => ({ [`+${client}`]: [[0, getState(copy.store, client)]] }),
    ),
    ...deletions.map(([client, ranges]) => ({ [`-${client + shift}`]: ranges })),
  ]);
  const changes = without(all, stored);
  const update = excerptOf(copy, all);
  if (update) applyUpdateV2(doc, update);
  return isEmpty(changes) ? [] : [changes];
}

/** A key of a map has one value. The copy replaces the backup's value, but not one that a user has written. */
function isKeyTaken({ parentSub, right }: Item): boolean {
  if (parentSub === null || right === null) return false;
  return right.right !== null || [right, ...itemsIn(right)].some(({ id }) => !isRestoreId(id.client));
}

/** The result is only for encoding. Clocks that an author has used outside the block become garbage. */
function copyOf(block: Item, items: readonly Item[], shift: number): Doc {
  const copy = new Doc();
  const shifted = (id: ID | null | undefined): ID | null => (id ? createID(id.client + shift, id.clock) : null);
  const placeOf = (item: Item): [origin: ID | null, rightOrigin: ID | null] => {
    if (item !== block) return [shifted(item.origin), shifted(item.rightOrigin)];
    return block.parentSub === null ? [block.origin, block.id] : [block.id, null];
  };
  for (const item of [...items].sort((a, b) => a.id.clock - b.id.clock)) {
    const id = createID(item.id.client + shift, item.id.clock);
    const [structs, end] = [copy.store.clients.get(id.client) ?? [], getState(copy.store, id.client)];
    const [origin, rightOrigin] = placeOf(item);
    if (end < id.clock) structs.push(new GC(createID(id.client, end), id.clock - end));
    structs.push(
      new Item(id, null, origin, null, rightOrigin, shifted(parentOf(item)?.id), item.parentSub, item.content),
    );
    copy.store.clients.set(id.client, structs);
  }
  return copy;
}
