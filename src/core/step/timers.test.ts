import { expect, test } from 'vitest';
import { Timers } from './timers.ts';

test('timers come in order of time, and of setting where times are equal', () => {
  const timers = new Timers();
  expect(timers.next).toBe(Number.POSITIVE_INFINITY);
  for (const [time, id] of [
    [30, 1],
    [10, 2],
    [20, 3],
    [10, 4],
    [10, 5],
  ] as const)
    timers.at(time, { kind: 'end', of: 'get', id });
  expect(timers.next).toBe(10);
  expect(timers.due(9)).toBeUndefined();
  const ids: unknown[] = [];
  for (let timer = timers.due(25); timer; timer = timers.due(25)) ids.push(timer);
  expect(ids).toEqual([2, 4, 5, 3].map((id) => ({ kind: 'end', of: 'get', id })));
  expect(timers.next).toBe(30);
});

test('the deadlines of a request are dropped with it, and no others', () => {
  const timers = new Timers();
  timers.at(10, { kind: 'hedge', of: 'get', id: 1 });
  timers.at(20, { kind: 'hedge', of: 'get', id: 2 });
  timers.at(30, { kind: 'ping' });
  timers.at(40, { kind: 'end', of: 'get', id: 1 });
  timers.at(50, { kind: 'end', of: 'get', id: 2 });
  timers.drop(1);
  expect(timers.next).toBe(20);
  expect(timers.due(20)).toEqual({ kind: 'hedge', of: 'get', id: 2 });
  timers.drop(2);
  expect(timers.next).toBe(30);
  expect(timers.due(60)).toEqual({ kind: 'ping' });
  expect(timers.due(60)).toBeUndefined();
  expect(timers.next).toBe(Number.POSITIVE_INFINITY);
});

test('[REQ-1] deadlines for answers are put off by the time in which the node stood still', () => {
  const timers = new Timers();
  timers.at(10, { kind: 'hedge', of: 'get', id: 1 });
  timers.at(20, { kind: 'end', of: 'get', id: 2 });
  timers.at(30, { kind: 'ping' });
  timers.at(40, { kind: 'end', of: 'get', id: 1 });
  timers.at(42, { kind: 'probe', peer: 'a' });
  timers.at(44, { kind: 'end', of: 'event', id: 3 });
  timers.drop(2);
  timers.postponeAnswers(25);
  expect(timers.due(60)).toEqual({ kind: 'ping' });
  expect(timers.due(34)).toBeUndefined();
  expect(timers.due(60)).toEqual({ kind: 'hedge', of: 'get', id: 1 });
  expect(timers.due(64)).toBeUndefined();
  expect([70, 70, 70].map((now) => timers.due(now)?.kind)).toEqual(['end', 'probe', 'end']);
});

test('timers that repeat stay due together, though each fires late', () => {
  const timers = new Timers();
  timers.repeat(100, 500, { kind: 'ping' });
  timers.repeat(100, 1000, { kind: 'gossip' });
  const wakes: number[] = [];
  while (wakes.length < 20) {
    const now = timers.next + 7;
    wakes.push(now);
    for (let timer = timers.due(now); timer; timer = timers.due(now))
      timers.repeat(now, timer.kind === 'ping' ? 500 : 1000, timer);
  }
  expect(wakes).toEqual(wakes.map((_, at) => 607 + 500 * at));
});

test('[REQ-3] a page that wakes once a second is late by the same time, whenever its timers began', () => {
  const timers = new Timers();
  timers.repeat(0, 500, { kind: 'ping' });
  const lates = [900, 1900, 2900].map((now) => {
    const late = now - timers.next;
    timers.postponeAnswers(late);
    timers.due(now);
    timers.repeat(now, 500, { kind: 'ping' });
    return late;
  });
  expect(lates).toEqual([400, 500, 500]);
});
