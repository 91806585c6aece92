/** Turns the changes of a restore into passages of whole words (passages.ts). */
import {
  ContentDeleted,
  ContentFormat,
  ContentString,
  createID,
  getItem,
  getItemCleanEnd,
  getItemCleanStart,
  getState,
  type ID,
  Item,
  type Transaction,
} from 'yjs';
import { isRevived, lastClocksOf } from './clients.ts';
import type { Passage } from './passages.ts';
import { formattingIn } from './removed-formats.ts';
import { bound, type Run, textOf } from './revived-text.ts';

/** A passage of an earlier restore, which may still give way. */
export interface OpenPassage {
  readonly marker: ID;
  readonly replaced: string;
}

/** Widens the changes of a restore's transaction to whole words. */
export function replaceWholeWords(
  transaction: Transaction,
  removed: ReadonlySet<Item>,
  open: readonly OpenPassage[],
): Passage[] {
  const isCopy = ({ id }: Item): boolean => id.client === transaction.doc.clientID;
  const spans = [...transaction.changed.keys()].flatMap((type) => spansOf(transaction, type._start));
  const formattingOf = formattingIn(transaction, removed);
  return spans.flatMap((span) => {
    const items = span.filter((item) => textOf(item) !== '' && (!item.deleted || removed.has(item)));
    const [before, after] = [items.filter((item) => !isCopy(item)), items.filter(({ deleted }) => !deleted)];
    const [replaced, restored] = [before.map(textOf).join(''), after.map(textOf).join('')];
    const [left, last] = [span[0]?.left?.lastId, span.at(-1)];
    const isCut = before.some(({ deleted }) => deleted);
    if (!last || !(isCut || after.some(isCopy))) return [];
    const covered = open.filter(({ marker }) => span.includes(getItem(transaction.doc.store, marker)));
    const onlyAdds = !isCut && !covered.some((earlier) => restored.includes(earlier.replaced));
    if (onlyAdds && replaced === '') return [];
    // Words that only come back before or after a word replace nothing.
    const words = restored.split(bound);
    if (onlyAdds && words.at(-1) === replaced && after.at(-before.length) === before[0]) return [];
    if (onlyAdds && words[0] === replaced && after[before.length - 1] === before.at(-1)) {
      // A user who types at the end of that word inserts after the deleted text.
      const rest = span.slice(span.findLastIndex((item) => before.includes(item)) + 1);
      moveAfter(transaction, last, rest);
      return [];
    }
    const formatting = formattingOf(span);
    const marker = insertAfter(transaction, last, new ContentDeleted(1));
    moveAfter(transaction, marker, span);
    const seen = lastClocksOf(span.filter((item) => !isCopy(item) && !isRevived(item.id.client)));
    return {
      left: left ? { ...left } : null,
      marker: marker.id.clock,
      replaced: runsOf(before),
      restored,
      seen,
      covers: covered.map((earlier) => earlier.marker),
      ...(formatting && { formatting }),
      version: 3,
    };
  });
}

/** The text gets consecutive clocks, so its formats are inserted afterwards. */
function moveAfter(transaction: Transaction, start: Item, span: readonly Item[]): void {
  const { store, clientID } = transaction.doc;
  const items = span.filter(({ deleted }) => !deleted);
  const text = items.map(textOf).join('');
  let [left, clock] = [start, getState(store, clientID) - 1];
  if (text !== '') insertAfter(transaction, start, new ContentString(text));
  for (const item of items) {
    clock += textOf(item).length;
    left = textOf(item)
      ? getItemCleanEnd(transaction, store, createID(clientID, clock))
      : insertAfter(transaction, left, item.content.copy());
    item.delete(transaction);
  }
}

/** Cuts a list at its elements, and at the spaces and formats that the restore has left in place. */
function spansOf(transaction: Transaction, start: Item | null): Item[][] {
  const spans: Item[][] = [[]];
  for (let item = start; item; item = item.right) {
    const { client, clock } = item.id;
    const isKept = !item.deleted && client !== transaction.doc.clientID;
    const words = isKept ? textOf(item).split(bound) : [];
    const cut = words[0]?.length || item.length - (words.at(-1)?.length ?? 0);
    if (cut < item.length) getItemCleanStart(transaction, createID(client, clock + cut));
    const isElement = !item.deleted && !textOf(item) && !(item.content instanceof ContentFormat);
    if (words[0] === '' || isElement) spans.push([]);
    else spans.at(-1)?.push(item);
  }
  return spans;
}

function insertAfter(transaction: Transaction, left: Item, content: Item['content']): Item {
  const { clientID, store } = transaction.doc;
  const id = createID(clientID, getState(store, clientID));
  const item = new Item(id, left, left.lastId, left.right, left.right?.id ?? null, left.parent, null, content);
  item.integrate(transaction, 0);
  return item;
}

/** The result does not depend on how this device has split the items. */
function runsOf(items: readonly Item[]): Run[] {
  const runs: Run[] = [];
  for (const item of items) {
    const [{ client, clock }, last] = [item.id, runs.at(-1)];
    if (last?.[0] === client && last[1] + last[2].length === clock) last[2] += textOf(item);
    else runs.push([client, clock, textOf(item)]);
  }
  return runs;
}
