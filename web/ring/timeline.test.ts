import { expect, test } from 'vitest';
import type { TraceEvent } from '../../src/index.ts';
import { traceOfPut } from '../fixtures/fixture-trace.ts';
import { nameMembers } from '../words/animals.ts';
import { lastTimeline, writesIn } from './timeline.ts';

const self = 'selfselfself';
const a = 'aaaaaaaaaaaa';
const b = 'bbbbbbbbbbbb';
const away = 'cccccccccccc';
const names = nameMembers([]);
const name = (id: string): string => names(id).name;
const put = (request = 1) => traceOfPut(self, 'k', request, { acks: [self, a], hinted: [{ for: away, by: b }] });

test('the steps of a put are those of its node, with the stand-in and the moment of the receipt', () => {
  const timeline = lastTimeline(put(), 'k', names);
  expect(timeline?.steps.map(({ text }) => text)).toEqual([
    'This tab saves k',
    `Sent to ${name(a)} and ${name(b)} (hint for ${name(away)})`,
    'It is on the disk of this tab',
    `${name(a)} has it on disk`,
    'Done: 2 copies saved',
    `${name(b)} has it on disk`,
  ]);
  expect(timeline?.steps.findIndex(({ isOutcome }) => isOutcome)).toBe(4);
  expect(timeline?.steps[3]?.ms).toBeCloseTo(2.1);
});

test('messages leave and answers come at their steps; arrivals lie half way between', () => {
  const flights = lastTimeline(put(), 'k', names)?.flights ?? [];
  expect(flights).toContainEqual({ from: self, to: a, kind: 'store', sentAt: 1, arrivesAt: 2 });
  expect(flights).toContainEqual({ from: a, to: self, kind: 'stored', sentAt: 2, arrivesAt: 3 });
  expect(flights).toContainEqual({ from: b, to: self, kind: 'stored', sentAt: 3, arrivesAt: 5 });
});

test('a commit at another node is a step between the message to it and its answer, whatever the clocks say', () => {
  const events = put().map((event) => ({ ...event, dots: ['x:1'] }));
  const begun = events[0]?.at ?? 0;
  const commit = (node: string, ms: number, dot = 'x:1') => ({ node, key: 'k', dots: [dot], at: begun + ms });
  const told = (...commits: ReturnType<typeof commit>[]) =>
    lastTimeline(events, 'k', names, commits)?.steps.filter(({ text }) => text === `It is on the disk of ${name(a)}`);
  expect(told(commit(a, 1.5))).toEqual([expect.objectContaining({ ms: expect.closeTo(1.5) })]);
  expect(told(commit(a, -7))).toEqual([expect.objectContaining({ ms: expect.closeTo(0.3) })]);
  expect(told(commit(a, 70))).toEqual([expect.objectContaining({ ms: expect.closeTo(2.1) })]);
  expect(told(commit(a, 1.5, 'x:2'), commit(away, 1.5))).toEqual([]);
  const flights = lastTimeline(events, 'k', names, [commit(a, 1.5)])?.flights;
  expect(flights).toContainEqual({ from: self, to: a, kind: 'store', sentAt: 1, arrivesAt: 3 });
});

test('[HINT-1] the last step is the delivery to the absent owner', () => {
  const events = put().map((event) => ({ ...event, dots: ['x:1'] }));
  const begun = events[0]?.at ?? 0;
  const timeline = lastTimeline(events, 'k', names, [{ node: away, key: 'k', dots: ['x:1'], at: begun + 9000 }]);
  expect(timeline?.steps.at(-1)).toEqual({
    ms: expect.closeTo(9000),
    text: `${name(away)} is back and has it on disk`,
    isOutcome: false,
  });
  for (const other of [
    { key: 'k', dots: ['x:2'] },
    { key: 'of another key', dots: ['x:1'] },
  ])
    expect(lastTimeline(events, 'k', names, [{ node: away, ...other, at: begun }])?.steps).toHaveLength(6);
});

test('an owner that was only late is not said to be back', () => {
  const late = traceOfPut(self, 'k', 1, { acks: [self, a], hinted: [{ for: a, by: b }] });
  const events = late.map((event) => ({ ...event, dots: ['x:1'] }));
  const timeline = lastTimeline(events, 'k', names, [{ node: a, key: 'k', dots: ['x:1'], at: events[0]?.at ?? 0 }]);
  expect(timeline?.steps.filter(({ text }) => text.includes('is back'))).toEqual([]);
});

test('a message without an answer has one step: it left', () => {
  const unanswered = put().filter(({ name, from }) => name !== 'stored' || from !== b);
  const timeline = lastTimeline(unanswered, 'k', names);
  expect(timeline?.flights.filter(({ to }) => to === b)).toEqual([expect.objectContaining({ isUnknown: true })]);
  expect(timeline?.steps.some(({ text }) => text.startsWith(name(b)))).toBe(false);
});

test('the last write counts, of this tab or of another, and of this key alone', () => {
  const other: TraceEvent = {
    seq: 900,
    at: 50,
    kind: 'received',
    name: 'store',
    from: a,
    to: self,
    request: undefined,
    key: 'k',
    dots: [],
    hintFor: [],
    reason: 'put',
    tree: undefined,
    receipt: undefined,
  };
  expect(lastTimeline([...put(1), ...put(2)], 'k', names)?.seq).toBe(200);
  expect(lastTimeline([...put(1), other], 'k', names)?.steps.map(({ text }) => text)).toEqual([
    `${name(a)} sends a new version`,
  ]);
  const delivery = { ...other, reason: 'hint' as const };
  expect(lastTimeline([...put(1), delivery], 'k', names)?.steps[0]?.text).toContain('held for this tab');
  const repair = { ...other, reason: 'sync' as const };
  expect(lastTimeline([...put(1), repair], 'k', names)?.seq).toBe(100);
  expect(lastTimeline(put(), 'another', names)).toBeUndefined();
});

test('a relayed copy and its answer fly through the relay', () => {
  const events = put().map((event) => (event.to === b || event.from === b ? { ...event, via: a } : event));
  const { steps = [], flights = [] } = lastTimeline(events, 'k', names) ?? {};
  expect(steps.at(-1)?.text).toBe(`${name(b)} (through ${name(a)}) has it on disk`);
  expect(flights.slice(2).map(({ from, to }) => [from, to])).toEqual([
    [self, a],
    [a, b],
    [b, a],
    [a, self],
  ]);
});

test('a push is a write only if it has brought the version', () => {
  const own = put().map((event) => ({ ...event, dots: ['x:1'] }));
  const pushed = (dot: string): TraceEvent[] =>
    own.slice(0, 1).flatMap((event) => [
      { ...event, request: undefined, seq: 900, kind: 'received', name: 'prefix-changed', from: a, dots: [dot] },
      { ...event, request: undefined, seq: 901, kind: 'committed', name: 'write', dots: [dot] },
    ]);
  expect(writesIn([...own, ...pushed('x:1')])).toHaveLength(1);
  const steps = lastTimeline([...own, ...pushed('y:1')], 'k', names)?.steps.map(({ text }) => text);
  expect(steps).toEqual([`${name(a)} sends a new version`, 'It is on the disk of this tab']);
});
