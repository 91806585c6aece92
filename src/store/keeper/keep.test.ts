import { expect, test, vi } from 'vitest';
import type { KeeperState, TransportPort } from '../../api/ports.ts';
import { keeperZone } from '../../core/dynamo/ring/kept.ts';
import { MemoryHub } from '../../testing/memory-transport.ts';
import { open, optionsOn, within } from '../store.fixture.ts';

/** A tab whose server accepts the room, if it is there at all. The test opens the keeper's node itself. */
async function tabOf(hub: MemoryHub, state: KeeperState) {
  const { ports } = optionsOn(hub);
  const rotate = vi.fn(async () => undefined);
  const ask = async () => (state === 'unknown' ? undefined : {});
  const transport: TransportPort = Object.assign(hub.transport(), { rotate, keeper: () => ({ state, ask }) });
  return { rotate, tab: await open(hub, undefined, { ports: { ...ports, transport } }) };
}

const openKeeper = (hub: MemoryHub) => open(hub, undefined, { zone: keeperZone, join: 'now' });

/** Lets time pass until the call has ended. */
async function errorOf(call: Promise<unknown>): Promise<unknown> {
  const ended = call.catch((error: unknown) => error);
  await vi.advanceTimersByTimeAsync(40_000);
  return ended;
}

test('[KEEP-4] keep() waits until the keeper has the writes of the time in which it was cut off', async () => {
  const hub = new MemoryHub();
  const { tab } = await tabOf(hub, 'kept');
  const keeper = await openKeeper(hub);
  await within(tab.put('old', ['tea']));
  await within(tab.keep());
  tab.faults.cut([keeper.view().self.id]);
  await within(tab.delete('old'));
  expect((await within(tab.put('new', ['rum']))).kept).toBeUndefined();
  const held = tab.keep().then(async () => {
    const keys: string[] = [];
    for await (const { key } of keeper.held()) keys.push(key);
    return keys;
  });
  await vi.advanceTimersByTimeAsync(1000);
  tab.faults.heal();
  expect(await within(held)).toEqual(['new']);
});

test.each([
  ['unknown', 'does not answer'],
  ['kept', 'cannot connect to it'],
] as const)('[KEEP-4] keep() gives up if the keeper is %s and out of reach', async (state, text) => {
  const { tab } = await tabOf(new MemoryHub(), state);
  expect(await errorOf(tab.keep())).toMatchObject({ reason: 'unreachable', message: expect.stringContaining(text) });
});

test('[KEEP-4] keep() ends with its signal, and with the store', async () => {
  const { tab } = await tabOf(new MemoryHub(), 'kept');
  const stop = new AbortController();
  const calls = Promise.allSettled([tab.keep({ signal: stop.signal }), tab.keep()]);
  await vi.advanceTimersByTimeAsync(100);
  stop.abort('stop');
  await within(tab.close());
  expect(await calls).toMatchObject([{ reason: 'stop' }, { reason: { name: 'ClosedError' } }]);
});

test('[KEEP-9] rotate() changes nothing while the keeper is out of reach, and goes on when it comes', async () => {
  const hub = new MemoryHub();
  const { tab, rotate } = await tabOf(hub, 'kept');
  expect(await errorOf(tab.rotate())).toMatchObject({ name: 'KeepError', reason: 'unreachable' });
  expect(rotate).not.toHaveBeenCalled();
  const rotated = tab.rotate();
  await openKeeper(hub);
  const secret = await within(rotated);
  expect(rotate.mock.calls).toEqual([[secret]]);
});
