import { expect, test } from 'vitest';
import { ClientLoad } from './client-load.ts';

/** Requests at a fixed rate, each answered after `replyMs`. Returns for each whether it may wait. */
function openLoop(load: ClientLoad, { everyMs = 10, replyMs = 35, from = 0, count = 100 }): boolean[] {
  const replies: number[] = [];
  return Array.from({ length: count }, (_, at) => {
    const now = from + at * everyMs;
    while ((replies[0] ?? Number.POSITIVE_INFINITY) <= now) {
      load.interrupted();
      load.replied();
      load.stepped(replies.shift() ?? now);
      // An answer that completes no request.
      load.interrupted();
    }
    const mayWait = load.asked(now, replies.length);
    load.stepped(now);
    replies.push(now + replyMs);
    return mayWait;
  });
}

test('[ROUND-4] requests that keep overlapping may wait, after the first few', () => {
  const waits = openLoop(new ClientLoad(), {});
  expect(waits.slice(0, 6)).not.toContain(true);
  expect(waits.slice(10)).not.toContain(false);
});

test.each([
  ['are answered before the next one comes', { everyMs: 5, replyMs: 3 }],
  ['overlap only because the network is slow', { everyMs: 100, replyMs: 900 }],
])('[ROUND-4] requests that %s do not wait', (_, shape) => {
  expect(openLoop(new ClientLoad(), shape)).not.toContain(true);
});

test.each([1, 2, 32, 500])('[ROUND-4] %i clients that each await their reply never wait', (clients) => {
  const load = new ClientLoad();
  const waits = Array.from({ length: clients }, (_, at) => load.asked(at * 3, at));
  for (let now = 2000; now < 20_000; now += 100) {
    const replies = 1 + (now % Math.min(clients, 7));
    load.interrupted();
    for (let at = 0; at < replies; at++) load.replied();
    load.stepped(now);
    // The page may lose its processor between any two requests.
    for (let at = 0; at < replies; at++) waits.push(load.asked(now + 10 + at * 10, clients - replies + at));
  }
  expect(waits).not.toContain(true);
});

test('[ROUND-4] a node with a backlog is busy, although its stalls gather requests into long bursts', () => {
  const load = new ClientLoad();
  const waits: boolean[] = [];
  for (let now = 0; now < 5000; now += 500) {
    for (let at = 0; at < 60; at++) load.replied();
    load.stepped(now);
    for (let at = 0; at < 60; at++) waits.push(load.asked(now, 200, true));
  }
  expect(waits.slice(300)).not.toContain(false);
});

test('[ROUND-4] a window that is refilled in large bursts does not wait', () => {
  const load = new ClientLoad();
  const waits: boolean[] = [];
  for (let now = 0; now < 2000; now += 20) {
    for (let at = 0; at < 64; at++) waits.push(load.asked(now, 192 + at));
    load.stepped(now);
  }
  expect(waits).not.toContain(true);
});

test('[ROUND-4] a node stays busy while its page stalls', () => {
  const load = new ClientLoad();
  openLoop(load, {});
  for (let now = 2000; now < 20_000; now += 1000) {
    for (let at = 0; at < 30; at++) expect(load.asked(now, 5)).toBe(true);
    load.stepped(now);
  }
});

test('[ROUND-4] after a load, a single request does not wait, and soon no request does', () => {
  const load = new ClientLoad();
  openLoop(load, {});
  expect(load.asked(1000, 0)).toBe(false);
  expect(openLoop(load, { from: 2200, count: 4 })).not.toContain(true);
});
