/**
 * Restores the items of collections, and plain keys. Items merge by field, so the backup's bytes would lose against later edits. A
 * changed item is therefore restored by a new edit, and only a missing item or a plain key gets the old bytes.
 *
 * The invariant: an item either gets all fields of the backup and no others, or stays unchanged.
 */
import type { Store } from '../../api/api.ts';
import { isCommandKey } from '../../api/command-keys.ts';
import { roomKeys } from '../../api/room-keys.ts';
import { ItemWriter } from '../../collection/editing/item-writer.ts';
import { hasMetadata, isSeedText, readFields } from '../../collection/item/item-format.ts';
import { minVersionId, minVersionIn, tombstone } from '../../collection/item/markers.ts';
import { restorerName } from '../../collection/item/stamp.ts';
import { changedFields, fieldOf } from '../../collection/json.ts';
import { deviceNameOf } from '../../collection/surroundings.ts';
import { utf8Of } from '../../core/basics/utf8.ts';
import { randomId } from '../../runtime/random-id.ts';
import { checkValue } from '../../store/validation.ts';
import { isAmong } from '../room-file/changes.ts';
import type { KeyLine } from '../room-file/record.ts';
import type { RestoreCounts } from './api.ts';
import { titleOf } from './labels.ts';
import { type Run, read, restoreThing } from './run.ts';

type Values = Uint8Array[];

export const textsOf = (values: Values): string[] => values.map((value) => new TextDecoder().decode(value));

export const isDeleted = (texts: readonly string[]): boolean =>
  texts.includes(tombstone) && readFields(texts) === undefined;

/** Whether the key is a collection's `minVersion`. That is never restored: it would lock out the pages of an application that was rolled back. */
export const isMinVersion = (key: string, values: Values = []): boolean =>
  key.endsWith(minVersionId) && textsOf(values).every((text) => minVersionIn(text) > 0);

/** Returns how the backup compares with the room, and the `values` to write. `present` is undefined if the key cannot be read. */
export function compareItem(
  store: Pick<Store<unknown>, 'closed'>,
  key: string,
  saved: Values,
  present: Values | undefined,
): { state: keyof RestoreCounts; values: Values } {
  if (present === undefined) return { state: 'changed', values: saved };
  if (isAmong(saved, present) && isAmong(present, saved)) return { state: 'present', values: present };
  const [savedTexts, texts] = [textsOf(saved), textsOf(present)];
  // With its old metadata, the item merges with the edits of absent devices as if it had never been deleted.
  if (isDeleted(texts) || texts.every(isSeedText)) return { state: 'missing', values: saved };
  const [fields, before] = [readFields(savedTexts), readFields(texts)];
  const isOfCollection = [...savedTexts, ...texts].some(hasMetadata);
  if (!fields || !before || !isOfCollection) return { state: 'changed', values: saved };
  const changes = changedFields(fields, before).map((name) => [name, fieldOf(fields, name)]);
  if (changes.length === 0) return { state: 'present', values: present };
  // The old metadata would lose in each merge with a sibling that has seen the change.
  const editor = restorerName(deviceNameOf(store), randomId());
  const { text, errors } = new ItemWriter(key, editor).write(
    texts,
    [{ kind: 'patch', fields: Object.fromEntries(changes), before }],
    Date.now(),
  );
  if (text === undefined) throw errors.get(0);
  return { state: 'changed', values: [utf8Of(text)] };
}

export async function restoreItem(run: Run, { key, values: saved }: KeyLine): Promise<void> {
  // A restored command would split the room again.
  if (isMinVersion(key, saved) || isCommandKey(key)) return;
  const { store, signal, dryRun, report } = run;
  // If a room has lost its name, as after a move to another server, its own backup restores the name whichever entries the user has chosen.
  const isOwnName = key.startsWith(roomKeys) && report.room.isOther === false;
  await restoreThing(isOwnName ? { ...run, chosen: undefined } : run, { kind: 'item', key, name: key }, async () => {
    saved.forEach(checkValue);
    const { values: present, context } = await read(run, key);
    const put = (values: Values) => Promise.all(values.map((each) => store.bytes.put(key, each, { context, signal })));
    const texts = textsOf(saved);
    if (key.startsWith(roomKeys) || isDeleted(texts)) {
      // The room's name and the tombstone of a seeded item are not reported as items, and are written only if the key has no value.
      if (present?.length === 0 && !dryRun) await put(saved);
      return undefined;
    }
    const { state, values } = compareItem(store, key, saved, present);
    const fields = readFields(texts) ?? {};
    const name = titleOf(fields) ?? key;
    return { state, shown: { name }, fields, content: [key, ...texts].join(' '), write: () => put(values) };
  });
}
