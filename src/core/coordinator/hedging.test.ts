import { describe, expect, test } from 'vitest';
import { defaultTimes } from '../config.ts';
import { Random } from '../step/random.ts';
import { HedgeBudget, PeerLatencies } from './hedging.ts';

const { hedgeAfter, suspectAfter } = defaultTimes;

const clock = { now: 0, times: defaultTimes };

describe('[GET-3] the time to wait for an answer', () => {
  test('is about what 95 of 100 answers take', () => {
    const lateness = new PeerLatencies(clock);
    const random = new Random(1);
    let late = 0;
    for (let i = 0; i < 4000; i++) {
      const ms = 30 + random.below(1000) / 5;
      if (i >= 1000 && ms > lateness.patience(['a'])) late += 1;
      lateness.answered('a', ms);
    }
    expect(late / 3000).toBeGreaterThan(0.02);
    expect(late / 3000).toBeLessThan(0.1);
  });

  test('is longest for a node that has never answered, and never shorter than drawing a page', () => {
    const lateness = new PeerLatencies(clock);
    expect(lateness.patience(['a'])).toBe(hedgeAfter);
    for (let i = 0; i < 100; i++) lateness.answered('a', 1);
    expect(lateness.patience(['a'])).toBe(20);
    expect(lateness.patience(['a', 'b'])).toBe(hedgeAfter);
    lateness.forget('a');
    expect(lateness.patience(['a'])).toBe(hedgeAfter);
  });

  test('a node that has missed its time is late until it answers, but not for ever', () => {
    const env = { ...clock };
    const lateness = new PeerLatencies(env);
    lateness.missed('a');
    env.now = suspectAfter - 1;
    expect(lateness.isLate('a')).toBe(true);
    env.now = suspectAfter;
    expect(lateness.isLate('a')).toBe(false);
    lateness.missed('a');
    lateness.answered('a', 500);
    expect(lateness.isLate('a')).toBe(false);
  });
});

test('[OVR-4] of many requests, one in twenty may cause a further one', () => {
  const clock = { now: 0 };
  const budget = new HedgeBudget(clock);
  let spent = 0;
  const request = (): void => {
    budget.earn();
    if (budget.isSpent) return;
    budget.spend(1, 'a');
    budget.answered(1, 'a');
    spent += 1;
  };
  for (let i = 0; i < 32; i++) request();
  expect(spent).toBe(32);
  for (let i = 0; i < 2000; i++) request();
  expect(spent).toBeGreaterThan(125);
  expect(spent).toBeLessThan(140);
  for (let i = 0; i < 10_000; i++) budget.earn();
  spent = 0;
  for (let i = 0; i < 40; i++) request();
  expect(spent).toBeLessThan(36);
  // Time alone restores the budget, so a lost request is repeated even if no other request comes.
  expect(budget.isSpent).toBe(true);
  clock.now = 500;
  expect(budget.isSpent).toBe(false);
});

test('[OVR-1] no further node is asked while several extra ones are silent', () => {
  const clock = { now: 0 };
  const budget = new HedgeBudget(clock);
  let calls = 0;
  const asked = (): number => {
    const before = calls;
    while (!budget.isSpent) budget.spend(calls++, 'a');
    return calls - before;
  };
  expect(asked()).toBe(2);
  budget.answered(0, 'a');
  // An answer of a node that was always late does not show that the others are fast.
  budget.answered(1, 'b');
  expect(asked()).toBe(1);
  // An answer may be lost.
  clock.now = 2001;
  expect(asked()).toBe(2);
});
