/** `putMany`, `getMany` and exports, as they reach the core's rounds. sim/scenarios/rounds.test.ts has the faults. */
import { expect, test, vi } from 'vitest';
import type { TraceEvent } from '../../../src/api/trace.ts';
import { sizeOfRequest } from '../../../src/core/batching/request-bytes.ts';
import { RingNode } from '../../../src/core/node.ts';
import { type CartItems, open, ring, until, within } from '../../../src/store/store.fixture.ts';
import { holdPrefix } from '../../../src/store/watches/hold-prefix.ts';
import { MemoryStorage } from '../../../src/testing/memory-storage.ts';

const keys = Array.from({ length: 50 }, (_, at) => `key ${at + 10}`);
const entries = keys.map((key): [string, CartItems] => [key, [key]]);

async function all<T>(source: AsyncIterable<T>): Promise<T[]> {
  const items: T[] = [];
  for await (const item of source) items.push(item);
  return items;
}

test('[ROUND-1] the entries of a list, and those of an asynchronous source, share rounds; a trace tells each key', async () => {
  const { a } = await ring(2);
  await vi.advanceTimersByTimeAsync(5000);
  const events: TraceEvent[] = [];
  void (async () => {
    for await (const event of a.trace()) events.push(event);
  })().catch(() => undefined);
  const steps = vi.spyOn(RingNode.prototype, 'step');
  const types = () => steps.mock.calls.map(([, input]) => (input.type === 'message' ? input.message.type : ''));
  const count = (type: string) => types().filter((each) => each === type).length;

  expect(await within(all(a.putMany(entries)))).toMatchObject(keys.map(() => ({ value: { quorum: 'met' } })));
  expect([count('round'), count('store')]).toEqual([2, 0]);

  async function* slowly() {
    yield* keys;
  }
  const read = await within(all(a.getMany(slowly())));
  expect(read.map((outcome) => outcome.status === 'fulfilled' && outcome.value.values.join()).sort()).toEqual(keys);
  expect(count('round')).toBeGreaterThan(2);
  expect(count('fetch')).toBeLessThan(keys.length / 2);

  const told = (kind: string, name: string) =>
    events.flatMap((event) => (event.kind === kind && event.name === name ? [event.key] : [])).sort();
  await until(() => told('answered', 'get').length === keys.length);
  expect([told('sent', 'store'), told('received', 'stored')]).toEqual([keys, keys]);
  expect([told('sent', 'fetch'), told('received', 'fetched')]).toEqual([keys, keys]);
  steps.mockRestore();
});

test.each([
  { count: 30, isHeld: false },
  { count: 30, isHeld: true },
  { count: 150, isHeld: false },
])('[ROUND-1] calls that are not awaited share rounds, and keep their order: %j', async ({ count, isHeld }) => {
  const { a } = await ring(5);
  if (isHeld) await within(holdPrefix(a, 'key'));
  await vi.advanceTimersByTimeAsync(5000);
  const steps = vi.spyOn(RingNode.prototype, 'step');
  const some = Array.from({ length: count }, (_, at) => `key ${at}`);
  const values = (key: string) => a.get(key).then((found) => found.values);
  const calls = [some.map(values), some.map((key) => a.put(key, [key])), some.map(values)];
  const [before, receipts, after] = await within(Promise.all(calls.map((each) => Promise.all<unknown>(each))));
  expect(before).toEqual(some.map(() => []));
  expect(receipts).toMatchObject(some.map(() => ({ quorum: 'met' })));
  expect(after).toEqual(some.map((key) => [[key]]));
  const types = steps.mock.calls.flatMap(([, input]) => (input.type === 'message' ? input.message.type : []));
  expect(types.filter((type) => type === 'round' || type === 'store').length).toBeLessThan(2 * count);
  steps.mockRestore();
});

test('[OVR-1] an abort drops a get that waits, and the view counts the requests in the window', async () => {
  const { a } = await ring(3);
  await vi.advanceTimersByTimeAsync(5000);
  const stop = new AbortController();
  const gets = Array.from({ length: 300 }, (_, at) => a.get(`key ${at}`, at < 200 ? {} : { signal: stop.signal }));
  const settled = Promise.allSettled(gets);
  stop.abort();
  const outcomes = await within(settled);
  expect(outcomes.filter(({ status }) => status === 'rejected')).toHaveLength(100);
  expect(a.view().requests).toMatchObject({ underWay: 0, waiting: 0, waitingBytes: 0 });
});

test('[STO-7] held() waits for the keys that the node has not read yet', async () => {
  const { hub, disks, a } = await ring(1);
  await within(all(a.putMany(entries)));
  await a.close();
  const { open: openStorage } = MemoryStorage.prototype;
  vi.spyOn(MemoryStorage.prototype, 'open').mockImplementationOnce(async function (this: MemoryStorage, onLost) {
    const stored = await openStorage.call(this, onLost);
    async function* rest() {
      await new Promise((resolve) => setTimeout(resolve, 2000));
      yield stored.entries;
    }
    return { ...stored, entries: [], rest: rest() };
  });
  const again = await open(hub, disks[0]);
  expect(again.view().keys).toBe(0);
  expect(await within(all(again.held()))).toHaveLength(keys.length);
});

test('[OVR-1] the view counts the bytes of waiting requests in the task that has made them', async () => {
  const { a } = await ring(1);
  const gets = Array.from({ length: 300 }, (_, at) => a.get(`key ${at + 100}`));
  const { waiting, waitingBytes } = a.view().requests;
  expect([waiting, waitingBytes]).toEqual([200, 200 * sizeOfRequest('key 100')]);
  await within(Promise.all(gets));
});
