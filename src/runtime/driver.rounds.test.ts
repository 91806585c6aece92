import { expect, test, vi } from 'vitest';
import { nothing } from '../core/dynamo/version/state.ts';
import { silent, started } from './driver.fixture.ts';

test.each([
  { kind: 'overlapping requests may wait', isBulk: false },
  { kind: 'bulk requests never wait', isBulk: true },
])('[ROUND-4] the driver tells its node that $kind', async ({ isBulk }) => {
  const { driver, inputs } = await started();
  for (let at = 0; at < 12; at++) {
    void driver.request(silent, undefined, isBulk);
    await vi.advanceTimersByTimeAsync(10);
  }
  const waits = inputs.flatMap((input) => (input.type === 'request' ? [input.mayWait === true] : []));
  expect([waits[0], waits.at(-1)]).toEqual([false, !isBulk]);
});

test.each([
  [65_536, true],
  [65_537, false],
])('[ROUND-4] of overlapping puts of %d bytes, the last may wait: %s', async (bytes, mayWait) => {
  const { driver, inputs } = await started();
  const value = new Uint8Array(bytes);
  for (let at = 0; at < 12; at++) {
    void driver.request({ kind: 'put', key: 'k', value, deleted: false, w: 0, time: 0, context: nothing });
    await vi.advanceTimersByTimeAsync(10);
  }
  expect(inputs.findLast((input) => input.type === 'request')?.mayWait === true).toBe(mayWait);
});
