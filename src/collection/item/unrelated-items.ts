/** Prepares the merge of siblings that were created apart from each other. */
import { mergeCounters, totalOf } from './counter.ts';
import { hasSeen, type Item, seenStampsOf, type Write } from './item.ts';
import { deviceOf, isInitial, isSeedEditor, seededStamp } from './stamp.ts';

const areRelated = (one: Item, other: Item): boolean =>
  one === other ||
  seenStampsOf(one).some(
    (stamp) => stamp.editor !== seededStamp.editor && !isInitial(stamp) && other.seen.has(stamp.editor),
  );

/** Whether the field counts from a seed or from `initial`. Its increments are then meant for the item that may exist elsewhere ([COLL-40]). */
const isAssumed = ({ fields }: Item, name: string): boolean =>
  fields
    .get(name)
    ?.slice(0, 1)
    .some(({ stamp }) => isInitial(stamp) || isSeedEditor(stamp.editor)) ?? false;

/** Whether `item` may have got its number after a delete of `old`: the number's device had edited `old`, or may have found its tombstone. */
function mayFollow(item: Item, { stamp }: Write, old: Item): boolean {
  const earlier = seenStampsOf(old).filter(({ editor, time }) => deviceOf(editor) !== undefined && time < stamp.time);
  const areSeeded = hasSeen(item, seededStamp) && hasSeen(old, seededStamp);
  return earlier.some(({ editor }) => areSeeded || deviceOf(editor) === deviceOf(stamp.editor));
}

const totalIn = (items: readonly Item[], name: string): number =>
  totalOf(mergeCounters(items.flatMap(({ counters }) => counters.get(name) ?? [])));

/**
 * An item that is set again after a delete has the old increments in its number, and a concurrent edit still has them in its counter. So
 * a number takes the increments of an unrelated item only if that has counted from the same number, or from an assumed one ([COLL-7]).
 * Changes the items.
 */
export function keepIncrementsApart(items: readonly Item[]): void {
  for (const name of new Set(items.flatMap(({ counters }) => [...counters.keys()]))) {
    const startOf = ({ fields }: Item): unknown => fields.get(name)?.[0]?.value;
    for (const item of items) {
      const writes = item.fields.get(name) ?? [];
      const [start] = writes;
      if (typeof start?.value !== 'number') continue;
      const alike = items.filter(
        (other) =>
          (startOf(other) ?? 0) === start.value ||
          areRelated(item, other) ||
          (isAssumed(other, name) && !mayFollow(item, start, other)),
      );
      if (alike.length === items.length) continue;
      const others = totalIn(items, name) - totalIn(alike, name);
      item.fields.set(
        name,
        writes.map((write) => ({ ...write, counted: write.counted + others })),
      );
    }
  }
}
