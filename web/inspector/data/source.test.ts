import * as v from 'valibot';
import { expect, test, vi } from 'vitest';
import { deviceNameOf } from '../../../src/collection/surroundings.ts';
import { exportRoom, importRoom, openCollection, restoreRoom, type Store } from '../../../src/index.ts';
import { attachmentsOf } from '../../../src/store/internals.ts';
import {
  heal,
  idOf,
  isolate,
  newDisk,
  nobody,
  open as openOn,
  ring,
  until,
  within,
} from '../../../src/store/store.fixture.ts';
import { nameMembers } from '../../words/animals.ts';
import { Catalog } from './catalog.ts';
import { copiesOf } from './copies.ts';
import { counterLinesOf } from './counter-history.ts';
import { Draft } from './draft.ts';
import { historyOf, mergedItemOf } from './field-history.ts';
import { CollectionSource } from './source.ts';

const schema = v.object({
  title: v.string(),
  note: v.optional(v.string()),
  tags: v.optional(v.array(v.string())),
  price: v.pipe(
    v.number(),
    v.transform((cents) => cents / 100),
  ),
});

async function cardsOf(store: Store<unknown>) {
  const cards = await within(openCollection(store, 'card/', { schema, onError: () => undefined }));
  const [open = nobody()] = attachmentsOf(store).collections();
  return { cards, open, source: new CollectionSource(open) };
}

const historyIn = (source: CollectionSource, field: string) =>
  historyOf(source.itemOf(source.rows()[0] ?? nobody()) ?? nobody(), field, () => undefined);

async function twoDevices() {
  const { opened } = await ring(2);
  const [store = nobody(), far = nobody()] = opened;
  const [here, { cards: there }] = [await cardsOf(store), await cardsOf(far)];
  await within(here.cards.set('1', { title: 'tea', note: 'hot', price: 250 }));
  await until(() => there.get('1') !== undefined);
  return { ...here, opened, store, there };
}

test('a row is the merged output of the schema, and names the value that has lost', async () => {
  const { opened, store, cards, there, source } = await twoDevices();
  isolate(opened, store);
  await within(cards.patch('1', { title: 'green', price: 300 }));
  await vi.advanceTimersByTimeAsync(1000);
  await within(there.patch('1', { title: 'black' }));
  heal(opened);
  await until(() => cards.get('1')?.title === 'black');
  const [row = nobody()] = source.rows();
  expect(row.fields).toEqual({ title: 'black', note: 'hot', price: 3 });
  expect(historyIn(source, 'title')).toMatchObject({
    writes: [{ value: 'black' }, { value: 'green' }],
    rule: expect.stringMatching(/an unknown device.*were concurrent.*later timestamp/),
  });
});

test.each(['restoreRoom', 'importRoom'])(
  'a field that %s has written is credited to the restoring device',
  async (way) => {
    const { store, cards, source } = await twoDevices();
    const restore = async (): Promise<void> => {
      let file = '';
      for await (const line of exportRoom(store)) file += line;
      await cards.patch('1', { title: 'green' });
      if (way === 'restoreRoom') await restoreRoom(store, file);
      else for await (const { status } of importRoom(store, file, { restore: true })) expect(status).toBe('fulfilled');
    };
    await within(restore());
    await until(() => cards.get('1')?.title === 'tea');
    const origin = expect.stringMatching(/^restored from a backup, /);
    expect(historyIn(source, 'title').writes).toMatchObject([{ author: undefined, origin }]);
    const author = nameMembers([])(store.view().self.id);
    const authors = (storage: string) => (storage === deviceNameOf(store) ? author : undefined);
    const item = source.itemOf(source.rows()[0] ?? nobody()) ?? nobody();
    expect(historyOf(item, 'title', authors).writes).toMatchObject([{ author, origin }]);
  },
);

