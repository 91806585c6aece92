import { expect, test } from 'vitest';
import type { TraceEvent } from '../../src/index.ts';
import { traceOfPut } from '../fixtures/fixture-trace.ts';
import { nameMembers } from '../words/animals.ts';
import type { Commit } from './room-digests.ts';
import { writesIn } from './seen-writes.ts';
import { timelineOf } from './timeline.ts';

const self = 'selfselfself';
const a = 'aaaaaaaaaaaa';
const b = 'bbbbbbbbbbbb';
const away = 'cccccccccccc';
const names = nameMembers([]);
const name = (id: string): string => names(id).name;
const pace = { begun: 0, slowness: 1 };
const put = traceOfPut(self, 'k', 1, { acks: [self, a], hinted: [{ for: away, by: b }] }, pace);
const dots = put[1]?.dots ?? [];
const commit = (node: string, at: number): Commit => ({ node, key: 'k', dots, at });

function writeOf(events: readonly TraceEvent[]) {
  const [write] = writesIn(events, { writerOf: () => undefined, isTombstone: () => false });
  if (!write) throw new Error('the events have no write');
  return write;
}

const shown = (events: readonly TraceEvent[], ...commits: Commit[]) =>
  timelineOf(writeOf(events), { names, isOwner: true }, commits);

test('the steps of a put are those of its node, with the stand-in and the moment of the receipt', () => {
  const { steps } = shown(put);
  expect(steps.map(({ text }) => text)).toEqual([
    'This tab saves k',
    `Sent to ${name(a)} and ${name(b)} (hint for ${name(away)})`,
    'It is on the disk of this tab',
    `${name(a)} confirms it to this tab`,
    'Done: 2 copies saved',
    `${name(b)} confirms it to this tab`,
  ]);
  expect(steps.findIndex(({ isOutcome }) => isOutcome)).toBe(4);
  expect(steps[3]?.ms).toBeCloseTo(2.1);
});

test.each([
  { isOwner: true, others: [a, b], own: 'It is on the disk of this tab' },
  { isOwner: false, others: [a, b, away], own: 'It is on the disk of this tab, as an extra copy' },
])(
  'copies count that come while the receipt waits for a slow own disk; isOwner: $isOwner',
  ({ isOwner, others, own }) => {
    const trace = traceOfPut(self, 'k', 1, { acks: [self, ...others], hinted: [] }, pace);
    const isLate = ({ kind }: TraceEvent): boolean => kind === 'committed' || kind === 'answered';
    const events = [...trace.filter((event) => !isLate(event)), ...trace.filter(isLate)].map((event, seq) => ({
      ...event,
      seq,
      at: seq,
      receipt: event.receipt && { ...event.receipt, acks: [a, b] },
    }));
    const { steps } = timelineOf(writeOf(events), { names, isOwner });
    expect(steps.slice(-2).map(({ text }) => text)).toEqual([own, 'Done: 3 copies saved']);
  },
);

test('messages leave and answers come at their steps; arrivals lie half way between', () => {
  const { flights } = shown(put);
  expect(flights).toContainEqual({ from: self, to: a, kind: 'store', sentAt: 1, arrivesAt: 2 });
  expect(flights).toContainEqual({ from: a, to: self, kind: 'stored', sentAt: 2, arrivesAt: 3 });
  expect(flights).toContainEqual({ from: b, to: self, kind: 'stored', sentAt: 3, arrivesAt: 5 });
});

test('a commit at another node is a step between the message to it and its answer, whatever the clocks say', () => {
  const told = (...commits: Commit[]) =>
    shown(put, ...commits).steps.filter(({ text }) => text === `It is on the disk of ${name(a)}`);
  expect(told(commit(a, 1.5))).toEqual([expect.objectContaining({ ms: expect.closeTo(1.5) })]);
  expect(told(commit(a, -7))).toEqual([expect.objectContaining({ ms: expect.closeTo(0.3) })]);
  expect(told(commit(a, 70))).toEqual([expect.objectContaining({ ms: expect.closeTo(2.1) })]);
  expect(told({ ...commit(a, 1.5), dots: ['x:2'] }, commit(away, 1.5))).toEqual([]);
  const { flights } = shown(put, commit(a, 1.5));
  expect(flights).toContainEqual({ from: self, to: a, kind: 'store', sentAt: 1, arrivesAt: 3 });
  expect(shown(put, commit(b, 1.5)).steps[3]?.text).toBe(
    `It is on the disk of ${name(b)}, as a hint for ${name(away)}`,
  );
});

test('[HINT-1] the last step is the delivery to the absent owner', () => {
  expect(shown(put, commit(away, 9000)).steps.at(-1)).toEqual({
    ms: 9000,
    text: `${name(away)} is back and has it on disk`,
    isOutcome: false,
  });
  for (const other of [{ dots: ['x:2'] }, { key: 'of another key' }])
    expect(shown(put, { ...commit(away, 0), ...other }).steps).toHaveLength(6);
});

test('an owner that was only late is not said to be back', () => {
  const late = traceOfPut(self, 'k', 1, { acks: [self, a], hinted: [{ for: a, by: b }] }, pace);
  expect(shown(late, commit(a, 0)).steps.filter(({ text }) => text.includes('is back'))).toEqual([]);
});

test('a message without an answer has one step: it left', () => {
  const { steps, flights } = shown(put.filter(({ name, from }) => name !== 'stored' || from !== b));
  expect(flights.filter(({ to }) => to === b)).toEqual([expect.objectContaining({ isUnknown: true })]);
  expect(steps.some(({ text }) => text.startsWith(name(b)))).toBe(false);
});

test('[VER-9] a copy that is sent again with its whole clock is no refusal, and no further step', () => {
  const again = put.flatMap((event) =>
    event.kind === 'received' && event.from === a
      ? [
          { ...event, name: 'refused' },
          { ...event, kind: 'sent', name: 'store', from: self, to: a, dots } as const,
          event,
        ]
      : [event],
  );
  expect(shown(again).steps).toEqual(shown(put).steps);
});

test('a push is a step only if it has brought the version', () => {
  const told = (...parts: Partial<TraceEvent>[]) =>
    shown(
      parts.flatMap((part) => put.slice(0, 1).map((event) => ({ ...event, request: undefined, dots, ...part }))),
    ).steps.map(({ text }) => text);
  const push = { kind: 'received', name: 'prefix-changed', from: b, news: dots } as const;
  const copy = { ...push, name: 'store', from: a, reason: 'put' } as const;
  const committed = { kind: 'committed', name: 'write' } as const;
  expect(told(push, committed)).toEqual([`${name(b)} passes on a new version`, 'It is on the disk of this tab']);
  expect(told(push, copy, committed)).toEqual([`${name(a)} sends a new version`, 'It is on the disk of this tab']);
});

test('a relayed copy and its answer fly through the relay', () => {
  const { steps, flights } = shown(
    put.map((event) => (event.to === b || event.from === b ? { ...event, via: a } : event)),
  );
  expect(steps.at(-1)?.text).toBe(`${name(b)} (through ${name(a)}) confirms it to this tab`);
  expect(flights.slice(2).map(({ from, to }) => [from, to])).toEqual([
    [self, a],
    [a, b],
    [b, a],
    [a, self],
  ]);
});

test('the outcome of a write says that W was missed', () => {
  const under = put.map(({ receipt, ...event }) => ({
    ...event,
    receipt: receipt && ({ ...receipt, quorum: 'under' } as const),
  }));
  expect(shown(under).steps.find(({ isOutcome }) => isOutcome)?.text).toBe(
    'Done, but W was missed: only 2 copies saved',
  );
});
