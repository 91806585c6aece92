import { expect, test } from 'vitest';
import { defaultTimes } from '../config.ts';
import { Importing } from './importing.ts';

function begun(count: number) {
  const env = { now: 0, times: defaultTimes };
  const importing = new Importing(env);
  const keys = Array.from({ length: count }, (_, at) => `${at}`);
  for (const key of keys) importing.add(key);
  return { env, importing, keys };
}

test('[AE-11] repair waits for an import until it ends or stalls', () => {
  const { env, importing, keys } = begun(1000);
  expect(importing.isUnderWay).toBe(true);
  env.now += 2 * defaultTimes.requestTimeout;
  expect(importing.isUnderWay).toBe(false);
  importing.ended('0', true);
  expect(importing.isUnderWay).toBe(true);
  for (const key of keys) importing.ended(key, true);
  expect(importing.isUnderWay).toBe(false);
});

test('[AE-11] a few puts are an import only if the connection does not keep up', () => {
  const { env, importing } = begun(100);
  env.now += 900;
  expect(importing.isUnderWay).toBe(false);
  env.now += 100;
  expect(importing.isUnderWay).toBe(true);
});

test('[AE-11] an undo and a redo belong to an import, and further puts of its keys to a busy page', () => {
  const { importing, keys } = begun(1000);
  for (const isImport of [true, true, false]) {
    for (const key of keys) importing.addAgain(key);
    expect(importing.isUnderWay).toBe(isImport);
  }
});

test('[AE-11] an import that never ends holds repair up for ten minutes', () => {
  const { env, importing } = begun(1000);
  let waited = 0;
  for (; env.now < 3_600_000; env.now += 1000) {
    importing.add(`at ${env.now}`);
    if (importing.isUnderWay) waited += 1000;
  }
  expect(waited).toBe(600_000);
});
