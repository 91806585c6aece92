import { describe, expect, onTestFinished, test, vi } from 'vitest';
import type { Store } from '../../../src/api/api.ts';
import { StorageFailure } from '../../../src/api/ports.ts';
import { RingNode } from '../../../src/core/node.ts';
import { openCollection, openSync } from '../../../src/index.ts';
import { type CartItems, newDisk, until, within } from '../../../src/store/store.fixture.ts';
import { keysOf, pass, Server, stateOf, synced } from '../../../src/store/sync/sync.fixture.ts';
import { MemoryDisk } from '../../../src/testing/memory-storage.ts';

const phone = { keep: true, zone: 'phone' };
const later = ['gone', 'plain', 'todo/gone', 'todo/held'];

/** A kept room with some synced keys. `backUp` copies the keeper's disk as it is at that moment. */
async function keptRoom() {
  const server = new Server();
  const { storeId } = server.disk.attach(() => undefined);
  const applied = vi.spyOn(server.disk, 'apply');
  const disk = newDisk();
  const tab = await server.tab(phone, disk);
  const todos = await within(openCollection(tab, 'todo/'));
  await within(Promise.all([tab.put('old', ['tea']), tab.put('gone', ['tea']), todos.set('gone', {})]));
  await synced(tab);
  await pass(3000);
  const backUp = (): MemoryDisk => {
    const backup = new MemoryDisk(() => storeId);
    for (const [write] of applied.mock.calls) backup.apply(write);
    return backup;
  };
  const writeMore = async (): Promise<void> => {
    await within(
      Promise.all([tab.put('plain', ['rum']), tab.delete('gone'), todos.set('held', {}), todos.delete('gone')]),
    );
    await synced(tab);
  };
  return { server, disk, tab, backUp, writeMore };
}

async function restart(server: Server, disk = server.disk): Promise<void> {
  await server.stop();
  Object.assign(server, { disk, isUp: true });
  await within(server.start());
}

/** The keeper still opens the room, but no tab can refill it. */
function refuseKeys(disk: MemoryDisk) {
  const { apply } = disk;
  return vi.spyOn(disk, 'apply').mockImplementation((write) => {
    if (write.kind === 'key') throw new StorageFailure('full', 'the room is full');
    apply(write);
  });
}

const contentsOf = ({ keys }: MemoryDisk) => later.map((key) => keys.get(key)?.entry.live.map(({ dot }) => dot));
const connected = (tab: Store<CartItems>) => until(() => stateOf(tab).keeper === 'connected');

describe.each(['stopped', 'running'])('after the restore of a backup of a %s keeper', (kind) => {
  test.each(['open', 'reloaded'])('[SYNC-12] lost puts and deletes are unsynced in a tab that is %s', async (how) => {
    const { server, disk, tab, backUp, writeMore } = await keptRoom();
    if (kind === 'stopped') await server.stop();
    const backup = backUp();
    if (kind === 'stopped') await restart(server);
    await writeMore();
    const contents = contentsOf(server.disk);
    if (how === 'reloaded') {
      await within(tab.close());
      // The restored keeper has more runs than the lost one by the time the device returns.
      for (let run = 0; run < 3; run++) await restart(server, backup);
    }
    const full = refuseKeys(backup);
    await restart(server, backup);
    const returned = how === 'open' ? tab : await server.tab(phone, disk);
    await connected(returned);
    expect(stateOf(returned).saved).toBe('device');
    await pass(2000);
    expect(keysOf(returned)).toEqual(later);

    await server.stop();
    await within(returned.close());
    const offline = await server.tab(phone, disk);
    expect(keysOf(offline)).toEqual(later);
    full.mockRestore();
    await restart(server);
    await synced(offline);
    expect(contentsOf(backup)).toEqual(contents);
  });
});

test.each(['restored', 'emptied'])(
  '[SYNC-6] [SYNC-12] a tab says "server" beside the %s keeper only when that has all',
  async (how) => {
    const { server, tab, backUp, writeMore } = await keptRoom();
    const next = how === 'restored' ? backUp() : newDisk();
    await writeMore();
    const contents = contentsOf(server.disk);
    await server.stop();
    const found: unknown[] = [];
    openSync(tab).subscribe(
      ({ saved, reach }) => saved === 'server' && reach === 'keeper' && found.push(contentsOf(next)),
    );
    await restart(server, next);
    await until(() => found.length > 0);
    expect(found[0]).toEqual(contents);
  },
);

test('[SYNC-12] a tab that has its synced keys only from another tab notices the restore', async () => {
  const { server, tab, backUp, writeMore } = await keptRoom();
  const backup = backUp();
  await writeMore();
  await server.stop();
  const second = await server.tab({ ...phone, join: 'now' });
  await pass(5000);
  expect(keysOf(second)).toEqual([]);
  await within(tab.close());
  refuseKeys(backup);
  await restart(server, backup);
  await pass(3000);
  expect(keysOf(second)).toEqual(later);
});

test.each([
  { end: 'a stop', messages: [] },
  { end: 'a crash', messages: ['unsynced'] },
])('[SYNC-12] after $end of the keeper, a device sends no value again', async ({ end, messages }) => {
  const { server, disk, tab, backUp, writeMore } = await keptRoom();
  await writeMore();
  await within(tab.close());
  await restart(server, end === 'a crash' ? backUp() : server.disk);
  await restart(server);
  const step = vi.spyOn(RingNode.prototype, 'step');
  onTestFinished(() => step.mockRestore());
  const returned = await server.tab(phone, disk);
  await pass(5000);
  const sent = step.mock.calls.flatMap(([, input]) => (input.type === 'message' ? [input.message.type] : []));
  expect(sent.filter((type) => /^(store|offer|page|unsynced)/.test(type))).toEqual(messages);
  expect(stateOf(returned)).toMatchObject({ saved: 'server', reach: 'keeper' });
});

test('[SYNC-12] a device that has only read counts just the keys of which it may have the last copy', async () => {
  const { server, tab, backUp, writeMore } = await keptRoom();
  const reader = await server.tab({ keep: true, zone: 'laptop', join: 'now' });
  await pass(3000);
  const backup = backUp();
  await writeMore();
  await pass(3000);
  const contents = contentsOf(server.disk);
  await within(tab.close());
  const full = refuseKeys(backup);
  await restart(server, backup);
  await pass(3000);
  expect([keysOf(reader), stateOf(reader).saved]).toEqual([later, 'device']);
  full.mockRestore();
  await synced(reader);
  expect(contentsOf(backup)).toEqual(contents);
});
