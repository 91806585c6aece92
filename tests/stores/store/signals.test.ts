import { expect, test, vi } from 'vitest';
import { open, ring, within } from '../../../src/store/store.fixture.ts';
import { MemoryHub } from '../../../src/testing/memory-transport.ts';

test('a signal for all calls of a store has one listener, and none afterwards', async () => {
  const { signal } = new AbortController();
  const listeners = new Set<unknown>();
  let most = 0;
  vi.spyOn(signal, 'addEventListener').mockImplementation((_, listener) => {
    most = Math.max(most, listeners.add(listener).size);
  });
  vi.spyOn(signal, 'removeEventListener').mockImplementation((_, listener) => void listeners.delete(listener));
  const { a } = await ring(3);
  const other = await open(new MemoryHub(), undefined, { signal });
  const keys = Array.from({ length: 50 }, (_, i) => `k${i}`);
  const steps = [
    ...keys.map((key) => a.watch(key, { signal })[Symbol.asyncIterator]()),
    a.trace({ signal })[Symbol.asyncIterator](),
    a.getMany(keys, { signal })[Symbol.asyncIterator](),
  ];
  const asked = [
    ...steps.map((each) => each.next()),
    ...keys.flatMap((key) => [a.get(key, { signal }), a.put(key, [], { signal }), a.update(key, () => [], { signal })]),
  ];
  await within(Promise.all(asked));
  await Promise.all(steps.map((each) => each.return?.()));
  expect([most, listeners.size]).toEqual([1, 1]);
  await within(other.close());
  expect(listeners.size).toBe(0);
});
