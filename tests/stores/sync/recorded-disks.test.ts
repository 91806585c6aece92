/** The sync state of disks that earlier builds have written. */
import { expect, test, vi } from 'vitest';
import { keeperZone } from '../../../src/core/dynamo/ring/kept.ts';
import { open, until, within } from '../../../src/store/store.fixture.ts';
import { openSync } from '../../../src/store/sync/open-sync.ts';
import { MemoryHub } from '../../../src/testing/memory-transport.ts';
import { recordedDisks } from '../../releases/disks.ts';

test('[SYNC-2] [SYNC-5] offline writes of 1.0.0 stay unsynced after a reload, though a second tab has named them', async () => {
  const { at, disks } = recordedDisks('tabring-1.0.0');
  vi.setSystemTime(at);
  const hub = new MemoryHub();
  const tabs = [await open(hub, disks.one, { zone: 'phone' }), await open(hub, disks.other, { zone: 'phone' })];
  await vi.advanceTimersByTimeAsync(20_000);
  await within(Promise.all(tabs.map((tab) => tab.close())));
  const sync = openSync(await open(hub, disks.one, { zone: 'phone' }));
  expect([...sync.keys()].sort()).toEqual(['cart/0', 'cart/1']);
  await open(hub, undefined, { zone: 'laptop' });
  await within(sync.whenSynced());
});

test('[SYNC-12] the synced keys of protocol 9 stay synced, until the keeper is asked about them once', async () => {
  const { at, disks } = recordedDisks('tabring-336c95d3');
  vi.setSystemTime(at);
  const hub = new MemoryHub();
  const sync = openSync(await open(hub, disks.phone, { zone: 'phone' }));
  const said: string[] = [];
  sync.subscribe(({ saved }) => said.at(-1) === saved || said.push(saved));
  await vi.advanceTimersByTimeAsync(3000);
  expect(said).toEqual(['server']);
  await open(hub, disks.keeper, { zone: keeperZone, join: 'now' });
  await until(() => said.length > 2);
  expect(said).toEqual(['server', 'device', 'server']);
});
