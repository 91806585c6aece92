import { expect, test } from 'vitest';
import {
  heal,
  idOf,
  isolate,
  open,
  optionsOn,
  primariesOf,
  ring,
  sorted,
  stranger,
  until,
  within,
} from '../../../src/store/store.fixture.ts';

test('[DEL-1] [GET-4] a session that has seen a key can delete it while its owners are away', async () => {
  const { opened, a } = await ring(6, { join: 'now' });
  const writer = stranger(opened, 'cart');
  await within(writer.put('cart', ['tea']));
  const owners = opened.filter((store) => primariesOf(a, 'cart').includes(idOf(store)));
  isolate(opened, ...owners);
  await until(() => writer.view().members.filter(({ status }) => status === 'unreachable').length === owners.length);
  await within(writer.delete('cart'));
  heal(opened);
  await until(() => writer.view().members.every(({ status }) => status === 'up'));
  await until(() => opened.every((store) => store.view().hints.held === 0));
  expect((await within(writer.get('cart'))).values).toEqual([]);
});

async function offlineVisitor() {
  const { a, hub, opened } = await ring(3);
  await within(a.put('cart', ['tea']));
  const visitor = await open(hub, undefined, { join: 'visit' });
  const all = [...opened, visitor];
  isolate(all, visitor);
  await until(() => visitor.view().members.every(({ status }) => status !== 'up'));
  return { a, visitor, all };
}

test('[DEL-4] a delete of a key that no reachable node knows rejects, and works when the owners are back', async () => {
  const { a, visitor, all } = await offlineVisitor();
  await expect(within(visitor.delete('cart'))).rejects.toMatchObject({ name: 'UnreachableError', code: 'unreachable' });
  expect(visitor.view().keys).toBe(0);
  heal(all);
  await until(() => visitor.view().members.every(({ status }) => status === 'up'));
  await within(visitor.delete('cart'));
  expect((await within(a.get('cart'))).found).toBe('deleted');
});

test('[DEL-4] an offline tab deletes its own write, also twice', async () => {
  const { visitor } = await offlineVisitor();
  await within(visitor.put('note', ['mine']));
  for (let times = 0; times < 2; times++) expect((await within(visitor.delete('note'))).quorum).toBe('under');
});

test('[DEL-4] a key that its owners do not know can be deleted', async () => {
  const { a } = await ring(3);
  expect((await within(a.delete('cart'))).quorum).toBe('met');
});

test('[DEL-4] a delete right after a reload waits for the links to the owners', async () => {
  const { a, opened, hub, disks } = await ring(5, { join: 'now' });
  await within(a.put('cart', ['tea']));
  const before = stranger(opened, 'cart');
  const disk = disks[opened.indexOf(before)];
  await before.close();
  const transport = hub.transport();
  const { start } = transport;
  transport.start = (...args) => void setTimeout(() => start(...args), 1000);
  const store = await open(hub, disk, { ports: { ...optionsOn(hub, disk).ports, transport } });
  await within(store.delete('cart'));
  await until(() => store.view().members.every(({ status }) => status === 'up'));
  expect((await within(store.get('cart'))).values).toEqual([]);
});

test('[DEL-1] an offline update of a key that the tab does not hold becomes a sibling', async () => {
  const { a, visitor, all } = await offlineVisitor();
  await within(visitor.update('cart', (carts) => [...carts.flat(), 'rum']));
  heal(all);
  await until(() => visitor.view().keys === 0);
  expect(sorted((await within(a.get('cart'))).values)).toEqual([['rum'], ['tea']]);
});
