/** A kept room whose only visit has ended as soon as its write was saved, before the keeper had compared its partitions. */
import { expect, test } from 'vitest';
import type { Store } from '../../../src/api/api.ts';
import type { TransportPort } from '../../../src/api/ports.ts';
import { exportRoom, importRoom, openCollection } from '../../../src/index.ts';
import { type CartItems, within } from '../../../src/store/store.fixture.ts';
import { pass, Server, stateOf } from '../../../src/store/sync/sync.fixture.ts';

/** Without a delay, a comparison would end at the same moment as the write. */
function slowed(transport: TransportPort): TransportPort {
  const { send } = transport;
  transport.send = (...message) => void setTimeout(() => send(...message), 50);
  return transport;
}

async function afterFirstVisit(): Promise<{ server: Server; founder: string }> {
  const server = new Server();
  const { transport } = server.hub;
  server.hub.transport = () => slowed(transport());
  const tab = await server.tab({ keep: 'auto' });
  const cards = await within(openCollection(tab, 'card/'));
  void cards.set('milk', { title: 'milk' });
  for (let ms = 0; ms < 10_000 && stateOf(tab).saved !== 'server'; ms += 10) await pass(10);
  expect(stateOf(tab).saved).toBe('server');
  await within(tab.close());
  return { server, founder: tab.view().self.id };
}

async function all<T>(source: AsyncIterable<T>): Promise<T[]> {
  const items: T[] = [];
  for await (const item of source) items.push(item);
  return items;
}

async function exportOf(store: Store<CartItems>) {
  const lines = exportRoom(store);
  await within(all(lines));
  const { keys, failed, coverage, unreached } = lines;
  return { keys, failed, coverage, unreached };
}

test.each([
  ['visit', false],
  ['visit', true],
  ['now', false],
  ['now', true],
] as const)('[KEEP-12] an export covers the ring (join: %s, the keeper has slept: %s)', async (join, hasSlept) => {
  const { server, founder } = await afterFirstVisit();
  if (hasSlept) {
    await server.stop();
    server.isUp = true;
    await within(server.start());
  }
  expect(await exportOf(await server.tab({ join }))).toEqual({ keys: 1, failed: 0, coverage: 1, unreached: [founder] });
});

test('[KEEP-12] an import reaches the keeper, and an export right after it covers the ring', async () => {
  const { server } = await afterFirstVisit();
  const script = await server.tab({ join: 'visit' });
  const outcomes = await within(all(importRoom(script, '{"key": "other", "value": ["tea"]}')));
  expect(outcomes).toMatchObject([{ status: 'fulfilled', value: { kept: true } }]);
  expect(await exportOf(script)).toMatchObject({ keys: 2, failed: 0, coverage: 1 });
});
