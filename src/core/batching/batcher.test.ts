import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Message } from '../message.ts';
import type { Input, Send } from '../ready.ts';
import type { WriteBatch } from '../storage.ts';
import { Batcher, NODE_WAIT_MS, PAUSE_MS, type Released } from './batcher.ts';

const question = (id: number) => ({ type: 'fetch', id, key: 'k', mayWait: true }) as const;
const ask = (to: string, id: number): Send => ({ to, message: question(id) });
const ack = (to: string, id: number): Send => ({ to, message: { type: 'stored', id, strict: true } });
const ping = (to: string, seq: number): Send => ({ to, message: { type: 'ping', seq } });
const batch = (id: number): WriteBatch => ({
  id,
  writes: [{ kind: 'key', key: 'k', entry: undefined, values: [], drop: [] }],
  strict: true,
});
const from = (message: Message): Input => ({ type: 'message', from: 'a', message });

const patient = from(question(0));
const urgent: Input = { type: 'wake' };
const none = { writes: undefined, reads: [], sends: [] };
const nothing = { writes: [], sends: [] };

/** A batcher whose pause began at 0, with two writes and a message for each of two peers. */
function gathering(): Batcher {
  const batcher = new Batcher();
  batcher.take(patient, { ...none, sends: [ask('a', 0)] });
  expect(batcher.due(0).sends).toEqual([ask('a', 0)]);
  expect(batcher.take(patient, { ...none, writes: batch(1), sends: [ask('a', 1)] })).toEqual(nothing);
  expect(batcher.take(patient, { ...none, writes: batch(2), sends: [ask('b', 2)] })).toEqual(nothing);
  return batcher;
}

test('[BATCH-2] the effects of other inputs leave at once, and need no timer', () => {
  const batcher = new Batcher();
  const sends = [ping('a', 1)];
  expect(batcher.take(urgent, { ...none, writes: batch(1), sends })).toEqual({ writes: [batch(1)], sends });
  expect(batcher.ended(0, 1, [ack('a', 1)]).sends).toEqual([ack('a', 1)]);
  expect(batcher.dueAt).toBe(Number.POSITIVE_INFINITY);
});

test('[BATCH-2] a cycle commits all writes together, and then sends all messages with the acks', () => {
  const batcher = gathering();
  expect(batcher.due(PAUSE_MS - 1)).toEqual(nothing);
  expect(batcher.due(PAUSE_MS)).toEqual({ writes: [batch(1), batch(2)], sends: [] });
  expect(batcher.ended(PAUSE_MS + 5, 1, [])).toEqual(nothing);
  expect(batcher.ended(PAUSE_MS + 5, 2, [ack('c', 9)]).sends).toEqual([ask('a', 1), ask('b', 2), ack('c', 9)]);
  batcher.take(patient, { ...none, writes: batch(3) });
  expect(batcher.dueAt).toBe(PAUSE_MS + 5 + 7);
});

test.each([
  { commitMs: 3, pauseMs: 3 },
  { commitMs: 10, pauseMs: 27 },
  { commitMs: 20, pauseMs: PAUSE_MS },
  { commitMs: 100, pauseMs: 100 },
  { commitMs: 5000, pauseMs: 150 },
])('[BATCH-2] a commit of $commitMs ms is followed by a pause of $pauseMs ms', ({ commitMs, pauseMs }) => {
  const batcher = gathering();
  batcher.due(PAUSE_MS);
  batcher.ended(PAUSE_MS + commitMs, 2, []);
  batcher.take(patient, { ...none, writes: batch(3) });
  expect(batcher.dueAt).toBe(PAUSE_MS + commitMs + pauseMs);
});

/** Runs a cycle from this time on, with a commit unless `commitMs` is undefined. Returns the pause that follows. */
function pauseAfter(batcher: Batcher, at: number, commitMs: number | undefined): number {
  batcher.take(patient, { ...none, writes: commitMs === undefined ? undefined : batch(at), sends: [ask('a', at)] });
  batcher.due(at);
  if (commitMs !== undefined) batcher.ended(at + commitMs, at, []);
  batcher.take(patient, { ...none, sends: [ask('a', at)] });
  return batcher.dueAt - at - (commitMs ?? 0);
}

test('[BATCH-2] one quick commit does not end the pauses of a saturated machine, and many do', () => {
  const batcher = new Batcher();
  pauseAfter(batcher, 0, 20);
  const pauses = Array.from({ length: 40 }, (_, cycle) => pauseAfter(batcher, 100 * (cycle + 1), 2));
  expect([pauses[0], pauses.at(-1)]).toEqual([PAUSE_MS, 2]);
});

test('[BATCH-2] cycles without a commit keep the short pause for a second', () => {
  const batcher = new Batcher();
  pauseAfter(batcher, 0, 3);
  expect([500, 1500].map((at) => pauseAfter(batcher, at, undefined))).toEqual([2, PAUSE_MS]);
});

