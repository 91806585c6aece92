import { expect, test, vi } from 'vitest';
import { ClosedError } from '../api/errors.ts';
import { NODE_WAIT_MS, PAUSE_MS, ROUND_TRIP_WAIT_MS } from '../core/batching/batcher.ts';
import { nothing } from '../core/dynamo/version/state.ts';
import type { Input } from '../core/ready.ts';
import { batch, onMessage, other, ping, silent, started, turn } from './driver.fixture.ts';
import type { Driver } from './driver.ts';

const question = (id: number) => ({ type: 'fetch', id, key: 'k', mayWait: true }) as const;

function script(input: Input) {
  if (input.type !== 'message' || input.message.type !== 'fetch') return undefined;
  const { id } = input.message;
  return { writes: batch(id), sends: [{ to: other, message: question(id) }] };
}

/** A driver at the start of a pause, in which write 2 and a message wait. */
async function gathering() {
  const setup = await started(script);
  const { receive, storage, wire } = setup;
  receive(question(1));
  // A slow commit causes the full pause.
  await vi.advanceTimersByTimeAsync(PAUSE_MS / 2);
  storage.writes.get(1)?.resolve();
  await turn();
  receive(question(2));
  await turn();
  const released = () => ({ isWritten: storage.writes.has(2), isSent: wire.sent.length > 1 });
  expect(wire.sent).toHaveLength(1);
  expect(released()).toEqual({ isWritten: false, isSent: false });
  return { ...setup, released };
}

test.each([
  { kind: 'overlapping requests may wait', isBulk: false },
  { kind: 'bulk requests never wait', isBulk: true },
])('[BATCH-1] the driver tells its node that $kind', async ({ isBulk }) => {
  const { driver, inputs } = await started();
  for (let at = 0; at < 12; at++) {
    void driver.request(silent, undefined, undefined, isBulk);
    await vi.advanceTimersByTimeAsync(10);
  }
  const waits = inputs.flatMap((input) => (input.type === 'request' ? [input.mayWait === true] : []));
  expect([waits[0], waits.at(-1)]).toEqual([false, !isBulk]);
});

test.each([
  [65_536, true],
  [65_537, false],
])('[BATCH-1] of overlapping puts of %d bytes, the last may wait: %s', async (bytes, mayWait) => {
  const { driver, inputs } = await started();
  const value = new Uint8Array(bytes);
  for (let at = 0; at < 12; at++) {
    void driver.request({ kind: 'put', key: 'k', value, deleted: false, w: 0, time: 0, context: nothing });
    await vi.advanceTimersByTimeAsync(10);
  }
  expect(inputs.findLast((input) => input.type === 'request')?.mayWait === true).toBe(mayWait);
});

test('[BATCH-2] the driver commits after the pause, and sends after the commit', async () => {
  const { storage, released } = await gathering();
  await vi.advanceTimersByTimeAsync(PAUSE_MS);
  expect(released()).toEqual({ isWritten: true, isSent: false });
  storage.writes.get(2)?.resolve();
  await turn();
  expect(released()).toEqual({ isWritten: true, isSent: true });
});

test('[BATCH-2] a write that waits is not given to the next database', async () => {
  const { storage, inputs, released } = await gathering();
  storage.lose();
  storage.opened('another store');
  await vi.advanceTimersByTimeAsync(NODE_WAIT_MS);
  expect(released().isWritten).toBe(false);
  expect(inputs.slice(-2)).toMatchObject([{ type: 'write-failed', id: 2, isClosed: true }, { type: 'opened' }]);
});

test.each<[string, (driver: Driver) => unknown]>([
  ['closed', (driver) => driver.close(new ClosedError('closed'))],
  ['hidden', (driver) => driver.hidden(true)],
  ['paused', (driver) => driver.pause(1000)],
])('[BATCH-4] a node that is %s sends and commits at once', async (_, end) => {
  const { driver, released } = await gathering();
  end(driver);
  expect(released()).toEqual({ isWritten: true, isSent: true });
});

test('[BATCH-4] a node sends and commits before its transport ends the links', async () => {
  const { wire, released } = await gathering();
  wire.handlers?.ending?.();
  expect(released()).toEqual({ isWritten: true, isSent: true });
});

test('[BATCH-4] a node that has died neither sends nor commits', async () => {
  const { driver, released } = await gathering();
  driver.die();
  await vi.advanceTimersByTimeAsync(NODE_WAIT_MS);
  await driver.close(new ClosedError('closed'));
  expect(released()).toEqual({ isWritten: false, isSent: false });
});

test.each([
  { kind: 'requests that may wait', isBulk: false, isHeldUp: false },
  { kind: 'bulk requests', isBulk: true, isHeldUp: true },
])('[BATCH-3] slow answers to $kind hold up further ones: $isHeldUp', async ({ isBulk, isHeldUp }) => {
  const reply = { kind: 'get', outcome: { siblings: [], context: nothing, replicas: [], quorum: 'met' } } as const;
  const { driver, inputs, receive } = await started(onMessage((id) => ({ replies: [{ id, reply }] })));
  const answer = (id: number): void => {
    receive(ping(id));
    // After a further message, the next request is no reaction to this reply.
    setTimeout(() => receive(ping(0)), 1);
  };
  for (let at = 0; at < 500; at++) {
    void driver.request(silent, undefined, undefined, isBulk);
    await vi.advanceTimersByTimeAsync(30);
    for (const input of inputs.splice(0))
      if (input.type === 'request') setTimeout(answer, ROUND_TRIP_WAIT_MS + 400, input.id);
  }
  expect(driver.requests.load.waiting > 0).toBe(isHeldUp);
});
