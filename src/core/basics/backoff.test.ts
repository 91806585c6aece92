import { expect, test } from 'vitest';
import { backoff } from './backoff.ts';

test('a delay doubles with each retry, up to its bound', () => {
  expect([0, 1, 2, 3].map((retries) => backoff({ least: 100, most: 500 }, retries))).toEqual([100, 200, 400, 500]);
  expect(backoff({ least: 100 }, 10)).toBe(102_400);
});

test('a delay stays within its bounds after any number of retries', () => {
  expect([0, 100].map((least) => backoff({ least, most: 500 }, 5000))).toEqual([0, 500]);
});
