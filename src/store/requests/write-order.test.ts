import { expect, test } from 'vitest';
import { type CallKind, type Haste, orderLimits, WriteOrder, type Writer } from './write-order.ts';

const { putsAtOnce, checkMs } = orderLimits;
/** The pause after a put of a `Tab`, unless a test changes its `bytes`. */
const paceMs = 150;
const many = (name: string, count = 3 * putsAtOnce): string[] =>
  Array.from({ length: count }, (_, at) => `${name}${at}`);

/** One collection. Its puts are unsaved until the test saves them. */
class Tab implements Writer {
  readonly order = new WriteOrder<Writer>();
  unsaved: string[] = [];
  bytes = paceMs * orderLimits.itemBytesPerMs;
  now = 1000;
  wakeAt = 0;

  isBusy(key: string, unsavedMax: number): boolean {
    return this.unsaved.filter((each) => each === key).length >= unsavedMax;
  }

  /** An edit that does not show yet. */
  begin(key: string, kind: CallKind = 'value') {
    const call = this.order.begin(key, kind, this);
    this.order.inTurn(call, () => undefined);
    return call;
  }

  edit(keys: readonly string[], kind: CallKind = 'value'): this {
    for (const key of keys) this.order.show(this.begin(key, kind), true);
    return this;
  }

  /** The keys of each request that leaves. */
  take(haste?: Haste): string[][] {
    const { requests, followers, wakeAt } = this.order.take(this.now, haste);
    const keys = requests.map(({ puts }) => puts.map(({ key }) => key));
    this.unsaved.push(...keys.flat());
    for (const key of keys.flat()) this.order.sent(key, this.bytes, this.now);
    this.wakeAt = wakeAt;
    for (const follow of followers) follow();
    return keys;
  }

  /** The disk saves all puts, and time passes. */
  save(ms = 0): this {
    this.unsaved = [];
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
  expect(tab.order.take(tab.wakeAt).requests[0]?.puts.map(({ calls }) => calls.length)).toEqual([3]);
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
  const { requests } = tab.edit(['new', 'a700']).order.take(tab.now);
  expect(requests).toMatchObject([{ isBulk: false, puts: [{ key: 'new' }, { key: 'a700', calls: { length: 2 } }] }]);
});

test('each put that is saved or has failed makes room for the backlog', () => {
  const tab = new Tab().edit(many('a'));
  tab.take();
  tab.unsaved.splice(0, 3);
  expect(tab.take().flat()).toHaveLength(3);
});

test('[COLL-7] an edit in the backlog waits for the unsaved put of its item', () => {
  const tab = new Tab().edit(many('a'), 'delete');
  tab.unsaved = ['a700'];
  expect(tab.take('hurried').flat()).toEqual(many('a').filter((key) => key !== 'a700'));
});

test('[COLL-6] a put of the backlog has the time at which it was due, and can leave before news of its key', () => {
  const tab = new Tab().edit(many('a'));
  tab.take();
  expect(tab.order.takeFromBacklog('a700', tab, 9000)).toMatchObject({ key: 'a700', time: 1000 });
  const rest = tab.order.take(9000, 'hurried').requests.flatMap(({ puts }) => puts);
  expect([rest.length, new Set(rest.map(({ time }) => time))]).toEqual([2 * putsAtOnce - 1, new Set([1000])]);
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

test('a cohort that items with unsaved puts keep joining leaves after `checkMs`', () => {
  const tab = new Tab();
  const waits = many('a', 5).map((key) => {
    tab.edit([key]).take();
    const hasLeft = tab.edit([key, 'count']).take().length > 0;
    tab.wait(100).unsaved = [key];
    return !hasLeft;
  });
  expect([waits, tab.take().flat().sort()]).toEqual([Array(5).fill(true), [...many('a', 5), 'count']]);
});

test('a burst waits for its schema, and holds up neither earlier edits nor other items', () => {
  const tab = new Tab();
  tab.edit(['stock']).take();
  tab.save().edit(['stock']).take();
  const sale = tab.edit(['stock']).begin('sale');
  tab.take();
  const { requests } = tab.wait(paceMs).order.take(tab.now);
  expect(requests).toMatchObject([{ puts: [{ key: 'stock', calls: { length: 1 } }] }]);
  tab.order.show(sale, true);
  expect(tab.wait(paceMs).take()).toEqual([['stock', 'sale']]);
});

test('only the timer ends the wait for a schema', () => {
  const tab = new Tab();
  tab.begin('checked');
  expect([tab.edit(['a']).edit(['b'], 'delete').take(), tab.wakeAt]).toEqual([[], 1000 + checkMs]);
  tab.now += 2 * checkMs;
  expect(tab.take()).toEqual([]);
  expect(tab.wait(0).take()).toEqual([['a', 'b']]);
});

test('a burst with a value does not wait for an edit that asks other nodes', () => {
  const tab = new Tab();
  tab.order.ask(tab.begin('lacking', 'change'));
  expect(tab.edit(['a']).edit(['b'], 'delete').take()).toEqual([['a', 'b']]);
});

test("cohorts whose deletes wait for each other's writes leave together", () => {
  const tab = new Tab();
  tab.unsaved = ['a', 'b'];
  tab.edit(['a']).take();
  tab.edit(['b']).edit(['c'], 'delete').take();
  tab.edit(['a']).edit(['d'], 'delete').take();
  tab.unsaved = ['b'];
  expect(tab.take()).toEqual([]);
  expect(tab.save().take()).toEqual([['b', 'a', 'c', 'd']]);
});

test('many items that move twice are in their last place before they leave the first', () => {
  const tab = new Tab();
  const ids = many('', putsAtOnce + 50);
  for (const [from, to] of ['ab', 'bc'])
    for (const id of ids) tab.edit([`${to}${id}`]).edit([`${from}${id}`], 'delete');
  const keys = Array.from({ length: 10 }, () => tab.save().take()).flat(2);
  expect([keys.length, ids.filter((id) => keys.indexOf(`a${id}`) < keys.indexOf(`c${id}`))]).toEqual([
    3 * ids.length,
    [],
  ]);
});

test('when the page may end, puts wait neither for a pause, an unsaved put nor a schema, and deletes stay behind', () => {
  const tab = new Tab();
  tab.edit(['a']).take();
  tab.begin('checked');
  expect(tab.edit(['a']).edit(['b'], 'delete').take('last')).toEqual([['a']]);
});
