import { expect, test, vi } from 'vitest';
import { signaling } from '../../../src/browser/page.fixture.ts';
import { openStore } from '../../../src/store/open-store.ts';
import { MemoryDisk, MemoryStorage } from '../../../src/testing/memory-storage.ts';

vi.mock('idb', async (original) => ({
  ...(await original<typeof import('idb')>()),
  openDB: () => new Promise(() => undefined),
}));

test('a tab with its own storage can abort, and open again, while IndexedDB is silent', async () => {
  const stop = new AbortController();
  const options = { room: 'own', signaling, ports: { storage: new MemoryStorage(new MemoryDisk()) } };
  const first = openStore({ ...options, signal: stop.signal });
  setTimeout(() => stop.abort(new Error('enough')), 20);
  await expect(first).rejects.toThrow('enough');
  await new Promise((resolve) => setTimeout(resolve, 50));
  await (await openStore(options)).close();
});
