import { afterEach, expect, test, vi } from 'vitest';
import { sleep } from '../../src/async/sleep.ts';
import { WatchedKey } from '../../src/bindings/watched-key.ts';
import { json } from '../../src/index.ts';
import { type Call, search } from '../../src/testing/search/index.ts';
import { CartSession } from './cart-session.ts';

afterEach(() => {
  vi.unstubAllGlobals();
});

const products = ['lemon', 'honey'];

async function saved(cart: CartSession): Promise<void> {
  while (cart.state.save.state === 'sending') await sleep(10);
  if (cart.state.save.state === 'failed') throw cart.state.save.error;
}

const countOf = (calls: readonly Call[], action: string, product: string): number =>
  calls.filter((call) => call.action === action && call.picks[0] === product).length;

test('[MAP-1] under any faults, the cart has each addition once, unless a tab has removed the product', () => {
  vi.stubGlobal('document', { hidden: false, addEventListener() {}, removeEventListener() {} });
  return search({
    runs: Number(process.env.SEEDS ?? 15),
    store: { codec: json<unknown>() },
    open(store) {
      const cart = new CartSession(store, 'main', () => undefined);
      const versions = new WatchedKey<unknown>(store, cart.key);
      versions.follow(() => cart.hear(versions.now()));
      return cart;
    },
    actions: {
      add(cart, { pick }) {
        cart.add(pick(products));
        return saved(cart);
      },
      remove(cart, { pick }) {
        cart.remove(pick(['honey']));
        return saved(cart);
      },
    },
    read: (cart) => cart.state.lines,
    check(lines, { acknowledged, uncertain }) {
      const all = [...acknowledged, ...uncertain];
      for (const product of products) {
        const quantity = lines.find(({ item }) => item === product)?.quantity ?? 0;
        const least = countOf(all, 'remove', product) > 0 ? 0 : countOf(acknowledged, 'add', product);
        expect(quantity).toBeGreaterThanOrEqual(least);
        expect(quantity).toBeLessThanOrEqual(countOf(all, 'add', product));
      }
    },
  });
});
