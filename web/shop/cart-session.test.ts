import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { WatchedKey } from '../../src/bindings/watched-key.ts';
import { addWinsMap, ClosedError, DecodeError, OverloadedError, type Receipt } from '../../src/index.ts';
import { FixtureStore, type Scene } from '../fixtures/fixture-store.ts';
import { CartSession, currentMerge } from './cart-session.ts';
import type { Split } from './meeting.ts';
import { reasonsOf } from './merge-words.ts';

const { add, emptyMap, setQuantity } = addWinsMap;
const key = 'cart/main';
const three: Scene['members'] = [{ status: 'up' }, { status: 'up' }, { status: 'up' }];
const lemons = add(emptyMap(), 'lemon', 2, 'a.1#1');

let shown: EventTarget & { hidden: boolean };

beforeEach(() => {
  vi.useFakeTimers();
  shown = Object.assign(new EventTarget(), { hidden: false });
  vi.stubGlobal('document', shown);
});

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

/** A cart that follows its key as in the shop. */
function cartOf(store: FixtureStore, split?: () => Split | undefined): CartSession {
  const cart = new CartSession(store, 'main', () => undefined, undefined, split);
  const versions = new WatchedKey<unknown>(store, key);
  versions.follow(() => cart.hear(versions.now()));
  return cart;
}

async function openCart(scene: Partial<Scene> = {}) {
  const store = new FixtureStore({ members: three, ...scene });
  const cart = cartOf(store);
  await settled();
  return { store, cart, stored: async () => (await store.get(key)).values };
}

const settled = () => vi.advanceTimersByTimeAsync(0);

