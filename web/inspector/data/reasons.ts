/** Says why a write is not synced ([INSP-4]), and why the value of a field has won ([INSP-9]). */

import { type Item, isSet, valuesOf } from '../../../src/collection/item/item.ts';
import {
  deviceOf,
  isAutomatic,
  isSeedEditor,
  isWeak,
  plainEditorOf,
  type Stamp,
} from '../../../src/collection/item/stamp.ts';
import { isSameJson } from '../../../src/collection/json.ts';
import type { SyncState } from '../../../src/index.ts';
import type { NodeName } from '../../animals.ts';
import { sentenceOf } from '../../errors.ts';
import { reviversOf } from '../../state/deletions.ts';
import type { Introduction } from '../../state/introductions.ts';

const ofKeeper: Partial<Record<SyncState['keeper'], string>> = {
  connecting: 'This tab is still connecting to the keeper.',
  absent: 'The keeper is out of reach, or the server runs none. Check that the server runs with --keep.',
  refused: 'The keeper has refused this room. The alarm above says what to do.',
  full: 'The room is full on the server. Delete data, or raise the server’s limit.',
};

/** The first cause that applies. `cut`: the fault that was injected into this tab. */
export function whyUnsynced(state: SyncState, cut: 'offline' | 'partial' | undefined): string {
  const { reach, keeper } = state;
  if (cut === 'offline') return 'The inspector keeps this tab offline. Press “Go online”.';
  if (state.slowDisk) return 'This tab’s disk does not respond. Edits are saved when it does.';
  if (state.replaced) return 'The invitation was revoked. Open the room with the new link.';
  if (state.server === 'login') return 'The server asks for a login. Log in again.';
  if (cut && reach !== (keeper === 'none' ? 'devices' : 'keeper'))
    return 'This tab’s links are cut. Press “Go online”.';
  if (reach === 'offline') return 'This tab reaches neither the server nor another device.';
  if (keeper !== 'none') return ofKeeper[keeper] ?? 'The keeper is connected, and has not confirmed the write yet.';
  return reach === 'nobody'
    ? 'No other device is online, and the room has no keeper.'
    : 'No other device has confirmed the write yet.';
}

/** The name of the node that has a storage; undefined if this tab does not know the node. */
export type Authors = (storage: string) => NodeName | undefined;

const unknown = 'an unknown device';

export interface FieldWrite {
  readonly value: unknown;
  readonly author?: NodeName | undefined;
  /** The time or the kind of the write. It follows the author's name. */
  readonly origin: string;
}

export interface FieldHistory {
  /** The chosen one, and then the concurrent ones that it has beaten. */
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

function authorOf(stamp: Stamp, authors: Authors): NodeName | undefined {
  const storage = deviceOf(plainEditorOf(stamp));
  return storage === undefined ? undefined : authors(storage);
}

/** "the edit by Ann" */
function describe(stamp: Stamp, authors: Authors): string {
  if (isAutomatic(stamp)) return isSeedEditor(stamp.editor) ? 'initial data' : 'a default or a migration';
  if (stamp.editor.startsWith('~')) return `a plain put by ${unknown}`;
  return `the ${isWeak(stamp) ? 'undo or default' : 'edit'} by ${authorOf(stamp, authors)?.name ?? unknown}`;
}

function originOf(stamp: Stamp, authors: Authors): Omit<FieldWrite, 'value'> {
  if (isWeak(stamp) || stamp.editor.startsWith('~')) return { origin: describe(stamp, authors) };
  const [author, time] = [authorOf(stamp, authors), clock.format(stamp.time)];
  return { author, origin: author ? time : `${unknown}, ${time}` };
}

function reasonOf(winner: Stamp, loser: Stamp): string {
  if (isWeak(loser) && !isWeak(winner)) return 'an edit wins over initial data, defaults and undos';
  return winner.time === loser.time ? 'with equal timestamps, the greater editor id wins' : 'the later timestamp wins';
}

/** Undefined unless a tab has told of a deletion that the item has survived ([INSP-13]). */
export function whyBack(key: string, item: Item, tabs: Iterable<Introduction>, authors: Authors): string | undefined {
  const nameOf = (storage: string): string => authors(storage)?.name ?? unknown;
  const all = [...tabs];
  for (const deleter of all) {
    const editors = [...new Set(reviversOf(key, item, deleter, all).map(nameOf))].join(' or ');
    if (editors)
      return `${nameOf(deleter.storage)} deleted this item, and an edit by ${editors} brought it back: neither had seen the other, and an edit wins over a deletion.`;
  }
  return undefined;
}

export function historyOf(item: Item, name: string, authors: Authors): FieldHistory {
  const [stored, values] = [item.fields.get(name) ?? [], valuesOf(item, name)];
  const all = stored.map(({ stamp }, at) => ({ stamp, value: values[at], ...originOf(stamp, authors) }));
  const writes = all.filter(({ value }, at) => at === 0 || !isSameJson(value, values[0]));
  const [winner, loser] = writes;
  if (winner && loser) {
    const [won, ...lost] = writes.map(({ stamp }) => describe(stamp, authors));
    const reason = reasonOf(winner.stamp, loser.stamp);
    return { writes, rule: sentenceOf(`${won} won over ${lost.join(' and ')}: they were concurrent, and ${reason}`) };
  }
  if (isSet(stored))
    return {
      writes: [],
      rule: 'A set: it has the additions and removals of all tabs. A write of the whole array can bring a removed element back.',
    };
  if (item.counters.has(name) && typeof values[0] === 'number')
    return { writes: [], rule: 'A counter: the increments of all tabs add up.' };
  return { writes, rule: '' };
}
