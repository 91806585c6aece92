import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { WatchedKey } from '../../src/bindings/watched-key.ts';
import { json, openStore } from '../../src/index.ts';
import { MemoryHub, MemoryStorage } from '../../src/testing/index.ts';
import { diskOf } from '../helpers/helper.ts';
import { openHelpers } from '../helpers/helpers.ts';
import { CutControl } from '../state/cut-control.ts';
import { CartSession, type Line } from './cart-session.ts';
import { HelperShopping } from './helper-shopping.ts';
import { mergedLines } from './merge-view.ts';

let closing: AbortController;

beforeEach(() => {
  closing = new AbortController();
  vi.stubGlobal('document', Object.assign(new EventTarget(), { hidden: false }));
  vi.useFakeTimers({ shouldAdvanceTime: true });
});

afterEach(() => {
  closing.abort();
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

const itemsOf = (lines: readonly Line[] | undefined) => lines?.map(({ item }) => item);

/** Lets time pass in small steps until the assertions hold. */
const until = (check: () => void) => vi.waitFor(check, { timeout: 60_000, interval: 10 });

/** A visitor among the helpers, whose network has just been cut. */
async function cutAmongHelpers() {
  // The visitor's id decides the owners of the cart and the sides of the cut, so it is the same in each run.
  const ports = { transport: new MemoryHub().transport(), storage: new MemoryStorage(diskOf('aaaaaaaaaaaa')) };
  const real = await openStore({ room: 'room', codec: json<unknown>(), signal: closing.signal, ports });
  const helpers = await openHelpers(real);
  const cart = new CartSession(helpers.store, 'main', () => shopping.follow(), real.view().self.id);
  const shopping: HelperShopping = new HelperShopping(helpers, cart, () => undefined);
  const watched = new WatchedKey(helpers.store, cart.key);
  const unfollow = watched.follow(() => cart.hear(watched.now()));
  const control = new CutControl(helpers.store, () => undefined);
  closing.signal.addEventListener('abort', () => {
    unfollow();
    for (const part of [shopping, cart, control]) part.dispose();
  });
  await until(() => expect(itemsOf(cart.state.lines)).toEqual(['loaf']));
  await control.split(undefined);
  await until(() => expect(itemsOf(shopping.farLines)).toEqual(['eggs', 'loaf']));
  return { cart, control, helpers };
}

test('if the visitor only watches, helpers shop on both sides, and healing merges their items', async () => {
  const { cart, control } = await cutAmongHelpers();
  await vi.advanceTimersByTimeAsync(5000);
  await until(() => expect(cart.state.lines).toHaveLength(2));
  expect(itemsOf(cart.state.lines)).toEqual(['lemon', 'loaf']);
  control.heal();
  await until(() =>
    expect([...mergedLines(cart.state.merged).keys()]).toEqual(expect.arrayContaining(['eggs', 'lemon'])),
  );
  expect(cart.state.merged?.apart).toBe(true);
}, 120_000);

test('a cart that opens during a cut claims no cart of the other side, and no helper shops for it', async () => {
  const { helpers } = await cutAmongHelpers();
  const cart = new CartSession(helpers.store, 'main', () => undefined);
  const shopping = new HelperShopping(helpers, cart, () => undefined);
  shopping.follow();
  await vi.advanceTimersByTimeAsync(7000);
  expect([shopping.farLines, shopping.lastPut]).toEqual([undefined, undefined]);
  cart.dispose();
}, 120_000);

test('a cut that is healed right after an edit still shows its merge', async () => {
  const { cart, control } = await cutAmongHelpers();
  cart.add('pear');
  control.heal();
  await until(() => expect([...mergedLines(cart.state.merged).keys()]).toEqual(['eggs', 'pear']));
}, 120_000);

test("the visitor's edit during a cut makes no helper buy its item again", async () => {
  const { cart, control } = await cutAmongHelpers();
  cart.add('pear');
  await vi.advanceTimersByTimeAsync(1000);
  control.heal();
  await until(() => expect(itemsOf(cart.state.lines)).toContain('eggs'));
  expect(cart.state.lines.find(({ item }) => item === 'eggs')?.quantity).toBe(1);
}, 120_000);
