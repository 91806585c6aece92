/** A room that hides its names, by the public API. */
import { describe, expect, test, vi } from 'vitest';
import { md5Of } from '../../core/basics/utf8.ts';
import { limits } from '../../core/limits.ts';
import {
  createSealedSecret,
  exportRoom,
  holdPrefix,
  KeyError,
  openCollection,
  openSync,
  type PrefixChanges,
  releasePrefix,
  type Store,
} from '../../index.ts';
import { MemoryHub } from '../../testing/index.ts';
import { attachmentsOf, faultPortOf } from '../internals.ts';
import { type CartItems, idOf, isolate, open, ring, until, within } from '../store.fixture.ts';

const secret = createSealedSecret();
const all = <T>(source: AsyncIterable<T>): Promise<T[]> => within(Array.fromAsync(source));

const keys = [
  '/',
  'a',
  'a/',
  'a//b',
  'a/x1',
  'a/x2',
  'a/y',
  'ab',
  'b/x',
  't',
  'tabring.files/x',
  'y',
  'yjs/n/1',
  'é/😀',
];
const prefixes = ['', '/', 'a', 'a/', 'a/x', 'a/x1', 'c', 't', 'tabring.files/', 'y', 'yjs/', 'yjs/n', 'é/'];

async function filled() {
  const stores = await ring(2, { secret });
  for (const key of keys.toReversed()) await within(stores.a.put(key, [key]));
  return stores;
}

async function firstLive(watch: AsyncIterable<PrefixChanges<CartItems>>): Promise<string[]> {
  const found: string[] = [];
  for await (const { changes, status } of watch) {
    for (const [key, { values }] of changes) found.push(...values.map((value) => `${key}=${value}`));
    if (status === 'live') break;
  }
  return found.sort();
}

