import { search } from 'tabring/testing/search';
import { report, right, wrong } from './list.js';

const { expect, test } = globalThis;
const timeoutMs = 120_000;

test(
  'a right merge passes, and a wrong one is found',
  async () => {
    await search(right);
    await expect(search(wrong)).rejects.toThrow(report);
  },
  timeoutMs,
);

test(
  'a rejection without a handler fails its history',
  async () => {
    const actions = { add: () => void Promise.reject(new Error('lost')) };
    await expect(search({ ...right, actions })).rejects.toThrow(/without a handler threw .*lost/);
  },
  timeoutMs,
);
