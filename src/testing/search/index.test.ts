import { readFile } from 'node:fs/promises';
import { setTimeout as realSleep } from 'node:timers/promises';
import { afterEach, expect, test, vi } from 'vitest';
import { Doc } from 'yjs';
import { sleep } from '../../async/sleep.ts';
import { type Collection, createSealedSecret, json, openCollection, type Store } from '../../index.ts';
import { internalsOf } from '../../store/internals.ts';
import type { Calls, HistoryOptions, SearchOptions, Step } from './api.ts';
import { counting, rightApps, wrongApps } from './apps.fixture.ts';
import { search } from './index.ts';
import { historyOf, numbersTo } from './steps.ts';

afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

type Failed = Error & { readonly replay: HistoryOptions & { readonly steps: readonly Step[] } };
type Plain = SearchOptions<Store<unknown>, unknown, unknown>;

const failureOf = (searching: Promise<void>): Promise<Failed> =>
  searching.then(
    () => expect.unreachable('the search has passed'),
    (error) => error,
  );

const add: Plain['actions'][string] = (store, { id }) =>
  store.update('list', (lists) => [...new Set(lists.flat()), id]);

/** A list without a bug, unless `changes` has one. */
const list = (changes: Partial<Plain> = {}): Plain => ({
  store: { codec: json() },
  open: (store) => store,
  actions: { add },
  read: async (store) => new Set((await store.get('list')).values.flat()),
  check: (ids, { acknowledged }) =>
    expect([...Object(ids)]).toEqual(expect.arrayContaining(acknowledged.map(({ id }) => id))),
  runs: 3,
  ...changes,
});

const adds = (tab: number, id: number, more = {}): Step => ({ action: 'add', tab, id, ...more });

test.each(Object.entries(wrongApps))('it finds "%s", and shrinks it to a cut', async (_, open) => {
  const { message, replay } = await failureOf(search(counting(open)));
  expect(replay.steps.length).toBeLessThanOrEqual(6);
  expect([replay.tabs, replay.steps[0]]).toEqual([2, { fault: 'cut', groups: [[1], [2]] }]);
  expect(message).toMatch(/^Seed \d fails.*clicks count.*DROPPED .* of tab \d's write at .*steps: \[/s);
  const timelineIn = (text: string) => text.split('\n\n')[1];
  expect(timelineIn((await failureOf(search({ ...counting(open), ...replay }))).message)).toBe(timelineIn(message));
});

test('the report names the read that drops a value, if no write has merged the versions', async () => {
  const read = async (store: Store<unknown>) => (await store.get('list')).values[0];
  const actions: Plain['actions'] = { add: (store, { id }) => store.put('list', [`item ${id}`]) };
  const options = list({ actions, read, check: () => false, steps: [adds(1, 1), adds(2, 2)] });
  expect((await failureOf(search(options))).message).toMatch(/Your code merges them.*! +DROPPED "item \d" of tab/s);
});

test('the report does not blame a read for a write that a crash has lost', async () => {
  const actions: Plain['actions'] = { add: (store, { id }) => store.put('list', [`item ${id}`]) };
  const cut: Step = { fault: 'cut', groups: [[1], [2, 3]] };
  const steps: Step[] = [cut, adds(1, 1, { nextMs: 1 }), { fault: 'crash', tab: 1 }, adds(2, 2)];
  const { message } = await failureOf(search(list({ actions, check: () => false, steps, runs: 1 })));
  expect(message).toMatch(/All tabs read Set\(1\) { 'item 2' }.*tab 1 writes "list": \["item 1"\]/s);
  expect(message).not.toMatch(/concurrent|DROPPED/);
});

test('the report shows a changed number with its earlier value, and tells an increment from a patch', async () => {
  type App = { store: Store<unknown>; products: Collection<{ stock: number }> };
  const actions: SearchOptions<App, unknown>['actions'] = {
    start: ({ store, products }) =>
      Promise.all([store.put('till', 300), store.put('sizes', [3]), products.set('tea', { stock: 5 })]),
    cash: ({ store }) => store.update('till', () => 600),
    resize: ({ store }) => store.update('sizes', () => [-4]),
    sell: ({ products }) => products.increment('tea', 'stock', -1),
    count: ({ products }) => products.patch('tea', { stock: 3 }),
  };
  const { message } = await failureOf(
    search<App, unknown, unknown>({
      store: { codec: json() },
      open: async (store) => ({ store, products: await openCollection(store, 'product/') }),
      actions,
      read: () => 0,
      check: () => false,
      steps: Object.keys(actions).map((action, id) => ({ action, tab: 1, id })),
    }),
  );
  expect(message.match(/(?<=writes )".*/g)?.slice(3)).toEqual([
    '"till": 300 → 600',
    '"sizes": +(-4), -(3)',
    '"product/tea": stock: 5 → 4 by increment',
    '"product/tea": stock: 4 → 3',
  ]);
});

test.each(['set', 'seed'] as const)(
  'the report says if an edit has beaten the delete of an item from %s',
  async (make) => {
    const cut: Step = { fault: 'cut', groups: [[1], [2, 3]] };
    const step = (action: string, tab: number): Step => ({ action, tab, id: tab });
    const reportOf = async (...steps: Step[]) => {
      const searching = search<Collection<{ n: number }>, unknown>({
        open: (store) => openCollection(store, 'item/'),
        actions: {
          make: (items) => items[make]('one', { n: 1 }),
          edit: (items) => items.patch('one', { n: 2 }),
          remove: (items) => items.delete('one'),
        },
        read: (items) => items.get('one'),
        check: () => false,
        steps: [step('make', 1), ...steps],
      });
      return (await failureOf(searching)).message;
    };
    const overruled = /n: 2 }.*tab 1 deletes "item\/one"\n +! +OVERRULED by tab 2's write/s;
    expect(await reportOf(cut, step('remove', 1), step('edit', 2))).toMatch(overruled);
    expect(await reportOf(cut, step('edit', 2), step('remove', 1), { fault: 'heal' }, step('edit', 3))).toMatch(
      overruled,
    );
    expect(await reportOf(step('edit', 2), step('remove', 1), step('make', 2))).not.toContain('OVERRULED');
  },
);

