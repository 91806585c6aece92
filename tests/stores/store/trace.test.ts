import { expect, test } from 'vitest';
import type { Store } from '../../../src/api/api.ts';
import type { TraceEvent } from '../../../src/api/trace.ts';
import {
  type CartItems,
  idOf,
  isolate,
  nobody,
  open,
  primariesOf,
  ring,
  stranger,
  until,
  within,
} from '../../../src/store/store.fixture.ts';

/** Records the trace of the store's node from now on, until the store closes or the returned function is called. */
function overhear(store: Store<CartItems>) {
  const events: TraceEvent[] = [];
  const controller = new AbortController();
  const over = (async () => {
    for await (const event of store.trace({ signal: controller.signal })) events.push(event);
  })();
  return { events, over, end: () => controller.abort() };
}

const ofRequest = (events: readonly TraceEvent[], name: string) => {
  const { request } = events.find((event) => event.kind === 'asked' && event.name === name) ?? nobody();
  return events.filter((event) => event.request === request);
};

/** The nodes that committed a put before its outcome, as its coordinator hears of them. */
const ackedBy = (events: readonly TraceEvent[]): string[] => {
  const outcome = events.findIndex(({ kind }) => kind === 'answered');
  return events
    .slice(0, outcome)
    .flatMap(({ kind, name, from }) =>
      kind === 'committed' || (kind === 'received' && name === 'stored') ? [from] : [],
    );
};

test('the trace of a put agrees with its receipt, message by message', async () => {
  const { opened, a } = await ring(4);
  const key = ['k1', 'k2', 'k3', 'k4', 'k5', 'k6'].find((key) => primariesOf(a, key).includes(idOf(a))) ?? nobody();
  const traces = opened.map(overhear);
  const receipt = await within(a.put(key, ['tea']));
  await until(async () => (await a.inspect(key)).filter(({ versions }) => versions.length > 0).length === 3);
  const own = ofRequest(traces[0]?.events ?? [], 'put');
  expect(own[0]).toMatchObject({ kind: 'asked', name: 'put', key, from: idOf(a), to: idOf(a) });
  expect(ackedBy(own).toSorted()).toEqual(receipt.acks.toSorted());
  expect(own.find(({ kind }) => kind === 'answered')?.receipt).toEqual({
    acks: receipt.acks,
    hinted: [],
    quorum: 'met',
  });
  const sent = own.filter(({ kind, name }) => kind === 'sent' && name === 'store');
  expect(sent.map(({ to }) => to).toSorted()).toEqual(
    primariesOf(a, key)
      .filter((node) => node !== idOf(a))
      .toSorted(),
  );
  // The other owners have received the version that the coordinator sent, and have stored it.
  const [{ versions: [version] = [] } = nobody()] = await within(a.inspect(key));
  for (const { to, dots } of sent) {
    expect(dots).toEqual([version?.dot]);
    const there = traces[opened.findIndex((store) => idOf(store) === to)]?.events ?? [];
    const about = there.filter((event) => event.key === key && ['store', 'write', 'stored'].includes(event.name));
    expect(about.map(({ kind, name, dots, request }) => [kind, name, dots, request])).toEqual([
      ['received', 'store', dots, undefined],
      ['committed', 'write', dots, undefined],
      ['sent', 'stored', [], undefined],
    ]);
    expect(about[0]).toMatchObject({ news: dots, call: about[2]?.call ?? nobody() });
  }
});

test('a trace tells the messages of concurrent writes of one key apart', async () => {
  const { a } = await ring(4);
  const { events } = overhear(a);
  const { context } = await within(a.put('key', ['before']));
  const puts = [a.put('key', ['tea']), a.put('key', ['milk'], { context }), a.delete('key', { context })];
  await within(Promise.all(puts));
  await until(() => events.filter(({ kind }) => kind === 'answered').length === 4);
  const requests = events.flatMap(({ kind, request }) => (kind === 'asked' ? [request] : [])).slice(1);
  expect(new Set(requests).size).toBe(3);
  const { actor } = a.view().self;
  const dots = requests.map((asked) => {
    const sent = events.filter(({ kind, name, request }) => kind === 'sent' && name === 'store' && request === asked);
    expect(sent.length).toBeGreaterThan(1);
    return new Set(sent.flatMap((event) => event.dots));
  });
  expect(dots).toEqual([new Set([`${actor}:2`]), new Set([`${actor}:3`]), new Set()]);
  for (const { kind, name, request } of events)
    if (kind === 'received' && name === 'stored') expect(request).toBeDefined();
});

