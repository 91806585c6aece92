import { expect, test } from 'vitest';
import { watchForCopy } from '../../../src/browser/identity/copied-profile.ts';
import { browserApis } from '../../../src/browser/identity/identity.ts';
import { signaling } from '../../../src/browser/page.fixture.ts';
import { openStore } from '../../../src/store/open-store.ts';
import { openSync } from '../../../src/store/sync/open-sync.ts';

test('[ID-21] each room of a copied profile opens once as a new node, with the keys of all its tabs', async () => {
  const options = { room: 'garden', signaling };
  const tabs = [await openStore(options), await openStore(options)];
  for (const [at, tab] of tabs.entries()) await tab.put(`key ${at}`, Uint8Array.of(at));
  const before = tabs.map((tab) => tab.view().self);
  await Promise.all(tabs.map((tab) => tab.close()));

  await using refused = await openStore({ room: 'kitchen', signaling });
  const database = (await browserApis.databaseNames()).find((name) => name.includes('/kitchen/')) ?? '';
  const { copied, taken } = watchForCopy(database, false, refused.closed);
  taken();
  await expect.poll(() => copied.aborted, { timeout: 20_000 }).toBe(true);

  const store = await openStore(options);
  const { id, zone } = store.view().self;
  expect(before.filter((old) => old.id === id || old.zone === zone)).toEqual([]);
  for (const at of tabs.keys()) expect((await store.get(`key ${at}`)).values).toEqual([Uint8Array.of(at)]);
  await expect.poll(() => openSync(store).snapshot().unsynced, { timeout: 20_000 }).toBe(2);
  await store.close();
  await using again = await openStore(options);
  expect(again.view().self).toMatchObject({ id, zone });
}, 60_000);
