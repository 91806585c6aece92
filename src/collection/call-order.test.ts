/** Calls that overlap a read of their key. */
import { expect, onTestFinished, test, vi } from 'vitest';
import { UnreachableError } from '../api/errors.ts';
import { isolate, ring, stranger, until, within } from '../store/store.fixture.ts';
import { slowPair } from './call-order.fixture.ts';
import { tea, todosOf } from './collection.fixture.ts';
import { collectionLimits } from './limits.ts';

test('[API-31] a delete that is aborted while it waits for an update deletes nothing', async () => {
  const { store } = await slowPair(100);
  const aborter = new AbortController();
  const calls = [store.update('cart', () => ['tea']), store.delete('cart', { signal: aborter.signal })];
  aborter.abort();
  expect(await within(Promise.allSettled(calls))).toMatchObject([{ status: 'fulfilled' }, { status: 'rejected' }]);
  expect((await within(store.get('cart'))).values).toEqual([['tea']]);
});

test('[DEL-13] a delete removes a version that the tab did not know, and leaves the later put', async () => {
  const { store, other } = await slowPair(100);
  await within(other.put('cart', ['tea']));
  const calls = [store.update('cart', (carts) => [...carts.flat(), 'rum']), store.delete('cart')];
  await within(Promise.all([...calls, store.put('cart', ['milk'])]));
  expect((await within(other.get('cart'))).values).toEqual([['milk']]);
});

test('[DEL-13] a delete leaves the edit that another device has made of a later write', async () => {
  const { store, other } = await slowPair(100);
  const [mine, theirs] = [await todosOf(store), await todosOf(other)];
  const earlier = Array.from({ length: 10 }, () => store.update('todo/1', () => expect.fail()).catch(() => undefined));
  const calls = [...earlier, store.delete('todo/1'), mine.set('1', tea)];
  await until(() => theirs.get('1') !== undefined);
  await within(Promise.all([...calls, theirs.patch('1', { done: true })]));
  await vi.advanceTimersByTimeAsync(1000);
  expect([mine.get('1'), theirs.get('1')]).toEqual(Array(2).fill({ ...tea, done: true }));
});

test('[DEL-4] [DEL-13] a delete that finds only a later put still says that the owners are away', async () => {
  const { opened } = await ring(4);
  const store = stranger(opened, 'list');
  isolate(opened, store);
  const outcomes = await within(Promise.allSettled([store.delete('list'), store.put('list', ['milk'])]));
  expect(outcomes).toMatchObject([{ reason: expect.any(UnreachableError) }, { status: 'fulfilled' }]);
});

test('[COLL-34] offline, a delete of an unknown item says under if a set follows at once, and rejects otherwise', async () => {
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

test("[COLL-34] a delete's read holds up neither a set of its item nor the deletes after that", async () => {
  const { drafts, list, written } = await inTunnel();
  const edits: Promise<unknown>[] = [drafts.delete('draft')];
  await vi.advanceTimersByTimeAsync(10);
  edits.push(drafts.set('draft', tea), list.delete('1'));
  await vi.advanceTimersByTimeAsync(collectionLimits.paceMs + 20);
  expect([...written]).toEqual(['drafts/draft', 'todo/1']);
  await within(Promise.allSettled(edits));
  expect(drafts.get('draft')).toEqual(tea);
});

test('[COLL-34] edits after a delete and a set show at once, and do not wait for the read', async () => {
  const { drafts, written } = await inTunnel();
  const edits = [drafts.delete('draft'), drafts.set('draft', tea), drafts.patch('draft', { likes: 1 })];
  expect(drafts.get('draft')).toEqual({ ...tea, likes: 1 });
  await vi.advanceTimersByTimeAsync(20);
  expect([...written]).toEqual(['drafts/draft']);
  await within(Promise.allSettled(edits));
});

test('[COLL-34] [COLL-33] a set that waits for a read holds up the deletes of other items only for a moment', async () => {
  const { drafts, list, written } = await inTunnel();
  const edits = [drafts.patch('missing', { done: true }), drafts.set('missing', tea), list.delete('1')];
  const outcomes = Promise.allSettled(edits);
  await vi.advanceTimersByTimeAsync(collectionLimits.checkMs + 20);
  expect(written).toContain('todo/1');
  await within(outcomes);
  expect(drafts.get('missing')).toEqual(tea);
});

test('[COLL-34] [COLL-12] a store that closes sends the sets that wait for a read, and says why a patch fails', async () => {
  const { store, drafts, written } = await inTunnel();
  const outcomes = Promise.allSettled([
    drafts.seed('seeded', tea),
    drafts.set('seeded', { ...tea, likes: 1 }),
    drafts.patch('missing', { done: true }),
    drafts.increment('missing', 'likes'),
    drafts.set('missing', tea),
    store.close(),
  ]);
  await vi.advanceTimersByTimeAsync(20);
  expect([...written].sort()).toEqual(['drafts/missing', 'drafts/seeded']);
  const unreachable = { reason: expect.any(UnreachableError) };
  expect((await within(outcomes)).slice(2, 4)).toMatchObject([unreachable, unreachable]);
});

test('[COLL-34] in a page that is hidden already, a set waits only for a moment', async () => {
  const { drafts, written } = await inTunnel();
  vi.stubGlobal('document', { hidden: true });
  onTestFinished(() => void vi.unstubAllGlobals());
  const edits = [drafts.seed('1', tea), drafts.set('1', { ...tea, likes: 1 })];
  await vi.advanceTimersByTimeAsync(collectionLimits.checkMs + 20);
  expect([...written]).toEqual(['drafts/1']);
  await within(Promise.all(edits));
  expect(drafts.get('1')?.likes).toBe(1);
});

test('[COLL-34] [COLL-12] a seed whose read is cut short shares the put of the set, since a page may end after one commit', async () => {
  const { store, drafts } = await inTunnel();
  const edits = [drafts.seed('1', tea), drafts.increment('1', 'likes'), drafts.set('1', { ...tea, likes: 5 })];
  const closing = store.close();
  const receipts = await within(Promise.all(edits));
  expect(new Set(receipts.map((receipt) => receipt?.context)).size).toBe(1);
  expect(drafts.get('1')).toEqual({ ...tea, likes: 5 });
  await within(closing);
});

test('[COLL-34] a seed whose read is cut short is written even if the set is refused', async () => {
  const { store, drafts, written } = await inTunnel();
  const tooLong = { ...tea, title: 'x'.repeat(collectionLimits.itemBytes) };
  const outcomes = await within(Promise.allSettled([drafts.seed('1', tea), drafts.set('1', tooLong), store.close()]));
  expect(outcomes.map(({ status }) => status)).toEqual(['fulfilled', 'rejected', 'fulfilled']);
  expect([...written]).toEqual(['drafts/1']);
});

test('[COLL-34] an edit whose read is cut short is made if its item has come meanwhile', async () => {
  const { store, other, line } = await slowPair(0);
  const [mine, theirs] = [await todosOf(store), await todosOf(other)];
  line.ms = 3000;
  const edits = [mine.patch('1', { done: true }), mine.set('1', { ...tea, likes: 1 }), theirs.set('1', tea)];
  const outcomes = Promise.allSettled(edits);
  await until(() => mine.get('1') !== undefined);
  expect(mine.get('1')).toEqual(tea);
  await within(store.close());
  expect((await within(outcomes)).map(({ status }) => status)).toEqual(Array(3).fill('fulfilled'));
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
