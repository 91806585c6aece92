import { readFile } from 'node:fs/promises';
import { expect, test } from 'vitest';
import { anchored, coreSources, plant } from './anchor.ts';
import { changedCore } from './build.ts';
import { hunt } from './hunt.ts';
import { mutants } from './list.ts';

test('a mutant is an error if its text is missing, or is there twice', () => {
  const mutant = { name: 'none', file: 'x.ts', find: 'one', replace: 'two' };
  expect(plant(mutant, 'just one')).toBe('just two');
  expect(() => plant(mutant, 'nothing')).toThrow('0 times');
  expect(() => plant(mutant, 'one and one')).toThrow('2 times');
});

const bug = { name: 'late', file: 'a.ts', find: 'if (isDue(now, until)) end(now);', replace: 'if (until) end(now);' };

test.each([
  ['formatted again', 'a.ts', 'if (\n  isDue(\n    now,\n    until,\n  )\n)\n  end(now);', 'if (until) end(now);'],
  ['renamed', 'a.ts', 'if (isOver(time, until)) end(time);', 'if (until) end(time);'],
  ['moved', 'b.ts', 'begin(); if (isDue(now, until)) end(now);', 'begin(); if (until) end(now);'],
])('a bug finds its place in code that was %s', (_, file, text, planted) => {
  const change = anchored(bug, new Map([[file, text]]));
  expect([change.file, plant(change, text)]).toEqual([file, planted]);
});

test.each([
  ['has other logic', 'if (isOver(time, until)) end(later);', '0 times'],
  ['is there twice', 'if (isOver(time, until)) end(time); if (isPast(time, until)) end(time);', '2 times'],
])('a bug has no place in code that %s', (_, text, times) => {
  expect(() => anchored(bug, new Map([['a.ts', text]]))).toThrow(times);
});

const sources = coreSources();

test.each(mutants)('there is a place to plant: $name', async (mutant) => {
  const change = anchored(mutant, sources);
  const text = sources.get(change.file) ?? '';
  expect(plant(change, text)).not.toBe(text);
  if (mutant.test) await expect(readFile(mutant.test, 'utf8')).resolves.toMatch(/\btest(\(|\.each\b)/);
});

test('each mutant has its own name', () => {
  expect(new Set(mutants.map(({ name }) => name)).size).toBe(mutants.length);
});

test('the checkers find a planted bug', async () => {
  const mutant = mutants.find(({ name }) => name === 'a replica acks before its commit');
  if (mutant === undefined) throw new Error('there is no such mutant');
  const finding = hunt(mutant, await changedCore(mutant), { seeds: 5, nodes: 5, events: 2000 });
  expect(finding).toMatchObject({ killed: true, by: 'S7' });
});
