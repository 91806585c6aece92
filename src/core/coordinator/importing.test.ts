import { expect, test } from 'vitest';
import { defaultTimes } from '../config.ts';
import { Importing } from './importing.ts';

function begun() {
  const env = { now: 0, times: defaultTimes };
  const importing = new Importing(env);
  importing.progressed();
  return { env, importing };
}

test('[AE-11] repair waits for an import until it ends or stalls', () => {
  const { env, importing } = begun();
  env.now += defaultTimes.requestTimeout;
  expect(importing.isUnderWay).toBe(true);
  env.now += defaultTimes.requestTimeout;
  expect(importing.isUnderWay).toBe(false);
  importing.progressed();
  expect(importing.isUnderWay).toBe(true);
  importing.drained();
  env.now += defaultTimes.hedgeAfter;
  expect(importing.isUnderWay).toBe(false);
});

test('[AE-11] an import that never ends holds repair up for ten minutes', () => {
  const { env, importing } = begun();
  let waited = 0;
  for (; env.now < 3_600_000; env.now += 1000) {
    importing.progressed();
    if (importing.isUnderWay) waited += 1000;
  }
  expect(waited).toBe(600_000);
});
