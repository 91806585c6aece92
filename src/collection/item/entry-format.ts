/**
 * The entries of a field in an item's metadata. They refer to the field's value at the top level, the *top*, so that no value is stored twice.
 *
 *   [kind of write, stamp, counted, held, countedBy?]   `held`: [] for an unset, [value], or n for the top, or an array's first n elements
 *   ["add" or "append", stamp, place − time, held]      `held`: [element], or its index in the top
 *   ["increment", stamp, rounding?]   ["removal", stamp, checksum]   ["lost", stamp, origin, value]
 *   n > 0    the next element of the top is an addition like the previous one, n ms later
 *   n < 0    the next −n elements are additions like the previous one, of the same put
 *
 * So the elements of one put take no room of their own, and those that one editor adds one by one take a few bytes each.
 */
import * as v from '../../wire/validation/valibot.ts';
import { isIdenticalJson } from '../json.ts';
import { checksumsOf, elementChecksum } from './arrays.ts';
import { additionsOf, type Field, withoutRemoved, writesOf } from './field.ts';
import { type Addition, type Entry, type Write, writeKinds } from './item.ts';
import { countedBySchema, stampSchema, sumSchema } from './seen-format.ts';
import { stampIn, stampText } from './stamp.ts';

const integer = v.pipe(
  v.number(),
  v.check((number) => Number.isSafeInteger(number)),
);
const held = v.union([integer, v.strictTuple([]), v.strictTuple([v.unknown()])]);
const writeKind = v.union(writeKinds.map((kind) => v.literal(kind)));
export const entrySchema = v.union([
  integer,
  v.strictTuple([writeKind, stampSchema, sumSchema, held, v.optional(countedBySchema)]),
  v.strictTuple([v.union([v.literal('add'), v.literal('append')]), stampSchema, integer, held]),
  v.strictTuple([v.literal('increment'), stampSchema, v.optional(v.strictTuple([sumSchema, sumSchema]))]),
  v.strictTuple([v.literal('removal'), stampSchema, v.string()]),
  v.strictTuple([v.literal('lost'), stampSchema, stampSchema, v.unknown()]),
]);
type StoredEntry = v.InferOutput<typeof entrySchema>;

/** The addition that a number stands for. */
const following = ({ kind, stamp, place }: Addition, pause: number) => ({
  kind,
  stamp: pause > 0 ? { editor: stamp.editor, time: stamp.time + pause } : stamp,
  place: Math.max(stamp.time + pause, place + 1),
});

/** A written array is stored without the elements that removals hide. */
export function storedEntries(field: Field, top: unknown): unknown[] {
  const writes = writesOf(field).map(({ kind, stamp, counted, countedBy, value }, at, [first]) => {
    const kept = Array.isArray(value) ? withoutRemoved(field, value) : value;
    const isFirst = at === 0 || (kind === 'supplied' && isIdenticalJson(value, first?.value));
    const ofTop = isFirst && (Array.isArray(kept) ? kept.length : value === top && 0);
    const stored = value === undefined ? [] : ofTop === false ? [kept] : ofTop;
    return [kind, stampText(stamp), counted, stored, ...(countedBy ? [countedBy] : [])] as const;
  });
  const others = field.entries.flatMap((entry) => {
    if (entry.kind === 'removal') return [[entry.kind, stampText(entry.stamp), entry.checksum]];
    if (entry.kind === 'lost') return [[entry.kind, stampText(entry.stamp), stampText(entry.origin), entry.value]];
    return entry.kind === 'increment'
      ? [[entry.kind, stampText(entry.stamp), ...(entry.rounding ? [entry.rounding] : [])]]
      : [];
  });
  const written = writes[0]?.[3];
  const additions = storedAdditions(
    additionsOf(field),
    Array.isArray(top) ? top : [],
    typeof written === 'number' ? written : 0,
  );
  return [...writes, ...others, ...additions];
}

/** `written`: how many elements of the top are those of the write. */
function storedAdditions(additions: readonly Addition[], top: readonly unknown[], written: number): unknown[] {
  const stored: unknown[] = [];
  let indexes: Map<string, number> | undefined;
  const indexOf = ({ checksum }: Addition): number | undefined => {
    indexes ??= new Map(checksumsOf(top).map((each, at) => [each, at]));
    return indexes.get(checksum);
  };
  let [next, previousIndex]: [number, number | undefined] = [written, undefined];
  for (const [at, addition] of additions.entries()) {
    const { kind, stamp, place, value } = addition;
    const index = top[next] === value ? next++ : indexOf(addition);
    const [previous, last] = [additions[at - 1], stored.at(-1)];
    const pause = stamp.time - (previous?.stamp.time ?? 0);
    const follows =
      previous?.kind === kind &&
      previous.stamp.editor === stamp.editor &&
      pause >= 0 &&
      following(previous, pause).place === place &&
      previousIndex !== undefined &&
      index === previousIndex + 1;
    if (!follows) stored.push([kind, stampText(stamp), place - stamp.time, index ?? [value]]);
    else if (pause === 0 && typeof last === 'number' && last < 0) stored[stored.length - 1] = last - 1;
    else stored.push(pause || -1);
    previousIndex = index;
  }
  return stored;
}

/** Leaves out the additions that the top has no element for. */
export function entriesIn(stored: readonly StoredEntry[], top: unknown): Entry[] {
  const entries: Entry[] = [];
  const elements = Array.isArray(top) ? top : [];
  let [previous, index]: [Addition | undefined, number] = [undefined, 0];
  const add = (addition: Pick<Addition, 'kind' | 'stamp' | 'place'>, value: unknown): void => {
    previous = value === undefined ? undefined : { ...addition, value, checksum: elementChecksum(value) };
    if (previous) entries.push(previous);
  };
  for (const each of stored) {
    if (typeof each === 'number') {
      for (let left = Math.max(1, -each); left > 0 && previous; left--)
        add(following(previous, Math.max(0, each)), elements[++index]);
      continue;
    }
    const stamp = stampIn(each[1]);
    if (each[0] === 'increment') entries.push({ kind: each[0], stamp, ...(each[2] && { rounding: each[2] }) });
    else if (each[0] === 'removal') entries.push({ kind: each[0], stamp, checksum: each[2] });
    else if (each[0] === 'lost') entries.push({ kind: each[0], stamp, origin: stampIn(each[2]), value: each[3] });
    else if (each[0] === 'add' || each[0] === 'append') {
      index = typeof each[3] === 'number' ? each[3] : elements.length;
      add(
        { kind: each[0], stamp, place: stamp.time + each[2] },
        typeof each[3] === 'number' ? elements[index] : each[3][0],
      );
    } else {
      const [kind, , counted, part, countedBy] = each;
      const value = typeof part !== 'number' ? part[0] : Array.isArray(top) ? top.slice(0, part) : top;
      entries.push({ kind, stamp, value, counted, ...(countedBy && { countedBy }) } as Write);
    }
  }
  return entries;
}
