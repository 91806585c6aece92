import { expect, test } from 'vitest';
import type { CallKind, Writer } from './call.ts';
import { pauseLimits } from './pauses.ts';
import { type DuePut, type Haste, orderLimits, WriteOrder } from './write-order.ts';

const { putsAtOnce, checkMs } = orderLimits;
/** The pause after a put of a `Tab`, unless a test changes its `bytes`. */
const paceMs = 150;
const many = (name: string, count = 3 * putsAtOnce): string[] =>
  Array.from({ length: count }, (_, at) => `${name}${at}`);

/** One collection. Its puts are unsaved until the test saves them. */
class Tab implements Writer {
  readonly order = new WriteOrder<Writer>((puts, isBulk) => {
    this.requests.push({ puts, isBulk });
    for (const { key } of puts) {
      this.unsaved.add(key);
      this.order.sent(key, this.bytes, this.now);
    }
  });
  /** The requests since the last `take` began. */
  requests: { puts: readonly DuePut<Writer>[]; isBulk: boolean }[] = [];
  unsaved = new Set<string>();
  bytes = paceMs * pauseLimits.bytesPerMs;
  now = 1000;
  wakeAt = 0;

  isBusy(key: string, isPageEnding: boolean): boolean {
    return !isPageEnding && this.unsaved.has(key);
  }

  /** An edit that does not show yet. */
  begin(key: string, kind: CallKind = 'value') {
    return this.order.begin(key, kind, this);
  }

  edit(keys: readonly string[], kind: CallKind = 'value'): this {
    for (const key of keys) this.order.show(this.begin(key, kind), true);
    return this;
  }

  /** The keys of each request that leaves. */
  take(haste?: Haste): string[][] {
    this.requests = [];
    this.wakeAt = this.order.take(this.now, haste);
    expect(this.wakeAt).toBeGreaterThanOrEqual(this.now);
    return this.requests.map(({ puts }) => puts.map(({ key }) => key));
  }

  /** The disk saves the puts of these keys, and time passes. */
  save(ms = 0, keys = [...this.unsaved]): this {
    for (const key of keys) {
      this.unsaved.delete(key);
      this.order.progressed(key, this);
    }
    return this.wait(ms);
  }

  wait(ms: number): this {
    this.now += ms;
    this.order.expire(this.now);
    return this;
  }
}

test('the first edit leaves at once, and the edits of its pause share one put', () => {
  const tab = new Tab();
  expect(tab.edit(['a']).take()).toEqual([['a']]);
  for (let keys = 0; keys < 3; keys++) expect(tab.save(30).edit(['a']).take()).toEqual([]);
  expect(tab.wakeAt).toBe(1000 + paceMs);
  tab.wait(tab.wakeAt - tab.now).take();
  expect(tab.requests).toMatchObject([{ puts: [{ calls: { length: 3 } }] }]);
});

test.each([
  [0, 32],
  [1280, 40],
  [8000, 250],
  [1_000_000, 500],
])('a put of %i bytes is followed by a pause of %i ms', (bytes, pauseMs) => {
  const tab = Object.assign(new Tab(), { bytes });
  tab.edit(['a']).take();
  expect(
    tab
      .save(pauseMs - 1)
      .edit(['a'])
      .take(),
  ).toEqual([]);
  expect(tab.wait(1).take()).toEqual([['a']]);
});

test.each(['value', 'delete'] as const)(
  'many edits leave in order as the disk saves them, without a timer: %s',
  (kind) => {
    const keys = many('a');
    const tab = new Tab().edit(keys, kind);
    for (let from = 0; from < keys.length; from += putsAtOnce) {
      expect(tab.save().take()).toEqual([keys.slice(from, from + putsAtOnce)]);
      expect([tab.take(), tab.wakeAt]).toEqual([[], Number.POSITIVE_INFINITY]);
    }
    expect(tab.order.isWaiting).toBe(false);
  },
);

test('a later edit passes the backlog, with the earlier edits of its item', () => {
  const tab = new Tab().edit(many('a'));
  tab.take();
  tab.edit(['new', 'a700']).take();
  expect(tab.requests).toMatchObject([
    { isBulk: false, puts: [{ key: 'new' }, { key: 'a700', calls: { length: 2 } }] },
  ]);
});

test('during an import, an edit passes a waiting delete of its item, and a delete passes a backlog of deletes', () => {
  const tab = new Tab().edit(many('a'));
  tab.take();
  expect(tab.edit(['b'], 'delete').take()).toEqual([]);
  expect(tab.edit(['b']).take()).toEqual([['b']]);
  expect(tab.edit(['c'], 'delete').edit(['c']).take()).toEqual([['c']]);
  const clearing = new Tab().edit(many('a'), 'delete');
  clearing.take();
  expect(clearing.edit(['b'], 'delete').take()).toEqual([['b']]);
});

