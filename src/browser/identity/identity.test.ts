import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { namespaceOf } from '../../network/namespace.ts';
import type { Contents } from '../indexeddb/contents.ts';
import { claimNode, type IdentityApis, isHistoryFree } from './identity.ts';
import { FakeLocks, fakeProfile, fakeStorage } from './profile.fixture.ts';

const namespaceNamed = (room: string, app = '') => namespaceOf({ room, app, signaling: 'ws://signaling.example/' });
const prefixOf = (room: string): string => namespaceNamed(room).prefix;

let locks: FakeLocks;
/** The contents of each database, by name. */
let databases: Map<string, Contents>;
let profile: ReturnType<typeof fakeStorage>;
let disk: IdentityApis['profile'];

interface Tab {
  readonly edges: IdentityApis;
  readonly session: ReturnType<typeof fakeStorage>;
}

/** A tab of the profile. A duplicate starts with a copy of the other tab's session storage. */
function openTab(duplicateOf?: Tab): Tab {
  const session = fakeStorage();
  for (const [name, value] of duplicateOf?.session.items ?? []) session.setItem(name, value);
  return {
    session,
    edges: {
      locks,
      databaseNames: async () => [...databases.keys()],
      contents: async (name) => databases.get(name) ?? 'nothing',
      remove: async (name) => void databases.delete(name),
      session: () => session,
      local: () => profile,
      profile: (...asked) => disk(...asked),
    },
  };
}

/**
 * Claims a node. By default it joins a ring, so its database has a history. A node that never meets another one has
 * nothing.
 */
async function open(tab: Tab, room = 'room', has: Contents = 'history') {
  const claim = await claimNode(namespaceNamed(room), tab.edges);
  if (claim.fresh) databases.set(claim.database, has);
  return claim;
}

let timeouts: AbortController[];

beforeEach(() => {
  locks = new FakeLocks();
  databases = new Map();
  profile = fakeStorage();
  disk = fakeProfile();
  timeouts = [];
  vi.spyOn(AbortSignal, 'timeout').mockImplementation((ms) => {
    expect(ms).toBeLessThanOrEqual(700);
    const controller = new AbortController();
    timeouts.push(controller);
    return controller.signal;
  });
});

afterEach(() => {
  vi.restoreAllMocks();
});

const timeOut = (): void => {
  for (const controller of timeouts.splice(0)) controller.abort();
};