test('a trace tells an inspection from a read', async () => {
  const { a, b } = await ring(3);
  const traces = [a, b].map(overhear);
  await within(a.inspect('key'));
  await within(a.get('key', { r: 3 }));
  await until(() => traces[0]?.events.filter(({ kind }) => kind === 'answered').length === 2);
  const [own = [], there = []] = traces.map(({ events }) =>
    events
      .filter(({ from, to }) => from !== to && [from, to].includes(idOf(b)))
      .map(({ kind, name }) => `${kind} ${name}`),
  );
  const about = (all: string[]) => all.filter((what) => /inspect|fetch/.test(what));
  expect(about(own)).toEqual(['sent inspect', 'received inspected', 'sent fetch', 'received fetched']);
  expect(about(there)).toEqual(['received inspect', 'sent inspected', 'received fetch', 'sent fetched']);
});

test('[HINT-1] a trace names the same fallback nodes as the receipt', async () => {
  const { opened, a } = await ring(4);
  const key = ['k1', 'k2', 'k3', 'k4', 'k5', 'k6'].find((key) => primariesOf(a, key).includes(idOf(a))) ?? nobody();
  const gone = opened.find((store) => store !== a && primariesOf(a, key).includes(idOf(store))) ?? nobody();
  isolate(opened, gone);
  await until(() => a.view().members.some(({ id, status }) => id === idOf(gone) && status === 'unreachable'));
  const { events } = overhear(a);
  const receipt = await within(a.put(key, ['tea'], { w: 3 }));
  const fallback = stranger(opened, key);
  expect(receipt.hinted).toEqual([{ for: idOf(gone), by: idOf(fallback) }]);
  const copy = ofRequest(events, 'put').find(({ name, to }) => name === 'store' && to === idOf(fallback));
  expect(copy).toMatchObject({ kind: 'sent', hintFor: [idOf(gone)], reason: 'put' });
  expect(ackedBy(ofRequest(events, 'put')).toSorted()).toEqual(receipt.acks.toSorted());
  expect(events).toContainEqual(expect.objectContaining({ kind: 'mark', name: 'sloppy-write' }));
});

test('a reader that changes its events changes nothing for another', async () => {
  const { a } = await ring(1);
  const [one, other] = [overhear(a), overhear(a)];
  await within(a.put('key', ['tea']));
  const committed = ({ events }: typeof one) => events.find(({ kind }) => kind === 'committed');
  await until(() => committed(one) !== undefined && committed(other) !== undefined);
  committed(one)?.dots.push('junk');
  expect(committed(other)?.dots).toHaveLength(1);
});

test('a trace ends with its signal and its store, and its numbers show what a slow reader missed', async () => {
  const { a, hub } = await ring(1);
  const { events, over, end } = overhear(a);
  await within(a.put('key', ['tea']));
  const before = events.length;
  expect(before).toBeGreaterThan(2);
  expect(events.map(({ seq }) => seq)).toEqual(events.map((_, at) => (events[0]?.seq ?? 0) + at));
  end();
  await over;
  await within(a.put('key', ['milk']));
  expect(events).toHaveLength(before);

  const slow = a.trace()[Symbol.asyncIterator]();
  for (let at = 0; at < 400; at++) await within(a.put(`key${at}`, []));
  const { value: oldest } = await slow.next();
  expect(oldest.seq).toBeGreaterThan((events.at(-1)?.seq ?? 0) + 1);
  let left = 0;
  await within(a.close());
  for (let next = await slow.next(); !next.done; next = await slow.next()) left += 1;
  expect(left).toBe(999);
  for await (const _ of a.trace()) throw new Error('it is closed');

  const other = await open(hub);
  await expect(async () => {
    for await (const _ of other.trace({ signal: AbortSignal.abort() })) throw new Error('it is over');
  }).not.toThrow();
});

test.each([3, 20])('each of %i puts that share a commit is the cause of its own key there', async (count) => {
  const { a } = await ring(2);
  const { events } = overhear(a);
  await within(Promise.all(Array.from({ length: count }, (_, at) => a.put(`key ${at}`, ['tea']))));
  const causes = (kind: string) =>
    events.flatMap((event) => (event.kind === kind ? `${event.key}: ${event.request}` : [])).sort();
  await until(() => causes('answered').length === count);
  expect(causes('committed')).toEqual(causes('asked'));
});
