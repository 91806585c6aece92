/** Documents that 1.4.0 has restored show what they showed there, also if no tab has resolved their conflicts. */
import { beforeAll, describe, expect, test, vi } from 'vitest';
import { Doc } from 'yjs';
import { exportRoom, importRoom, restoreRoom, type Store } from '../../../src/index.ts';
import { type CartItems, open, within } from '../../../src/store/store.fixture.ts';
import { MemoryHub } from '../../../src/testing/index.ts';
import { TabringProvider } from '../../../src/yjs/index.ts';
import { loadMigration } from '../../../src/yjs/migration/on-demand.ts';
import { documentName, recordedDocuments, shownBy } from '../../releases/restored-documents.ts';

// The fake clock does not wait for an import.
beforeAll(loadMigration);

type Device = Store<CartItems>;

async function take(store: Device, exports: readonly string[]): Promise<void> {
  for await (const line of importRoom(store, exports.join(''))) if (line.status === 'rejected') throw line.reason;
}

async function exportOf(store: Device): Promise<string> {
  let text = '';
  for await (const line of exportRoom(store)) text += line;
  return text;
}

async function deviceWith(exports: readonly string[]): Promise<Device> {
  const store = await open(new MemoryHub());
  await within(take(store, exports));
  return store;
}

async function editorOf(store: Device): Promise<TabringProvider> {
  const provider = new TabringProvider(store, documentName, new Doc());
  provider.on('error', (error) => expect.soft(error).toBeUndefined());
  await within(provider.whenSynced);
  return provider;
}

describe.each(recordedDocuments())('$story', ({ exports, shown }) => {
  test('shows the same after two devices have opened and edited it offline', async () => {
    const edited: string[] = [];
    for (const name of ['laptop', 'phone']) {
      const store = await deviceWith(exports);
      const { doc, destroy } = await editorOf(store);
      expect(shownBy(doc)).toEqual(shown);
      doc.getMap('cards').set(name, true);
      await within(destroy());
      edited.push(await within(exportOf(store)));
    }
    const { doc } = await editorOf(await deviceWith(edited));
    expect(shownBy(doc)).toEqual({ ...shown, cards: { ...shown.cards, laptop: true, phone: true } });
  });

  test('shows the same if the other devices return while it is open', async () => {
    const store = await deviceWith(exports.slice(0, 1));
    const { doc } = await editorOf(store);
    await within(take(store, exports.slice(1)));
    await vi.waitFor(() => expect(shownBy(doc)).toEqual(shown));
    expect(shownBy((await editorOf(store)).doc)).toEqual(shown);
  });

  test('shows the same when its backup fills a new room', async () => {
    const backup = await within(exportOf(await deviceWith(exports)));
    const store = await deviceWith([]);
    expect((await within(restoreRoom(store, backup))).problems).toEqual([]);
    expect(shownBy((await editorOf(store)).doc)).toEqual(shown);
  });
});
