/** Web Locks as in WebKit: a page loses them when it enters the back/forward cache, and their names cannot be long. */
import 'fake-indexeddb/auto';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { DatabaseLocks } from '../indexeddb/locks.ts';
import { hold } from './identity.ts';
import { LastingWebLocks } from './web-locks.ts';

/** The locks of one browser. All are exclusive, and requested with `ifAvailable` or a signal. */
class WebKitLocks {
  readonly held = new Map<string, () => void>();

  async request(name: string, { ifAvailable, signal }: LockOptions, granted: (lock: Lock | null) => unknown) {
    if (name.length > 1024) throw new DOMException('too long', 'NotSupportedError');
    while (this.held.has(name)) {
      if (ifAvailable) return granted(null);
      signal?.throwIfAborted();
      await new Promise((resolve) => setTimeout(resolve, 5));
    }
    const brokenOff = new Promise((_, reject) => {
      this.held.set(name, () => reject(new DOMException('the browsing context is going away', 'AbortError')));
    });
    const own = this.held.get(name);
    try {
      return await Promise.race([granted({ name, mode: 'exclusive' }), brokenOff]);
    } finally {
      if (this.held.get(name) === own) this.held.delete(name);
    }
  }

  async query() {
    return { held: [...this.held.keys()].map((name) => ({ name })), pending: [] };
  }

  /** Its page enters the cache, and loses the lock. */
  breakOff(name: string): void {
    const end = this.held.get(name);
    this.held.delete(name);
    end?.();
  }
}

const now = { ifAvailable: true };
let browser: WebKitLocks;

beforeEach(() => {
  browser = new WebKitLocks();
  vi.stubGlobal('navigator', { locks: browser });
});
afterEach(() => vi.unstubAllGlobals());

const newTab = () => new LastingWebLocks(new DatabaseLocks());

test('[ID-1] a lock that the browser breaks off is asked for again, as often as that happens', async () => {
  const tab = newTab();
  const held = await hold(tab, 'node', now);
  const lost = vi.fn();
  void held?.lost.then(lost);
  for (let times = 0; times < 5; times++) {
    browser.breakOff('node');
    await tab.renew('node');
    expect(await hold(newTab(), 'node', now)).toBeUndefined();
  }
  expect(lost).not.toHaveBeenCalled();
  held?.release();
  await vi.waitFor(() => expect(browser.held.size).toBe(0));
});

test('[ID-1] a lock that the browser leaves to a page in its cache is granted again, too', async () => {
  const tab = newTab();
  const held = await hold(tab, 'node', now);
  await tab.renew('node');
  expect(await hold(newTab(), 'node', now)).toBeUndefined();
  held?.release();
});

test('[ID-1] a lock is lost if another tab has it by then', async () => {
  const tab = newTab();
  const held = await hold(tab, 'node', now);
  browser.breakOff('node');
  const other = await hold(newTab(), 'node', now);
  await expect(tab.renew('node')).rejects.toThrow('another tab has this lock');
  await held?.lost;
  other?.release();
});

test('[ID-4] a lock is not lost if the browser is slow to grant it again', async () => {
  const tab = newTab();
  const held = await hold(tab, 'node', now);
  vi.spyOn(browser, 'request').mockImplementationOnce(
    (_, { signal }) => new Promise((_, reject) => signal?.addEventListener('abort', () => reject(signal.reason))),
  );
  await tab.renew('node');
  expect(await hold(newTab(), 'node', now)).toBeUndefined();
  held?.release();
});

test('[ID-1] a request that is broken off before the lock was granted is repeated', async () => {
  const request = vi.spyOn(browser, 'request');
  request.mockRejectedValueOnce(new DOMException('the browsing context is going away', 'AbortError'));
  const held = await hold(newTab(), 'node', now);
  expect(held).toBeDefined();
  held?.release();
  request.mockRejectedValue(new DOMException('always', 'AbortError'));
  expect(await hold(newTab(), 'node', now)).toBeUndefined();
});

test('[ID-1] a lock may have a name that is too long for the browser', async () => {
  const names = ['部', '屋'].map((letter) => encodeURIComponent(letter).repeat(128));
  const [one, other] = await Promise.all(names.map((name) => hold(newTab(), name, now)));
  expect([one, other]).not.toContain(undefined);
  expect(await hold(newTab(), names[0] ?? '', now)).toBeUndefined();
  one?.release();
  other?.release();
});
