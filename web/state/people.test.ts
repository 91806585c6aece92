import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { json, openStore } from '../../src/index.ts';
import { MemoryDisk, MemoryHub, MemoryStorage } from '../../src/testing/index.ts';
import { FixtureStore } from '../fixtures/fixture-store.ts';
import { People } from './people.ts';
import { peopleKey } from './stored-names.ts';

const a = 'fixtureaaaaa';
const b = 'fixturebbbbb';
const c = 'fixtureccccc';

afterEach(() => vi.unstubAllGlobals());

async function opened(...siblings: unknown[]) {
  const members = [{ status: 'up' }, { status: 'up' }, { status: 'out' }] as const;
  const store = new FixtureStore({ members, values: { [peopleKey]: siblings } });
  const changed = vi.fn();
  const people = new People(store, changed);
  changed.mockClear();
  await vi.waitFor(() => expect(changed).toHaveBeenCalled());
  const stored = async () => (await store.get(peopleKey)).values;
  return { stored, names: () => Object.fromEntries(people.names(store.view())) };
}

test('of the names that earlier pages have stored, the latest of a tab holds, and a tab that is gone has none', async () => {
  const { names } = await opened([[b, 'Later', 2]], [[b, 'Earlier', 1]], [[c, 'Gone', 1]]);
  expect(names()).toEqual({ [b]: 'Later' });
});

test('a name from another tab is one short line, and other values are left out', async () => {
  const { names } = await opened(null, [7, [b], [a, {}, 1]], [[b, `\u202eA\n${'x'.repeat(9000)}`, 1]]);
  expect(names()).toEqual({ [b]: `A ${'x'.repeat(14)}` });
});

test('a tab that resumes a node takes back the stored name of the tab before', async () => {
  const { names, stored } = await opened([[a, 'Before', 9e15]]);
  expect(names()).toEqual({});
  await vi.waitFor(async () => expect(await stored()).toEqual([[[a, '', 9e15 + 1]]]));
});

test('a name reaches other tabs without being stored, and they remember it when its tab has closed', async () => {
  const hub = new MemoryHub();
  const open = async () => {
    const ports = { transport: hub.transport(), storage: new MemoryStorage() };
    const store = await openStore({ room: 'kitchen', signaling: '', codec: json(), ports });
    const changed = vi.fn();
    onTestFinished(() => store.close());
    return { store, changed, people: new People(store, changed) };
  };
  const [one, other] = [await open(), await open()];
  const names = () => [...other.people.names(other.store.view()).values()];
  const timeout = 20_000;
  one.people.rename(' Ada ');
  await expect.poll(names, { timeout }).toEqual(['Ada']);
  one.people.rename('');
  await expect.poll(names, { timeout }).toEqual([]);
  one.people.rename('Ben');
  await expect.poll(names, { timeout }).toEqual(['Ben']);
  expect((await other.store.get(peopleKey)).found).toBe('never');
  other.changed.mockClear();
  await one.store.close();
  await vi.waitFor(() => expect(other.changed).toHaveBeenCalled(), { timeout });
  expect(names()).toEqual(['Ben']);
});

/** Gives the page a browser's two storages. */
function stubStorages(): void {
  for (const name of ['sessionStorage', 'localStorage']) {
    const entries = new Map<string, string>();
    vi.stubGlobal(name, { getItem: (key: string) => entries.get(key) ?? null, setItem: entries.set.bind(entries) });
  }
}

async function openPage(hub: MemoryHub, disk: MemoryDisk, join: 'now' | 'visit') {
  const ports = { transport: hub.transport(), storage: new MemoryStorage(disk) };
  const store = await openStore({ room: 'kitchen', signaling: '', codec: json(), join, ports });
  onTestFinished(() => store.close());
  return { store, self: store.view().self, people: new People(store, () => undefined) };
}

test.each(['now', 'visit'] as const)(
  'after a reload, a tab knows who wrote before, also if that tab has closed: join %s',
  async (join) => {
    const hub = new MemoryHub();
    const disk = new MemoryDisk();
    const other = await openPage(hub, new MemoryDisk(), 'now');
    other.people.rename('Ben');
    stubStorages();
    const before = await openPage(hub, disk, join);
    await expect.poll(() => before.people.names(before.store.view()).get(other.self.id)).toBe('Ben');
    await Promise.all([other.store.close(), before.store.close()]);

    const { people, store, self } = await openPage(hub, disk, join);
    expect(self.actor).not.toBe(before.self.actor);
    expect([before, other].map((page) => people.writerOf(page.self.actor))).toEqual([self.id, other.self.id]);
    expect(people.names(store.view()).get(other.self.id)).toBe('Ben');

    // A tab of another browser learns the earlier actor from the tab itself.
    stubStorages();
    const newcomer = await openPage(hub, new MemoryDisk(), 'now');
    await expect.poll(() => newcomer.people.writerOf(before.self.actor)).toBe(self.id);
  },
);
