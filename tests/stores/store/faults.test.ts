import { expect, test, vi } from 'vitest';
import { openStore } from '../../../src/store/open-store.ts';
import { breakNext, idOf, newDisk, open, ring, until, within } from '../../../src/store/store.fixture.ts';
import { MemoryStorage } from '../../../src/testing/memory-storage.ts';
import { MemoryHub } from '../../../src/testing/memory-transport.ts';

test('[faults] a paused node hears and answers nothing, and requests to it wait', async () => {
  const { a, b, c } = await ring(3);
  await within(a.put('cart', ['tea'], { w: 3 }));
  c.faults.pause(10_000);
  expect(c.view().alarms).toMatchObject([{ code: 'paused' }]);
  await expect(within(a.ask(idOf(c)))).rejects.toMatchObject({ name: 'TimeoutError' });
  const waiting = c.update('cart', (carts) => [...carts.flat(), 'plum']);
  let isDone = false;
  void waiting.then(() => {
    isDone = true;
  });
  await until(() => a.view().members.some(({ id, status }) => id === idOf(c) && status === 'unreachable'), 9000);
  const { context } = await within(a.get('cart'));
  await within(b.put('cart', ['milk'], { context }));
  expect({ isDone, keys: c.view().keys }).toEqual({ isDone: false, keys: 1 });
  await within(waiting);
  expect(c.view().alarms).toEqual([]);
  await until(() => a.view().members.every(({ status }) => status === 'up'));
  expect((await within(a.get('cart'))).values).toEqual([['milk', 'plum']]);
});

test('[faults] a crashed node says no goodbye, and has its disk’s data when it is opened again', async () => {
  const { hub, disks, a, c } = await ring(3);
  await within(a.put('cart', ['tea'], { w: 3 }));
  const { id, actor } = c.view().self;
  const pending = c.get('cart');
  const refused = expect(pending).rejects.toMatchObject({ name: 'ClosedError' });
  await within(c.faults.crash());
  await refused;
  expect(a.view().members.find((member) => member.id === id)?.status).not.toBe('left');
  const again = await open(hub, disks[2]);
  expect(again.view().self.id).toBe(id);
  expect(again.view().self.actor).not.toBe(actor);
  expect(again.view().keys).toBe(1);
  expect((await within(again.get('cart'))).values).toEqual([['tea']]);
});

test.each(['both', 'send', 'receive'] as const)(
  '[faults] [NET-5] a node that was opened again during a cut (%s) is heard after the heal',
  async (direction) => {
    const { hub, disks, a, b } = await ring(3);
    const [id, alarms] = [idOf(b), vi.fn()];
    a.faults.cut([id], { direction });
    await within(b.close());
    const again = await open(hub, disks[1]);
    for (const store of [a, again]) store.addEventListener('alarm', ({ detail }) => alarms(detail.code));
    await vi.advanceTimersByTimeAsync(20_000);
    a.faults.heal();
    const status = (of: typeof a, node: string) => of.view().members.find((member) => member.id === node)?.status;
    await until(() => status(a, id) === 'up' && status(again, idOf(a)) === 'up', 10_000);
    expect(alarms).not.toHaveBeenCalledWith('other-version');
  },
);

test('after a node has stopped itself, every call says why', async () => {
  const store = await open(new MemoryHub());
  breakNext();
  const calls: readonly (() => Promise<unknown>)[] = [
    () => store.put('k', []),
    () => store.get('k'),
    () =>
      store
        .putMany([['k', []]])
        [Symbol.asyncIterator]()
        .next(),
    () => store.getMany(['k'])[Symbol.asyncIterator]().next(),
    () => store.ask(idOf(store)),
    () => store.held()[Symbol.asyncIterator]().next(),
  ];
  for (const call of calls) await expect(within(call())).rejects.toThrow('the node stopped itself: broken invariant');
});

test('a node that stops itself leaves no unhandled rejection', async () => {
  const unhandled = vi.fn();
  process.on('unhandledRejection', unhandled);
  const storage = new MemoryStorage(newDisk());
  const ports = { transport: new MemoryHub().transport(), storage };
  const store = await within(openStore({ room: 'test', signaling: '', ports }));
  breakNext();
  const closing = vi.spyOn(storage, 'close').mockRejectedValue(new Error('EBUSY'));
  await expect(within(store.put('k', new Uint8Array()))).rejects.toThrow('stopped itself');
  await until(() => closing.mock.calls.length > 0);
  vi.useRealTimers();
  await new Promise((resolve) => setImmediate(resolve));
  process.off('unhandledRejection', unhandled);
  expect(unhandled).not.toHaveBeenCalled();
});
