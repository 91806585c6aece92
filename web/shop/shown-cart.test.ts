import { afterAll, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { WatchedKey } from '../../src/bindings/watched-key.ts';
import { type AddWinsMap, addWinsMap, type Store } from '../../src/index.ts';
import { heal, isolate, nobody, ring, until, within } from '../../src/store/store.fixture.ts';
import { CartSession } from './cart-session.ts';
import { ShownCart } from './shown-cart.ts';

const { add, addWins, emptyMap, entries, isAddWinsMap, remove } = addWinsMap;
const key = 'cart/main';

beforeEach(() => void vi.stubGlobal('document', Object.assign(new EventTarget(), { hidden: false })));
afterAll(() => void vi.unstubAllGlobals());

const textOf = (cart: AddWinsMap): string =>
  entries(cart)
    .map(({ item, quantity }) => `${quantity} ${item}`)
    .join(', ');
const rest = () => vi.advanceTimersByTimeAsync(5000);

function shopOf(store: Store<unknown>): CartSession {
  const shop = new CartSession(store, 'main', () => undefined);
  const watched = new WatchedKey(store, key);
  const unfollow = watched.follow(() => shop.hear(watched.now()));
  onTestFinished(() => {
    unfollow();
    shop.dispose();
  });
  return shop;
}

/** Two shops with a jar of honey in their cart. */
async function shops() {
  const { opened } = await ring(2);
  const [here = nobody(), there = nobody()] = opened as Store<unknown>[];
  const [ann, ben] = [shopOf(here), shopOf(there)];
  const stored = async () => (await within(here.get(key))).values.filter(isAddWinsMap);
  const expectEverywhere = async (text: string) => {
    await rest();
    expect([ann.cart, ben.cart, addWins(await stored())].map(textOf)).toEqual([text, text, text]);
  };
  ann.add('honey');
  await expectEverywhere('1 honey');
  const saved = ann.cart;
  return {
    opened,
    here,
    there,
    ann,
    ben,
    stored,
    expectEverywhere,
    restore: () => within(there.update(key, () => saved)),
  };
}

test('a restored cart shows in each shop, and the next clicks change that cart', async () => {
  const { ann, ben, restore, expectEverywhere } = await shops();
  ann.add('honey', 4);
  ben.add('eggs');
  await expectEverywhere('1 eggs, 5 honey');
  ann.remove('honey');
  await expectEverywhere('1 eggs');
  await restore();
  await expectEverywhere('1 honey');
  expect(ann.state).toMatchObject({ isReplaced: true, heard: [], removed: undefined, save: { state: 'none' } });
  ann.add('honey');
  ben.add('eggs');
  await expectEverywhere('1 eggs, 2 honey');
  expect(ann.state.isReplaced).toBe(false);
});

test('a deleted cart is empty, and stays so beside the next click', async () => {
  const { ann, there, expectEverywhere } = await shops();
  await within(there.delete(key));
  await expectEverywhere('');
  ann.add('milk');
  await expectEverywhere('1 milk');
});

test('clicks that are not saved yet go on top of a restored cart, once each', async () => {
  const { ann, here, restore, expectEverywhere } = await shops();
  ann.add('eggs');
  ann.add('honey', 2);
  await expectEverywhere('1 eggs, 3 honey');
  const failing = vi.spyOn(here, 'update').mockRejectedValue(new Error('the disk is full'));
  ann.add('honey');
  ann.add('milk');
  await restore();
  await rest();
  expect([textOf(ann.cart), ann.state.save.state]).toEqual(['2 honey, 1 milk', 'failed']);
  failing.mockRestore();
  ann.retry();
  await expectEverywhere('2 honey, 1 milk');
});

test('an older cart that arrives as a sibling takes nothing back', async () => {
  const { ann, there, expectEverywhere } = await shops();
  const older = ann.cart;
  ann.remove('honey');
  await expectEverywhere('');
  await within(there.put(key, older));
  await expectEverywhere('');
});

test('siblings stay while no shop is in view, and the version that is kept holds', async () => {
  const { opened, here, ann, ben, stored, expectEverywhere } = await shops();
  isolate(opened, opened[0] ?? nobody());
  ann.add('eggs');
  ben.add('milk');
  await until(() => [ann, ben].every(({ state }) => state.save.state === 'saved'));
  const kept = ann.cart;
  for (const shop of [ann, ben]) shop.isInView = false;
  heal(opened);
  await until(() => ann.state.lines.length === 3);
  await expectEverywhere('1 eggs, 1 honey, 1 milk');
  expect(await stored()).toHaveLength(2);
  expect(ann.state.showsMerge).toBe(true);
  await within(here.update(key, () => kept));
  await expectEverywhere('1 eggs, 1 honey');
  expect(ann.state).toMatchObject({ merged: undefined, showsMerge: false });
  ben.add('milk');
  await expectEverywhere('1 eggs, 1 honey, 1 milk');
});

test('a shop that comes into view writes the merge of siblings', async () => {
  const { there, ann, ben, stored } = await shops();
  for (const shop of [ann, ben]) shop.isInView = false;
  await within(there.put(key, add(emptyMap(), 'eggs', 1, 'c.1#1')));
  await rest();
  expect(await stored()).toHaveLength(2);
  ben.isInView = true;
  await rest();
  expect((await stored()).map(textOf)).toEqual(['1 eggs, 1 honey']);
});

const honey = add(emptyMap(), 'honey', 1, 'a.1#1');

test('an unsaved removal takes only what the user has seen, also if a read lacks it', () => {
  const shown = new ShownCart();
  shown.read([honey], false);
  shown.click((cart) => remove(cart, 'honey'));
  expect(textOf(addWins([honey, shown.toWrite([]).cart]))).toBe('');
  shown.read([add(honey, 'honey', 2, 'b.1#1')], false);
  expect(textOf(shown.cart)).toBe('2 honey');
});

test('a saved click shows until the watch has caught up with it', () => {
  const shown = new ShownCart();
  shown.click((cart) => add(cart, 'milk', 1, 'b.1#1'));
  shown.toWrite([]).saved();
  shown.read([honey], true);
  expect(textOf(shown.cart)).toBe('1 honey, 1 milk');
  shown.read([honey], false);
  expect(textOf(shown.cart)).toBe('1 honey');
});