describe('[ID-1] a tab is a node of its room', () => {
  test('the browser looks for databases while the page waits for localStorage', async () => {
    const asked: string[] = [];
    const { edges } = openTab();
    const databaseNames = async (): Promise<string[]> => {
      asked.push('databases');
      return [];
    };
    const local = (): typeof profile => {
      asked.push('localStorage');
      return profile;
    };
    await claimNode(namespaceNamed('room'), { ...edges, databaseNames, local });
    expect(asked.slice(0, 2)).toEqual(['databases', 'localStorage']);
  });

  test('the first tab is a new node', async () => {
    const claim = await open(openTab());
    expect(claim.fresh).toBe(true);
    expect(claim.node).toMatch(/^[a-z2-7]{12}$/);
    expect(claim.database).toBe(`${prefixOf('room')}${claim.node}`);
    expect(locks.isHeld(claim.database)).toBe(true);
  });

  test('tabs that are open at once are different nodes, and the same profile', async () => {
    const claims = await Promise.all(Array.from({ length: 5 }, () => open(openTab())));
    expect(new Set(claims.map(({ node }) => node)).size).toBe(5);
    expect(new Set(claims.map(({ zone }) => zone)).size).toBe(1);
  });

  test('a tab opened later resumes a free node, and creates none', async () => {
    const first = await open(openTab());
    const second = await open(openTab());
    first.release();
    await vi.waitUntil(() => !locks.isHeld(first.database));
    const third = await open(openTab());
    expect(third).toMatchObject({ node: first.node, database: first.database, fresh: false, zone: second.zone });
    expect((await open(openTab())).fresh).toBe(true);
  });

  test('a reloaded tab waits for its own node, though another is free', async () => {
    const others = await Promise.all([open(openTab()), open(openTab())]);
    const tab = openTab();
    const before = await open(tab);
    for (const other of others) other.release();
    const count = timeouts.length;
    const after = open(tab);
    await vi.waitUntil(() => timeouts.length > count);
    before.release();
    expect(await after).toMatchObject({ node: before.node, fresh: false });
  });

  test('a duplicated tab stops waiting for its node, and is another one', async () => {
    const tab = openTab();
    const original = await open(tab);
    const before = timeouts.length;
    const duplicate = open(openTab(tab));
    await vi.waitUntil(() => timeouts.length > before);
    timeOut();
    const claim = await duplicate;
    expect(claim.node).not.toBe(original.node);
    expect(claim.fresh).toBe(true);
    expect(locks.isHeld(original.database)).toBe(true);
  });

  test('a node whose database is gone is not resumed', async () => {
    const tab = openTab();
    const left = await open(tab);
    databases.delete(left.database);
    left.release();
    const claim = await open(tab);
    expect(claim).toMatchObject({ fresh: true });
    expect(claim.node).not.toBe(left.node);
  });

  test('a node that leaves while another tab waits for it is not resumed', async () => {
    const tab = openTab();
    const leaving = await open(tab);
    const before = timeouts.length;
    const claim = open(tab);
    await vi.waitUntil(() => timeouts.length > before);
    databases.delete(leaving.database);
    leaving.release();
    expect((await claim).node).not.toBe(leaving.node);
    expect(locks.isHeld(leaving.database)).toBe(false);
  });

  test('rooms do not mix, nor do other databases', async () => {
    const inA = await open(openTab(), 'a');
    inA.release();
    const ofB = `${prefixOf('a/b')}aaaaaaaaaaaa`;
    for (const name of [`${prefixOf('a')}notes`, ofB, 'other']) databases.set(name, 'history');
    await vi.waitUntil(() => !locks.isHeld(inA.database));
    const inB = await open(openTab(), 'a/b');
    expect(inB.node).toBe('aaaaaaaaaaaa');
    expect((await open(openTab(), 'b')).fresh).toBe(true);
    expect((await open(openTab(), 'a')).node).toBe(inA.node);
  });
});

describe('[ID-1] a node with a history comes first', () => {
  /** Adds free nodes of the room with these contents. Their names sort in this order. */
  function free(...contents: Contents[]): string[] {
    const names = contents.map((_, at) => `${prefixOf('room')}${'abcdef'.charAt(at).repeat(12)}`);
    names.forEach((name, at) => void databases.set(name, contents[at] ?? 'nothing'));
    return names;
  }

  test.each<Contents[]>([
    ['nothing', 'nothing', 'history'],
    ['data', 'nothing', 'history'],
    ['nothing', 'data'],
  ])('of %j the last is taken', async (...contents) => {
    const names = free(...contents);
    const claim = await claimNode(namespaceNamed('room'), openTab().edges);
    expect(claim).toMatchObject({ database: names.at(-1), fresh: false });
    expect(names.map((name) => locks.isHeld(name))).toEqual(names.map((name) => name === claim.database));
  });

  test('a node that never joined is deleted, and not resumed', async () => {
    const tab = openTab();
    const waiting = await open(tab, 'room', 'nothing');
    waiting.release();
    free('nothing');
    await vi.waitUntil(() => !locks.isHeld(waiting.database));
    const claim = await claimNode(namespaceNamed('room'), tab.edges);
    expect(claim.fresh).toBe(true);
    expect(claim.node).not.toBe(waiting.node);
    await vi.waitUntil(() => databases.size === 0);
  });

  test('a held node is left alone, whatever it has', async () => {
    const waiting = await open(openTab(), 'room', 'nothing');
    await open(openTab());
    expect([databases.get(waiting.database), locks.isHeld(waiting.database)]).toEqual(['nothing', true]);
  });

  test('it comes before the node that this tab was, if that never joined', async () => {
    const tab = openTab();
    const waiting = await open(tab, 'room', 'nothing');
    const [withHistory] = free('history');
    waiting.release();
    await vi.waitUntil(() => !locks.isHeld(waiting.database));
    expect((await claimNode(namespaceNamed('room'), tab.edges)).database).toBe(withHistory);
  });

  test('a tab that would found a ring alone learns whether one is free', async () => {
    const other = await open(openTab());
    const { node, database } = await open(openTab(), 'room', 'nothing');
    const isFree = () => isHistoryFree(namespaceNamed('room'), node, openTab().edges);
    expect(await isFree()).toBe(false);
    other.release();
    await vi.waitUntil(() => !locks.isHeld(other.database));
    expect(await isFree()).toBe(true);
    expect([other.database, database].map((name) => locks.isHeld(name))).toEqual([false, true]);
  });
});

