import { expect, test, vi } from 'vitest';
import type { Store } from '../../api/api.ts';
import { union } from '../../reconcile/union.ts';
import { createSealedSecret } from '../../room/secret/sealed-secret.ts';
import { type CartItems, heal, isolate, ring, until, within } from '../store.fixture.ts';

type Tab = Store<CartItems>;

/** Runs the write in each tab while it is cut off from the others. */
async function concurrently(tabs: readonly Tab[], write: (tab: Tab, at: number) => Promise<unknown>): Promise<void> {
  for (const tab of tabs) isolate(tabs, tab);
  await within(Promise.all(tabs.map(write)));
  heal(tabs);
  const versionsIn = async (tab: Tab) => (await within(tab.getCopy('cart', { r: 1 }))).dots.join();
  await vi.advanceTimersByTimeAsync(5000);
  await until(async () => new Set(await Promise.all(tabs.map(versionsIn))).size === 1);
}

const valuesIn = async (tab: Tab) => (await within(tab.get('cart'))).values;
const merge = (tab: Tab) => tab.update('cart', union);

async function* changesOf(tab: Tab) {
  for await (const { changes } of tab.watchPrefix('cart')) yield* changes.values();
}

const ways = {
  'a put': async (tab, mayWrite) => {
    for await (const { values, context } of tab.watch('cart'))
      if (values.length > 1 && mayWrite()) await tab.put('cart', union(values), { context });
  },
  'an update': async (tab, mayWrite) => {
    for await (const { values } of tab.watch('cart')) if (values.length > 1 && mayWrite()) await merge(tab);
  },
  'a prefix watch and putMany': async (tab, mayWrite) => {
    for await (const { values, context } of changesOf(tab))
      if (values.length > 1 && mayWrite()) await tab.putMany([['cart', union(values), context]]);
  },
} satisfies Record<string, (tab: Tab, mayWrite: () => boolean) => Promise<void>>;

test.each([
  ['a put', 2, {}],
  ['a put', 6, {}],
  ['an update', 3, { secret: createSealedSecret() }],
  ['a prefix watch and putMany', 3, {}],
] as const)('[REPEAT-1] tabs that each write a merge back by %s come to rest: %i tabs', async (way, count, options) => {
  const { a, b, opened } = await ring(count, options);
  let writes = 0;
  for (const tab of opened) void ways[way](tab, () => ++writes < 200).catch(() => undefined);
  await vi.advanceTimersByTimeAsync(1000);
  await within(Promise.all([a.put('cart', ['tea']), b.put('cart', ['milk'])]));
  await vi.advanceTimersByTimeAsync(10_000);
  expect(writes).toBeGreaterThan(0);
  expect(writes).toBeLessThanOrEqual(5 * count);
  for (const tab of opened) expect(await valuesIn(tab)).toEqual([['milk', 'tea']]);
});

test('[REPEAT-1] equal increments stay two versions, also of a key with siblings or repeats', async () => {
  const { a, opened } = await ring(2);
  const increment = (tab: Tab) => tab.update('cart', ([first = []]) => [...first, 'x']);
  await concurrently(opened, increment);
  expect(await valuesIn(a)).toEqual([['x'], ['x']]);
  await concurrently(opened, increment);
  expect(await valuesIn(a)).toEqual(Array(2).fill(['x', 'x']));
  await concurrently(opened, (tab) => tab.update('cart', ([first = []]) => first));
  expect(await valuesIn(a)).toEqual([['x', 'x']]);
  await concurrently(opened, increment);
  expect(await valuesIn(a)).toEqual(Array(2).fill(['x', 'x', 'x']));
  expect((await within(a.getCopy('cart'))).values).toHaveLength(2);
});

test('[REPEAT-1] a repeat survives a delete that has seen only its equal, and a copy has both', async () => {
  const { a, b, opened } = await ring(2);
  await concurrently(opened, (tab) => tab.put('cart', ['tea']));
  await concurrently(opened, merge);
  expect((await within(a.get('cart'))).dots).toHaveLength(1);
  expect((await within(a.getCopy('cart'))).dots).toHaveLength(2);
  await concurrently(opened, async (tab) => {
    const { context } = await merge(tab);
    if (tab === a) await a.delete('cart', { context });
  });
  expect([await valuesIn(a), await valuesIn(b)]).toEqual([[['tea']], [['tea']]]);
});
