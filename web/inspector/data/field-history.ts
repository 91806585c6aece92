/** Says who has written a field, and why its value has won. Invariant: only the clocks of stored versions make writes concurrent. */

import { msg } from '@lit/localize';
import { fieldIn, withChanges, writesOf } from '../../../src/collection/item/field.ts';
import { type Entry, type Item, isUsers } from '../../../src/collection/item/item.ts';
import { readItem } from '../../../src/collection/item/item-format.ts';
import { hasSeen } from '../../../src/collection/item/seen.ts';
import { deviceOf, isForeign, restoringDeviceOf, type Stamp } from '../../../src/collection/item/stamp.ts';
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

const isRestore = (stamp: Stamp): boolean => restoringDeviceOf(stamp) !== undefined;

function authorOf(stamp: Stamp, authors: Authors): NodeName | undefined {
  const storage = restoringDeviceOf(stamp) ?? deviceOf(stamp.editor);
  return storage === undefined ? undefined : authors(storage);
}

/** "the edit by Ann" */
function describe(entry: Entry, authors: Authors): string {
  const { kind, stamp } = entry;
  if (!isUsers(entry)) return kind === 'default' ? msg('initial data') : msg('a default or a migration');
  if (isForeign(stamp)) return `a plain put by ${unknownDevice}`;
  const author = authorOf(stamp, authors)?.name;
  if (isRestore(stamp)) return author === undefined ? 'a restore' : `the restore by ${author}`;
  const noun = kind === 'creation' ? kind : kind !== 'yielding' ? 'edit' : entry.value === undefined ? 'unset' : 'undo';
  return `the ${noun} by ${author ?? unknownDevice}`;
}

export function originOf(entry: Entry, authors: Authors): Pick<FieldWrite, 'author' | 'origin'> {
  const { stamp } = entry;
  if (!isUsers(entry) || isForeign(stamp)) return { origin: describe(entry, authors) };
  const [author, time] = [authorOf(stamp, authors), clock.format(stamp.time)];
  if (isRestore(stamp)) return { author, origin: `restored from a backup, ${time}` };
  return { author, origin: author ? time : `${unknownDevice}, ${time}` };
}

function reasonOf(winner: Entry, loser: Entry): string {
  if (loser.kind === 'lost') return 'a value stays as a conflict until an application has read it';
  if (loser.kind !== winner.kind)
    return 'an edit wins over an unset or undo, which wins over a creation, which wins over initial data';
  if (!isUsers(winner) || winner.kind === 'creation') return 'the earlier creation wins';
  return winner.stamp.time === loser.stamp.time
    ? 'with equal timestamps, the greater editor id wins'
    : 'the later timestamp wins';
}

/**
 * Whether for any two of the writes, a version has seen the one and not the other. Writes also stand side by side if a tab has set an item
 * that it had not loaded. Plain puts record no clock.
 */
function areConcurrent(stamps: readonly Stamp[], versions: readonly Item[]): boolean {
  if (stamps.some((stamp) => isForeign(stamp))) return false;
  const isWithout = (one: Stamp, other: Stamp): boolean =>
    one === other || versions.some((version) => hasSeen(version, one) && !hasSeen(version, other));
  return stamps.every((one) => stamps.every((other) => isWithout(one, other)));
}

const elementsRule = 'The array has the additions and removals of all tabs.';
const lostUpdate = 'If each tab meant to add to the number, only one change counts: use increment instead.';

export function historyOf(item: MergedItem, name: string, authors: Authors): FieldHistory {
  const field = fieldIn(item, name);
  const shown = withChanges(field, writesOf(field)[0]);
  const lost = field.entries.flatMap((entry) => (entry.kind === 'lost' ? { ...entry, stamp: entry.origin } : []));
  const writes = [...writesOf(field), ...lost]
    .map((entry, at) => {
      const value = entry.kind === 'lost' ? entry.value : withChanges(field, entry);
      return { entry, value, hasLost: at > 0 && !isSameJson(value, shown), ...originOf(entry, authors) };
    })
    // No user has written a default.
    .filter(({ entry, value, hasLost }, at) => value !== undefined && (at === 0 || hasLost || isUsers(entry)));
  const named = (some: typeof writes): string => some.map(({ entry }) => describe(entry, authors)).join(' and ');
  const stamps = writes.map(({ entry }) => entry.stamp);
  const relation = areConcurrent(stamps, item.versions) ? 'they were concurrent' : 'neither replaced the other';
  const [agreeing, losers] = [writes.filter(({ hasLost }) => !hasLost), writes.filter(({ hasLost }) => hasLost)];
  const [[winner], [loser]] = [agreeing, losers];
  if (winner && loser) {
    const reason = reasonOf(winner.entry, loser.entry);
    return { writes, rule: sentenceOf(`${named([winner])} won over ${named(losers)}: ${relation}, and ${reason}`) };
  }
  const isShared = writes.length > 1;
  const changes = field.entries.filter((entry) => 'checksum' in entry);
  const editors = [...new Map(changes.map((entry) => [entry.stamp.editor, describe(entry, authors)])).values()];
  if (editors.length > 0)
    return {
      writes: [],
      rule: editors.length > 1 ? `${elementsRule} It merges ${editors.join(' and ')}.` : elementsRule,
    };
  const isNumber = typeof shown === 'number';
  const isCounter = isNumber && item.counters.has(name);
  if (!isShared)
    return isCounter
      ? { writes: [], rule: msg('A counter: the increments of all tabs add up.') }
      : { writes, rule: '' };
  const agreement = sentenceOf(`${named(writes)} wrote the same value: ${relation}`);
  // An increment is no write of the field, so these have set it, even if it is a counter.
  return { writes, rule: isNumber ? `${agreement} ${lostUpdate}` : agreement };
}
