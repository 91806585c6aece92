import { expect, test } from 'vitest';
import { nobody, open, primariesOf, ring, until, within } from '../../../src/store/store.fixture.ts';

test('[MEM-7] a hundred visitors write three keys each and go: all is read, and those that stay write as before', async () => {
  const { hub, opened } = await ring(5);
  const keys: string[] = [];
  for (let visit = 0; visit < 100; visit++) {
    const visitor = await open(hub);
    for (const part of ['a', 'b', 'c']) {
      const key = `${part} of visit ${visit}`;
      keys.push(key);
      expect((await within(visitor.put(key, [key]))).quorum).toBe('met');
    }
    await within(visitor.close());
  }
  const [reader = nobody(), writer = nobody()] = opened;
  const { members, ring: table, hints } = reader.view();
  expect({ members: members.length, history: table.history, hints: hints.held }).toEqual({
    members: 5,
    history: 6,
    hints: 0,
  });
  for (const key of keys) expect((await within(reader.get(key))).values).toEqual([[key]]);
  const receipts = [];
  for (let at = 0; at < 30; at++) receipts.push(await within(writer.put(`later ${at}`, ['tea'])));
  expect(receipts.filter(({ durable }) => durable >= 2)).toHaveLength(30);
  await until(() => opened.every((store) => store.view().hints.held === 0));
});

test('[CROWD-3] a visitor in a crowd uses the whole store through two links, and its trace names the owners', async () => {
  const { opened, a: member } = await ring(14);
  const visitor = opened.at(-1) ?? nobody();
  const linked = () => visitor.view().links.flatMap(({ peer, state }) => (state === 'open' ? [peer] : []));
  const served = () => visitor.view().crowd?.members.reduce((sum, { visitors }) => sum + visitors, 0);
  await until(() => linked().length === 2 && served() === 9);
  const keys = Array.from({ length: 50 }, (_, at) => `key ${at}`);
  const key =
    keys.find((each) => primariesOf(visitor, each).filter((node) => !linked().includes(node)).length === 2) ?? '';
  const events = visitor.trace()[Symbol.asyncIterator]();
  const watched = visitor.watch(key)[Symbol.asyncIterator]();
  expect((await within(watched.next())).value?.values).toEqual([]);
  expect((await within(visitor.put(key, ['tea'], { w: 3 }))).acks.toSorted()).toEqual(
    primariesOf(visitor, key).toSorted(),
  );
  expect((await within(watched.next())).value?.values).toEqual([['tea']]);
  expect((await within(member.get(key))).values).toEqual([['tea']]);
  const replicas = await within(visitor.inspect(key));
  expect(replicas.map(({ reachable, versions }) => [reachable, versions.length])).toEqual(
    [1, 1, 1, 0, 0].map((n) => [true, n]),
  );
  const receivers: string[] = [];
  for (
    let event = await within(events.next());
    receivers.length < 3 && !event.done;
    event = await within(events.next())
  )
    if (event.value.kind === 'sent' && event.value.name === 'store') receivers.push(event.value.to);
  expect(receivers).toEqual(primariesOf(visitor, key));
});