test('the report says if its steps fail only for some orders of the siblings', async () => {
  const actions: Plain['actions'] = { add: (store, { tab }) => store.put('list', tab) };
  const read = async (store: Store<unknown>) => (await store.get('list')).values;
  const failing = (check: (tabs: number[]) => boolean) =>
    failureOf(search(list({ actions, read, check: (tabs) => check(Object(tabs)), tabs: 2, steps: 4, runs: 100 })));
  expect((await failing(([first = 0, second = 2]) => first <= second)).message).toContain('repeat ring.play');
  expect((await failing((tabs) => new Set(tabs).size < 2)).message).not.toContain('repeat ring.play');
});

const runs = Number(process.env.SEEDS ?? 4);

test.each(Object.entries(rightApps))('%s passes in 2, 3 and 8 tabs', { timeout: 0 }, async (_, open) => {
  await search({ ...counting(open), runs, store: { codec: json(), secret: createSealedSecret() }, tabs: 2 });
  await search({ ...counting(open), runs });
  await search({ ...counting(open), runs: Math.ceil(runs / 4), tabs: 8 });
});

test('seeds draw each kind of fault, and steps that a test could list', () => {
  const drawn = numbersTo(7).flatMap((more) =>
    numbersTo(20).map((seed) => historyOf('', { seed, tabs: 1 + more }, ['add'])),
  );
  for (const history of drawn) expect(historyOf('', history, ['add'])).toEqual(history);
  const kindOf = (step: Step) =>
    'groups' in step && new Set(step.groups.flat()).size < step.groups.flat().length ? 'bridge' : Object(step).fault;
  expect(new Set(drawn.flatMap(({ steps }) => steps.map(kindOf)))).toEqual(
    new Set([undefined, 'bridge', 'clock', 'crash', 'cut', 'cutOneWay', 'heal', 'reload', 'slow', 'stall']),
  );
});

