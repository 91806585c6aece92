/** Says why a write is not synced ([INSP-4]), and why the value of a field has won ([INSP-9]). */
import { type Item, isSet, valuesOf } from '../../../src/collection/item/item.ts';
import { deviceOf, isSeedEditor, isWeak, type Stamp } from '../../../src/collection/item/stamp.ts';
import { isSameJson } from '../../../src/collection/json.ts';
import type { SyncState } from '../../../src/index.ts';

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

export interface FieldWrite {
  readonly value: unknown;
  /** The tab that wrote the value, and the time of the write. */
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

function originOf(stamp: Stamp, ownDevice: string | undefined): string {
  if (isSeedEditor(stamp.editor)) return 'initial data';
  if (isWeak(stamp)) return 'an undo, a default or a migration';
  if (stamp.editor.startsWith('~')) return 'a plain put';
  const device = deviceOf(stamp.editor);
  return `${device === ownDevice ? 'this tab' : `another tab (${stamp.editor.slice(0, 4)})`}, ${clock.format(stamp.time)}`;
}

function ruleOf(winner: Stamp, loser: Stamp): string {
  if (isWeak(loser)) return 'Written concurrently. An edit wins over initial data, defaults and undos.';
  if (winner.time === loser.time) return 'Written concurrently, with equal timestamps. The greater editor id wins.';
  return 'Written concurrently: neither tab had seen the other’s edit. The later timestamp wins.';
}

/** `ownDevice`: the name of this node's storage in stamps. */
export function historyOf(item: Item, name: string, ownDevice: string | undefined): FieldHistory {
  const [stored, values] = [item.fields.get(name) ?? [], valuesOf(item, name)];
  const all = stored.map(({ stamp }, at) => ({ stamp, value: values[at], origin: originOf(stamp, ownDevice) }));
  const writes = all.filter(({ value }, at) => at === 0 || !isSameJson(value, values[0]));
  const [winner, loser] = writes;
  if (winner && loser) return { writes, rule: ruleOf(winner.stamp, loser.stamp) };
  if (isSet(stored)) return { writes: [], rule: 'A set: it has the additions and removals of all tabs.' };
  if (item.counters.has(name) && typeof values[0] === 'number')
    return { writes: [], rule: 'A counter: the increments of all tabs add up.' };
  return { writes, rule: '' };
}
