import { describe, expect, test } from 'vitest';
import { quantile } from '../../experiments/paper/stats.ts';
import { day, daysOf, hour, minute } from './visits.ts';

describe('the visits of a week', () => {
  const { visits, cuts, length } = daysOf(1, 7);
  const [counter, ...others] = visits;

  test('a seed always gives the same visits, and another seed gives others', () => {
    expect(daysOf(1, 7)).toEqual({ visits, cuts, length });
    expect(daysOf(2, 7).visits).not.toEqual(visits);
  });

  test('a longer run begins like a shorter one', () => {
    const first = daysOf(1, 2).visits.slice(1);
    expect(others.slice(0, first.length)).toEqual(first);
  });

  test('300 a day, in order, of a median of four minutes up to a working day', () => {
    expect(others).toHaveLength(7 * 300);
    expect(others.map(({ at }) => at)).toEqual(others.map(({ at }) => at).toSorted((a, b) => a - b));
    const stays = others.map(({ at, until }) => until - at);
    expect(quantile(stays, 0.5) / minute).toBeCloseTo(4, 0);
    expect(Math.max(...stays)).toBeGreaterThan(8 * hour);
    expect(Math.max(...stays)).toBeLessThanOrEqual(9 * hour);
  });

  test('one tab stays for the whole time', () => {
    expect(counter).toMatchObject({ at: 0, profile: 0, endsBy: 'close' });
    expect(counter?.until).toBeGreaterThan(length);
    expect(length).toBe(7 * day);
  });

  test('some come again, have several tabs, crash, reload, sleep, or were cleared', () => {
    const share = (is: (visit: (typeof others)[number]) => boolean): number => others.filter(is).length / others.length;
    expect(new Set(others.map(({ profile }) => profile)).size / others.length).toBeCloseTo(0.6, 1);
    expect(share(({ closings }) => closings.length > 1)).toBeCloseTo(0.2, 1);
    expect(share(({ endsBy }) => endsBy === 'crash')).toBeCloseTo(0.05, 1);
    expect(share(({ reloadAt }) => reloadAt !== undefined)).toBeCloseTo(0.1, 1);
    expect(share(({ sleeps }) => sleeps.length > 0)).toBeGreaterThan(0.1);
    expect(others.some(({ cleared }) => cleared)).toBe(true);
    expect(others.every(({ at, until, sleeps }) => sleeps.every((each) => at <= each.at && each.until < until))).toBe(
      true,
    );
  });

  test('seven cuts a day, one of them of an hour', () => {
    expect(cuts).toHaveLength(7 * 7);
    expect(cuts.filter(({ at, until }) => until - at === hour)).toHaveLength(7);
  });
});
