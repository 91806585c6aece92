import { expect, test } from 'vitest';
import { Calls } from './calls.ts';
import { Random } from './random.ts';
import { Timers } from './timers.ts';

const callsOf = (seed: number) => new Calls(new Random(seed), new Timers());

test('a suspicion is told only to the parts that wait for that peer, clients first', () => {
  const calls = callsOf(1);
  const hint = calls.begin('copy', 'a');
  const put = calls.begin('put', 'a', 'b');
  const get = calls.begin('get', 'b');
  calls.asked(get, 'a');
  calls.begin('inspect', 'b');
  expect(calls.to('a')).toEqual([
    { id: put, purpose: 'put' },
    { id: get, purpose: 'get' },
    { id: hint, purpose: 'copy' },
  ]);
});

test('a call stays for late answers until its owner ends it', () => {
  const calls = callsOf(1);
  const id = calls.begin('get', 'a');
  calls.begin('put', 'b');
  expect(calls.purpose(id)).toBe('get');
  calls.end(id);
  expect([calls.purpose(id), calls.to('a'), calls.size]).toEqual([undefined, [], 1]);
});

test('no id is given twice, not even by a later process', () => {
  const [one, other] = [callsOf(1), callsOf(2)];
  const ids = [one, one, other, other].map((calls) => calls.nextId());
  expect(new Set(ids).size).toBe(ids.length);
});