test.each<[Step, number[]]>([
  [{ fault: 'heal' }, [1, 1, 1]],
  [{ fault: 'cut', groups: [[1], [2, 3]] }, [1, 0, 0]],
  [{ fault: 'cutOneWay', groups: [[1], [2, 3]] }, [1, 0, 0]],
  [{ fault: 'slow', groups: [[1, 2], [3]], ms: 9000 }, [1, 1, 0]],
  [{ fault: 'stall', tab: 2, ms: 9000, nextMs: 0 }, [1, 0, 1]],
])('after %j, the tabs get a write as the fault says', async (fault, expected) => {
  const got = [0, 0, 0];
  const open: Plain['open'] = (store, { tab }) => {
    store.addEventListener('change', () => got.splice(tab - 1, 1, 1));
    return store;
  };
  const early: number[] = [];
  const look = () => void early.push(...got);
  const steps = [fault, adds(1, 1, { nextMs: 5000 }), { action: 'look', tab: 1, id: 2, nextMs: 10 }];
  await search(list({ open, actions: { add, look }, steps, check: () => true, runs: 1 }));
  expect([early, got]).toEqual([expected, [1, 1, 1]]);
});

test('the check learns which calls were acknowledged, and which may have happened', async () => {
  let told: Calls | undefined;
  const actions: Plain['actions'] = {
    add: (store, { pick, ...context }) => Promise.resolve(add(store, { pick, ...context })).then(() => pick(['a'])),
    refuse: () => Promise.reject(new Error('sold out')),
    skip: (_, { pick }) => pick([]),
  };
  const steps: Step[] = [
    adds(1, 1),
    adds(2, 2, { nextMs: 1 }),
    { fault: 'crash', tab: 2 },
    { action: 'refuse', tab: 2, id: 3 },
    { action: 'skip', tab: 2, id: 4 },
  ];
  const check: Plain['check'] = (_, calls) => {
    told = calls;
  };
  vi.spyOn(console, 'warn').mockReturnValue();
  await search(list({ actions, steps, check, runs: 1 }));
  expect(told).toEqual({
    acknowledged: [{ action: 'add', id: 1, tab: 1, picks: ['a'], result: 'a' }],
    uncertain: [
      { action: 'add', id: 2, tab: 2, picks: [] },
      { action: 'refuse', id: 3, tab: 2, picks: [], error: new Error('sold out') },
    ],
  });
});

test("the check waits for an application's timers, which end with their page", async () => {
  const later: Plain['actions'][string] = (store, context) => void setTimeout(add, 8000, store, context);
  await search(list({ actions: { add: later }, steps: [adds(1, 1)] }));
  const { message } = await failureOf(search(list({ actions: { add: later }, runs: 20 })));
  expect(message).toMatch(/left 2 of.*fault: '(reload|crash)'/s);
});

test.each(['crash', 'reload'] as const)(
  'after a %s, no code of the page runs, and its store stays as it was',
  async (fault) => {
    const stores: Store<unknown>[] = [];
    const late: string[] = [];
    let isOver = false;
    const open: Plain['open'] = (store, { tab }) => {
      if (tab > 1 || stores.push(store) > 1) return store;
      const note = (what: string) => () => void (isOver && late.push(what));
      setInterval(note('timer'), 10);
      store.closed.addEventListener('abort', note('closed'));
      internalsOf(store)
        .steps?.()
        .read({ before: note('step'), after: note('step') });
      return store;
    };
    const end = () => {
      isOver = true;
    };
    const steps: Step[] = [adds(1, 1), { fault, tab: 1, nextMs: 0 }, { action: 'end', tab: 2, id: 2 }, adds(1, 3)];
    await search(list({ open, actions: { add, end }, steps, check: () => true, runs: 1 }));
    expect([stores.length, late]).toEqual([2, []]);
  },
);

test('the check waits for an application that shows changes late', async () => {
  const open = async (store: Store<unknown>) => {
    const app = await rightApps.increment(store);
    let shown: unknown = 0;
    setInterval(() => {
      shown = app.read();
    }, 7000);
    return { ...app, read: () => shown };
  };
  await search({ ...counting(open), runs: 3 });
});

test('an application that writes at intervals passes', async () => {
  const open: Plain['open'] = (store, { tab }) => {
    setInterval(() => store.update(`alive/${tab}`, Date.now), 1000);
    return store;
  };
  await search(list({ open, seed: 2, runs: 1 }));
});

