/** Edits of items that each tab seeds: of a set, a counter and a text, with undo and redo. Invariant: each edit is put at once. */
import type { Edit } from '../../src/collection/editing/edit.ts';
import type { SeededRandom } from '../world/random.ts';
import type { CollectionTab } from './collection-tab.ts';

/** `value`: a text that no other edit has. */
export function editSeeded(
  tab: CollectionTab,
  id: string,
  mayDelete: boolean,
  random: SeededRandom,
  value: string,
): void {
  if (tab.isEditing(id)) return;
  const inverse = random.chance(0.4) ? tab.inverseOfLast(id) : undefined;
  const edit = inverse ?? nextEdit(tab.items.get(id), mayDelete, random, value);
  tab.edit({ id, edit, fields: [], isAcknowledged: false }, false);
}

function nextEdit(
  fields: Readonly<Record<string, unknown>> | undefined,
  mayDelete: boolean,
  random: SeededRandom,
  value: string,
): Edit {
  // A seed of an item that the tab has is put as by a new device, which knows nothing of the item.
  if (fields === undefined || random.chance(0.05))
    return { kind: 'seed', fields: { title: 'seed', tags: [], likes: 0 } };
  if (mayDelete && random.chance(0.3)) return { kind: 'delete' };
  if (random.chance(0.25)) return { kind: 'patch', fields: { title: value } };
  if (random.chance(0.25)) return { kind: 'increment', field: 'likes', by: random.int(1, 9) };
  return { kind: random.chance(0.6) ? 'add' : 'remove', field: 'tags', value: random.int(1, 6) };
}
