/** Says who has written a field, and why its value has won. Invariant: only the clocks of stored versions make writes concurrent. */

import { msg } from '@lit/localize';
import { hasSeen, type Item, mergesElements, valuesOf } from '../../../src/collection/item/item.ts';
import { readItem } from '../../../src/collection/item/item-format.ts';
import {
  deviceOf,
  isAutomatic,
  isInitial,
  isSeedEditor,
  isWeak,
  plainEditorOf,
  restoringDeviceOf,
  type Stamp,
} from '../../../src/collection/item/stamp.ts';
import { isSameJson } from '../../../src/collection/json.ts';
import type { NodeName } from '../../words/animals.ts';
import { sentenceOf } from '../../words/errors.ts';
import { type Authors, unknownDevice } from './reasons.ts';

/** The merge of a key's versions, with each of them. */
export interface MergedItem extends Item {
  readonly versions: readonly Item[];
}

export function mergedItemOf(siblings: readonly string[]): MergedItem | undefined {
  const item = readItem(siblings);
  return item && { ...item, versions: siblings.flatMap((text) => readItem([text]) ?? []) };
}

export interface FieldWrite {
  readonly value: unknown;
  readonly author?: NodeName | undefined;
  /** The time or the kind of the write. It follows the author's name. */
  readonly origin: string;
  /** Whether its value differs from the chosen one. */
  readonly hasLost?: boolean;
}

export interface FieldHistory {
  /** The chosen one, and then those that it has not replaced. */
  readonly writes: readonly FieldWrite[];
  /** The rule that has made the value; '' if the field has just one write. */
  readonly rule: string;
}

const clock = new Intl.DateTimeFormat('en', {
  month: 'short',
  day: 'numeric',
  hour: '2-digit',
  minute: '2-digit',
  second: '2-digit',
  fractionalSecondDigits: 3,
  hourCycle: 'h23',
});

const isPlainPut = ({ editor }: Stamp): boolean => editor.startsWith('~');
const isRestore = (stamp: Stamp): boolean => restoringDeviceOf(stamp) !== undefined;

function authorOf(stamp: Stamp, authors: Authors): NodeName | undefined {
  const storage = restoringDeviceOf(stamp) ?? deviceOf(plainEditorOf(stamp));
  return storage === undefined ? undefined : authors(storage);
}

/** "the edit by Ann" */
function describe(stamp: Stamp, authors: Authors): string {
  if (isAutomatic(stamp))
    return isSeedEditor(stamp.editor) || isInitial(stamp) ? msg('initial data') : msg('a default or a migration');
  if (isPlainPut(stamp)) return `a plain put by ${unknownDevice}`;
  const author = authorOf(stamp, authors)?.name;
  if (isRestore(stamp)) return author === undefined ? 'a restore' : `the restore by ${author}`;
  return `the ${isWeak(stamp) ? 'undo or default' : 'edit'} by ${author ?? unknownDevice}`;
}

export function originOf(stamp: Stamp, authors: Authors): Pick<FieldWrite, 'author' | 'origin'> {
  if (isWeak(stamp) || isPlainPut(stamp)) return { origin: describe(stamp, authors) };
  const [author, time] = [authorOf(stamp, authors), clock.format(stamp.time)];
  if (isRestore(stamp)) return { author, origin: `restored from a backup, ${time}` };
  return { author, origin: author ? time : `${unknownDevice}, ${time}` };
}

function reasonOf(winner: Stamp, loser: Stamp): string {
  if (isWeak(loser) && !isWeak(winner)) return 'an edit wins over initial data, defaults and undos';
  return winner.time === loser.time ? 'with equal timestamps, the greater editor id wins' : 'the later timestamp wins';
}

/**
 * Whether for any two of the writes, a version has seen the one and not the other. Writes also stand side by side if a tab has set an item
 * that it had not loaded. Plain puts and automatic writes record no clock.
 */
function areConcurrent(stamps: readonly Stamp[], versions: readonly Item[]): boolean {
  if (stamps.some((stamp) => isPlainPut(stamp) || isAutomatic(stamp))) return false;
  const isWithout = (one: Stamp, other: Stamp): boolean =>
    one === other || versions.some((version) => hasSeen(version, one) && !hasSeen(version, other));
  return stamps.every((one) => stamps.every((other) => isWithout(one, other)));
}

const setRule =
  'A set: it has the additions and removals of all tabs. A write of the whole array can bring a removed element back.';
const lostUpdate = 'If each meant to change the number by some amount, only one change counts: use increment.';

export function historyOf(item: MergedItem, name: string, authors: Authors): FieldHistory {
  const [stored, values] = [item.fields.get(name) ?? [], valuesOf(item, name)];
  const writes = stored
    .map(({ stamp }, at) => ({
      stamp,
      value: values[at],
      hasLost: !isSameJson(values[at], values[0]),
      ...originOf(stamp, authors),
    }))
    // No user has written an automatic value.
    .filter(({ stamp, hasLost }, at) => at === 0 || hasLost || !isAutomatic(stamp));
  const named = (some: typeof writes): string => some.map(({ stamp }) => describe(stamp, authors)).join(' and ');
  const stamps = writes.map(({ stamp }) => stamp);
  const relation = areConcurrent(stamps, item.versions) ? 'they were concurrent' : 'neither replaced the other';
  const [agreeing, losers] = [writes.filter(({ hasLost }) => !hasLost), writes.filter(({ hasLost }) => hasLost)];
  const [[winner], [loser]] = [agreeing, losers];
  if (winner && loser) {
    const reason = reasonOf(winner.stamp, loser.stamp);
    return { writes, rule: sentenceOf(`${named([winner])} won over ${named(losers)}: ${relation}, and ${reason}`) };
  }
  const isShared = writes.length > 1;
  if (mergesElements(stored))
    return { writes: [], rule: isShared ? `${setRule} It merges ${named(writes)}.` : setRule };
  const isNumber = typeof values[0] === 'number';
  const isCounter = isNumber && item.counters.has(name);
  if (!isShared)
    return isCounter
      ? { writes: [], rule: msg('A counter: the increments of all tabs add up.') }
      : { writes, rule: '' };
  const agreement = sentenceOf(`${named(writes)} wrote the same value: ${relation}`);
  // An increment is no write of the field, so these have set it, even if it is a counter.
  return { writes, rule: isNumber ? `${agreement} ${lostUpdate}` : agreement };
}