describe('a cart', () => {
  test.each([
    [{}, true],
    [{ lags: emptyMap() }, undefined],
  ])('is synced after a cut only if no owner lags: %j', async (scene, isSynced) => {
    const { cart, store } = await openCart({ values: { [key]: [lemons] }, ...scene });
    store.faults.cut(['fixturebbbbb']);
    await settled();
    store.faults.heal();
    await settled();
    await cart.compare();
    expect([cart.state.cut?.isOver, cart.state.cut?.isSynced]).toEqual([true, isSynced]);
  });

  test('that opens during a cut knows whether this tab has edited it since', async () => {
    const store = new FixtureStore({ members: three });
    store.faults.cut(['fixturebbbbb']);
    const cart = cartOf(store);
    await settled();
    expect(cart.state.cut?.isEdited).toBeUndefined();
    cart.add('honey');
    expect(cart.state.cut).toMatchObject({ before: undefined, isEdited: true });
  });

  test('is not known to be empty until enough of its owners have said so', () => {
    const cart = new CartSession(new FixtureStore({ members: three }), 'main', () => undefined);
    const nothing = { values: [], error: undefined };
    const known = ([undefined, 'under', 'met', 'under'] as const).map((quorum) => {
      cart.hear({ ...nothing, state: quorum ? 'ready' : 'loading', quorum });
      return cart.state.isKnown;
    });
    expect(known).toEqual([false, false, true, true]);
  });

  test('that only tabs out of reach can have is not asked for without end', async () => {
    const cart = new CartSession(new FixtureStore({ members: three }), 'main', () => undefined);
    cart.hear({ state: 'ready', values: [], error: undefined, quorum: 'under' });
    expect(cart.state.isAsking).toBe(true);
    await vi.runAllTimersAsync();
    expect(cart.state).toMatchObject({ isAsking: false, isKnown: false });
    cart.hear({ state: 'ready', values: [], error: undefined, quorum: 'met' });
    expect(cart.state).toMatchObject({ isAsking: false, isKnown: true });
  });

  test('shows an edit at once, also while nothing can be written', async () => {
    const { cart } = await openCart({ write: 'pending' });
    cart.add('lemon');
    cart.add('lemon');
    cart.setQuantity('honey', 3);
    expect(cart.state.lines).toEqual([
      { item: 'honey', quantity: 3 },
      { item: 'lemon', quantity: 2 },
    ]);
    expect(cart.state.save.state).toBe('sending');
  });

  test('asks the replicas when its tab is shown again, if the tab was hidden before', async () => {
    const { cart, store } = await openCart({
      members: [{ status: 'up' }, { status: 'up' }, { status: 'unreachable' }],
    });
    const inspect = vi.spyOn(store, 'inspect');
    cart.add('lemon');
    await settled();
    shown.hidden = true;
    await vi.advanceTimersByTimeAsync(20_000);
    expect(inspect).not.toHaveBeenCalled();
    shown.hidden = false;
    shown.dispatchEvent(new Event('visibilitychange'));
    await vi.advanceTimersByTimeAsync(1000);
    expect(inspect).toHaveBeenCalled();
  });

  test('asks the replicas again after a question that failed', async () => {
    const { cart, store } = await openCart({
      members: [{ status: 'up' }, { status: 'up' }, { status: 'unreachable' }],
    });
    const inspect = vi.spyOn(store, 'inspect').mockRejectedValueOnce(new OverloadedError('too much to do'));
    cart.add('lemon');
    await vi.advanceTimersByTimeAsync(10_000);
    expect(inspect.mock.calls.length).toBeGreaterThan(1);
    expect(cart.state.save).toMatchObject({ replicas: expect.any(Array) });
  });

  test('does not wait for an owner that has left for good', async () => {
    const { cart, store } = await openCart({
      members: [{ status: 'up' }, { status: 'up' }, { status: 'unreachable' }],
    });
    cart.add('lemon');
    await settled();
    expect(cart.state.waiting).toBe(1);
    const { walk, ...placement } = store.explain(key);
    const gone = store.view().members[2]?.id;
    vi.spyOn(store, 'explain').mockReturnValue({ ...placement, walk: walk.filter(({ node }) => node !== gone) });
    await vi.advanceTimersByTimeAsync(1000);
    expect(cart.state.waiting).toBe(0);
  });

  test('edits made while a save is on its way go with the next one', async () => {
    const { cart, store } = await openCart();
    const answers: (() => void)[] = [];
    const update = vi.spyOn(store, 'update').mockImplementation(
      (_, change) =>
        new Promise<Receipt>((resolve) => {
          answers.push(() => resolve(store.put(key, change([]))));
        }),
    );
    cart.add('lemon');
    cart.add('honey');
    cart.add('eggs');
    expect(update).toHaveBeenCalledTimes(1);
    answers[0]?.();
    await settled();
    expect(update).toHaveBeenCalledTimes(2);
    answers[1]?.();
    await settled();
    expect(update).toHaveBeenCalledTimes(2);
    expect(cart.state.save.state).toBe('saved');
  });

  test('changes by other tabs are told apart from changes made here', async () => {
    const { cart, store } = await openCart({ values: { [key]: [lemons] } });
    expect(cart.state.heard).toEqual([]);
    cart.add('honey');
    await settled();
    expect(cart.state.heard).toEqual([]);
    const theirs = add(emptyMap(), 'pear', 2, 'z.1#1');
    await store.update(key, (values) => addWinsMap.addWins([...values.filter(addWinsMap.isAddWinsMap), theirs]));
    await settled();
    expect(cart.state.heard).toEqual([{ item: 'pear', quantity: 2 }]);
    await store.update(key, (values) =>
      addWinsMap.remove(addWinsMap.addWins(values.filter(addWinsMap.isAddWinsMap)), 'lemon'),
    );
    await settled();
    expect(cart.state.heard).toEqual([{ item: 'lemon', quantity: 0 }]);
  });

  test('a failed save says what to do next', async () => {
    const { cart, store } = await openCart();
    vi.spyOn(store, 'update').mockRejectedValueOnce(new ClosedError('the store was closed'));
    cart.add('lemon');
    await settled();
    expect(cart.state.save).toMatchObject({ error: { message: 'the store was closed' } });
  });

  test('a failed save loses nothing: the next one carries the edit', async () => {
    const { cart, store, stored } = await openCart();
    vi.spyOn(store, 'update').mockRejectedValueOnce(new Error('full'));
    cart.add('lemon');
    await settled();
    expect(cart.state.save).toMatchObject({ state: 'failed', maybe: false });
    cart.retry();
    await settled();
    expect(await stored()).toMatchObject([{ entries: [['lemon', expect.anything()]] }]);
  });

  test('two sessions of one cart, one after the other, both count', async () => {
    const { cart, store } = await openCart();
    cart.add('lemon');
    await settled();
    cart.dispose();
    const again = cartOf(store);
    await settled();
    again.add('lemon');
    expect(again.state.lines).toEqual([{ item: 'lemon', quantity: 2 }]);
  });

  test('a removal can be undone', async () => {
    const { cart } = await openCart({ values: { [key]: [lemons] } });
    cart.remove('lemon');
    expect(cart.state.removed).toEqual({ item: 'lemon', quantity: 2 });
    cart.undoRemove();
    expect(cart.state.lines).toEqual([{ item: 'lemon', quantity: 2 }]);
    expect(cart.state.removed).toBeUndefined();
  });

  test('an item that was added again cannot be put back a second time', async () => {
    const { cart } = await openCart({ values: { [key]: [lemons] } });
    cart.remove('lemon');
    cart.add('honey');
    expect(cart.state.removed).toEqual({ item: 'lemon', quantity: 2 });
    cart.add('lemon');
    expect(cart.state.removed).toBeUndefined();
    cart.undoRemove();
    expect(cart.state.lines).toContainEqual({ item: 'lemon', quantity: 1 });
  });

  test('an item that another tab has put back is not put back again', async () => {
    const { cart, store } = await openCart({ values: { [key]: [lemons] } });
    const other = cartOf(store);
    await settled();
    for (const each of [cart, other]) each.remove('lemon');
    await settled();
    cart.undoRemove();
    await settled();
    expect(other.state.removed).toBeUndefined();
    other.undoRemove();
    await settled();
    for (const each of [cart, other]) expect(each.state.lines).toEqual([{ item: 'lemon', quantity: 2 }]);
  });

  test('a press above the largest quantity has no effect', async () => {
    const { cart } = await openCart();
    cart.setQuantity('lemon', 999);
    cart.add('lemon');
    expect(cart.state.lines).toEqual([{ item: 'lemon', quantity: 999 }]);
  });

  test('a quantity above the largest one, from several tabs, can be reduced by presses, and an undo restores it', async () => {
    const { cart } = await openCart({ values: { [key]: [add(emptyMap(), 'lemon', 1004, 'a.1#1')] } });
    cart.add('lemon');
    expect(cart.state.lines).toEqual([{ item: 'lemon', quantity: 1004 }]);
    cart.add('lemon', -1);
    expect(cart.state.lines).toEqual([{ item: 'lemon', quantity: 1003 }]);
    cart.remove('lemon');
    cart.undoRemove();
    expect(cart.state.lines).toEqual([{ item: 'lemon', quantity: 1003 }]);
  });

  test('hears of other tabs again after its watch was refused', async () => {
    const refused = vi.spyOn(FixtureStore.prototype, 'watch').mockImplementationOnce(() => {
      throw new OverloadedError('too many watchers');
    });
    const { cart, store } = await openCart();
    refused.mockRestore();
    expect(cart.state.save.state).toBe('failed');
    await vi.advanceTimersByTimeAsync(5000);
    await store.put(key, lemons);
    await settled();
    expect(cart.state.lines).toEqual([{ item: 'lemon', quantity: 2 }]);
  });

  test('a version that is not a cart is left out and counted', async () => {
    const { cart } = await openCart({ values: { [key]: [lemons, '<img src=x>'] } });
    expect(cart.state.foreign).toBe(1);
    expect(cart.state.lines).toEqual([{ item: 'lemon', quantity: 2 }]);
  });
});

