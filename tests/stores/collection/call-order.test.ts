/** Calls that overlap a read of their key. */
import { expect, test, vi } from 'vitest';
import { UnreachableError } from '../../../src/api/errors.ts';
import { slowPair } from '../../../src/collection/call-order.fixture.ts';
import { tea, todosOf } from '../../../src/collection/collection.fixture.ts';
import { collectionLimits } from '../../../src/collection/limits.ts';
import { spyOnPuts } from '../../../src/collection/puts.fixture.ts';
import { pauseLimits } from '../../../src/store/requests/pauses.ts';
import { isolate, ring, stranger, until, within } from '../../../src/store/store.fixture.ts';

test('a delete that is aborted while it waits for an update deletes nothing', async () => {
  const { store } = await slowPair(100);
  const aborter = new AbortController();
  const calls = [store.update('cart', () => ['tea']), store.delete('cart', { signal: aborter.signal })];
  aborter.abort();
  expect(await within(Promise.allSettled(calls))).toMatchObject([{ status: 'fulfilled' }, { status: 'rejected' }]);
  expect((await within(store.get('cart'))).values).toEqual([['tea']]);
});

test('a delete removes a version that the tab did not know, and leaves the later put', async () => {
  const { store, other } = await slowPair(100);
  await within(other.put('cart', ['tea']));
  const calls = [store.update('cart', (carts) => [...carts.flat(), 'rum']), store.delete('cart')];
  await within(Promise.all([...calls, store.put('cart', ['milk'])]));
  expect((await within(other.get('cart'))).values).toEqual([['milk']]);
});

test('a delete leaves the edit that another device has made of a later write', async () => {
  const { store, other } = await slowPair(100);
  const [mine, theirs] = [await todosOf(store), await todosOf(other)];
  const earlier = Array.from({ length: 10 }, () => store.update('todo/1', () => expect.fail()).catch(() => undefined));
  const calls = [...earlier, store.delete('todo/1'), mine.set('1', tea)];
  await until(() => theirs.get('1') !== undefined);
  await within(Promise.all([...calls, theirs.patch('1', { done: true })]));
  await vi.advanceTimersByTimeAsync(1000);
  expect([mine.get('1'), theirs.get('1')]).toEqual(Array(2).fill({ ...tea, done: true }));
});

test('[DEL-4] a delete that finds only a later put still says that the owners are away', async () => {
  const { opened } = await ring(4);
  const store = stranger(opened, 'list');
  isolate(opened, store);
  const outcomes = await within(Promise.allSettled([store.delete('list'), store.put('list', ['milk'])]));
  expect(outcomes).toMatchObject([{ reason: expect.any(UnreachableError) }, { status: 'fulfilled' }]);
});

test('offline, a delete of an unknown item says under if a set follows at once, and rejects otherwise', async () => {
  const { opened } = await ring(4);
  const store = stranger(opened, 'todo/1');
  const list = await todosOf(store);
  isolate(opened, store);
  await expect(within(list.delete('1'))).rejects.toThrow(UnreachableError);
  const receipts = await within(Promise.all([list.delete('1'), list.set('1', tea)]));
  expect(receipts).toMatchObject([{ quorum: 'under' }, { quorum: 'under' }]);
  await within(list.patch('1', { done: true }));
  expect(list.get('1')).toEqual({ ...tea, done: true });
  expect((await within(store.get('todo/1'))).values).toHaveLength(1);
});

/** Two lists on a connection that has just gone silent, and the keys that the node stores from then on. */
async function inTunnel() {
  const { store, line } = await slowPair(0);
  const [drafts, list] = [await todosOf(store, { onError: () => undefined }, 'drafts/'), await todosOf(store)];
  await within(list.set('1', tea));
  await vi.advanceTimersByTimeAsync(1000);
  line.ms = 3000;
  const written = new Set<string>();
  store.addEventListener('change', ({ detail }) => written.add(detail.key));
  return { store, drafts, list, written };
}

test("a delete's read holds up neither a set of its item nor the deletes after that", async () => {
  const { drafts, list, written } = await inTunnel();
  const edits: Promise<unknown>[] = [drafts.delete('draft')];
  await vi.advanceTimersByTimeAsync(10);
  edits.push(drafts.set('draft', tea), list.delete('1'));
  await vi.advanceTimersByTimeAsync(pauseLimits.minMs + 20);
  expect([...written]).toEqual(['drafts/draft', 'todo/1']);
  await within(Promise.allSettled(edits));
  expect(drafts.get('draft')).toEqual(tea);
});

test('edits after a delete and a set show at once, and do not wait for the read', async () => {
  const { drafts, written } = await inTunnel();
  const edits = [drafts.delete('draft'), drafts.set('draft', tea), drafts.patch('draft', { likes: 1 })];
  expect(drafts.get('draft')).toEqual({ ...tea, likes: 1 });
  await vi.advanceTimersByTimeAsync(20);
  expect([...written]).toEqual(['drafts/draft']);
  await within(Promise.allSettled(edits));
});