describe('a browser that refuses', () => {
  const refused = (): never => {
    throw new DOMException('denied', 'SecurityError');
  };

  test('storages: the node is its own zone', async () => {
    const edges = { ...openTab().edges, session: refused, local: refused, profile: async () => refused() };
    const claim = await claimNode(namespaceNamed('room'), edges);
    expect(claim).toMatchObject({ fresh: true, zone: claim.node });
  });

  test('a list of databases: the tab is its last node, or a new one', async () => {
    const tab = openTab();
    const before = await open(tab);
    before.release();
    await vi.waitUntil(() => !locks.isHeld(before.database));
    const databaseNames = () => Promise.reject(new Error('no'));
    const claimed = await claimNode(namespaceNamed('room'), { ...tab.edges, databaseNames });
    expect(claimed).toMatchObject({ node: before.node, fresh: false });
    expect((await claimNode(namespaceNamed('room'), { ...openTab().edges, databaseNames })).fresh).toBe(true);
  });

  test('[SIG-4] tokens are the same in all tabs of a profile, and differ for each node and profile', async () => {
    const tab = openTab();
    const first = await open(tab);
    const second = await open(openTab());
    expect(first.token).toMatch(/^[0-9a-f]{64}$/);
    expect(second.token).not.toBe(first.token);
    first.release();
    await vi.waitUntil(() => !locks.isHeld(first.database));
    expect(await open(openTab())).toMatchObject({ node: first.node, token: first.token });
    locks = new FakeLocks();
    profile = fakeStorage();
    disk = fakeProfile();
    databases = new Map([[first.database, 'history']]);
    const elsewhere = await open(openTab());
    expect(elsewhere.node).toBe(first.node);
    expect(elsewhere.token).not.toBe(first.token);
  });

  test('[SIG-4] [RING-3] a browser that is killed early keeps its zone and tokens', async () => {
    const first = await open(openTab());
    locks = new FakeLocks();
    profile = fakeStorage();
    const { zone, token } = first;
    expect(await open(openTab())).toMatchObject({ node: first.node, zone, token });
    expect((await open(openTab())).zone).toBe(zone);
  });

  test('tabs whose storages synchronize late still have one zone', async () => {
    const tabs = [openTab(), openTab(), openTab()].map(({ edges }) => {
      const own = fakeStorage();
      return { own, edges: { ...edges, local: () => own } };
    });
    const claims = await Promise.all(tabs.map(({ edges }) => claimNode(namespaceNamed('room'), edges)));
    expect(new Set(claims.map(({ node }) => node)).size).toBe(3);
    expect(new Set(claims.map(({ zone }) => zone)).size).toBe(1);
    expect(tabs.map(({ own }) => own.items.get('tabring/zone'))).toEqual(claims.map(({ zone }) => zone));
  });

  test('if the database never returns the profile, localStorage does', async () => {
    const first = await open(openTab());
    disk = () => new Promise(() => undefined);
    vi.useFakeTimers();
    try {
      const opening = open(openTab());
      await vi.advanceTimersByTimeAsync(3000);
      expect((await opening).zone).toBe(first.zone);
    } finally {
      vi.useRealTimers();
    }
  });

  test.each([5000, 60_000])('[ID-7] new tabs have one zone, though the database takes %i ms', async (ms) => {
    const slow = disk;
    disk = (...asked) => new Promise((resolve) => setTimeout(() => resolve(slow(...asked)), ms));
    vi.useFakeTimers();
    try {
      const early = [open(openTab()), open(openTab())];
      await vi.advanceTimersByTimeAsync(1000);
      const all = Promise.all([...early, open(openTab())]);
      await vi.advanceTimersByTimeAsync(ms);
      disk = slow;
      const claims = [...(await all), await open(openTab())];
      expect(new Set(claims.map(({ zone }) => zone)).size).toBe(1);
    } finally {
      vi.useRealTimers();
    }
  });

  test('[ID-7] a tab without a note waits for the zone that a slow database has', async () => {
    const { zone } = await open(openTab());
    profile = fakeStorage();
    const slow = disk;
    disk = (...asked) => new Promise((resolve) => setTimeout(() => resolve(slow(...asked)), 5000));
    vi.useFakeTimers();
    try {
      const opening = open(openTab());
      await vi.advanceTimersByTimeAsync(5000);
      expect((await opening).zone).toBe(zone);
    } finally {
      vi.useRealTimers();
    }
  });

  test('the zone that an earlier build kept in localStorage stays', async () => {
    profile.setItem('tabring/zone', 'aaaaaaaaaaaa');
    expect((await open(openTab())).zone).toBe('aaaaaaaaaaaa');
  });

  test('an invalid zone is replaced', async () => {
    profile.setItem('tabring/zone', '<script>');
    const { zone } = await open(openTab());
    expect(zone).toMatch(/^[a-z2-7]{12}$/);
    expect(profile.items.get('tabring/zone')).toBe(zone);
  });
});

