import { expect, test } from 'vitest';
import { json } from '../../../src/api/codec.ts';
import {
  type CartItems,
  heal,
  idOf,
  isolate,
  nobody,
  open,
  primariesOf,
  ring,
  until,
  within,
} from '../../../src/store/store.fixture.ts';

test('explain, inspect and held agree on where a key is', async () => {
  const { opened, a } = await ring(5);
  await within(a.put('cart', ['tea'], { w: 3 }));
  const primaries = primariesOf(a, 'cart');
  expect(primaries).toHaveLength(3);
  expect(a.explain('cart').position).toMatch(/^[0-9a-f]{32}$/);
  const replicas = await within(a.inspect('cart'));
  const holders = replicas.filter(({ versions }) => versions.length > 0).map(({ node }) => node);
  expect(holders.toSorted()).toEqual(primaries.toSorted());
  for (const store of opened) {
    const held: unknown[] = [];
    for await (const item of store.held()) held.push(item);
    expect(held).toEqual(primaries.includes(idOf(store)) ? [{ key: 'cart', role: 'primary' }] : []);
  }
});

test('an inspection shows the old version of a node that lags behind, and repairs nothing', async () => {
  const { a, b, c } = await ring(3);
  const { context } = await within(a.put('cart', ['tea'], { w: 3 }));
  c.faults.cut([idOf(a)]);
  await within(a.put('cart', ['milk'], { context }));
  const held = async (options?: object) => {
    const replicas = await within(b.inspect('cart', options));
    return replicas.map(({ node, versions }): [string, unknown[]] => [node, versions.map(({ value }) => value)]);
  };
  const behind = [
    [idOf(a), [['milk']]],
    [idOf(b), [['milk']]],
    [idOf(c), [['tea']]],
  ];
  expect((await held({ values: true })).toSorted()).toEqual(behind.toSorted());
  expect((await held({ values: true })).toSorted()).toEqual(behind.toSorted());
  expect((await held()).flatMap(([, values]) => values)).toEqual([undefined, undefined, undefined]);
  // An inspection repairs nothing, but a get does.
  await within(b.get('cart', { r: 3 }));
  expect(new Set((await held({ values: true })).map(([, values]) => `${values}`))).toEqual(new Set(['milk']));
});

test('versions that are too many to come with their values are still shown', async () => {
  const { opened, a } = await ring(2);
  isolate(opened, a);
  const value = 'x'.repeat(1_000_000);
  for (const store of opened) for (let count = 0; count < 4; count++) await within(store.put('cart', [value]));
  heal(opened);
  const counts = async (values: boolean): Promise<number[]> =>
    (await within(a.inspect('cart', { values }))).map(({ versions }) => versions.length);
  await until(async () => Math.min(...(await counts(false))) === 8);
  expect(await counts(true)).toEqual([8, 8]);
  const [first] = await within(a.inspect('cart', { values: true }));
  expect(first?.versions.filter((version) => version.value !== undefined).length).toBeGreaterThan(0);
});

test('a deletion, and a version that the codec cannot decode, are shown without a value', async () => {
  const unreadable = { ...json<CartItems>(), decode: nobody };
  const { hub, a } = await ring(1);
  await within(a.put('cart', ['tea']));
  await within(a.delete('gone'));
  const reader = await open(hub, undefined, { codec: unreadable });
  for (const [key, deleted] of [
    ['cart', false],
    ['gone', true],
  ] as const) {
    const replicas = await within(reader.inspect(key, { values: true }));
    const versions = replicas.flatMap((replica) => replica.versions);
    expect(versions.length).toBeGreaterThan(0);
    for (const version of versions) {
      expect(version.deleted).toBe(deleted);
      expect(version).not.toHaveProperty('value');
    }
  }
});