test('a put that stays unsaved does not stop the backlog', () => {
  const tab = new Tab().edit(many('a'));
  const [[, ...saved] = []] = tab.take();
  expect(tab.save(0, saved).take().flat()).toHaveLength(putsAtOnce);
});

test('the writes of an item in the backlog share a put, also with a delete before them', () => {
  const tab = new Tab().edit(many('a'), 'delete').edit(many('a'));
  const first = tab.take();
  const rest = [tab.edit(many('a').slice(putsAtOnce)).take(), ...many('', 10).map(() => tab.save().take())];
  expect([first, rest].flat(3)).toEqual(many('a'));
  expect(tab.order.isWaiting).toBe(false);
});

test('[COLL-7] an edit in the backlog waits for the unsaved put of its item', () => {
  const tab = new Tab().edit(many('a'), 'delete');
  tab.unsaved.add('a700');
  expect(tab.take('hurried').flat()).not.toContain('a700');
  expect(tab.save(0, ['a700']).take('hurried').flat()).toContain('a700');
});

test('[COLL-6] a put of the backlog has the time of its call, and can leave before news of its key', () => {
  const tab = new Tab().edit(many('a'));
  tab.take();
  tab.wait(8000).order.sendBeforeNews('a700', tab, tab.now);
  expect(tab.requests.at(-1)?.puts).toMatchObject([{ key: 'a700', time: 1000 }]);
  tab.take('hurried');
  const rest = tab.requests.flatMap(({ puts }) => puts);
  expect([rest.length, new Set(rest.map(({ time }) => time))]).toEqual([2 * putsAtOnce - 1, new Set([1000])]);
});

test('the pause of a large item slows neither a small one, nor a burst that deletes', () => {
  const tab = Object.assign(new Tab(), { bytes: 1_000_000 });
  tab.edit(['large']).take();
  tab.bytes = 0;
  tab.save().edit(['large']).take();
  for (let frames = 0; frames < 3; frames++)
    expect(tab.save(pauseLimits.minMs).edit(['small']).take()).toEqual([['small']]);
  expect(tab.save(pauseLimits.minMs).edit(['small']).edit(['old'], 'delete').take()).toEqual([
    ['large', 'small', 'old'],
  ]);
});

test('a pause is over if the clock is set back', () => {
  const tab = new Tab();
  tab.edit(['a']).take();
  tab.save().edit(['a']).take();
  expect(tab.wait(-900).take()).toEqual([['a']]);
});

test('a burst waits for a pause only while each of its items has one', () => {
  const tab = new Tab();
  tab.edit(['a', 'b']).take();
  expect(tab.save(30).edit(['a', 'b']).take()).toEqual([]);
  expect(tab.edit(['b', 'c']).take().flat().sort()).toEqual(['a', 'b', 'c']);
});

test('a burst waits for the unsaved put of each of its items, and so does a burst that shares one', () => {
  const tab = new Tab();
  tab.edit(['stock']).take();
  expect(tab.edit(['sale 1', 'stock']).take()).toEqual([]);
  expect(tab.edit(['other']).take()).toEqual([['other']]);
  expect(tab.wait(paceMs).edit(['sale 2', 'stock']).take()).toEqual([]);
  expect(
    tab
      .save()
      .take()
      .map((keys) => keys.sort()),
  ).toEqual([['sale 1', 'sale 2', 'stock']]);
});

test('later edits with unsaved puts do not hold up an earlier burst', () => {
  const tab = new Tab();
  tab.edit(['a']).take();
  tab.edit(['b']).take();
  expect([tab.edit(['a', 'count']).take(), tab.edit(['b', 'count']).take()]).toEqual([[], []]);
  expect(tab.save(0, ['a']).take()).toEqual([['a', 'count']]);
  expect(tab.save().take()).toEqual([['b', 'count']]);
});

test('a burst waits for its schema, and holds up neither earlier edits nor other items', () => {
  const tab = new Tab();
  tab.edit(['stock']).take();
  tab.save().edit(['stock']).take();
  const sale = tab.edit(['stock']).begin('sale');
  tab.take();
  tab.wait(paceMs).take();
  expect(tab.requests).toMatchObject([{ puts: [{ key: 'stock', calls: { length: 1 } }] }]);
  tab.order.show(sale, true);
  expect(tab.save(paceMs).take()).toEqual([['stock', 'sale']]);
});

