import { expect, test } from 'vitest';
import type { Told } from '../../message.ts';
import { seenOf } from '../version/seen.ts';
import { nothing } from '../version/state.ts';
import { Answers, type Finding } from './answers.ts';

const told = (actor: string, value?: Uint8Array): Told => ({
  dot: [actor, 1],
  size: 1,
  time: 0,
  ...(value && { value }),
});
const finding = (seen: readonly string[], ...live: Told[]): Finding => {
  return {
    seen: seenOf(
      seen.map((actor) => [actor, 1]),
      0,
    ),
    live,
    settled: true,
  };
};
const shown = (answers: Answers) => answers.shown.live.map(({ dot }) => dot[0]);
const value = new Uint8Array(1);

test('[GET-1] a version that one replica has replaced is not shown because another still has it', () => {
  const answers = new Answers(nothing);
  answers.add('p', finding(['a'], told('a', value)));
  expect(shown(answers)).toEqual(['a']);
  answers.add('q', finding(['a', 'b'], told('b')));
  expect(shown(answers)).toEqual(['b']);
  expect(answers.missing.map(({ dot }) => dot[0])).toEqual(['b']);
  answers.came('q', { seen: finding(['b']).seen, live: [{ ...told('b'), value }] });
  expect(answers.missing).toEqual([]);
});

test('[GET-4] a version that the session has seen deleted is not shown, though a stale replica has it', () => {
  const answers = new Answers({ seen: finding(['a', 'b']).seen, live: [] });
  answers.add('p', finding(['a', 'c'], told('a', value), told('c', value)));
  expect(shown(answers)).toEqual(['c']);
});

test('[GET-4] a replaced version is shown only while no answer has the replacement that the session has seen', () => {
  const session = { seen: finding(['a', 'b']).seen, live: [{ dot: ['b', 1] as const }] };
  const answers = new Answers(session);
  answers.add('p', finding(['a'], told('a')));
  // The version that replaced it cannot be shown, so it does not count as seen. Else the next writer would replace it unread.
  expect([shown(answers), answers.coversSession]).toEqual([['a'], false]);
  expect(answers.shown.seen).toEqual(finding(['a']).seen);
  answers.add('q', finding(['a', 'b'], told('b')));
  expect([shown(answers), answers.coversSession]).toEqual([['b'], true]);
  expect(answers.nodesWith(told('b'))).toEqual(['q']);
});

test('[VER-26] a load that names the replacement of a version drops that version only together with showing it', () => {
  const answers = new Answers(nothing);
  answers.add('p', finding(['a'], told('a')));
  answers.add('q', finding(['b'], told('b', value)));
  // Since its answer, p has got c, which replaces b.
  answers.came('p', {
    seen: finding(['a', 'b']).seen,
    live: [{ ...told('a'), value }],
    others: finding(['c'], told('c')),
  });
  expect(shown(answers)).toEqual(['a', 'b']);
});
