/** The interface for the page's console and for scripted tests: the open store as `globalThis.tabring`. */
import { expect } from '@playwright/test';
import type { Store } from '../../src/index.ts';
import { nth } from '../support/cluster.ts';
import { test } from '../support/fixtures.ts';
import type { Tab } from '../support/tab.ts';

declare global {
  var seen: Promise<unknown>;
}

/** The `typeof` of each member. The compiler refuses a list that lacks a member of `T`, also an optional one. */
type Members<T> = Record<keyof T & string, 'function' | 'object'>;

const ofStore: Members<Store<unknown>> = {
  get: 'function',
  put: 'function',
  putMany: 'function',
  getMany: 'function',
  keys: 'function',
  getCopy: 'function',
  putCopy: 'function',
  delete: 'function',
  update: 'function',
  watch: 'function',
  watchPrefix: 'function',
  view: 'function',
  ask: 'function',
  explain: 'function',
  inspect: 'function',
  held: 'function',
  trace: 'function',
  persist: 'function',
  remove: 'function',
  configure: 'function',
  rotate: 'function',
  keep: 'function',
  leave: 'function',
  close: 'function',
  addEventListener: 'function',
  removeEventListener: 'function',
  dispatchEvent: 'function',
  bytes: 'object',
  faults: 'object',
  closed: 'object',
};
const ofFaults: Members<Store<unknown>['faults']> = {
  cut: 'function',
  heal: 'function',
  crash: 'function',
  pause: 'function',
};

const text = expect.any(String);
const number = expect.any(Number);
const latency = { count: number, p50: number, p95: number, p99: number, p999: number };

test('globalThis.tabring is the open store, with every method', async ({ cluster }) => {
  const [{ page }] = await cluster.open(1, { url: cluster.shop });
  const found = await page.evaluate(
    ({ ofStore, ofFaults }) => {
      const typesIn = (owner: object, members: object) =>
        Object.fromEntries(Object.keys(members).map((name) => [name, typeof Reflect.get(owner, name)]));
      return {
        ofStore: typesIn(tabring, ofStore),
        ofFaults: typesIn(tabring.faults, ofFaults),
        isTarget: tabring instanceof EventTarget,
        isDisposable: Symbol.asyncDispose in tabring,
      };
    },
    { ofStore, ofFaults },
  );
  expect(found).toEqual({ ofStore, ofFaults, isTarget: true, isDisposable: true });
});

test('view(), explain(), inspect(), receipts and versions have the documented shapes', async ({ cluster }) => {
  const tabs = await cluster.open(4);
  expect(cluster.tabs.map(({ id }) => id)).toEqual(tabs.map(({ id }) => id));
  await cluster.agreed();
  const tab = nth(tabs, 0);
  const receipt = await tab.put('key', { a: 1 });
  expect(receipt).toEqual({ context: text, acks: expect.any(Array), hinted: [], quorum: 'met', durable: number });
  expect(receipt.acks.length).toBeGreaterThanOrEqual(2);
  expect(receipt.acks.every((id) => cluster.ids.includes(id))).toBe(true);
  expect(receipt.durable).toBeGreaterThanOrEqual(2);

  const got = await tab.get('key', { r: 3 });
  expect(got).toEqual({
    values: [{ a: 1 }],
    dots: [text],
    context: text,
    found: 'value',
    replicas: expect.any(Array),
    quorum: 'met',
  });
  expect(new Set(got.replicas).size).toBeGreaterThanOrEqual(3);

  const view = await tab.view();
  expect(view).toMatchObject({
    self: { id: tab.id, actor: text, epoch: 1, zone: text, weight: 1 },
    ring: { partitions: 256, hash: text, history: number, n: 3, r: 2, w: 2 },
    signaling: 'open',
    hints: { held: 0, bytes: 0 },
    repair: { rounds: number, sent: number },
    metrics: { get: latency, put: latency },
    alarms: [],
    rejected: {},
  });
  expect(view.members.map(({ id }) => id).toSorted()).toEqual(cluster.ids);
  for (const member of view.members) expect(member).toMatchObject({ id: text, status: 'up', zone: text, weight: 1 });
  expect(view.links.map(({ state }) => state)).toEqual(['open', 'open', 'open']);
  expect(view.metrics.get.count).toBe(1);
  expect(view.metrics.put.count).toBe(1);

  const { position, partition, walk } = await tab.explain('key');
  expect(position).toMatch(/^[0-9a-f]{32}$/);
  // The partition is the top bits of the position.
  expect(partition).toBe(Number.parseInt(position.slice(0, 2), 16));
  // If the walk meets a node again before there are three owners, it is named again, as skipped.
  const met = walk.filter(({ role }) => role !== 'skipped');
  expect(met.map(({ node }) => node).toSorted()).toEqual(cluster.ids);
  expect(walk.filter(({ role }) => role === 'primary')).toHaveLength(3);

  const replicas = await tab.inspect('key');
  const dot = `${view.self.actor}:1`;
  const version = { dot, context: dot, seen: { [view.self.actor]: 1 }, apart: [], deleted: false, bytes: number };
  expect(got.dots).toEqual([dot]);
  const primaries = replicas.filter(({ role }) => role === 'primary');
  expect(primaries).toHaveLength(3);
  for (const replica of primaries)
    expect(replica).toEqual({ node: text, role: 'primary', reachable: true, versions: [version], hintFor: [] });
  expect((await nth(tabs, 3).held()).every(({ key, role }) => key === 'key' && role === 'primary')).toBe(true);
});

