import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { Deadlines } from '../../../src/runtime/deadlines.ts';
import type { Orphan } from '../../../src/runtime/host.ts';
import { OrphanHandoff } from '../../../src/runtime/orphan-handoff.ts';
import { timerClock } from '../../../src/runtime/timer-clock.ts';
import { MemoryDisk, MemoryStorage } from '../../../src/testing/memory-storage.ts';

const after = 30_000;
const orphan = (): Orphan => ({
  storage: new MemoryStorage(new MemoryDisk()),
  lost: new Promise(() => undefined),
  release: () => undefined,
});

/** An heir of nodes that are free, and what it has taken over. */
function heir() {
  const world = {
    free: new Set<string>(),
    closedHere: new Set<string>(),
    taken: [] as string[],
    after,
    silentMs: 0,
    end: (): void => undefined,
    fail: (): void => undefined,
  };
  const end = new AbortController();
  const heirs = new OrphanHandoff({
    closed: end.signal,
    deadlines: new Deadlines(timerClock()),
    orphans: {
      free: async () => [...world.free],
      isClosedHere: (node) => world.closedHere.has(node),
      silentFor: async () => world.silentMs,
      lock: async (node) => {
        world.taken.push(node);
        world.free.delete(node);
        return orphan();
      },
    },
    after: () => world.after,
    inherit: () =>
      new Promise<void>((resolve, reject) => {
        world.end = resolve;
        world.fail = () => reject(new Error('the disk is full'));
      }),
    changed: () => undefined,
  });
  return { world, heirs, end };
}

const pass = (ms: number) => vi.advanceTimersByTimeAsync(ms);

beforeEach(() => void vi.useFakeTimers());
afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

test('[ID-2] a node that this page has closed itself is taken over at once', async () => {
  const { world } = heir();
  world.closedHere.add('a');
  for (const node of ['b', 'a']) world.free.add(node);
  await pass(4000);
  expect(world.taken).toEqual(['a']);
});

test('[ID-2] a node is taken over only once it has been free for so long', async () => {
  const { world, heirs } = heir();
  world.free.add('a');
  await pass(4000);
  expect(heirs.list(after)).toEqual([{ node: 'a', inMs: 27_000 }]);
  await pass(24_000);
  expect(world.taken).toEqual([]);
  await pass(8000);
  expect(world.taken).toEqual(['a']);
  expect(heirs.list(after)).toEqual([{ node: 'a', inMs: 0 }]);
  world.end();
  await pass(0);
  expect(heirs.list(after)).toEqual([]);
});

test('[ID-2] a node that was held meanwhile gets its full time again', async () => {
  const { world } = heir();
  world.free.add('a');
  await pass(20_000);
  world.free.delete('a');
  await pass(4000);
  world.free.add('a');
  await pass(26_000);
  expect(world.taken).toEqual([]);
  await pass(10_000);
  expect(world.taken).toEqual(['a']);
});

test('[ID-2] an heir takes over one node after the other', async () => {
  const { world } = heir();
  for (const node of ['a', 'b']) world.free.add(node);
  await pass(60_000);
  expect(world.taken).toEqual(['a']);
  world.end();
  await pass(0);
  expect(world.taken).toEqual(['a', 'b']);
});

test('[ID-8] the time before a visit counts, but not for a node that was open during it', async () => {
  const { world } = heir();
  world.silentMs = after;
  world.free.add('a');
  await pass(1500);
  expect(world.taken).toEqual(['a']);
  world.end();
  world.free.add('b');
  await pass(20_000);
  expect(world.taken).toEqual(['a']);
});

test('[ID-8] on request, an heir takes over at once, and says when it is done', async () => {
  const { world, heirs } = heir();
  world.free.add('a');
  const done = vi.fn();
  void heirs.takeOverAll().then(done);
  await pass(0);
  expect([world.taken, done.mock.calls.length]).toEqual([['a'], 0]);
  world.end();
  await pass(0);
  expect(done).toHaveBeenCalled();
});

test('[ID-2] an heir tries a failed hand-over again', async () => {
  const warn = vi.spyOn(console, 'warn').mockReturnValue();
  const { world } = heir();
  world.free.add('a');
  await pass(40_000);
  world.fail();
  world.free.add('a');
  await pass(4000);
  expect(world.taken).toEqual(['a']);
  expect(warn).toHaveBeenCalledOnce();
  await pass(40_000);
  expect(world.taken).toEqual(['a', 'a']);
});

test('[ID-2] no tab is an heir if the ring wants none', async () => {
  const { world, heirs } = heir();
  world.free.add('a');
  world.after = 0;
  await pass(60_000);
  expect(world.taken).toEqual([]);
  expect(heirs.list(0)).toEqual([]);
  world.after = after;
  await pass(40_000);
  expect(world.taken).toEqual(['a']);
});

test('[ID-2] a hand-over ends with the store of the heir', async () => {
  const warn = vi.spyOn(console, 'warn').mockReturnValue();
  const { world, end } = heir();
  world.free.add('a');
  await pass(40_000);
  world.free.add('b');
  end.abort();
  world.fail();
  await pass(60_000);
  expect(world.taken).toEqual(['a']);
  expect(warn).not.toHaveBeenCalled();
});