test('[BATCH-2] messages do not wait for a disk that hangs', () => {
  const batcher = gathering();
  batcher.due(PAUSE_MS);
  expect(batcher.due(NODE_WAIT_MS).sends).toEqual([ask('a', 1), ask('b', 2)]);
});

test('[BATCH-2] a read, and a write that must not wait, take earlier writes along', () => {
  const reads = [{ id: 1, key: 'k', dots: [], withEntry: true }];
  expect(gathering().take(patient, { ...none, reads }).writes).toEqual([batch(1), batch(2)]);
  expect(gathering().take(urgent, { ...none, writes: batch(3) }).writes).toEqual([batch(1), batch(2), batch(3)]);
});

test('[BATCH-2] a read of another key leaves the writes waiting', () => {
  const reads = [{ id: 1, key: 'other', dots: [], withEntry: true }];
  expect(gathering().take(urgent, { ...none, reads })).toEqual(nothing);
});

test('[BATCH-2] background messages and the note join a cycle, and begin none', () => {
  const note: WriteBatch = { id: 3, writes: [{ kind: 'alive', alive: { uptime: 0, at: 0 } }], strict: false };
  const sends: Send[] = [{ to: 'c', message: { type: 'unsynced', states: [], copies: [] } }];
  const effects = { ...none, writes: note, sends };
  expect(new Batcher().take(urgent, effects)).toEqual({ writes: [note], sends });
  const batcher = gathering();
  expect(batcher.take(urgent, effects)).toEqual(nothing);
  expect(batcher.due(PAUSE_MS).writes).toEqual([batch(1), batch(2), note]);
  expect(batcher.ended(PAUSE_MS + 5, 3, []).sends).toEqual([ask('a', 1), ask('b', 2), ...sends]);
});

test('[BATCH-2] a request waits at its two ends, and not at its relay', () => {
  const passedOn: Send = { to: 'b', message: { type: 'relay', from: 'a', message: question(1) } };
  const atRelay = from({ type: 'relay', to: 'b', message: question(1) });
  expect(gathering().take(atRelay, { ...none, sends: [passedOn] }).sends).toContain(passedOn);
  expect(gathering().take(from(passedOn.message), { ...none, writes: batch(3) })).toEqual(nothing);
});

test('[BATCH-3] a ping never waits, and takes along the messages for its peer', () => {
  expect(gathering().take(patient, { ...none, sends: [ping('a', 7)] }).sends).toEqual([ask('a', 1), ping('a', 7)]);
});

const steps = fc.array(
  fc.record({
    afterMs: fc.nat(50),
    mayWait: fc.boolean(),
    to: fc.constantFrom('a', 'b', 'c'),
    /** Undefined: the step writes nothing. */
    commitMs: fc.option(fc.integer({ min: 1, max: 200 }), { nil: undefined }),
  }),
  { maxLength: 40, size: 'max' },
);

test('[BATCH-2] everything leaves once, in order and in time', async () => {
  const property = fc.property(steps, (all) => {
    const batcher = new Batcher();
    const takenAt: number[] = [];
    const endsAt = new Map<number, number>();
    const left: Record<string, number[]> = { disk: [], a: [], b: [], c: [] };
    let now = 0;
    const leave = (to: string, id: number): void => {
      expect(now - (takenAt[id] ?? 0)).toBeLessThanOrEqual(NODE_WAIT_MS);
      left[to]?.push(id);
    };
    const carryOut = ({ writes, sends }: Released): void => {
      for (const { id } of writes) {
        leave('disk', id);
        endsAt.set(id, now + (all[id]?.commitMs ?? 0));
      }
      for (const { to, message } of sends) if ('id' in message) leave(to, message.id);
    };
    const pass = (ms: number): void => {
      for (const until = now + ms; now < until; now++) {
        for (const [id, at] of endsAt) if (at === now) carryOut(batcher.ended(now, id, []));
        carryOut(batcher.due(now));
      }
    };
    for (const [id, { afterMs, mayWait, to, commitMs }] of all.entries()) {
      pass(afterMs);
      takenAt.push(now);
      const writes = commitMs === undefined ? undefined : batch(id);
      carryOut(batcher.take(mayWait ? patient : urgent, { writes, reads: [], sends: [ask(to, id)] }));
    }
    pass(NODE_WAIT_MS + 1);
    const ids = [...all.keys()];
    expect(left.disk).toEqual(ids.filter((id) => all[id]?.commitMs !== undefined));
    for (const to of ['a', 'b', 'c']) expect(left[to]).toEqual(ids.filter((id) => all[id]?.to === to));
  });
  await fc.assert(property, { seed: 1, numRuns: 200 });
});