test('each tab has its own clock, and a seed repeats all times and random values', async () => {
  async function valuesOf(seed: number): Promise<unknown[][]> {
    const values: unknown[][] = [];
    const note: Plain['actions'][string] = async (store, { pick }) => {
      await sleep(Math.random() * 1000);
      const id = (await openCollection(store, 'item/')).newId();
      values.push([new Date().getFullYear(), Date.now(), performance.now(), crypto.randomUUID(), id, pick('abcdef')]);
    };
    const steps: Step[] = [{ fault: 'clock', tab: 2, ms: 400 * 86_400_000 }, adds(2, 1), adds(1, 2)];
    await search(list({ actions: { add: note }, check: () => true, seed, steps, runs: 1 }));
    return values;
  }
  const [first, other] = [await valuesOf(1), await valuesOf(2)];
  expect(first.map(([year]) => year)).toEqual([2028, 2027]);
  expect(other).not.toEqual(first);
  expect(await valuesOf(1)).toEqual(first);
});

test('a library that tells a date by its constructor works', async () => {
  const setDate = () => new Doc().getMap().set('due', new Date());
  await search(list({ actions: { add: setDate }, check: () => true, steps: [adds(1, 1)], runs: 1 }));
  expect(new Date().constructor).toBe(Date);
});

test('a seed repeats the order in which Yjs puts concurrent edits', async () => {
  const clicks = numbersTo(5).map((tab) => ({ action: 'click', tab, id: tab, nextMs: 0 }));
  const options = { ...counting(rightApps.text), tabs: 5, steps: clicks, check: () => false };
  const [first, second] = await Promise.all([failureOf(search(options)), failureOf(search(options))]);
  expect(first.message).toMatch(/All tabs read '[A-E]{5}'/);
  expect(second.message).toBe(first.message);
});

test.each([false, true])(
  'other code never sees virtual time, and concurrent searches end as single ones (fake timers: %s)',
  async (hasFakeTimers) => {
    const wrong = counting(wrongApps['last write wins']);
    const { message } = await failureOf(search(wrong));
    if (hasFakeTimers) vi.useFakeTimers();
    const globals = () => [
      ...[Date, setTimeout, clearTimeout, setInterval, queueMicrotask, MessageChannel, fetch, AbortSignal.timeout],
      ...[performance.now, Math.random, crypto.getRandomValues, crypto.randomUUID, globalThis.reportError],
      ...process.listeners('unhandledRejection'),
    ];
    const before = globals();
    const searches = Promise.all([failureOf(search(wrong)), search(list()), failureOf(search(wrong))]);
    let ended: Awaited<typeof searches> | undefined;
    for (; !ended; ended = await Promise.race([searches, realSleep(1, undefined)])) expect(globals()).toEqual(before);
    expect([ended[0].message, ended[2].message, globals()]).toEqual([message, message, before]);
  },
);

test('a search works while fake timers hold back microtasks', async () => {
  vi.useFakeTimers({ toFake: ['queueMicrotask', 'setTimeout', 'setImmediate', 'Date', 'performance'] });
  const faked = queueMicrotask;
  await search(list());
  expect(queueMicrotask).toBe(faked);
});

const never = () => new Promise(() => undefined);
const broken = () => Object(undefined).items.length;

/** Each tab answers each change with a write. */
const echoing: Plain['open'] = (store) => {
  store.addEventListener('change', () => void store.update('list', (lists) => lists.flat()));
  return store;
};

function spin(): void {
  for (const end = Date.now() + 10; Date.now() < end;);
}

