import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { Deadlines } from '../runtime/deadlines.ts';
import type { StoreHost } from '../runtime/host.ts';
import { givenHost } from '../runtime/host.ts';
import { OrphanHandoff } from '../runtime/orphan-handoff.ts';
import { timerClock } from '../runtime/timer-clock.ts';
import { MemoryDisk, MemoryStorage } from '../testing/memory-storage.ts';
import { MemoryHub } from '../testing/memory-transport.ts';

const after = 30_000;
const host = (): StoreHost =>
  givenHost({ transport: new MemoryHub().transport(), storage: new MemoryStorage(new MemoryDisk()) });

/** An heir of nodes that are free, and what it has taken over. */
function heir() {
  const world = {
    free: new Set<string>(),
    closedHere: new Set<string>(),
    taken: [] as string[],
    after,
    isConnected: true,
    end: (): void => undefined,
    fail: (): void => undefined,
    signal: undefined as AbortSignal | undefined,
  };
  const end = new AbortController();
  const heirs = new OrphanHandoff({
    closed: end.signal,
    deadlines: new Deadlines(timerClock()),
    orphans: {
      free: async () => [...world.free],
      isClosedHere: (node) => world.closedHere.has(node),
      inherit: async (node) => {
        world.taken.push(node);
        world.free.delete(node);
        return host();
      },
    },
    after: () => world.after,
    isConnected: () => world.isConnected,
    retire: (_, signal) =>
      new Promise<void>((resolve, reject) => {
        world.signal = signal;
        world.end = resolve;
        world.fail = () => reject(new Error('nobody is there'));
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
  expect(heirs.list(after)).toEqual([{ node: 'a', inMs: 28_000 }]);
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

test('[ID-2] an heir takes over up to eight nodes at a time', async () => {
  const { world } = heir();
  const nodes = ['a', 'b', 'c', 'd', 'e', 'f', 'g', 'h', 'i'];
  for (const node of nodes) world.free.add(node);
  await pass(60_000);
  expect(world.taken).toEqual(nodes.slice(0, 8));
  world.end();
  await pass(4000);
  expect(world.taken).toEqual(nodes);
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

test('[ID-2] a tab that meets no other is no heir, and no tab is if the ring wants none', async () => {
  const { world, heirs } = heir();
  world.isConnected = false;
  world.free.add('a');
  await pass(60_000);
  world.isConnected = true;
  world.after = 0;
  await pass(60_000);
  expect(world.taken).toEqual([]);
  expect(heirs.list(0)).toEqual([]);
  world.after = after;
  await pass(40_000);
  expect(world.taken).toEqual(['a']);
});

test('[ID-2] [API-3] a hand-over ends with the store of the heir', async () => {
  const warn = vi.spyOn(console, 'warn').mockReturnValue();
  const { world, end } = heir();
  world.free.add('a');
  await pass(40_000);
  expect(world.signal?.aborted).toBe(false);
  world.free.add('b');
  end.abort();
  expect(world.signal?.aborted).toBe(true);
  world.fail();
  await pass(60_000);
  expect(world.taken).toEqual(['a']);
  expect(warn).not.toHaveBeenCalled();
});