test('a field names both writers of the same value, and those of added elements', async () => {
  const { opened, store, cards, there, source } = await twoDevices();
  isolate(opened, store);
  for (const [at, list] of [cards, there].entries()) {
    await within(list.patch('1', { price: 300 }));
    await within(list.add('1', 'tags', `tag ${at}`));
  }
  heal(opened);
  await until(() => cards.get('1')?.tags?.length === 2);
  expect(historyIn(source, 'price')).toMatchObject({
    writes: [{ hasLost: false }, { hasLost: false }],
    rule: expect.stringMatching(/wrote the same value: they were concurrent/),
  });
  expect(historyIn(source, 'tags')).toEqual({
    writes: [],
    rule: expect.stringMatching(/^The array.*edit by.* and the edit by/),
  });
  expect(historyIn(source, 'title')).toMatchObject({ writes: [{ value: 'tea' }], rule: '' });
});

test('[COLL-42] a counter has its written number and each device’s increments since, also after a reload', async () => {
  const { opened, store, cards, there } = await twoDevices();
  const nameOf = nameMembers([]);
  const authors = (storage: string) =>
    opened.filter((each) => deviceNameOf(each) === storage).map((each) => nameOf(idOf(each)))[0];
  const [ann, ben] = opened.map((each) => nameOf(idOf(each)).name);
  await within(Promise.all([cards.increment('1', 'price', 7), there.increment('1', 'price', 0.1)]));
  await until(() => cards.get('1')?.price === 2.571);
  isolate(opened, store);
  await within(there.increment('1', 'price', 0.2));
  await within(Promise.all([cards.patch('1', { price: 100 }), cards.increment('1', 'price', -3)]));
  heal(opened);
  await until(() => Number(cards.get('1')?.price) > 0.971);
  await within(cards.close());
  const { source } = await cardsOf(store);
  const siblings = source.collection.siblings('1');
  const linesIn = (texts: readonly string[], field = 'price') =>
    counterLinesOf(mergedItemOf(texts) ?? nobody(), field, authors)
      .map(({ label, amount, author, origin }) => `${label} ${amount} ${author?.name ?? origin}`)
      .sort();
  expect(linesIn(siblings)).toEqual([`counted since +0.2 ${ben}`, `counted since −3 ${ann}`, `written 100 ${ann}`]);
  expect(linesIn(siblings, 'title')).toEqual([]);
  const withoutDevices = siblings.map((text) =>
    text.replace(/,\[\["[a-z0-9]+",[\d.]+\](,\["[a-z0-9]+",[\d.]+\])*\]/, ''),
  );
  expect(linesIn(withoutDevices)).toEqual([
    'counted since −2.8 devices that the item does not name',
    `written 100 ${ann}`,
  ]);
});

test('[COLL-41] an invalid merge is one row, with the merged fields', async () => {
  const { opened, a, b } = await ring(2);
  const options = { schema: v.object({ stock: v.pipe(v.number(), v.minValue(0)) }), onError: () => undefined };
  const lists = await within(Promise.all([a, b].map((store) => openCollection(store, 'product/', options))));
  const source = new CollectionSource([...attachmentsOf(a).collections()][0] ?? nobody());
  isolate(opened, a);
  await within(Promise.all(lists.map((list) => list.increment('cola', 'stock', -1, { initial: { stock: 1 } }))));
  heal(opened);
  await until(() => source.collection.invalid().size > 0);
  expect(source.rows()).toMatchObject([{ fields: { stock: -1 }, problem: expect.stringContaining('latest valid') }]);
});

test('a plain put is not called concurrent with the value that it has read', async () => {
  const { opened, store, cards, there, source } = await twoDevices();
  isolate(opened, store);
  const plain: Store<unknown> = store;
  await within(plain.update('card/1', () => ({ title: 'mint', price: 250 })));
  await within(there.patch('1', { note: 'cold' }));
  heal(opened);
  await until(() => cards.get('1')?.note === 'cold');
  const { writes, rule } = historyIn(source, 'title');
  expect(writes).toHaveLength(2);
  expect(rule).toMatch(/^A plain put.* won over the creation/);
  expect(rule).not.toContain('concurrent');
});

