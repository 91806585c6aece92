import { expect, test } from 'vitest';
import { defaultOptions } from '../config.ts';
import { compose } from '../wiring/compose.ts';
import { Subscriber } from './subscriber.ts';

test.each([true, false])('[SLEEP-2] a subscriber outlasts a sleep only if it confirms its updates (%s)', (confirms) => {
  const { env, rest } = compose({ ...defaultOptions, self: 'tab', seed: 1 });
  const subscriber = new Subscriber(env, 'keeper');
  rest.sleeps('keeper');
  for (env.now = 0; env.now < 60_000; env.now += 1000) {
    const update = subscriber.next(new Map());
    if (update && confirms) subscriber.heard(update.seq);
  }
  expect(subscriber.hasExpired).toBe(!confirms);
});

test('[GROUP-3] a subscriber that has turned to the hub ends before its long lease', () => {
  const { env, group } = compose({ ...defaultOptions, self: 'tab', seed: 1 });
  const subscriber = new Subscriber(env, 'other');
  env.now = 0;
  subscriber.heard(0, 600_000);
  for (; env.now < 15_000; env.now += 1000) subscriber.next(new Map());
  expect(subscriber.hasExpired).toBe(false);
  group.tabs = new Map([['other', { node: 'other' }]]);
  expect(subscriber.hasExpired).toBe(true);
});
