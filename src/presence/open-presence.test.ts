import { expect, test, vi } from 'vitest';
import { ClosedError, ValueTooLargeError } from '../api/errors.ts';
import { exportRoom } from '../backup/room-file/export-room.ts';
import { internalsOf } from '../store/internals.ts';
import { heal, idOf, isolate, open, ring, until, within } from '../store/store.fixture.ts';
import { openPresence, type Presence } from './open-presence.ts';

interface Person {
  name: string;
}

const namesIn = (presence: Presence<Person>): string =>
  [...presence.snapshot().values()]
    .map(({ name }) => name)
    .sort()
    .join();

test('[PRES-1] a state shows at once in its tab, then in others and in late ones, and in no export', async () => {
  const { hub, a, b } = await ring(2);
  const [one, two] = [openPresence<Person>(a), openPresence<Person>(b)];
  const { set, snapshot, subscribe } = one;
  const changed = vi.fn();
  subscribe(changed);
  const state = { name: 'Ada' };
  set(state);
  state.name = 'changed later';
  expect([...snapshot()]).toEqual([[idOf(a), { name: 'Ada' }]]);
  const before = snapshot();
  set({ name: 'Ada' });
  expect(snapshot()).toBe(before);
  expect(changed.mock.calls).toEqual([[new Map()], [before]]);
  await until(() => two.snapshot().get(one.self)?.name === 'Ada');
  const late = openPresence<Person>(await open(hub));
  await until(() => namesIn(late) === 'Ada');
  const firstLine = await within(exportRoom(b)[Symbol.asyncIterator]().next());
  expect(firstLine.done).toBe(true);
});

test('[PRES-1] listeners hear of a state that was taken from the snapshot, changed, and set again', async () => {
  const people = openPresence<Person>((await ring(1)).a);
  const names: string[] = [];
  people.set({ name: 'Ada' });
  people.subscribe(() => names.push(namesIn(people)));
  for (const state of people.snapshot().values()) people.set(Object.assign(state, { name: 'Eve' }));
  expect(names).toEqual(['Ada', 'Eve']);
});

test('[PRES-3] a tab is gone while it is cut off, and after its store has closed', async () => {
  const { opened, a, b } = await ring(2);
  const [one, two] = [openPresence<Person>(a), openPresence<Person>(b)];
  one.set({ name: 'Ada' });
  two.set({ name: 'Ben' });
  await until(() => namesIn(two) === 'Ada,Ben');
  isolate(opened, a);
  await until(() => namesIn(two) === 'Ben');
  heal(opened);
  await until(() => namesIn(two) === 'Ada,Ben');
  await a.close();
  expect(one.snapshot().size).toBe(0);
  expect(() => one.set({ name: 'Ada' })).toThrow(ClosedError);
  expect(() => openPresence(a)).toThrow(ClosedError);
  await until(() => namesIn(two) === 'Ben');
});

test('presences of one store keep their names apart, and one that closes takes only its own state', async () => {
  const { a, b } = await ring(2);
  const [first, second] = [openPresence<Person>(a), openPresence<Person>(a)];
  const cursor = openPresence(a, { name: 'cursors' });
  const [people, cursors] = [openPresence<Person>(b), openPresence(b, { name: 'cursors' })];
  first.set({ name: 'first' });
  second.set({ name: 'second' });
  expect(namesIn(first)).toBe('second');
  await until(() => namesIn(people) === 'second');
  const before = people.snapshot();
  cursor.set({ x: 1 });
  await until(() => cursors.snapshot().size === 1);
  expect(people.snapshot()).toBe(before);
  second.close();
  await until(() => namesIn(people) === 'first');
  for (const presence of [first, cursor, people, cursors]) presence.close();
  await vi.advanceTimersByTimeAsync(1000);
  openPresence<Person>(b).set({ name: 'again' });
  const again = openPresence<Person>(a);
  await until(() => namesIn(again) === 'again');
});

test('a state that is too large, or no JSON object, is refused at once, and the earlier one stays', async () => {
  const { a } = await ring(1);
  const presence = openPresence<Person>(a);
  presence.set({ name: 'Ada' });
  expect(() => presence.set({ name: 'ü'.repeat(2048) })).toThrow(ValueTooLargeError);
  for (const wrong of [null, 'Ada', [], { at: new Date() }, { x: Number.NaN }]) {
    expect(() => Reflect.apply(presence.set, undefined, [wrong])).toThrow(TypeError);
  }
  expect(namesIn(presence)).toBe('Ada');
  expect(() => openPresence(Object(Promise.resolve(a)))).toThrow('await openStore');
  expect(() => openPresence(a, Object({ nmae: 'x' }))).toThrow('no option nmae');
});

test('[PRES-7] a bad state of a peer is left out, and its next good one is shown', async () => {
  const { a, b } = await ring(2);
  const people = openPresence<Person>(b, { accepts: ({ name }) => name.trim() !== '' });
  const port = internalsOf(a).presence();
  const good = '[["",{"name":"Ada","__proto__":{"isAdmin":true}}]]';
  for (const bad of ['{', '7', '[7,[""],["",null]]', '[["",{"name":7}]]', '[["",{"name":" "}]]']) {
    port.set(new TextEncoder().encode(good));
    await until(() => namesIn(people) === 'Ada');
    expect(people.snapshot().get(idOf(a))).not.toHaveProperty('isAdmin');
    port.set(new TextEncoder().encode(bad));
    await until(() => people.snapshot().size === 0);
  }
  expect(b.view().alarms).toEqual([]);
});