test('only the timer ends the wait for a schema', () => {
  const tab = new Tab();
  tab.begin('checked');
  expect([tab.edit(['a']).edit(['b'], 'delete').take(), tab.wakeAt]).toEqual([[], 1000 + checkMs]);
  tab.now += 2 * checkMs;
  expect(tab.take()).toEqual([]);
  expect(tab.wait(0).take()).toEqual([['a', 'b']]);
});

test('a burst does not wait for an edit that asks other nodes, which leaves when it shows', () => {
  const tab = new Tab();
  const asking = tab.begin('lacking', 'change');
  tab.order.withdraw(asking);
  expect(tab.edit(['a']).edit(['b'], 'delete').take()).toEqual([['a', 'b']]);
  tab.order.show(asking, true);
  expect(tab.take()).toEqual([['lacking']]);
});

test('a burst that deletes waits for the earlier writes, and for no later one', () => {
  const tab = new Tab();
  tab.unsaved = new Set(['a', 'b']);
  tab.edit(['a']).take();
  tab.edit(['b']).edit(['c'], 'delete').take();
  tab.edit(['a']).edit(['d'], 'delete').take();
  expect(tab.save(0, ['b']).take()).toEqual([]);
  tab.unsaved.add('e');
  tab.edit(['e']).take();
  expect(tab.save(0, ['a']).take()).toEqual([['a', 'b', 'c', 'd']]);
});

test.each(['calm', 'last'] as const)('many items that move twice are in a list after each request: %s', (haste) => {
  const tab = new Tab();
  const ids = many('', putsAtOnce + 50);
  const stored = new Set(ids.map((id) => `a${id}`));
  for (const [from, to] of ['ab', 'bc'])
    for (const id of ids) tab.edit([`${to}${id}`]).edit([`${from}${id}`], 'delete');
  while (tab.save(paceMs).take(haste).length > 0)
    for (const { puts } of tab.requests) {
      for (const { key, calls } of puts) stored[calls.at(-1)?.kind === 'delete' ? 'delete' : 'add'](key);
      expect(ids.filter((id) => ![...'abc'].some((list) => stored.has(list + id)))).toEqual([]);
    }
  expect(stored).toEqual(new Set(ids.map((id) => `c${id}`)));
});

test('when the page may end, puts wait neither for a pause, an unsaved put nor a schema, and deletes stay behind', () => {
  const tab = new Tab();
  tab.edit(['a']).take();
  tab.begin('checked');
  expect(tab.edit(['a']).edit(['b'], 'delete').take('last')).toEqual([['a']]);
});

/** Counts the steps of all iterators of arrays, sets and maps. */
function stepsOf(work: () => void): number {
  let steps = 0;
  const iterators = [[], new Set(), new Map()].map((each) => Object.getPrototypeOf(each.values()));
  const nexts = iterators.map(({ next }) => next);
  iterators.forEach((iterator, at) => {
    iterator.next = function (this: unknown) {
      steps += 1;
      return nexts[at].call(this);
    };
  });
  try {
    work();
  } finally {
    iterators.forEach((iterator, at) => {
      iterator.next = nexts[at];
    });
  }
  return steps;
}

test.each<[string, (tab: Tab, key: string) => unknown]>([
  ['a schema', (tab, key) => tab.begin(key)],
  ['an unsaved put', (tab) => tab.edit(['busy'])],
  ['an earlier burst', (tab, key) => tab.edit([key, 'busy'])],
  ['a pause', (tab, key) => [tab.order.sent(key, tab.bytes, tab.now), tab.edit([key])]],
  ['an earlier write', (tab, key) => tab.edit([key], 'delete')],
  ['an earlier write, as plain deletes', ({ order }) => order.afterWrites(order.nextNumber(), () => undefined)],
  ['the disk, in the backlog', (tab, key) => key.endsWith('00') && tab.edit(many(`${key}/`))],
])('an edit takes as many steps beside 2,000 calls that wait for %s as beside 200', (_, wait) => {
  const [few, lots] = [200, 2000].map((count) => {
    const tab = new Tab();
    tab.unsaved.add('busy');
    tab.edit(['busy']).take();
    for (const key of many('a', count)) {
      wait(tab, key);
      tab.order.take(tab.now);
    }
    return stepsOf(() => {
      tab.edit(['new']).order.take(tab.now);
      tab.save(0, ['new']).order.take(tab.now);
    });
  });
  expect(few).toBeGreaterThan(0);
  expect(lots).toBe(few);
});