test('an edit writes only the changed fields, obeys the schema, and can be undone', async () => {
  const { cards, there, open } = await twoDevices();
  const draft = new Draft(open, '1');
  const save = (text: string) => within(draft.save(text));
  await within(there.patch('1', { title: 'meanwhile' }));
  await until(() => cards.get('1')?.title === 'meanwhile');
  await expect(save('{"title": "tea", "price": "high"}')).rejects.toThrow('is invalid');
  await expect(save('[]')).rejects.toThrow('JSON object');
  await save('{"title": "tea", "price": 400}');
  expect(cards.get('1')).toEqual({ title: 'meanwhile', price: 4 });
  await within(cards.undo());
  expect(cards.get('1')).toEqual({ title: 'meanwhile', note: 'hot', price: 2.5 });
  await within(cards.delete('1'));
  await expect(save('{"title": "tea", "price": 400}')).rejects.toThrow('deleted meanwhile');
});

test('an edit replaces a newer value of its field only after the user has seen that value', async () => {
  const { cards, open } = await twoDevices();
  const draft = new Draft(open, '1');
  const text = JSON.stringify({ ...draft.before, title: 'mine' });
  await within(cards.patch('1', { title: 'newer' }));
  await expect(draft.save(text)).rejects.toThrow('title is now "newer"');
  await within(cards.patch('1', { title: 'newest' }));
  await expect(draft.save(text, draft.newer)).rejects.toThrow('title is now "newest"');
  expect(cards.get('1')?.title).toBe('newest');
  await within(draft.save(text, draft.newer));
  expect(cards.get('1')?.title).toBe('mine');
});

test('an invalid item is a row with its reason, and an edit repairs it', async () => {
  const { store, cards, open, source } = await twoDevices();
  await within(store.bytes.put('card/2', new TextEncoder().encode('no JSON')));
  await until(() => source.rows().length === 2);
  expect(source.rows()[0]).toMatchObject({ id: '2', problem: expect.stringContaining('not a JSON object') });
  await within(new Draft(open, '2').save('{"title": "milk", "price": 100}'));
  expect(cards.get('2')).toEqual({ title: 'milk', price: 1 });
});

test('a closed collection stays a table, which is watched only while the inspector is shown', async () => {
  const { store, cards, there } = await twoDevices();
  await within(cards.close());
  const catalog = new Catalog({ addController: () => undefined, requestUpdate: () => undefined });
  const show = ({ signal }: AbortController) => {
    const session = { store, view: store.view(), embedded: { roomFaults: false, hidden: signal } };
    const source = catalog.open(catalog.tables(session)[0], session);
    return () =>
      source
        ?.rows()
        .map(({ id }) => id)
        .join();
  };
  const showing = new AbortController();
  const ids = show(showing);
  await until(() => ids() === '1');
  showing.abort();
  await within(there.set('2', { title: 'milk', price: 1 }));
  const idsAgain = show(new AbortController());
  await until(() => idsAgain() === '1,2');
  expect(ids()).toBe('1');
});

test('a visitor counts among the nodes that store its item, also offline', async () => {
  const { hub, a } = await ring(1);
  const visitor = await openOn(hub, newDisk(), { join: 'visit' });
  const { cards } = await cardsOf(visitor);
  await within(cards.set('1', { title: 'tea', price: 1 }));
  expect(await within(copiesOf(visitor, 'card/1'))).toEqual({ holders: [idOf(visitor), idOf(a)], behind: [] });
  isolate([a, visitor], visitor);
  await within(cards.patch('1', { title: 'green' }));
  expect(await within(copiesOf(visitor, 'card/1'))).toEqual({ holders: [idOf(visitor)], behind: [] });
});
