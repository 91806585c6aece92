/** A phone among other open devices, whose connection goes silent without a sign. Items, text and files must reach its disk all the same. */
import { expect, test } from 'vitest';
import { Doc } from 'yjs';
import {
  close,
  device,
  digestAt,
  digestOf,
  keeperOn,
  pass,
  photo,
  reasonOf,
  room,
} from '../../../src/files/files.fixture.ts';
import { holdPrefix, openCollection, openSync } from '../../../src/index.ts';
import { idOf, newDisk, optionsOn, until, within } from '../../../src/store/store.fixture.ts';
import { MemoryHub } from '../../../src/testing/index.ts';
import { TabringProvider } from '../../../src/yjs/index.ts';

const numbers = (length: number) => Array.from({ length }, (_, at) => at);
const ignore = (): void => undefined;

async function phoneInGroup(join: 'now' | 'visit' = 'visit') {
  const { hub, devices, a } = await room(4);
  const keeper = await keeperOn(hub);
  const [disk, transport] = [newDisk(), hub.transport()];
  const connection = { ms: 0, bytes: 0 };
  const send = transport.send.bind(transport);
  transport.send = (peer, bytes, lane) => {
    connection.bytes += bytes.length;
    if (connection.ms < Number.POSITIVE_INFINITY) setTimeout(send, connection.ms, peer, bytes.slice(), lane);
  };
  const options = { join, zone: 'phone' };
  const phone = await device(hub, disk, { ...options, ports: { ...optionsOn(hub, disk).ports, transport } });
  const list = await within(openCollection(phone.store, 'list/', { onError: ignore }));
  await pass(3000);
  const silence = (): void => {
    connection.ms = Number.POSITIVE_INFINITY;
  };
  /** The disk takes nothing of what the page does as it closes. */
  const killAndOpen = async (where = new MemoryHub()) => {
    disk.fill();
    await within(phone.store.faults.crash());
    disk.free();
    const again = await device(where, disk, options);
    return { ...again, list: await within(openCollection(again.store, 'list/')) };
  };
  return { ...phone, hub, devices, a, keeper, connection, list, silence, killAndOpen };
}

test.each(['now', 'visit'] as const)(
  '[PUT-18] with join: %s, the edits of a killed tab reach the room at its next visit',
  async (join) => {
    const { hub, keeper, list, silence, killAndOpen } = await phoneInGroup(join);
    silence();
    for (const at of numbers(10)) void list.set(`${at}`, { at });
    await pass(20);
    const { store } = await killAndOpen(hub);
    await within(openSync(store).whenSynced());
    for (const at of numbers(10)) expect((await within(keeper.bytes.get(`list/${at}`))).values).toHaveLength(1);
  },
);

test('[PUT-18] an edit or a delete does not wait for the receipt of the edit before it', async () => {
  const { list, disk, silence, killAndOpen } = await phoneInGroup();
  silence();
  const steps = [
    () => ['count', 'gone', 'back'].map((id) => list.set(id, { n: 0 })),
    () => [list.delete('gone'), list.delete('back')],
    () => list.set('back', { again: true }),
    ...numbers(5).map(() => () => list.increment('count', 'n')),
  ];
  for (const step of steps) {
    step();
    await pass(160);
  }
  expect(disk.keys.get('list/count')?.entry.live).toHaveLength(1);
  const again = await killAndOpen();
  expect(['count', 'gone', 'back'].map((id) => again.list.get(id))).toEqual([{ n: 5 }, undefined, { again: true }]);
});

test('[PUT-18] typed text does not wait for the receipts of earlier keystrokes', async () => {
  const { store, silence, killAndOpen } = await phoneInGroup();
  const [typed, read] = [new Doc(), new Doc()];
  const provider = new TabringProvider(store, 'note', typed);
  provider.on('error', ignore);
  await within(provider.whenSynced);
  silence();
  for (const letter of 'tea and biscuits') {
    typed.getText().insert(typed.getText().length, letter);
    await pass(60);
  }
  await pass(60);
  await within(new TabringProvider((await killAndOpen()).store, 'note', read).whenSynced);
  expect(read.getText().toString()).toBe('tea and biscuits');
});

