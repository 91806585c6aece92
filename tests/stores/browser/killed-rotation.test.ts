/**
 * A browser is killed while the secret of its room is replaced. localStorage has kept nothing of that, and IndexedDB
 * what was committed.
 */
import { expect, test, vi } from 'vitest';
import { FakeLocks, fakeStorage } from '../../../src/browser/identity/profile.fixture.ts';
import { signaling } from '../../../src/browser/page.fixture.ts';
import { RotatingTransport } from '../../../src/room/revocation/rotating-transport.ts';
import { createSecret } from '../../../src/room/secret/keys.ts';
import { openStore } from '../../../src/store/open-store.ts';

/** `answers`: how many more times the database of namespaces can be opened. Later openings get no answer. */
const namespaces = vi.hoisted(() => ({ answers: Number.POSITIVE_INFINITY, whenSilent: () => {} }));
vi.mock('idb', async (original) => {
  const idb = await original<typeof import('idb')>();
  const openDB = (name: string, ...of: [number, object]) => {
    if (name !== 'tabring/places' || namespaces.answers-- > 0) return idb.openDB(name, ...of);
    namespaces.whenSilent();
    return new Promise(() => undefined);
  };
  return { ...idb, openDB };
});

const value = Uint8Array.of(1, 2, 3);

test.each([
  [0, 'before anything is written'],
  [1, 'after the first write, when the members have been told'],
  [2, 'after the last write'],
])(
  '[SEC-3] a browser killed after %i writes of a rotation finds its data, by the old secret and the new one',
  async (writes) => {
    const made = vi.spyOn(RotatingTransport.prototype, 'rotate');
    const room = { room: `killed after ${writes}`, signaling };
    const old = createSecret();
    const told: string[] = [];
    const store = await openStore({ ...room, secret: old, onSecret: (secret) => told.push(secret) });
    const { id } = store.view().self;
    await store.put('k', value);

    const stopped = new Promise<void>((resolve) => Object.assign(namespaces, { answers: writes, whenSilent: resolve }));
    const rotated = store.rotate();
    rotated.catch(() => undefined);
    await Promise.race([rotated, stopped]);
    const [secret = ''] = made.mock.lastCall ?? [];
    expect(told).toEqual(writes === 2 ? [secret] : []);
    await store.faults.crash();
    namespaces.answers = Number.POSITIVE_INFINITY;
    vi.stubGlobal('navigator', { locks: new FakeLocks() });

    // Before the first write, nobody knows the new secret.
    for (const known of writes === 0 ? [old] : [old, secret]) {
      vi.stubGlobal('localStorage', fakeStorage());
      vi.stubGlobal('sessionStorage', fakeStorage());
      const again = await openStore({ ...room, secret: known, onSecret: (secret) => told.push(secret) });
      expect([again.view().self.id, (await again.get('k')).values]).toEqual([id, [value]]);
      await again.close();
    }
    if (writes === 2) expect(told).toEqual([secret, secret]);
  },
);
