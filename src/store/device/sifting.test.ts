import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { type KeyState, merge, nothing, writeOf } from '../../core/dynamo/version/state.ts';
import { sifterOf } from './sifting.ts';

let count = 0;

function write(state: KeyState, writer: string, kind: 'replace' | 'append' | 'delete' = 'replace'): KeyState {
  const dot = [writer, ++count] as const;
  const version = kind === 'delete' ? undefined : { dot, size: 1, time: 0 };
  return merge(state, writeOf(kind === 'append' ? nothing : state, dot, version, 0));
}

const own = new Set(['ben']);
const writersOf = ({ live }: KeyState) => live.map(({ dot }) => dot[0]).join();
const room = write(nothing, 'ada');
const sift = (state: KeyState) => sifterOf([['k', state]], new Map([['k', room]]), own)('k', state);

test.each([
  ['an own edit', write(room, 'ben'), 'ben', ''],
  ['an own delete', write(room, 'ben', 'delete'), '', ''],
  ['a foreign edit', write(room, 'thief'), 'ada', 'thief'],
  ['a foreign delete', write(room, 'thief', 'delete'), 'ada', ''],
  ['an own edit of a foreign one', write(write(room, 'thief'), 'ben'), 'ada', 'ben'],
  ['an own sibling of a foreign edit', write(write(room, 'thief'), 'ben', 'append'), 'ada,ben', 'thief'],
])('[SEC-22] %s is sifted', (_, state, inRoom, setAside) => {
  const { trusted, doubtful } = sift(state);
  expect([writersOf(merge(room, trusted)), writersOf(doubtful)]).toEqual([inRoom, setAside]);
});

test.each([
  ['yjs/note/0', 'replace', 'ada'],
  ['yjs/note/0', 'append', 'ada,ben'],
  ['yjs/other/0', 'replace', 'ben'],
  ['tabring.files/chunk/a/0000', 'delete', 'ada'],
] as const)('[SEC-22] no own clean-up carries a foreign delete: %s, %s', (key, kind, inRoom) => {
  const sifter = sifterOf([['yjs/note/1', write(nothing, 'thief')]], new Map([[key, room]]), own);
  expect(writersOf(merge(room, sifter(key, write(room, 'ben', kind)).trusted))).toBe(inRoom);
});

test('[SEC-22] the room keeps a key that both have deleted, which looks like a foreign delete of an own edit', () => {
  const deleted = (state: KeyState, writer: string) => writeOf<never>(state, [writer, 1], undefined, 0);
  const edited = writeOf(room, ['ben', 1], { dot: ['ben', 1], size: 1, time: 0 } as const, 0);
  const byBoth = merge(deleted(room, 'ben'), deleted(room, 'thief'));
  expect(byBoth).toEqual(deleted(edited, 'thief'));
  expect(writersOf(merge(room, sift(byBoth).trusted))).toBe('ada');
});

test('[SEC-22] no foreign version enters unasked, none is lost, and only an own write drops one of the room', async () => {
  const step = fc.tuple(fc.constantFrom('ben', 'thief'), fc.constantFrom('replace', 'append', 'delete'));
  const property = fc.property(fc.array(step), (steps) => {
    const state = steps.reduce((before, [writer, kind]) => write(before, writer, kind), room);
    const { trusted, doubtful } = sift(state);
    expect(writersOf(merge(room, trusted))).not.toContain('thief');
    const brought = merge(room, merge(trusted, doubtful));
    expect(brought.live).toEqual(expect.arrayContaining([...state.live]));
    if (steps.some(([writer]) => writer === 'thief')) expect(writersOf(brought)).toContain('ada');
  });
  await fc.assert(property, { seed: 1 });
});
