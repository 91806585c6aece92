import { describe, expect, test } from 'vitest';
import { defaultOptions, defaultTimes } from '../../config.ts';
import { Random } from '../../step/random.ts';
import { compose } from '../../wiring/compose.ts';
import { HedgeBudget, PeerLatencies } from './hedging.ts';

const { hedgeAfter } = defaultTimes;

function environment() {
  return compose({ ...defaultOptions, self: 'self', seed: 1 }).env;
}

describe('[GET-3] the time to wait for an answer', () => {
  test('is about what 95 of 100 answers take', () => {
    const lateness = new PeerLatencies(environment());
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

  test('is longest if not even a ping has been answered, and never shorter than drawing a page', () => {
    const lateness = new PeerLatencies(environment());
    expect(lateness.patience(['a'])).toBe(hedgeAfter);
    for (let i = 0; i < 100; i++) lateness.answered('a', 1);
    expect(lateness.patience(['a'])).toBe(20);
    expect(lateness.patience(['a', 'b'])).toBe(hedgeAfter);
    lateness.forget('a');
    expect(lateness.patience(['a'])).toBe(hedgeAfter);
  });

  test('soon forgets the many late answers after a pause', () => {
    const lateness = new PeerLatencies(environment());
    for (let i = 0; i < 50; i++) lateness.answered('a', 5000);
    expect(lateness.patience(['a'])).toBe(hedgeAfter);
    for (let i = 0; i < 50; i++) lateness.answered('a', 1);
    expect(lateness.patience(['a'])).toBeLessThan(hedgeAfter / 3);
  });
});

test('[OVR-4] of many requests, one in twenty may cause a further one', () => {
  const clock = environment();
  const budget = new HedgeBudget(clock);
  let spent = 0;
  const request = (): void => {
    budget.earn();
    if (budget.isSpent) return;
    budget.spend(1, 'a');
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

test('[OVR-4] at most two extra requests are under way at once', () => {
  const env = environment();
  const budget = new HedgeBudget(env);
  const calls: number[] = [];
  const asked = (): number => {
    const before = calls.length;
    while (!budget.isSpent) {
      calls.push(env.calls.begin('get', 'late', 'extra'));
      budget.spend(calls.at(-1) ?? 0, 'extra');
    }
    return calls.length - before;
  };
  expect(asked()).toBe(2);
  const [first = 0, second = 0] = calls;
  env.calls.answered(first, 'extra');
  // An answer of the node that was late does not show that the others are fast.
  env.calls.answered(second, 'late');
  expect(asked()).toBe(1);
  // An answer may be lost.
  env.calls.end(second);
  expect(asked()).toBe(1);
});