describe('a cart beside a version that cannot be decoded', () => {
  const broken = new DecodeError('not JSON', 'its context', [lemons], {});

  test('shows the readable versions, and updates when the other one is repaired', async () => {
    const store = new FixtureStore({ members: three, values: { [key]: [lemons] } });
    const watch = vi.spyOn(store, 'watch').mockImplementationOnce(() => {
      throw broken;
    });
    const cart = cartOf(store);
    await settled();
    expect(cart.state).toMatchObject({ foreign: 1, lines: [{ item: 'lemon', quantity: 2 }], save: { state: 'none' } });
    await vi.advanceTimersByTimeAsync(3000);
    expect(watch).toHaveBeenCalledTimes(2);
    expect(cart.state.foreign).toBe(0);
    cart.dispose();
  });

  test('replaces it, with the content of the readable versions', async () => {
    const { cart, store } = await openCart();
    vi.spyOn(store, 'update').mockRejectedValueOnce(broken);
    const put = vi.spyOn(store, 'put');
    cart.add('honey');
    await settled();
    expect(put).toHaveBeenCalledWith(key, expect.anything(), { context: 'its context' });
    expect(cart.state.save.state).toBe('saved');
    const [written] = (await store.get(key)).values;
    expect(addWinsMap.isAddWinsMap(written) && addWinsMap.entries(written)).toHaveLength(2);
  });
});

