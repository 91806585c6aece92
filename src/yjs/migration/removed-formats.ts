/**
 * Puts back the formats and embeds that a restore has removed. In Yjs, a format is an item that holds until the next one with
 * its key. The value null ends it.
 */
import { ContentEmbed, ContentFormat, type ID, type Item, type Transaction } from 'yjs';
import { deletes, type Extent } from '../extent.ts';
import { isUser } from './clients.ts';
import { itemsOf, leadingId, revive, revivedId } from './revived-text.ts';

/** An embed has no key. The value is JSON, as in Yjs's own encoding. */
type Mark = [id: ID, key: string | null, value: string];
type Attributes = Readonly<Record<string, string>>;

/** It is stored with a passage. */
export interface Formatting {
  readonly removed: readonly Mark[];
  /** The formats that go before the replaced text, and after it. They confine its formatting to the passage. */
  readonly opening: readonly Mark[];
  readonly closing: Attributes;
}

/** It is stored in the restore's note. */
export interface FormatEnds {
  readonly removed: readonly Mark[];
  /** By client, the last clock of a format that the restore has left in those texts. */
  readonly seen: Record<number, number>;
}

function marksOf({ id, content }: Item): Mark[] {
  if (content instanceof ContentFormat) return [[{ ...id }, content.key, JSON.stringify(content.value ?? null)]];
  return content instanceof ContentEmbed ? [[{ ...id }, null, JSON.stringify(content.embed)]] : [];
}

function* itemsFrom(start: Item | null): Generator<Item> {
  for (let item = start; item; item = item.right) yield item;
}

const textsAround = (items: readonly Item[]): Item[][] =>
  Array.from(new Set(items.map(({ parent }) => parent)), (text) => [...itemsFrom(Object(text)._start)]);

/** Inserts the mark before the item with its id. */
function insert(transaction: Transaction, id: ID, [at, key, value]: Mark, isGone = false): Extent[] {
  const [old] = itemsOf(transaction, [at.client, at.clock, ' ']);
  const content = key === null ? new ContentEmbed(JSON.parse(value)) : new ContentFormat(key, JSON.parse(value));
  return old ? revive(transaction, id, { old, content }, isGone) : [];
}

/** `stored` has the deletions of users. `isReplaced`: by a later restore, which has its own copy of each embed that it wants. */
export function reviveFormatting(
  transaction: Transaction,
  { removed, opening, closing }: Formatting,
  marker: ID,
  stored: Extent,
  isReplaced: boolean,
): Extent[] {
  const isGone = ([id, key]: Mark): boolean => deletes(stored, id) || (key === null && isReplaced);
  return [
    ...opening.map((mark) => insert(transaction, leadingId(marker, `open ${mark[1]}`), mark)),
    ...removed.map((mark) => insert(transaction, revivedId(mark[0]), mark, isGone(mark))),
    ...Object.entries(closing).map(([key, value]) =>
      insert(transaction, leadingId(marker, `close ${key}`), [marker, key, value]),
    ),
  ].flat();
}

/** A concurrent format may rely on an end that the restore has removed. Without it, the format would spread to the text after it. */
export function reviveFormatEnds(transaction: Transaction, { removed, seen }: FormatEnds): Extent[] {
  const ends = new Map(
    removed.flatMap((mark) =>
      itemsOf(transaction, [mark[0].client, mark[0].clock, ' ']).map((item) => [item, mark] as const),
    ),
  );
  const due: Mark[] = [];
  for (const items of textsAround([...ends.keys()])) {
    const open = new Map<string | null, { value: string; end?: Mark }>();
    for (const item of items) {
      const end = ends.get(item);
      const format = end && open.get(end[1]);
      if (format) format.end ??= end;
      for (const [{ client, clock }, key, value] of item.deleted ? [] : marksOf(item)) {
        const last = open.get(key);
        // A format begins again only where its author saw that it had ended.
        if (last?.end && last.value === value) due.push(last.end);
        if (value !== 'null' && isUser(client) && clock > (seen[client] ?? -1)) open.set(key, { value });
        else open.delete(key);
      }
    }
    for (const { end } of open.values()) if (end) due.push(end);
  }
  return due.flatMap((mark) => insert(transaction, revivedId(mark[0]), mark));
}
