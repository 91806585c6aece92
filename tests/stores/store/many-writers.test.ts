/** Keys that hundreds of tabs write, through the public API. */
import { expect, test } from 'vitest';
import type { Store } from '../../../src/api/api.ts';
import type { Sighting } from '../../../src/core/dynamo/version/seen.ts';
import { limits } from '../../../src/core/limits.ts';
import { type CartItems, nobody, ring, within } from '../../../src/store/store.fixture.ts';
import { decodeToken, encodeToken } from '../../../src/wire/token.ts';

/** Replaces the cart as the last of 520 tabs would, which have written it one after the other, an hour from now. */
async function writeAfterHundreds(store: Store<CartItems>, value: CartItems): Promise<void> {
  const { context } = await within(store.get('cart'));
  const { seen, live } = decodeToken(context, 'cart') ?? nobody();
  const letters = (index: number) => [...`${index + 1000}`].map((digit) => 'abcdefghij'[Number(digit)]).join('');
  const hundreds = Array.from({ length: 520 }, (_, index): Sighting => [`aaaaaa${letters(index)}`, 3600, [1, 1]]);
  // The first put replaces what was read. The second one brings the other writers.
  const first = await within(store.put('cart', value, { context: encodeToken('cart', { seen, live }), w: 3 }));
  const own = decodeToken(first.context, 'cart') ?? nobody();
  const all = [...hundreds, ...own.seen].sort(([a], [b]) => (a < b ? -1 : 1));
  await within(store.put('cart', value, { context: encodeToken('cart', { seen: all, live: own.live }), w: 3 }));
}

test.each(['read', 'written'])(
  '[VER-24] a get is met after the owners have forgotten what its store has %s',
  async (how) => {
    const { a, b, c } = await ring(3);
    await within((how === 'read' ? c : a).put('cart', ['old'], { w: 3 }));
    if (how === 'read') await within(a.get('cart'));
    await writeAfterHundreds(b, ['new']);
    expect(await within(a.get('cart'))).toMatchObject({ values: [['new']], quorum: 'met' });
  },
);

test('[VER-6] updates of large values all count, though their siblings are more than one writer may leave', async () => {
  const { opened, a } = await ring(7);
  const padding = 'x'.repeat(limits.valueBytes - 1000);
  const vote = (voter: number) => (siblings: CartItems[]) => [...new Set([padding, `${voter}`, ...siblings.flat()])];
  const receipts = await within(Promise.all(opened.map((store, voter) => store.update('poll', vote(voter)))));
  expect(receipts.map(({ quorum }) => quorum)).toEqual(opened.map(() => 'met'));
  const { values } = await within(a.get('poll', { r: 3 }));
  expect(new Set(values.flat()).size).toBe(1 + opened.length);
});

test('an update reads again if other puts have filled the key since its read', async () => {
  const { a } = await ring(1);
  const seen: number[] = [];
  const change = (siblings: CartItems[]): CartItems => {
    // These puts reach the owner before that of the update.
    if (seen.length === 0) for (let at = 0; at < limits.siblingsMax; at++) void a.put('poll', [`${at}`]);
    seen.push(siblings.length);
    return ['mine', ...siblings.flat()];
  };
  await within(a.update('poll', change));
  const { values } = await within(a.get('poll'));
  expect([seen, values.length, values[0]?.length]).toEqual([[0, 100], 1, 101]);
});
