/** Says why a write is not synced, and why a deleted item is there. */

import type { Item } from '../../../src/collection/item/item.ts';
import type { SyncState } from '../../../src/index.ts';
import { reviversOf } from '../../state/deletions.ts';
import type { Introduction } from '../../state/introductions.ts';
import type { NodeName } from '../../words/animals.ts';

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
  if (state.server === 'newer') return 'The server has a newer version of Tabring. Reload the page.';
  if (state.server === 'older') return 'The server has an older version of Tabring. Update the server.';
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

export const unknownDevice = 'an unknown device';

/**
 * Undefined unless a tab has told of a deletion that the item has survived. No clock records a deletion, so an edit that has
 * kept the item looks like one that has followed a restore.
 */
export function whyBack(key: string, item: Item, tabs: Iterable<Introduction>, authors: Authors): string | undefined {
  const nameOf = (storage: string): string => authors(storage)?.name ?? unknownDevice;
  const all = [...tabs];
  for (const deleter of all) {
    const editors = [...new Set(reviversOf(key, item, deleter, all).map(nameOf))].join(' and ');
    if (editors)
      return `${nameOf(deleter.storage)} deleted this item. It now has changes by ${editors} that the deletion had not seen. Either such a change kept the item, since an edit wins over a deletion, or the item was restored.`;
  }
  return undefined;
}
