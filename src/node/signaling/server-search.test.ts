import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Outcome } from './probe-server.ts';
import { findServer, followServer } from './server-search.ts';

/** By path: after how many ms a server welcomes a client. Other paths are unreachable. */
const servers = vi.hoisted(() => new Map<string, number>());

vi.mock('./probe-server.ts', () => ({
  async probeServer({ pathname }: URL): Promise<Outcome> {
    if (!servers.has(pathname)) return { kind: 'unreachable', error: undefined };
    await new Promise((resolve) => setTimeout(resolve, servers.get(pathname)));
    return { kind: 'welcome', iceServers: [] };
  },
}));

const page = new URL('https://shop.example/lists/42');
const options = { origin: page.origin, timeoutMs: 5000 };

beforeEach(() => {
  servers.clear();
  vi.useFakeTimers();
});
afterEach(() => vi.useRealTimers());

test('of two servers, the one nearer to the page is taken, though it answers later', async () => {
  servers.set('/', 10).set('/lists/', 500);
  const found = findServer(page, options);
  await vi.runAllTimersAsync();
  expect((await found)?.href).toBe('wss://shop.example/lists/');
});

test('a server that starts later is found for a later socket', async () => {
  const { redirect } = await followServer(page, options);
  const asked = new URL('wss://shop.example/lists/?room=abc');
  for (const path of ['/', '/lists/']) {
    servers.set(path, 10);
    await vi.runAllTimersAsync();
    redirect(asked);
    await vi.runAllTimersAsync();
    expect(redirect(asked).href).toBe(`wss://shop.example${path}?room=abc`);
  }
});
