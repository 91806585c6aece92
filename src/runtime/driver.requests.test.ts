import { expect, test, vi } from 'vitest';
import { ClosedError, StorageError } from '../api/errors.ts';
import { nothing } from '../core/dynamo/version/state.ts';
import type { Input, Ready } from '../core/ready.ts';
import { firstLimit } from './concurrency-limit.ts';
import { batch, ping, silent, started, turn } from './driver.fixture.ts';
import { waitingBytesMax } from './pending-requests.ts';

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
});

test('[OVR-1] requests over the limit wait until replies make room', async () => {
  const ids: number[] = [];
  const { driver, receive } = await started((input) => {
    if (input.type === 'request') ids.push(input.id);
    const [first = 0] = ids;
    if (input.type === 'message') return { replies: [{ id: first, reply: { kind: 'inspect', replicas: [] } }] };
    return { wakeAt: 1e9 };
  });
  const controllers = Array.from({ length: firstLimit + 2 }, () => new AbortController());
  const requests = controllers.map(({ signal }) => driver.request(silent, signal));
  await turn();
  expect(ids).toHaveLength(firstLimit);
  expect(driver.requests.load).toMatchObject({ underWay: firstLimit, waiting: 2 });
  expect(driver.requests.load.waitingBytes).toBeGreaterThan(0);
  for (const controller of controllers.slice(0, -1)) controller.abort();
  await Promise.allSettled(requests.slice(0, -1));
  expect(driver.requests.load).toMatchObject({ underWay: firstLimit, waiting: 1 });
  receive(ping(1));
  await turn();
  expect(ids.slice(firstLimit)).toEqual([firstLimit + 2]);
  expect(driver.requests.load).toEqual({ underWay: firstLimit, waiting: 0, waitingBytes: 0 });
});

test('[OVR-1] a request is refused only over the bound of bytes, and changes of the ring never wait', async () => {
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
  expect(kinds).toEqual([...Array.from({ length: 15 }, () => 'put'), 'leave']);
  expect(driver.requests.load.waitingBytes).toBeLessThanOrEqual(waitingBytesMax);
  await driver.close(new ClosedError('closed'));
  await left;
  const reasons = (await settled).map((outcome) => (outcome.status === 'rejected' ? outcome.reason.name : ''));
  expect(reasons.slice(0, 78)).toEqual(Array.from({ length: 78 }, () => 'ClosedError'));
  expect(reasons.slice(78)).toEqual(Array.from({ length: 12 }, () => 'OverloadedError'));
  expect(kinds).toHaveLength(16);
});

test('[OVR-1] the context of a put counts as well, by its entries', async () => {
  const { driver } = await started();
  const seen = Array.from({ length: 1000 }, (_, at) => [`aaaaaaaaaaaaaaaaaa.${at + 1}`, 0, [1, 1]] as const);
  const about = { kind: 'put', key: 'k', value: new Uint8Array(), deleted: false, w: 0, time: 0 } as const;
  const put = { ...about, context: { seen, live: [] } };
  const settled = Promise.allSettled(Array.from({ length: 400 }, () => driver.request(put)));
  expect(driver.requests.load.underWay).toBeLessThan(firstLimit);
  expect(driver.requests.load.waitingBytes).toBeGreaterThan(200 * 1000 * driver.requests.load.waiting);
  await driver.close(new ClosedError('closed'));
  const reasons = (await settled).map((outcome) => (outcome.status === 'rejected' ? outcome.reason.name : ''));
  expect([reasons[0], reasons.at(-1)]).toEqual(['ClosedError', 'OverloadedError']);
});

test('[OVR-1] a request that has waited is made for its turn', async () => {
  const asked: unknown[] = [];
  const { driver, receive } = await started((input) => {
    if (input.type === 'request') asked.push(input.request);
    if (input.type !== 'message') return undefined;
    return { replies: [{ id: 1, reply: { kind: 'inspect', replicas: [] } }] };
  });
  const requests = Array.from({ length: firstLimit }, () => driver.request(silent).catch(() => undefined));
  let key = 'then';
  const waiting = driver.request(silent, undefined, () => ({ ...silent, key })).catch(() => undefined);
  key = 'now';
  receive(ping(1));
  await turn();
  expect(asked.at(-1)).toMatchObject({ key: 'now' });
  await driver.close(new ClosedError('closed'));
  await Promise.all([...requests, waiting]);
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
