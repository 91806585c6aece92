/** A program that follows the user docs of 2.0.0, with the results that it got there. Change it only by an upgrade step of the changelog. */
import type { ReactiveController, ReactiveControllerHost } from 'lit';
import {
  exportRoom,
  importRoom,
  json,
  openCollection,
  openStore,
  openSync,
  restoreRoom,
  type StoreOptions,
} from 'tabring';
import { type FileReference, openFiles } from 'tabring/files';
import { KeyController, StoreController } from 'tabring/lit';
import { MemoryHub, MemoryStorage } from 'tabring/testing';
import type { TabRing } from 'tabring/testing/playwright';
import { deleteDocument, TabringProvider } from 'tabring/yjs';
import { Doc } from 'yjs';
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

const optionsOf = (room: string): StoreOptions<string[]> => ({
  room,
  signaling: 'http://127.0.0.1:7420',
  codec: json(),
  ports: { transport: new MemoryHub().transport(), storage: new MemoryStorage() },
});

const shop = await openStore(optionsOf('shop'));
const add = (product: string) => shop.update('cart', (carts) => [...carts.flat(), product]);
await Promise.all([add('tea'), shop.delete('cart'), add('rum')]);
check('updates and deletes in call order', (await shop.get('cart')).values, [['rum']]);
await Promise.all([shop.delete('cart'), shop.put('cart', ['jam'])]);
check('a put after a delete', (await shop.get('cart')).values, [['jam']]);

const settings = await openCollection<{ theme: string; size?: number }>(shop, 'settings/');
await settings.seed('main', { theme: 'light' });
// This was a `set`. The step: "If a seeded value must win against other devices' seeds, `patch` it."
check('an edit that confirms a seed', (await settings.patch('main', { theme: 'light' })).durable, 1);
await Promise.all([
  settings.delete('main'),
  settings.set('main', { theme: 'dark' }),
  settings.patch('main', { size: 2 }),
]);
check('edits in call order', settings.get('main')?.size, 2);

const order = await openCollection<{ name: string; quantity: number }>(shop, 'order/');
const addTea = () => order.increment('tea', 'quantity', 1, { initial: { name: 'tea', quantity: 0 } });
await Promise.all([addTea(), addTea()]);
check('increments that create their item', order.get('tea')?.quantity, 2);
await order.delete('tea');
await addTea();
check('an increment after a delete', order.get('tea')?.quantity, 1);
check('the copy of a list', order.snapshot().hasCopy, true);

const bills = await openCollection<{ receipt: FileReference; tags: string[]; likes: number }>(shop, 'bill/');
const receipt = await openFiles(shop).put(new File(['2 teas'], 'receipt.txt'));
await bills.set('tea', { receipt, tags: [], likes: 0 });
await bills.add('tea', 'tags', 'paid');
await bills.increment('tea', 'likes', 2);
await bills.undo();
check('a set, and an undone increment', [bills.get('tea')?.tags, bills.get('tea')?.likes], [['paid'], 0]);
check('the sync state of a lone device', openSync(shop).snapshot().saved, 'device');

const provider = new TabringProvider(shop, 'notes', new Doc());
provider.on('error', console.error);
provider.on('conflicts', (conflicts) => console.log(conflicts.length));
provider.on('outdated', () => console.log('outdated'));
await provider.whenSynced;
provider.doc.getText().insert(0, 'Soup.');
await provider.destroy();

const lines: string[] = [];
for await (const line of exportRoom(shop)) lines.push(line);
const copy = await openStore(optionsOf('copy'));
for await (const { status } of importRoom(copy, new Blob(lines))) check('an imported line', status, 'fulfilled');
check('an imported file', await (await openFiles(copy).get(receipt)).text(), '2 teas');
await copy.close();

await Promise.all([bills.delete('tea'), deleteDocument(shop, 'notes')]);
check('the problems of a restore', (await restoreRoom(shop, new Blob(lines))).problems, []);
const restored = new TabringProvider(shop, 'notes', new Doc());
await restored.whenSynced;
check('a restored text', restored.doc.getText().toString(), 'Soup.');
await restored.destroy();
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
const kitchen = optionsOf('kitchen');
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
