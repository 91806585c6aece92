/** Heirs with databases of their own. No link opens here, so all data moves within the profile. */
import { afterEach, expect, test, vi } from 'vitest';
import { StorageFailure } from '../../../src/api/ports.ts';
import { silentFor } from '../../../src/browser/identity/orphans.ts';
import { IdbStorage } from '../../../src/browser/indexeddb/storage.ts';
import { signaling } from '../../../src/browser/page.fixture.ts';
import { namespaceOf } from '../../../src/network/namespace.ts';
import { LinkTransport } from '../../../src/network/transport.ts';
import { Deadlines } from '../../../src/runtime/deadlines.ts';
import { openStore } from '../../../src/store/open-store.ts';
import { openSync } from '../../../src/store/sync/open-sync.ts';

vi.setConfig({ testTimeout: 60_000 });
afterEach(() => void vi.restoreAllMocks());

const patient = { timeout: 30_000 };

const nodesOf = async (room: string): Promise<number> =>
  (await indexedDB.databases()).filter(({ name }) => name?.includes(`/${room}/`)).length;

test('[ID-2] an heir without any link takes over all keys and deletions, and removes the closed node', async () => {
  const options = { room: 'offline', signaling };
  const closed = await openStore(options);
  const heir = await openStore(options);
  // More keys than one page takes, among them an empty value and a long one.
  const entries = Array.from({ length: 260 }, (_, at) => [`k${at}`, new Uint8Array(at === 1 ? 70_000 : at)] as const);
  await Promise.all(entries.map(([key, value]) => closed.put(key, value)));
  await closed.put('deleted', Uint8Array.of(1));
  await closed.delete('deleted');
  await closed.close();
  await expect.poll(() => nodesOf('offline'), patient).toBe(1);
  await heir.close();

  const again = await openStore(options);
  const found = await Promise.all(entries.map(([key]) => again.get(key)));
  expect(found.map(({ values }) => values[0]?.length)).toEqual(entries.map(([, { length }]) => length));
  expect((await again.get('deleted')).found).toBe('deleted');
  expect(again.view().members.find(({ id }) => id === closed.view().self.id)?.status).toBe('left');
  await again.close();
});

test('[SYNC-5] a write in the database of a closed tab is unsynced, before and after an heir merges it', async () => {
  const options = { room: 'both', signaling };
  const [first, second] = [await openStore(options), await openStore(options)];
  await first.put('first', Uint8Array.of(1));
  await second.put('second', Uint8Array.of(2));
  await Promise.all([first.close(), second.close()]);

  const heir = await openStore(options);
  const sync = openSync(heir);
  const storedWhenCounted = new Promise((resolve) =>
    sync.subscribe(({ unsynced }) => unsynced === 2 && resolve(heir.view().keys)),
  );
  expect(await storedWhenCounted).toBe(1);
  await expect.poll(() => heir.view().keys, patient).toBe(2);
  await expect.poll(() => nodesOf('both'), patient).toBe(1);
  await heir.close();
  const again = await openStore(options);
  expect([...openSync(again).keys()]).toEqual(['first', 'second']);
  await again.close();
});

test('[SYNC-5] [ID-11] a new tab has the ring and the writes of a frozen tab at once, and counts them', async () => {
  const options = { room: 'frozen', signaling };
  const frozen = await openStore(options);
  await frozen.put('k', new Uint8Array(100_000));
  const tab = await openStore(options);
  expect(openSync(tab).snapshot()).toMatchObject({ saved: 'device', unsynced: 1 });
  expect(tab.view().members.map(({ id }) => id)).toContain(frozen.view().self.id);
  expect((await tab.get('k')).values).toMatchObject([{ length: 100_000 }]);
  expect(await nodesOf('frozen')).toBe(2);
  await Promise.all([tab.close(), frozen.close()]);
});

test('[ID-2] the database of a closed tab stays if the disk of its heir refuses the keys', async () => {
  const options = { room: 'full', signaling };
  const closed = await openStore(options);
  const heir = await openStore(options);
  await closed.put('k', Uint8Array.of(1));
  const warn = vi.spyOn(console, 'warn').mockReturnValue();
  const { write } = IdbStorage.prototype;
  vi.spyOn(IdbStorage.prototype, 'write').mockImplementation(async function (this: IdbStorage, batch) {
    if (batch.writes.some(({ kind }) => kind === 'key'))
      throw StorageFailure.of(new DOMException('', 'QuotaExceededError'));
    return write.call(this, batch);
  });
  await closed.close();
  await expect.poll(() => `${warn.mock.calls}`, patient).toContain('could not be handed over yet');
  expect(await nodesOf('full')).toBe(2);
  await heir.close();
});

test('[ID-8] the database of a closed tab tells since when it has had no contact', async () => {
  const options = { room: 'yesterday', signaling };
  const closed = await openStore(options);
  await closed.put('k', Uint8Array.of(1));
  await closed.close();
  const day = 86_400_000;
  const tomorrow = Date.now() + day;
  vi.spyOn(Date, 'now').mockReturnValue(tomorrow);
  expect((await silentFor(namespaceOf(options), closed.view().self.id)) / day).toBeCloseTo(1);
});

test('[ID-8] keep() takes over the writes of a closed tab', async () => {
  // Without its timer, an heir acts only on request.
  const { set } = Deadlines.prototype;
  vi.spyOn(Deadlines.prototype, 'set').mockImplementation(function (this: Deadlines, name, at, run) {
    if (name !== 'heirs') set.call(this, name, at, run);
  });
  const options = { room: 'kept', signaling };
  const closed = await openStore(options);
  const heir = await openStore(options);
  await closed.put('k', Uint8Array.of(1));
  await closed.close();
  vi.spyOn(LinkTransport.prototype, 'keeper').mockReturnValue({ state: 'kept', ask: async () => ({}) });
  const kept = heir.keep().catch((error: unknown) => error);
  await expect.poll(() => nodesOf('kept'), patient).toBe(1);
  expect((await heir.get('k')).found).toBe('value');
  await heir.close();
  expect(await kept).toMatchObject({ name: 'ClosedError' });
});