describe('a browser that does not answer', () => {
  const never = (): Promise<never> => new Promise(() => undefined);

  beforeEach(() => void vi.useFakeTimers());
  afterEach(() => void vi.useRealTimers());

  test('about locks: a named error within 60 s, and no node', async () => {
    const { edges } = openTab();
    const stuck = { request: never, query: () => locks.query() };
    const claim = claimNode(namespaceNamed('room'), { ...edges, locks: stuck }).then(String, String);
    await vi.advanceTimersByTimeAsync(60_000);
    expect(await claim).toMatch(/^StorageError: .*locks.*restart the browser/);
    expect(vi.getTimerCount()).toBe(0);
  });

  test('until later: a lock that is granted then is released', async () => {
    const { edges } = openTab();
    let grant = (): void => undefined;
    let granted: unknown;
    const request = async (_name: string, _options: unknown, whileHeld?: unknown): Promise<unknown> => {
      await new Promise<void>((resolve) => {
        grant = resolve;
      });
      granted = typeof whileHeld === 'function' ? whileHeld({ name: '', mode: 'exclusive' }) : 'no callback';
      return granted;
    };
    const late = { request, query: () => locks.query() };
    const claim = claimNode(namespaceNamed('room'), { ...edges, locks: late }).then(String, String);
    await vi.advanceTimersByTimeAsync(60_000);
    expect(await claim).toMatch(/^StorageError/);
    grant();
    await vi.advanceTimersByTimeAsync(0);
    expect(granted).toBeUndefined();
  });

  test('about databases: their list does not count as empty', async () => {
    const claim = claimNode(namespaceNamed('room'), { ...openTab().edges, databaseNames: never }).then(String, String);
    await vi.advanceTimersByTimeAsync(60_000);
    expect(await claim).toMatch(/^StorageError: .*IndexedDB/);
  });
});
