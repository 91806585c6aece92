/** A tab whose disk stops responding for a while, and then completes all writes in order. */
import { expect, test, vi } from 'vitest';
import { openFiles } from '../../../src/files/open-files.ts';
import { holdPrefix, openCollection, openSync } from '../../../src/index.ts';
import { heal, isolate, nobody, open, optionsOn, within } from '../../../src/store/store.fixture.ts';
import { MemoryHub } from '../../../src/testing/memory-transport.ts';

function tabOn(hub = new MemoryHub()) {
  const options = optionsOn(hub);
  const storage = options.ports?.storage ?? nobody();
  const { write, read, open: connect } = storage;
  let responding = Promise.resolve();
  storage.open = (onLost) => responding.then(() => connect(onLost));
  storage.write = (batch) => responding.then(() => write(batch));
  storage.read = (asked) => responding.then(() => read(asked));
  const stall = (ms: number): void => {
    responding = new Promise((resolve) => setTimeout(resolve, ms));
  };
  return { stall, open: (more = {}) => open(hub, undefined, { ...options, ...more }) };
}

test.each([0, 2])('[PUT-20] edits and files outlast a stall of 100 s, beside %i other tabs', async (others) => {
  const hub = new MemoryHub();
  const tab = tabOn(hub);
  const store = await tab.open();
  for (let count = 0; count < others; count++) await open(hub);
  const cards = await within(openCollection<{ likes: number }>(store, 'card/'));
  await within(cards.set('tea', { likes: 0 }));

  tab.stall(100_000);
  const file = openFiles(store).put(new File(['milk'], 'list.txt'));
  const edits = [file, cards.set('jam', { likes: 0 }), cards.increment('tea', 'likes'), holdPrefix(store, 'theme')];
  const outcomes = Promise.allSettled(edits);
  const expected = { tea: { likes: 1 }, jam: { likes: 0 } };
  for (let seconds = 10; seconds < 100; seconds += 10) {
    await vi.advanceTimersByTimeAsync(10_000);
    expect(Object.fromEntries(cards.snapshot().items)).toEqual(expected);
    expect(store.view().alarms).toMatchObject([{ code: 'slow' }]);
    expect(openSync(store).snapshot()).toMatchObject({ saving: true, slowDisk: true });
  }

  expect((await within(outcomes)).filter(({ status }) => status === 'rejected')).toEqual([]);
  expect(Object.fromEntries(cards.snapshot().items)).toEqual(expected);
  expect((await within(store.bytes.get('card/tea'))).values).toHaveLength(1);
  expect(await (await within(openFiles(store).get(await file))).text()).toBe('milk');
  expect([store.view().alarms, openSync(store).snapshot().slowDisk]).toEqual([[], undefined]);
});

test.each([0, 10_000])(
  '[PUT-20] an edit %i ms into a cut reaches a returning owner while the disk still stalls',
  async (ms) => {
    const hub = new MemoryHub();
    const tab = tabOn(hub);
    const [store, other] = [await tab.open(), await open(hub)];
    const cards = await within(openCollection(store, 'card/'));
    await within(cards.set('tea', {}));
    isolate([store, other], store);
    await vi.advanceTimersByTimeAsync(ms);
    tab.stall(100_000);
    const edit = cards.set('jam', {});
    await vi.advanceTimersByTimeAsync(10_000);
    heal([store, other]);
    expect((await within(edit, 20_000)).acks).toEqual([other.view().self.id]);
  },
);

test('[REQ-1] a put of a plain key times out, and counts as saving until the disk has it', async () => {
  const tab = tabOn();
  const store = await tab.open();
  tab.stall(30_000);
  await expect(within(store.put('cart', ['tea']))).rejects.toMatchObject({ code: 'unknown-outcome' });
  expect(openSync(store).snapshot().saving).toBe(true);
  await vi.advanceTimersByTimeAsync(30_000);
  expect(openSync(store).snapshot().saving).toBe(false);
  expect((await within(store.get('cart'))).values).toEqual([['tea']]);
});

test.each(['storage', 'ring'])('an opening outlasts a stall of 45 s while it waits for the %s', async (step) => {
  const tab = tabOn();
  const store = await tab.open({ onWaiting: (what: string) => what === step && tab.stall(45_000) });
  expect(await within(store.put('cart', ['tea']))).toMatchObject({ quorum: 'met' });
});
