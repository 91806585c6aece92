import { expect, test, vi } from 'vitest';
import { type Place, runInOrder } from './schedule.mjs';

test('the background runs beside the other parts, and ends before a part that needs all cores, and before the suite', async () => {
  vi.useFakeTimers({ now: 0 });
  const parts: Record<string, Place & { ms: number }> = {
    seeds: { ms: 10, inBackground: true },
    bugs: { ms: 10, inBackground: true },
    servers: { ms: 3 },
    consumers: { ms: 3 },
    tabs: { ms: 5, needsAllCores: true },
    last: { ms: 5, inBackground: true },
  };
  const begun: Record<string, number> = {};
  const ended = runInOrder(parts, (name, { ms }) => {
    begun[name] = Date.now();
    return new Promise((resolve) => setTimeout(resolve, ms));
  }).then(() => Date.now());
  await vi.runAllTimersAsync();
  expect(begun).toEqual({ seeds: 0, bugs: 10, servers: 0, consumers: 3, tabs: 20, last: 25 });
  expect(await ended).toBe(30);
});
