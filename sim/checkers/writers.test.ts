import { expect, test } from 'vitest';
import type { Sighting } from '../../src/core/dynamo/version/seen.ts';
import { ready, strangers, written } from './fixture.ts';
import { WritersChecker } from './writers.ts';

test('[VER-5] a write is excused only after `writersMax` writers have followed it by more than a minute', () => {
  const { world, hosts } = strangers(1);
  const checker = new WritersChecker(world);
  const first = written(world, 'ok');
  const second = written(world, 'ok', { seen: [first] });
  for (const [seq, { time }] of [first, second].entries()) {
    const named = { kind: 'named', request: 1, key: 'k', dot: ['a', seq + 1], time, date: 0 } as const;
    checker.stepped(hosts[0], { type: 'wake' }, ready({ notices: [named] }));
  }
  const afterWriters = (count: number, at: number) => {
    const seen = Array.from({ length: count }, (_, index): Sighting => [`w${index + 1000}`, at, [1, 1]]);
    const write = { kind: 'key', key: 'k', entry: { seen, live: [], hintFor: [] }, values: [], drop: [] } as const;
    checker.stepped(hosts[0], { type: 'wake' }, ready({ writes: { id: 1, strict: true, writes: [write] } }));
    return [first.outnumbered, second.outnumbered];
  };
  const { writersMax } = world.plan.node.limits;
  expect(afterWriters(writersMax, 60)).toEqual([undefined, undefined]);
  expect(afterWriters(writersMax - 1, 61)).toEqual([undefined, undefined]);
  expect(afterWriters(writersMax, 61)).toEqual(['replacement', 'write']);
  expect([first.mayReturn, second.mayReturn]).toEqual([false, false]);
});
