import { expect, test, vi } from 'vitest';
import { ClosedError, StorageError } from '../api/errors.ts';
import { nothing } from '../core/dynamo/version/state.ts';
import type { Input, Ready } from '../core/ready.ts';
import { batch, ping, silent, started, turn } from './driver.fixture.ts';

const answering = (input: Input): Partial<Ready> | undefined =>
  input.type === 'request' && input.request.kind === 'inspect'
    ? { replies: [{ id: input.id, reply: { kind: 'inspect', replicas: [] } }] }
    : undefined;
const inspect = { kind: 'inspect', key: 'k', values: false } as const;

test('a request resolves with its reply, and a failed one rejects by name', async () => {
  const { driver } = await started((input) => {
    if (input.type !== 'request') return undefined;
    if (input.request.kind === 'inspect') return answering(input);
    return { replies: [{ id: input.id, reply: { kind: 'failed', error: 'storage' } }] };
  });
  expect(await driver.request(inspect)).toEqual({ kind: 'inspect', replicas: [] });
  await expect(driver.request(silent)).rejects.toThrow(StorageError);
});

test('an abort rejects with its reason, before and after the request was made', async () => {
  const { driver, types } = await started();
  await expect(driver.request(silent, AbortSignal.abort())).rejects.toMatchObject({ name: 'AbortError' });
  expect(types()).toEqual(['opened']);
  const controller = new AbortController();
  const request = driver.request(silent, controller.signal);
  controller.abort(new Error('my reason'));
  await expect(request).rejects.toThrow('my reason');
  await turn();
  expect(types()).toEqual(['opened', 'request', 'abort']);
});

test('[OVR-1] a request is refused only over the bound of bytes, and a change of the ring never', async () => {
  const kinds: string[] = [];
  const { driver } = await started((input) => {
    if (input.type === 'request') kinds.push(input.request.kind);
    return undefined;
  });
  const value = new Uint8Array(1_048_576);
  const put = { kind: 'put', key: 'k', value, deleted: false, w: 0, time: 0 } as const;
  const requests = Array.from({ length: 90 }, () => driver.request({ ...put, context: nothing }));
  const settled = Promise.allSettled(requests);
  const left = driver.request({ kind: 'leave' }).catch(() => undefined);
  await turn();
  expect(kinds).toEqual([...Array.from({ length: 79 }, () => 'put'), 'leave']);
  await driver.close(new ClosedError('closed'));
  await left;
  const reasons = (await settled).map((outcome) => (outcome.status === 'rejected' ? outcome.reason.name : ''));
  expect(reasons.slice(0, 79)).toEqual(Array.from({ length: 79 }, () => 'ClosedError'));
  expect(reasons.slice(79)).toEqual(Array.from({ length: 11 }, () => 'OverloadedError'));
});

test('[OVR-1] the context of a put counts as well, by its entries', async () => {
  const { driver } = await started();
  const seen = Array.from({ length: 1000 }, (_, at) => [`aaaaaaaaaaaaaaaaaa.${at + 1}`, 0, [1, 1]] as const);
  const about = { kind: 'put', key: 'k', value: new Uint8Array(), deleted: false, w: 0, time: 0 } as const;
  const put = { ...about, context: { seen, live: [] } };
  const settled = Promise.allSettled(Array.from({ length: 400 }, () => driver.request(put)));
  await driver.close(new ClosedError('closed'));
  const reasons = (await settled).map((outcome) => (outcome.status === 'rejected' ? outcome.reason.name : ''));
  expect([reasons[0], reasons.at(-1)]).toEqual(['ClosedError', 'OverloadedError']);
});

test('close settles all pending requests with ClosedError, and stops everything', async () => {
  const { driver, storage, wire, receive, types } = await started();
  const request = driver.request(silent);
  const closed = vi.fn();
  driver.closed.addEventListener('abort', closed);
  const before = types().length;
  const closing = driver.close(new ClosedError('closed'));
  await expect(request).rejects.toThrow(ClosedError);
  await closing;
  expect(closed).toHaveBeenCalledTimes(1);
  expect(wire.stopped).toBe(true);
  expect(storage.log).toEqual(['open', 'close']);
  receive(ping(1));
  await vi.advanceTimersByTimeAsync(60_000);
  expect(types().slice(before)).toEqual([]);
  await expect(driver.request(silent)).rejects.toThrow(ClosedError);
});

test('a watcher hears every reply until it ends, and the node is told of the end', async () => {
  const { driver, inputs } = await started((input) =>
    input.type === 'hidden' ? { replies: [{ id: 1, reply: { kind: 'done' } }] } : undefined,
  );
  const reply = vi.fn();
  const unwatch = driver.watch('k', reply);
  driver.hidden(true);
  driver.hidden(false);
  await turn();
  unwatch();
  unwatch();
  driver.hidden(true);
  await turn();
  expect(reply).toHaveBeenCalledTimes(2);
  const requests = inputs.flatMap((input) => (input.type === 'request' ? [input.request] : []));
  expect(requests).toEqual([
    { kind: 'watch', key: 'k' },
    { kind: 'unwatch', watch: 1 },
  ]);
});

test('writes that the disk had before the close are completed', async () => {
  const { driver, storage, receive, types } = await started((input) =>
    input.type === 'message' ? { writes: batch(1) } : undefined,
  );
  receive(ping(1));
  await turn();
  receive(ping(2));
  const before = types().length;
  await driver.close(new ClosedError('closed'));
  storage.writes.get(1)?.resolve();
  await turn();
  expect([storage.writes.size, types().length]).toEqual([1, before]);
});
