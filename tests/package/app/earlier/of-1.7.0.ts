/** A program that compiles and runs with the build of this name (tests/releases). Do not adapt it to later builds. */
import type { ReactiveController, ReactiveControllerHost } from 'lit';
import { json, openCollection, openStore, type Receipt, type StoreOptions, type Versions } from 'tabring';
import { KeyController, StoreController } from 'tabring/lit';
import { MemoryHub, MemoryStorage } from 'tabring/testing';
import type { TabRing } from 'tabring/testing/playwright';
import { check } from './check.ts';

type Tab = Parameters<TabRing['crash']>[0];

/** These need a browser. */
export const actions = {
  async meetFaults(ring: TabRing, ada: Tab, ben: Tab, cleo: Tab): Promise<void> {
    await ring.cut([ada, ben], [ben, cleo]);
    await ring.cutOneWay([ada], [ben]);
    await ring.slow(300, [ben], [cleo]);
    await ring.heal([ada], [ben]);
    await ring.crash(cleo);
    await Promise.resolve().then(() => ring.heal());
  },
};

export const quorums = { met: true, under: false } satisfies Record<(Receipt | Versions<0>)['quorum'], boolean>;

const hub = new MemoryHub();
const optionsOf = (room: string): StoreOptions<string[]> => ({
  room,
  signaling: 'http://127.0.0.1:7420',
  codec: json(),
  membersAtOnce: 12,
  ports: { transport: hub.transport(), storage: new MemoryStorage() },
});

const shop = await openStore(optionsOf('shop'));
const add = (product: string) => shop.update('cart', (carts) => [...carts.flat(), product]);
await Promise.all([add('tea'), shop.delete('cart'), add('rum')]);
check('updates and deletes in call order', (await shop.get('cart')).values, [['rum']]);
await Promise.all([shop.delete('cart'), shop.put('cart', ['jam'])]);
check('a put after a delete', (await shop.get('cart')).values, [['jam']]);

const settings = await openCollection<{ theme: string; size?: number }>(shop, 'settings/');
await settings.seed('main', { theme: 'light' });
check('a set that confirms a seed', (await settings.set('main', { theme: 'light' })).durable, 1);
await Promise.all([
  settings.delete('main'),
  settings.set('main', { theme: 'dark' }),
  settings.patch('main', { size: 2 }),
]);
check('edits in call order', settings.get('main')?.size, 2);
await shop.close();

const controllers: ReactiveController[] = [];
const update = (): void => {
  for (const controller of controllers) controller.hostUpdate?.();
};
const host: ReactiveControllerHost = {
  addController: (controller) => void controllers.push(controller),
  removeController: () => undefined,
  requestUpdate: () => queueMicrotask(update),
  updateComplete: Promise.resolve(true),
};
const kitchen = {
  ...optionsOf('kitchen'),
  ports: { transport: new MemoryHub().transport(), storage: new MemoryStorage() },
};
const room = new StoreController(host, () => kitchen);
const list = new KeyController(host, () => [room, 'list']);
for (const controller of controllers) controller.hostConnected?.();
update();
check('the store of an early call', room.store, undefined);
check('an early call', (await list.update(() => ['salt'])).quorum, 'met');
const store = room.store;
check('the value of an early call', (await store?.get('list'))?.values, [['salt']]);
for (const controller of controllers) controller.hostDisconnected?.();
await store?.close();
console.log('as before');
