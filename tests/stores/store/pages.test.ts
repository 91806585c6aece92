/** `putMany`, `getMany` and exports, as they reach the core's pages. sim/scenarios/pages.test.ts has the faults. */
import { expect, test, vi } from 'vitest';
import type { TraceEvent } from '../../../src/api/trace.ts';
import { RingNode } from '../../../src/core/node.ts';
import { type CartItems, open, ring, until, within } from '../../../src/store/store.fixture.ts';
import { MemoryStorage } from '../../../src/testing/memory-storage.ts';

const keys = Array.from({ length: 50 }, (_, at) => `key ${at + 10}`);
const entries = keys.map((key): [string, CartItems] => [key, [key]]);

async function all<T>(source: AsyncIterable<T>): Promise<T[]> {
  const items: T[] = [];
  for await (const item of source) items.push(item);
  return items;
}

test('[PAGE-1] the entries of a list, and those of an asynchronous source, share pages; a trace tells each key', async () => {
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
  expect([count('store-page'), count('store')]).toEqual([1, 0]);

  async function* slowly() {
    yield* keys;
  }
  const read = await within(all(a.getMany(slowly())));
  expect(read.map((outcome) => outcome.status === 'fulfilled' && outcome.value.values.join()).sort()).toEqual(keys);
  expect(count('fetch-page')).toBeGreaterThan(0);
  expect(count('fetch')).toBeLessThan(keys.length / 2);

  const told = (kind: string, name: string) =>
    events.flatMap((event) => (event.kind === kind && event.name === name ? [event.key] : [])).sort();
  await until(() => told('answered', 'get').length === keys.length);
  expect([told('sent', 'store'), told('received', 'stored')]).toEqual([keys, keys]);
  expect([told('sent', 'fetch'), told('received', 'fetched')]).toEqual([keys, keys]);
  steps.mockRestore();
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