describe('two tabs that change one quantity apart', () => {
  const five = setQuantity(emptyMap(), 'lemon', 5, 'a.1#1');
  type Press = (cart: CartSession) => void;
  const more: Press = (cart) => cart.add('lemon');
  const less: Press = (cart) => cart.add('lemon', -1);
  const type =
    (quantity: number): Press =>
    (cart) =>
      cart.setQuantity('lemon', quantity);
  const remove: Press = (cart) => cart.remove('lemon');
  const undone: Press = (cart) => {
    cart.remove('lemon');
    cart.undoRemove();
  };

  test.each([
    ['+ and +', more, more, 7],
    ['− and −', less, less, 3],
    ['+ and −', more, less, 5],
    ['2 typed in both', type(2), type(2), 2],
    ['2 typed, and 3 typed', type(2), type(3), 3],
    ['2 typed, and +', type(2), more, 3],
    ['removed, and +', remove, more, 1],
    ['removed, and −', remove, less, 0],
    ['removed in both, and put back in both', undone, undone, 5],
  ])('%s', async (_, one, other, together) => {
    const here = await openCart();
    const there = await openCart();
    const meet = async () => {
      await settled();
      const carts = [...(await here.stored()), ...(await there.stored())].filter(addWinsMap.isAddWinsMap);
      for (const { store } of [here, there]) await store.update(key, () => addWinsMap.addWins(carts));
      await settled();
    };
    // Further rounds begin with the result of the one before.
    for (let round = 0; round < 3; round++) {
      type(5)(here.cart);
      await meet();
      one(here.cart);
      other(there.cart);
      await meet();
      for (const { cart } of [here, there]) {
        expect(cart.state.lines).toEqual(together > 0 ? [{ item: 'lemon', quantity: together }] : []);
      }
    }
  });

  test('the cart does not grow with presses', async () => {
    const { cart, stored } = await openCart({ values: { [key]: [five] } });
    /** The stored size, with one digit for each number. */
    const sizeAfter = async (presses: number): Promise<number> => {
      for (let press = 0; press < presses; press++) cart.add('lemon', press % 2 ? -1 : 2);
      await settled();
      return JSON.stringify(await stored()).replaceAll(/\d+/g, '0').length;
    };
    const early = await sizeAfter(4);
    expect(await sizeAfter(496)).toBe(early);
    expect(cart.state.lines).toEqual([{ item: 'lemon', quantity: 255 }]);
  });
});