test('an edit that waits for a read holds up no delete of another item', async () => {
  const { drafts, list, written } = await inTunnel();
  const outcomes = Promise.allSettled([drafts.patch('missing', { done: true }), list.delete('1')]);
  await vi.advanceTimersByTimeAsync(20);
  expect([...written]).toEqual(['todo/1']);
  await within(outcomes);
});

test('a set shows and is stored at once, and the edits of fields that have waited share its receipt', async () => {
  const { drafts, written } = await inTunnel();
  const edits = [drafts.patch('missing', { done: true }), drafts.increment('missing', 'likes')];
  await vi.advanceTimersByTimeAsync(100);
  edits.push(drafts.set('missing', tea));
  expect(drafts.get('missing')).toEqual(tea);
  await vi.advanceTimersByTimeAsync(20);
  expect([...written]).toEqual(['drafts/missing']);
  expect(new Set(await within(Promise.all(edits))).size).toBe(1);
  expect([drafts.get('missing'), drafts.snapshot().pending]).toEqual([tea, 0]);
});

test('edits of fields go on waiting for their item if the set behind them is refused', async () => {
  const { store, other, line } = await slowPair(0, 3000);
  const [mine, theirs] = [await todosOf(store), await todosOf(other)];
  line.ms = 3000;
  const tooLong = { ...tea, title: 'x'.repeat(collectionLimits.itemBytes) };
  const edits = [
    theirs.set('1', tea),
    mine.patch('1', { likes: 1 }),
    mine.patch('1', { likes: 2 }),
    mine.set('1', tooLong),
  ];
  const outcomes = await within(Promise.allSettled(edits));
  expect(outcomes.map(({ status }) => status)).toEqual(['fulfilled', 'fulfilled', 'fulfilled', 'rejected']);
  expect(mine.get('1')).toEqual({ ...tea, likes: 2 });
});

test('a seed and the edits around it show at once, and share one put', async () => {
  const { store, drafts, written } = await inTunnel();
  const put = spyOnPuts(store);
  const edits = [drafts.increment('1', 'likes'), drafts.seed('1', tea), drafts.patch('1', { done: true })];
  expect(drafts.get('1')).toEqual({ ...tea, likes: 1, done: true });
  await vi.advanceTimersByTimeAsync(20);
  expect([[...written], put.mock.calls.length]).toEqual([['drafts/1'], 1]);
  await within(Promise.all(edits));
});

test('a seed is written even if the set after it is refused', async () => {
  const { store, drafts, written } = await inTunnel();
  const tooLong = { ...tea, title: 'x'.repeat(collectionLimits.itemBytes) };
  const outcomes = await within(Promise.allSettled([drafts.seed('1', tea), drafts.set('1', tooLong), store.close()]));
  expect(outcomes.map(({ status }) => status)).toEqual(['fulfilled', 'rejected', 'fulfilled']);
  expect([...written]).toEqual(['drafts/1']);
});

test('[COLL-14] a seed of an item that is on its way resolves with undefined, when the list shows that item', async () => {
  const { store, other } = await slowPair(300, 300);
  const [mine, theirs] = [await todosOf(store), await todosOf(other)];
  const setting = theirs.set('1', { ...tea, title: 'rum' });
  const seeding = mine.seed('1', tea).then((receipt) => [receipt, mine.get('1')?.title]);
  expect(mine.get('1')).toEqual(tea);
  expect(await within(seeding)).toEqual([undefined, 'rum']);
  await within(setting);
});

test('an edit of fields is made when its item comes, though its read has no answer yet', async () => {
  const { store, other, line } = await slowPair(0);
  const [mine, theirs] = [await todosOf(store), await todosOf(other)];
  line.ms = 3000;
  const edits = [mine.patch('1', { done: true }), theirs.set('1', tea)];
  await until(() => mine.get('1')?.done === true, 500);
  await within(Promise.all(edits));
});

test('[COLL-8] a delete that waits for an earlier edit leaves what another device writes meanwhile', async () => {
  const { store, other } = await slowPair(0);
  const [mine, theirs] = [await todosOf(store), await todosOf(other)];
  await within(mine.set('1', tea));
  await vi.advanceTimersByTimeAsync(1000);
  const edits = [mine.set('paused', tea)];
  await Promise.resolve();
  edits.push(mine.patch('paused', { likes: 1 }), mine.delete('1'), theirs.patch('1', { done: true }));
  await within(Promise.all(edits));
  await vi.advanceTimersByTimeAsync(1000);
  expect([mine.get('1'), theirs.get('1')]).toEqual(Array(2).fill({ ...tea, done: true }));
});

test('a set that is called with a paced edit resolves while a fake clock stands still', async () => {
  const list = await todosOf((await ring(1)).a);
  const first = list.set('1', tea);
  await Promise.resolve();
  const paced = list.patch('1', { likes: 1 });
  await list.set('2', tea);
  await Promise.all([first, paced]);
  expect(list.get('1')).toEqual({ ...tea, likes: 1 });
});
