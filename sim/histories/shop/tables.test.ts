import { describe, expect, test } from 'vitest';
import type { Measured, Sample } from './measure.ts';
import { figuresOf } from './summary.ts';
import { daysTable, figuresTable } from './tables.ts';
import { day, hour, minute, second } from './visits.ts';

const look = (at: number, about: Partial<Sample> = {}): Sample => ({
  at,
  healings: [],
  awake: 8,
  thin: 1,
  away: 0,
  sampled: 50,
  members: { up: 7, out: 30 },
  visitors: 1,
  history: 100,
  hints: 5,
  deleted: 10,
  writers: [3, 4, 9],
  dataBytes: 1000,
  diskBytes: 400,
  alarms: [],
  writes: 10,
  failed: 0,
  reads: 100,
  severed: 0,
  confined: 0,
  missed: 0,
  overlooked: 0,
  receipts: 4,
  durable: 4,
  moved: 600,
  hinted: 0,
  asked: 0,
  shares: 0.5,
  joins: 1,
  leaves: 0,
  outs: 1,
  openingMs: [200],
  dialled: 12,
  ...about,
});

const measured = (about: Partial<Measured> = {}): Measured => ({
  seed: 4,
  days: 2,
  without: [],
  slower: 1,
  lost: 0,
  excused: 0,
  short: { tabs: 9, members: 2 },
  violations: [],
  operations: 0,
  steps: 0,
  hash: '',
  seconds: 1,
  looks: [look(5 * hour), look(day, { missed: 1, hints: 0 }), look(day + 2 * hour, { hints: 3, openingMs: [] })],
  ...about,
});

describe('the figures of some days', () => {
  test('are sums and means of the looks, and hints those of the quietest moment at night', () => {
    const { found, thin, moved, hints, out } = figuresOf(measured().looks);
    expect({ found, thin, moved, hints, out }).toEqual({
      found: 1 - 1 / 300,
      thin: 0.02,
      moved: 1.2,
      hints: 3,
      out: 30,
    });
  });

  test('a row for each day, and a dash where nothing was seen', () => {
    const rows = daysTable(measured()).split('\n').slice(2);
    expect(rows.map((row) => row.split('|')[1]?.trim())).toEqual(['1', '2']);
    expect(rows[0]).toContain('99.50%');
    expect(figuresTable([measured()])).toContain('200 ms, – ms');
  });

  test('a column for each run, with how long it took after departures', () => {
    const healings = [
      { ms: 40 * second, hadHeir: true },
      { ms: 11 * minute, hadHeir: false },
      { ms: undefined, hadHeir: false },
    ] as const;
    const looks = [look(hour, { healings })];
    const table = figuresTable([measured(), measured({ days: 1, looks, without: ['out'] })]);
    expect(table).toContain('seed 4, 1 day, without out');
    expect(table).toMatch(/with an heir: p90 .* 40 s/);
    expect(table).toMatch(/without one: p90 .* more than 1 h/);
    expect(table).toContain('2 of 9');
  });
});
