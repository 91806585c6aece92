import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { lastRelease, root } from './builds.ts';
import { compare } from './comparison.ts';
import { differencesOf, kindOf } from './differences.ts';
import { deletedShortcuts, intended } from './intended.ts';
import { type Aspect, neverMs, type Run } from './outcome.ts';
import { callNames, conditionNames, drawProgram, type Program, type Sequence } from './program.ts';
import { reportOf } from './report.ts';

const seeds = Array.from({ length: 150 }, (_, at) => at + 1);

type ValueFor = (variant: number, sequence: Sequence, program: Program) => string | number;

/** A build that gives each sequence one fact. */
const giving = (aspect: Aspect, valueFor: ValueFor) => ({
  ask: async ({ program, variant }: Run) =>
    program.sequences.map((sequence) => ({
      sequence: sequence.id,
      name: 'in the end',
      aspect,
      value: valueFor(variant, sequence, program),
    })),
});

async function kindsOf(aspect: Aspect, before: ValueFor, after: ValueFor) {
  const builds = { release: giving(aspect, before), build: giving(aspect, after) };
  const differences = await differencesOf(builds, drawProgram(1), () => true);
  return [...new Set(differences.map((difference) => kindOf(difference).split(': ')[1]))];
}

test('a fact that depends on chance is no difference', async () => {
  expect(
    await kindsOf(
      'quorum',
      () => 'met',
      (variant) => (variant < 7 ? 'under' : 'met'),
    ),
  ).toEqual([]);
  expect(
    await kindsOf(
      'quorum',
      () => 'met',
      () => 'under',
    ),
  ).toEqual(['a call says under instead of met']);
});

test('a time differs only if it changes its class, and by a factor of two', async () => {
  expect(
    await kindsOf(
      'time',
      () => 900,
      () => 1100,
    ),
  ).toEqual([]);
  expect(
    await kindsOf(
      'time',
      () => 50,
      () => 900,
    ),
  ).toEqual([]);
  expect(
    await kindsOf(
      'time',
      () => 500,
      () => 1100,
    ),
  ).toEqual(['a call is slower']);
  expect(
    await kindsOf(
      'time',
      () => neverMs,
      () => 20_000,
    ),
  ).toEqual(['a call is quicker']);
});

test('differences of one kind are shown once, in the smallest program', async () => {
  const isHit = ({ calls }: Sequence, { conditions }: Program) =>
    conditions.includes('keeper') && calls.some(({ name }) => name === 'unset');
  const builds = {
    release: giving('content', () => '[a]'),
    build: giving('content', (_, sequence, program) => (isHit(sequence, program) ? '[]' : '[a]')),
  };
  const shown = [];
  for await (const [, found] of compare(builds, seeds, () => true)) shown.push(...found);

  expect(shown).toHaveLength(1);
  expect(shown[0]?.program).toMatchObject({
    devices: 2,
    conditions: ['keeper'],
    incidents: [],
    sequences: [{ calls: [{ name: 'unset' }] }],
  });
  expect(shown.map(reportOf).join()).toContain('in the end: [a]  →  []');
});

test('the default programs have each call and each condition', () => {
  const programs = seeds.map(drawProgram);
  const sequences = programs.flatMap((program) => program.sequences);
  const calls = new Set(sequences.flatMap(({ kind, calls }) => calls.map(({ name }) => `${kind} ${name}`)));
  for (const [kind, names] of Object.entries(callNames))
    for (const name of names) expect(calls).toContain(`${kind} ${name}`);
  expect(new Set(programs.flatMap(({ conditions }) => conditions))).toEqual(new Set(conditionNames));
});

test('each intended difference has its line in the changelog, above the last release', () => {
  const [since = '', earlier] = readFileSync(join(root, 'CHANGELOG.md'), 'utf8').split(`\n## [${lastRelease}]`);
  expect(earlier).toBeDefined();
  expect(
    [...intended, ...deletedShortcuts].map(({ changelog }) => changelog).filter((line) => !since.includes(line)),
  ).toEqual([]);
});

test.each([
  ['[count=11 title=b]', '[count=10 title=b,o]'],
  ['[tags=a,o]', '[tags=a title=o]'],
  ['[title=b]', 'nothing'],
  ['[title=b]', 'Ada [title=b], Ben nothing'],
])('an intended difference excuses no loss: %s → %s', (had, has) => {
  const calls = (['seed', 'set'] as const).map((name) => ({ name, by: 'Ada', gapMs: 0, isAwaited: false }) as const);
  const sequence: Sequence = { id: 0, kind: 'item', exists: true, isOwned: true, atMs: 0, calls };
  const fact = (value: string) => ({ name: 'in the end', aspect: 'content', value }) as const;
  const outcomes = { before: [], after: [] };
  const difference = { program: drawProgram(1), sequence, before: fact(had), after: fact(has), outcomes };
  expect(intended.some(({ covers }) => covers(difference))).toBe(false);
});

test.each([
  { was: true, is: true, has: 'Ada [a o], Ben [o]', isExcused: true },
  { was: true, is: false, has: 'Ada [a o], Ben [o]', isExcused: false },
  { was: false, is: true, has: 'Ada [a o], Ben [o]', isExcused: false },
  { was: true, is: true, has: 'Ada [o], Ben [a o]', isExcused: false },
])('open documents may differ only in text that is deleted everywhere: %o', ({ was, is, has, isExcused }) => {
  const calls = (['insert', 'deleteDocument'] as const).map(
    (name) => ({ name, by: 'Ada', gapMs: 0, isAwaited: true }) as const,
  );
  const sequence: Sequence = { id: 0, kind: 'text', exists: true, isOwned: true, atMs: 0, calls };
  const fact = (value: string, isDeleted: boolean) =>
    ({ name: 'in the end', aspect: 'content', value, isDeleted }) as const;
  const facts = { before: fact('[a o]', was), after: fact(has, is), outcomes: { before: [], after: [] } };
  expect(intended.some(({ covers }) => covers({ program: drawProgram(1), sequence, ...facts }))).toBe(isExcused);
});