describe('applications see plain names', () => {
  test('in the keys of each prefix, in their order', async () => {
    const { b, disks } = await filled();
    for (const prefix of prefixes)
      expect(await all(b.keys({ prefix })), prefix).toEqual(keys.filter((key) => key.startsWith(prefix)));
    expect((await all(b.held())).map(({ key }) => key).sort()).toEqual(keys);
    expect(faultPortOf(b).keys().sort()).toEqual(keys);
    expect((await all(exportRoom(b))).map((line) => JSON.parse(line).key)).toEqual(keys);
    expect(keys.filter((key) => disks[1]?.keys.has(key))).toEqual(['tabring.files/x']);
  });

  test('in order across the pages of a long listing', async () => {
    const { a } = await ring(1, { secret });
    const many = Array.from({ length: limits.listKeys + 50 }, (_, at) => `n/${at}`);
    await all(a.putMany(many.map((key) => [key, []] as const)));
    const listing = a.keys({ prefix: 'n/' });
    expect(await all(listing)).toEqual(many.sort());
    expect(listing.total).toBe(many.length);
  });

  test.each([false, true])('in a watch of each prefix (hold: %s)', async (hold) => {
    const { b } = await filled();
    for (const prefix of prefixes) {
      const expected = keys.filter((key) => key.startsWith(prefix)).map((key) => `${key}=${key}`);
      expect(await within(firstLive(b.watchPrefix(prefix, { hold }))), prefix).toEqual(expected.sort());
    }
  });

  test('in a watch with known keys, or within another prefix, which other keys do not wake', async () => {
    const { a, b } = await filled();
    const known = [['a/x1', (await within(b.get('a/x1'))).context]] as const;
    expect(await within(firstLive(b.watchPrefix('a/x', { known })))).toEqual(['a/x2=a/x2']);
    const results: string[][] = [];
    void (async () => {
      for await (const { changes } of b.watchPrefix('a/x', { hold: true, within: 'a/' }))
        results.push([...changes.keys()]);
    })().catch(() => undefined);
    await vi.advanceTimersByTimeAsync(1000);
    expect(results.splice(0).flat().sort()).toEqual(['a/x1', 'a/x2']);
    for (const key of ['a/z', 'a/x3']) await within(a.put(key, []));
    await until(() => results.length > 0);
    expect(results).toEqual([['a/x3']]);
  });

  test('in holds that share a stored prefix, also after a reload', async () => {
    const { a, disks } = await ring(1, { secret });
    for (const prefix of ['a/', 'a/x', 'a/y']) await within(holdPrefix(a, prefix));
    await within(a.close());
    const again = await open(new MemoryHub(), disks[0], { secret });
    const held: boolean[] = [];
    for (const prefix of ['a/x', 'a/', 'a/z', 'a/y']) {
      await within(releasePrefix(again, prefix));
      held.push(faultPortOf(again).holds('a/y'));
    }
    expect(held).toEqual([true, true, true, false]);
  });

  test('in a release, which spares the closed lists that share its stored prefix', async () => {
    const { a } = await ring(1, { secret });
    for (const prefix of ['todo:', 'shop:', 'notes/']) await within((await within(openCollection(a, prefix))).close());
    const held: boolean[][] = [];
    for (const prefix of ['other:', 'notes/a', 'todo:', 'shop:', 'notes/']) {
      await within(releasePrefix(a, prefix));
      held.push(['shop:', 'notes/'].map((each) => faultPortOf(a).holds(each)));
    }
    expect(held.map((each) => each.map(Number).join(''))).toEqual(['11', '11', '11', '01', '00']);
  });

  test('in events, traces, inspections, digests and the sync state', async () => {
    const { a, b, opened } = await ring(2, { secret });
    const [changed, traced] = [new Set<string>(), new Set<string | undefined>()];
    b.addEventListener('change', ({ detail }) => changed.add(detail.key));
    void (async () => {
      for await (const { key } of b.trace()) traced.add(key);
    })().catch(() => undefined);
    await within(a.ask(idOf(b)));
    await within(a.put('todo/tea', ['tea']));
    // A node answers one question in a while.
    await vi.advanceTimersByTimeAsync(2000);
    expect((await within(a.ask(idOf(b)))).commits.map(({ key }) => key)).toContain('todo/tea');
    expect([...changed, ...[...traced].filter(Boolean)]).toEqual(['todo/tea', 'todo/tea']);
    const replicas = await within(b.inspect('todo/tea', { values: true }));
    expect(replicas.map(({ versions }) => versions[0]?.value)).toEqual([['tea'], ['tea']]);

    await within(openSync(a).whenSynced());
    isolate(opened, a);
    const list = await within(openCollection(a, 'todo-'));
    await within(list.set('rum', { title: 'rum' }));
    expect([...attachmentsOf(a).unsynced().keys()]).toEqual(['todo-rum']);
    expect([...list.snapshot().items.keys()]).toEqual(['rum']);
  });

  test('in an alarm', async () => {
    const { a } = await ring(1, { secret });
    for (let at = 0; at < limits.siblingsAlarm; at++) await within(a.put('todo/"tea"', [`${at}`]));
    await until(() => a.view().alarms.length > 0);
    expect(a.view().alarms[0]?.message).toContain(`Key ${JSON.stringify('todo/"tea"')} has`);
  });
});

test('[SEAL-6] the hash of the stored name picks the owners', async () => {
  const { opened, disks, a } = await ring(4, { secret });
  await within(a.put('todo/tea', [], { w: 3 }));
  const { storedKey = '', position, walk } = a.explain('todo/tea');
  expect(position).toBe(Buffer.from(md5Of(storedKey)).toString('hex'));
  const holders = opened.filter((_, at) => disks[at]?.keys.get(storedKey)?.values.size).map(idOf);
  expect(holders.sort()).toEqual(walk.flatMap(({ node, role }) => (role === 'primary' ? node : [])).sort());
});

test('[SEAL-6] [KEY-1] a key of 1,024 bytes fits, however many slashes it has', async () => {
  const { a, b } = await ring(2, { secret });
  const long = ['é', 'k/'].map((part) => part.repeat(limits.keyBytes / 2));
  for (const key of long) await within(a.put(key, ['tea'], { w: 2 }));
  const read = (store: Store<CartItems>) => all(store.getMany(long));
  expect(await read(b)).toMatchObject(long.map(() => ({ value: { values: [['tea']] } })));
  expect(await all(b.keys({ prefix: 'k/'.repeat(100) }))).toEqual([long[1]]);
  await expect(a.put(`${long[1]}k`, [])).rejects.toThrow(KeyError);
});