test.each<[string, Partial<Plain>, RegExp]>([
  ['a file', { actions: { add: () => readFile(import.meta.filename) } }, /real I\/O: the file system.*the action add/s],
  ['a digest', { actions: { add: () => crypto.subtle.digest('SHA-256', new Uint8Array()) } }, /I\/O: crypto\.subtle/],
  ['a real timer', { open: (store) => realSleep(1, store) }, /I\/O: a timer of node:timers.*tab 1, open has not/s],
  ['an action without an end', { actions: { add: never } }, /tab \d, the action add has not ended.*nothing resolves/s],
  ['a read without an end', { read: never }, /tab 1, read has not ended/],
  ['an echo', { open: echoing }, /endless loop of messages.* times to "list"/],
  ['a busy wait', { actions: { add: spin } }, /endless loop in tab 1.*waits for the clock/],
  ['a mistake in an action', { actions: { add: broken } }, /The action add of tab \d threw TypeError/],
  ['an assertion in an action', { actions: { add: () => expect(1).toBe(2) } }, /threw AssertionError/],
  ['a mistake in open', { open: broken }, /Opening tab 1 threw TypeError/],
  ['a mistake in read', { read: broken }, /The read of tab 1 threw TypeError/],
  ['a mistake in a timer', { actions: { add: () => setTimeout(broken) } }, /A timer of tab \d threw TypeError/],
  ['a lost rejection', { actions: { add: () => void sleep(1).then(broken) } }, /without a handler threw TypeError/],
  ['tabs that differ', { read: (store) => store.view().self.id }, /do not agree:\n {2}tab 1 reads '\w+'\n {2}tab 2/],
])('%s gets an error that names the cause', async (_, changes, cause) => {
  const options = list({ tabs: 2, steps: [adds(1, 1)], ...changes });
  const { message } = await failureOf(search(options));
  expect(message).toMatch(cause);
  expect(message.split('\n').length).toBeLessThan(200);
});

test('a failure that does not repeat says so', async () => {
  let checks = 0;
  expect((await failureOf(search(list({ check: () => ++checks > 1 })))).message).toContain('not when it was repeated');
});

test('a search that has tested no merge does not pass silently', async () => {
  const check = () => true;
  const refuse = () => Promise.reject(new Error('sold out'));
  await expect(search(list({ actions: { add: () => 0 }, check }))).rejects.toThrow(
    'no two tabs have written concurrently',
  );
  await expect(search(list({ actions: { add, refuse } }))).rejects.toThrow(/refuse never succeeded.*sold out/);
  await expect(search(list({ steps: [{ fault: 'heal' }] }))).rejects.toThrow('nothing was tested');
  const warning = vi.spyOn(console, 'warn').mockReturnValue();
  await search(list());
  expect(warning).not.toHaveBeenCalled();
  await search(list({ actions: { add: (store, { id }) => store.put(`item/${id}`, id) }, check }));
  expect(warning.mock.calls).toEqual([[expect.stringContaining('the same key')]]);
});

test('a search that passes says which actions have thrown, and how often', async () => {
  const warning = vi.spyOn(console, 'warn').mockReturnValue();
  const sell: Plain['actions'][string] = (store, context) =>
    context.id > 2 ? Promise.reject(new Error('sold out')) : add(store, context);
  const steps = [adds(1, 1), ...[2, 3, 4].map((id) => ({ action: 'sell', tab: 1, id }))];
  await search(list({ actions: { add, sell }, steps, runs: 2 }));
  expect(warning).toHaveBeenCalledExactlyOnceWith(
    expect.stringMatching(/^search: 4 of 8 calls threw.*\n {2}sell: 4 of 6 calls, first with Error: sold out$/),
  );
});

test.each<[object, string]>([
  [{ runs: 0 }, 'runs must be a number above 0'],
  [{ steps: 0 }, 'steps must be a number above 0'],
  [{ steps: [] }, 'steps must be a number above 0'],
  [{ tabs: 1 }, 'tabs must be from 2 to 8'],
  [{ seed: '3' }, "seed must be a whole number, not '3'"],
  [{ actions: {} }, 'at least one function'],
  [{ check: undefined }, 'the option check must be a function'],
  [{ seeds: 5 }, 'there is no option seeds'],
  [{ steps: [adds(4, 1)] }, 'needs a `tab` from 1 to 3'],
  [{ steps: [{ action: 'ad', tab: 1, id: 1 }] }, 'names none of the actions add'],
  [{ steps: [{ fault: 'cut', groups: [[1, 2]] }] }, 'needs `groups` that separate'],
])('the option %j is refused', async (changes, reason) => {
  await expect(search(list(changes))).rejects.toThrow(reason);
});