describe('versions edited apart', () => {
  const values = { [key]: [add(lemons, 'honey', 1, 'b.1#1'), setQuantity(lemons, 'lemon', 5, 'c.1#1')] };

  test('are merged, with a notice that has both sides', async () => {
    const { cart } = await openCart({ values });
    expect(cart.state.lines).toEqual([
      { item: 'honey', quantity: 1 },
      { item: 'lemon', quantity: 5 },
    ]);
    expect(cart.state.merged?.sides.map(({ lines }) => lines.length)).toEqual([2, 1]);
    expect(cart.state.merged?.result.map(({ item, acts }) => [item, acts])).toEqual([
      ['honey', [{ side: 0, kind: 'added', amount: 1, additions: [{ node: 'b', quantity: 1 }] }]],
      ['lemon', [{ side: 1, kind: 'set', amount: 5 }]],
    ]);
    expect(cart.state).toMatchObject({ merged: { before: undefined }, showsMerge: false });
  });

  test('are explained by themselves after a cut, until this tab edits the cart', async () => {
    const { cart, store } = await openCart({ values: { [key]: [lemons] }, far: { [key]: values[key][0] } });
    store.faults.cut(['fixturebbbbb']);
    cart.remove('lemon');
    await settled();
    store.faults.heal();
    await settled();
    const before = [{ item: 'lemon', quantity: 2 }];
    expect(cart.state).toMatchObject({ merged: { before, isFromCut: true }, showsMerge: true });
    cart.add('pear');
    expect(cart.state).toMatchObject({ merged: { before }, showsMerge: false });
    expect(currentMerge(cart.state)).toBeUndefined();
    store.faults.cut(['fixturebbbbb']);
    expect(cart.state.merged).toBeUndefined();
  });

  test('are explained after a short split in which the other side has only removed something', async () => {
    const far = { [key]: addWinsMap.remove(lemons, 'lemon') };
    const store = new FixtureStore({ members: three, values: { [key]: [lemons] }, far });
    // The split ends before any member counts as unreachable.
    const [view, { members }] = [store.view.bind(store), store.view()];
    vi.spyOn(store, 'view').mockImplementation(() => ({ ...view(), members }));
    let split: Split | undefined;
    const cart = cartOf(store, () => split);
    await settled();
    split = { own: 0, sideOf: (node) => (node === 'fixturebbbbb' ? 1 : 0) };
    store.faults.cut(['fixturebbbbb']);
    cart.add('pear');
    await settled();
    split = undefined;
    store.faults.heal();
    await settled();
    expect(cart.state).toMatchObject({ merged: { isFromCut: true }, showsMerge: true });
    expect(cart.state.merged?.sides.map(({ lines }) => lines.length)).toEqual([2, 0]);
  });

  test('tell a removal and its undo from a typed quantity', async () => {
    const { cart, store } = await openCart({ values: { [key]: [lemons] }, far: { [key]: values[key][0] } });
    store.faults.cut(['fixturebbbbb']);
    cart.remove('lemon');
    cart.undoRemove();
    await settled();
    store.faults.heal();
    await settled();
    expect(cart.state.merged && reasonsOf(cart.state.merged)[0]?.sentence).toBe(
      'Side A removed this, then put it back, so the cart has 2.',
    );
    expect(cart.state.adders.get('lemon')).toEqual(['fixtureaaaaa']);
  });

  test('are explained also if a save has merged them before the watch has shown them', async () => {
    const { cart, store } = await openCart({ values: { [key]: [lemons] } });
    store.faults.cut(['fixturebbbbb']);
    vi.spyOn(store, 'update').mockImplementationOnce((_, change) => {
      store.faults.heal();
      return store.put(key, change(values[key].slice(0, 1)));
    });
    cart.add('pear');
    await settled();
    expect(cart.state).toMatchObject({ merged: { isFromCut: true }, showsMerge: true });
  });

  type Member = Scene['members'][number];
  const up: Member = { status: 'up' };
  const lost: Member = { status: 'unreachable' };
  /** The third tab goes through these states. Then the store has the versions. */
  async function stateAfter(states: readonly Member[], versions: readonly unknown[]) {
    const members = [up, up, ...states.slice(0, 1)];
    const { cart, store } = await openCart({ members, values: { [key]: [lemons] } });
    for (const state of states) {
      members[2] = state;
      store.dispatchEvent(new Event('membership'));
    }
    cart.hear({ state: 'ready', values: [...versions], error: undefined });
    return cart.state;
  }
  const boughtBy = (letter: string) => add(lemons, letter, 1, `fixture${letter.repeat(5)}.1#1`);

  test.each<[string, Member[], boolean]>([
    ['was out of reach', [up, lost, up], true],
    ['was still connecting', [lost, up], false],
    ['was late', [up, { status: 'suspect' }, up], false],
    ['has reloaded', [up, { ...lost, closed: true }, lost, up], false],
  ])('count as disconnected only if their tab was lost: it %s', async (_, states, apart) => {
    const state = await stateAfter(states, [boughtBy('b'), boughtBy('c')]);
    expect(state).toMatchObject({ merged: { apart, isFromCut: false }, showsMerge: apart });
  });

  test('do not count as disconnected because a third tab is out of reach', async () => {
    for (const other of [boughtBy('b'), addWinsMap.remove(lemons, 'lemon')])
      expect((await stateAfter([up, lost], [boughtBy('a'), other])).merged?.apart).toBe(false);
  });

  test('count as disconnected if the lost tab has only removed something', async () => {
    const { merged } = await stateAfter([up, lost, up], [boughtBy('b'), addWinsMap.remove(lemons, 'lemon')]);
    expect(merged?.apart).toBe(true);
  });

  test('are no part of a cut in which no tab has shopped', async () => {
    const { cart, store } = await openCart({ values: { [key]: [lemons] } });
    store.faults.cut(['fixturebbbbb']);
    store.faults.heal();
    await cart.compare();
    cart.hear({ state: 'ready', values: [boughtBy('b'), boughtBy('c')], error: undefined });
    expect(cart.state).toMatchObject({ merged: { apart: false }, showsMerge: false });
  });

  test('are written back as one after a while', async () => {
    const { stored } = await openCart({ values });
    expect(await stored()).toHaveLength(2);
    await vi.advanceTimersByTimeAsync(3000);
    expect(await stored()).toHaveLength(1);
  });

  test('are written back by one tab after the other, in the order of ids, until one has done it', async () => {
    const first = await openCart({ values });
    const last = await openCart({ values, visits: true });
    await vi.advanceTimersByTimeAsync(700);
    expect(await first.stored()).toHaveLength(1);
    await vi.advanceTimersByTimeAsync(1300);
    expect(await last.stored()).toHaveLength(2);
    await vi.advanceTimersByTimeAsync(200);
    expect(await last.stored()).toHaveLength(1);
  });

  test('are not written back by a tab that hears that another did', async () => {
    const { store } = await openCart({ values });
    const update = vi.spyOn(store, 'update');
    await store.put(key, lemons);
    await vi.advanceTimersByTimeAsync(5000);
    expect(update).not.toHaveBeenCalled();
  });

  test('are not written back by a hidden tab', async () => {
    shown.hidden = true;
    const { stored } = await openCart({ values });
    await vi.advanceTimersByTimeAsync(5000);
    expect(await stored()).toHaveLength(2);
  });

  test('with the same lines cause no notice', async () => {
    const { cart } = await openCart({ values: { [key]: [lemons, setQuantity(lemons, 'lemon', 2, 'd.1#1')] } });
    expect(cart.state.merged).toBeUndefined();
  });
});