test('[PUT-18] edits, a photo and the delete of a file do not wait for admission', async () => {
  const { files, list, silence, killAndOpen } = await phoneInGroup('now');
  const old = await within(files.put(photo(0.1)));
  silence();
  for (const at of numbers(400)) void list.set(`${at}`, { at });
  await pass(0);
  files.delete(old).catch(ignore);
  const file = await within(files.put(photo(0.1, 2)), 500);
  const again = await killAndOpen();
  expect(numbers(400).filter((at) => !again.list.get(`${at}`))).toEqual([]);
  expect(await digestAt(again, file)).toBe(await digestOf(photo(0.1, 2)));
  expect(await reasonOf(again.files.get(old))).toBe('deleted');
});

test('[PUT-18] a put that was committed ahead of its turn is one write, and gets its receipt', async () => {
  const { list, disk, connection } = await phoneInGroup();
  connection.ms = 50;
  const receipts = await within(Promise.all(numbers(120).map((at) => list.set(`${at}`, { at }))));
  expect(receipts.filter(({ quorum, kept }) => quorum !== 'met' || !kept)).toEqual([]);
  expect(disk.keys.get('list/119')?.entry.live).toHaveLength(1);
});

test('[PUT-18] a page of putMany is on the own disk before any owner answers', async () => {
  const { store, disk, silence } = await phoneInGroup();
  await within(holdPrefix(store, 'cart/'));
  silence();
  const outcomes = store.putMany(numbers(20).map((at) => [`cart/${at}`, ['tea']]));
  const first = outcomes[Symbol.asyncIterator]().next();
  await pass(20);
  expect(numbers(20).filter((at) => !disk.keys.has(`cart/${at}`))).toEqual([]);
  expect((await within(first)).value).toMatchObject({ value: { quorum: 'under', acks: [idOf(store)] } });
});

test('[PUT-18] [HOLD-4] the own commit counts for no quorum, and a silent connection gives the receipt of an offline edit', async () => {
  const { store, list, silence } = await phoneInGroup();
  expect((await within(list.set('tea', {}))).acks).not.toContain(idOf(store));
  silence();
  expect(await within(list.set('rum', {}))).toMatchObject({ quorum: 'under', acks: [idOf(store)] });
});

test('[PUT-18] [HOLD-6] if the own disk refuses an edit, only another node can save it', async () => {
  const { list, disk, silence } = await phoneInGroup();
  disk.fill();
  expect(await within(list.set('tea', {}))).toMatchObject({ quorum: 'met' });
  silence();
  await expect(within(list.set('rum', {}))).rejects.toThrow();
  expect([list.get('tea'), list.get('rum')]).toEqual([{}, undefined]);
});

test('[PUT-18] [VER-6] a put that fails for its siblings is not on the own disk', async () => {
  const { store, disk } = await phoneInGroup();
  await within(holdPrefix(store, 'cart'));
  const outcomes = await within(Promise.allSettled(numbers(103).map(() => store.put('cart', []))));
  const stored = outcomes.filter(({ status }) => status === 'fulfilled').length;
  expect([stored, disk.keys.get('cart')?.entry.live.length]).toEqual([100, 100]);
});

test('[HOLD-10] a visitor that is alone does not leave with the only copy of its edit', async () => {
  const { list, disk, devices, silence, killAndOpen } = await phoneInGroup();
  silence();
  void list.set('tea', {});
  await pass(20);
  await close(...devices);
  (await killAndOpen()).store.leave().catch(ignore);
  await pass(10_000);
  expect(disk.keys.has('list/tea')).toBe(true);
});

test('[PUT-19] on a slow connection, quick edits of a long item share their messages', async () => {
  const { a, list, connection } = await phoneInGroup();
  const before = connection.bytes;
  await within(list.set('long', { text: 'x'.repeat(30_000), n: 0 }));
  const bytesOfPut = connection.bytes - before;
  Object.assign(connection, { ms: 350, bytes: 0 });
  const receipts = [];
  for (const _ of numbers(14)) {
    receipts.push(list.increment('long', 'n'));
    await pass(150);
  }
  expect((await within(Promise.all(receipts))).filter(({ quorum }) => quorum !== 'met')).toEqual([]);
  expect(connection.bytes).toBeLessThan(9 * bytesOfPut);
  const other = await within(openCollection(a.store, 'list/'));
  await until(() => other.get('long')?.n === 14);
});
