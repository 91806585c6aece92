/** The functions beside the store's own methods, each with an option that it does not have. */
import { expect, test } from 'vitest';
import { Doc } from 'yjs';
import { findUnusedFiles, freeUnusedFiles, locateFile, openFiles } from '../../src/files/index.ts';
import * as tabring from '../../src/index.ts';
import { ring, within } from '../../src/store/store.fixture.ts';
import { tabring as plugin, precache, writeServiceWorker } from '../../src/vite/vite.ts';
import { TabringProvider } from '../../src/yjs/index.ts';

test('each function refuses an option that it does not have', async () => {
  const store = (await ring(1)).a as tabring.Store<unknown>;
  const files = openFiles(store);
  const file = await within(files.put(new Blob(['tea'])));
  const wrong = { ttl: 5, signal: new AbortController().signal } as never;
  const calls = [
    () => tabring.exportRoom(store, wrong),
    () => tabring.importRoom(store, '', wrong),
    () => tabring.restoreRoom(store, '', wrong),
    () => tabring.listDays(store, wrong),
    () => tabring.fetchDay(store, { id: 'a' } as never, wrong),
    () => tabring.roomSpace(store, wrong),
    () => tabring.openSync(store).whenSynced(wrong),
    () => tabring.openPresence(store, wrong),
    () => tabring.openCollection(store, 'todo/', wrong),
    () => tabring.createInvitation('list', wrong),
    () => tabring.pageInvitation('list', wrong),
    () => store.keep(wrong),
    () => files.put(new Blob([]), wrong),
    () => files.list(wrong),
    ...[files.get, files.stream, files.url, files.hold, files.delete].map((method) => () => method(file, wrong)),
    () => locateFile(store, file, wrong),
    () => findUnusedFiles(store, ['todo/'], wrong),
    () => freeUnusedFiles(store, ['todo/'], wrong),
    () => new TabringProvider(store, 'notes', new Doc(), wrong),
    () => plugin(wrong),
    () => precache(wrong),
    () => writeServiceWorker('dist', wrong),
  ];
  for (const call of calls) {
    const refusal = { name: 'TypeError', message: expect.stringContaining('ttl') };
    await expect(async () => call(), `${call}`).rejects.toMatchObject(refusal);
  }
});