test('[CFG-1] configure() refuses impossible settings, and its changes hold in all tabs', async ({ cluster }) => {
  const tabs = await cluster.open(3);
  await cluster.agreed();
  const first = nth(tabs, 0);
  const second = nth(tabs, 1);
  const configOf = async (tab: Tab) => (await tab.view()).ring.config;
  const founded = await configOf(second);
  expect(founded).toEqual({
    n: 3,
    r: 2,
    w: 2,
    suspectAfterMs: number,
    hedgeAfterMs: number,
    requestTimeoutMs: number,
    reapMemoryMs: number,
    outAfterMs: 600_000,
    removeAfterMs: 0,
    heirAfterMs: 30_000,
    probationMs: 600_000,
    version: 0,
  });

  const refusals = await first.page.evaluate(async () => {
    const impossible = [{ n: 17 }, { w: 4 }, { n: 1 }, { r: 1.5 }, { reapMemoryMs: 0 }, { removeAfterMs: Number.NaN }];
    const errors = impossible.map((change) => tabring.configure(change).then(() => 'no error', String));
    return Promise.all(errors);
  });
  expect(refusals).toEqual(refusals.map(() => expect.stringMatching(/^RangeError: configure: \w+ must be/)));
  expect(await configOf(first)).toEqual(founded);

  await first.page.evaluate(() => tabring.configure({ w: 3, reapMemoryMs: 60_000 }));
  const changed = await configOf(first);
  expect(changed).toEqual({ ...founded, w: 3, reapMemoryMs: 60_000, version: number });
  expect(changed.version).toBeGreaterThan(0);
  await cluster.until(async () => {
    expect(await cluster.all(configOf)).toEqual([changed, changed, changed]);
  });
  expect((await second.put('key', 1)).acks).toHaveLength(3);

  // Settings that are not named stay, and a later change has a higher version.
  await second.page.evaluate(() => tabring.configure({ w: 2 }));
  expect(await configOf(second)).toMatchObject({ w: 2, reapMemoryMs: 60_000 });
  expect((await configOf(second)).version).toBeGreaterThan(changed.version);
});

test('[DEL-1] [GET-4] delete, update and recreation, each read by another tab at once', async ({ cluster }) => {
  const [first, second] = await cluster.open(2);
  await cluster.agreed();
  await first.page.evaluate(() => tabring.update('list', (siblings) => [...siblings.flat(), 'one']));
  await second.page.evaluate(() => tabring.update('list', (siblings) => [...siblings.flat(), 'two']));
  const { values, context } = await first.get('list');
  expect(values).toEqual([['one', 'two']]);
  await first.page.evaluate((context) => tabring.delete('list', { context }), context);
  const deleted = await second.get('list');
  expect(deleted).toMatchObject({ values: [], found: 'deleted' });
  await second.put('list', ['new'], { context: deleted.context });
  expect((await first.get('list')).values).toEqual([['new']]);
});

test('[WATCH-1] watch() and the change event hear of each new state, and do not miss the last one', async ({
  cluster,
}) => {
  const [writer, watcher] = await cluster.open(2);
  await cluster.agreed();
  await watcher.page.evaluate(() => {
    const changes: string[] = [];
    tabring.addEventListener('change', ({ detail }) => changes.push(detail.key));
    const watch = async () => {
      for await (const { values } of tabring.watch('watched')) {
        if (values.includes('last')) return { values, changed: changes.includes('watched') };
      }
      return undefined;
    };
    globalThis.seen = watch();
  });
  await writer.page.evaluate(async () => {
    let context: string | undefined;
    for (let at = 0; at <= 100; at++) {
      const value = at === 100 ? 'last' : at;
      ({ context } = await tabring.put('watched', value, context === undefined ? {} : { context }));
    }
  });
  expect(await watcher.page.evaluate(() => seen)).toEqual({ values: ['last'], changed: true });
});
