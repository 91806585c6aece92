/** Prepares the merge of siblings that were created apart from each other. */
import { mergeCounters, totalOf } from './counter.ts';
import type { Item } from './item.ts';
import { seededStamp } from './stamp.ts';

const areRelated = (one: Item, other: Item): boolean =>
  one === other || [...one.seen.keys()].some((editor) => editor !== seededStamp.editor && other.seen.has(editor));

const totalIn = (items: readonly Item[], name: string): number =>
  totalOf(mergeCounters(items.flatMap(({ counters }) => counters.get(name) ?? [])));

/**
 * An item that is set again after a delete has the old increments in its number, and a concurrent edit still has them in its counter. So
 * a number takes the increments of an unrelated item only if that has counted from the same number ([COLL-7]). Changes the items.
 */
export function keepIncrementsApart(items: readonly Item[]): void {
  for (const name of new Set(items.flatMap(({ counters }) => [...counters.keys()]))) {
    const startOf = ({ fields }: Item): unknown => fields.get(name)?.[0]?.value;
    for (const item of items.filter((each) => typeof startOf(each) === 'number')) {
      const alike = items.filter((other) => (startOf(other) ?? 0) === startOf(item) || areRelated(item, other));
      if (alike.length === items.length) continue;
      const others = totalIn(items, name) - totalIn(alike, name);
      const writes = item.fields.get(name) ?? [];
      item.fields.set(
        name,
        writes.map((write) => ({ ...write, counted: write.counted + others })),
      );
    }
  }
}
