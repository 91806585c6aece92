import { expect, test } from 'vitest';
import { open, optionsOn, within } from '../../../src/store/store.fixture.ts';
import { MemoryDisk, MemoryStorage } from '../../../src/testing/memory-storage.ts';
import { MemoryHub } from '../../../src/testing/memory-transport.ts';

/** Valtio, Vue and others put a Proxy around an object: callers read members from the Proxy, and call them on it. */
const kept = <T extends object>(object: T): T => new Proxy(object, {});
const waysToHold: [string, <T extends object>(object: T) => T][] = [
  ['taken out of it, or copied by a spread', (object) => ({ ...object })],
  ['behind a Proxy', kept],
  ['behind a Proxy of an object that inherits them', (object) => kept(Object.create(object))],
];

test.each(waysToHold)('every method of a store works %s', async (_, hold) => {
  const store = hold(await open(new MemoryHub()));
  const heard: string[] = [];
  const listener = (event: Event): void => void heard.push(event.type);
  store.addEventListener('change', listener);
  await within(store.put('cart', ['tea']));
  store.removeEventListener('change', listener);
  await within(store.update('cart', () => ['milk']));
  expect(heard).toEqual(['change']);
  expect((await within(store.get('cart'))).values).toEqual([['milk']]);

  const { self } = store.view();
  expect((await within(store.ask(self.id))).node).toBe(self.id);
  expect(store.explain('cart').walk).toHaveLength(1);
  expect(await within(store.inspect('cart'))).toHaveLength(1);
  expect(await store.held()[Symbol.asyncIterator]().next()).toMatchObject({ value: { key: 'cart' } });
  const events = hold(store.trace()[Symbol.asyncIterator]()).next();
  const iterables: AsyncIterable<unknown>[] = [
    store.watch('cart'),
    store.getMany(['cart']),
    store.putMany([['cart', []]]),
  ];
  for (const steps of iterables) {
    const { next } = hold(steps[Symbol.asyncIterator]());
    expect(await within(next())).toMatchObject({ done: false });
  }
  expect(await events).toMatchObject({ done: false });

  store.faults.cut([]);
  store.faults.heal();
  expect(await store.persist()).toBe(false);
  await within(store.configure({ hedgeAfterMs: 500 }));
  await expect(store.rotate()).rejects.toThrow('no secret');
  await expect(store.remove('nobody')).rejects.toThrow('not a member');
  await within(store.delete('cart'));
  await within(store.leave());
  await store.close();
});

test.each(waysToHold)('what tabring/testing has works %s', async (_, hold) => {
  const hub = hold(new MemoryHub());
  const disk = hold(new MemoryDisk());
  const options = optionsOn(new MemoryHub());
  const ports = { transport: hold(hub.transport()), storage: hold(new MemoryStorage(disk)) };
  const store = await open(new MemoryHub(), undefined, { ...options, ports });
  await within(store.put('cart', ['tea']));
  disk.lose();
  hub.sever(store.view().self.id, 'nobody');
  expect((await within(store.get('cart'))).values).toEqual([['tea']]);
});
