/**
 * The notes that a tab takes during a split. They are plain data and name nodes by id. They are kept in the tab's session storage, so
 * that a reload continues them.
 */
import { type AddWinsMap, addWinsMap, type NodeId } from '../../src/index.ts';
import * as v from '../../src/wire/validation/valibot.ts';
import type { Names } from '../words/animals.ts';
import { firstGraphemes } from '../words/graphemes.ts';
import { type Lines, most, type SplitRecording, stepFields, tabFields, unlistedSchema } from './recording.ts';

const entry = 'tabring/last-split';

const cart = v.custom<AddWinsMap>(addWinsMap.isAddWinsMap);

const logSchema = v.object({
  /** The recording node, and the key of its cart. */
  self: v.string(),
  key: v.string(),
  /** The node's actor when the log was last written. A node takes a new actor at each opening. */
  actor: v.string(),
  /** The id of the command to split; none if this tab has cut itself off. */
  command: v.optional(v.string()),
  /** `meeting`: the cut has ended, and the other side's changes may still arrive. */
  phase: v.picklist(['cut', 'meeting', 'over']),
  /** The wall time of the first step. */
  since: v.number(),
  /** The recording tab first. */
  tabs: v.array(v.object({ ...tabFields, id: v.string() })),
  unlisted: v.strictTuple([unlistedSchema, unlistedSchema]),
  owners: v.array(v.string()),
  steps: v.array(v.object({ ...stepFields, messages: v.array(v.strictTuple([v.string(), v.string()])) })),
  /** The cart of the last step. */
  cart,
  /** The cart of this side; undefined until a version has arrived after the heal. */
  ours: v.optional(cart),
  /** The other side's cart, as far as it has arrived. */
  theirs: v.optional(cart),
});

export type SplitLog = v.InferOutput<typeof logSchema>;
export type LoggedStep = SplitLog['steps'][number];

/** Even reading `sessionStorage` may throw, so it comes from a function. */
export type Shelf = () => Pick<Storage, 'getItem' | 'setItem' | 'removeItem'>;

export function storedLog(shelf: Shelf): SplitLog | undefined {
  try {
    const { success, output } = v.safeParse(logSchema, JSON.parse(shelf().getItem(entry) ?? 'null'));
    return success ? output : undefined;
  } catch {
    return undefined;
  }
}

export function storeLog(shelf: Shelf, log: SplitLog): void {
  try {
    // If the storage is full, no older log may stay in it.
    shelf().removeItem(entry);
    shelf().setItem(entry, JSON.stringify(log));
  } catch {
    // After a reload, the recording then begins in the middle of the split, and says so.
  }
}

/** As many whole characters as a recording has room for. */
const bounded = (text: string): string =>
  firstGraphemes(text, 40).reduce((kept, next) => (kept.length + next.length > most.letters ? kept : kept + next), '');

export const linesOf = (map: AddWinsMap): Lines =>
  addWinsMap
    .entries(map)
    .slice(0, most.lines)
    .map(({ item, quantity }) => ({ item: bounded(item), quantity }));

/** Undefined until a split has ended in which the cart was changed. */
export function recordingOf(log: SplitLog, names: Names): SplitRecording | undefined {
  const { phase, owners, steps } = log;
  const isChanged = steps.some(({ kind }) => kind === 'changed' || kind === 'merged');
  if (phase === 'cut' || !isChanged || !log.tabs.some(({ isFar }) => isFar)) return undefined;
  const tabs = listedTabs(log);
  const ids = tabs.map(({ id }) => id);
  const placeOf = (node: NodeId): number => (ids.includes(node) ? ids.indexOf(node) : most.tabs);
  const unlistedOn = (side: 0 | 1) => {
    const leftOut = log.tabs.filter((tab) => Number(tab.isFar) === side && tab.role !== 'kept' && !tabs.includes(tab));
    return { count: log.unlisted[side].count + leftOut.length, isExact: log.unlisted[side].isExact };
  };
  return {
    tabs: tabs.map(({ id, ...tab }) => {
      const { name, initials, slot } = names(id);
      return { ...tab, name: bounded(name), initials: bounded(initials), slot };
    }),
    unlisted: [unlistedOn(0), unlistedOn(1)],
    owners: owners.map(placeOf),
    steps: steps.map((step) => ({
      ...step,
      messages: step.messages
        .filter((ends) => ends.every((node) => ids.includes(node)))
        .slice(0, most.messages)
        .map(([from, to]) => [placeOf(from), placeOf(to)]),
    })),
  };
}

/** Lists this tab's side first. In a large room, it lists as many tabs of each side as fit, and members before visitors. */
function listedTabs({ tabs, self }: SplitLog): SplitLog['tabs'] {
  const rankOf = ({ id, role }: SplitLog['tabs'][number]): number => (id === self ? 0 : role === 'visitor' ? 2 : 1);
  const ranked = tabs.toSorted((a, b) => rankOf(a) - rankOf(b));
  const here = ranked.filter(({ isFar }) => !isFar);
  const there = ranked.filter(({ isFar }) => isFar);
  return [...here.slice(0, Math.max(most.tabs / 2, most.tabs - there.length)), ...there].slice(0, most.tabs);
}
