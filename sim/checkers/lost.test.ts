import { beforeEach, expect, test } from 'vitest';
import { nothingTracked, OperationLog, type WriteOperation } from '../world/operation-log.ts';
import { expected } from './lost.ts';

let log: OperationLog;

beforeEach(() => {
  log = new OperationLog((_checker, text) => {
    throw new Error(text);
  });
});

/** A write whose writer had seen these others. */
function write(status: WriteOperation['status'], ...seen: WriteOperation[]): WriteOperation {
  const past = new Set(seen.flatMap(({ index, token }) => [index, ...token.past]));
  const about = {
    kind: 'put',
    key: 'k',
    node: 'a',
    session: 1,
    invokedAt: 0,
    w: 0,
    token: { ...nothingTracked, past },
  } as const;
  const made = log.beginWrite(about, (index) => `${index}`);
  made.status = status;
  return made;
}

const indexes = (writes: ReadonlySet<WriteOperation>): number[] => [...writes].map(({ index }) => index);
const judged = () => ({ must: indexes(expected(log, 'k').must), may: indexes(expected(log, 'k').may) });

test('[S1] acknowledged writes that no other writer has seen must be there', () => {
  write('ok');
  write('ok');
  expect(judged()).toEqual({ must: [1, 2], may: [] });
});

test('[S1] writes that an acknowledged one has seen, directly or not, must be gone', () => {
  const first = write('ok');
  const second = write('ok', first);
  write('ok', second);
  expect(judged()).toEqual({ must: [3], may: [] });
});

test('[S1] an unanswered write, and those that only it has seen, may be there', () => {
  const first = write('ok');
  write('unknown', first);
  expect(judged()).toEqual({ must: [], may: [1, 2] });
});

test('[S1] a failed write must be gone, and replaces nothing', () => {
  const first = write('ok');
  write('failed', first);
  expect(judged()).toEqual({ must: [1], may: [] });
});

test('[S1] an excused write may bring back what the writes before it replaced', () => {
  const first = write('ok');
  const second = write('ok', first);
  const third = write('ok');
  Object.assign(third, { excused: true, token: { ...nothingTracked, past: new Set([second.index]) } });
  expect(judged()).toEqual({ must: [], may: [1, 2, 3] });
});

test('[S1] an excused write may be missing, and the writes that it replaced may be back', () => {
  const first = write('ok');
  write('ok', first).excused = true;
  expect(judged()).toEqual({ must: [], may: [1, 2] });
});

test('[S2] a dot of two writes, and a version without a write, are reported', () => {
  const first = write('ok');
  const second = write('ok');
  log.named('k', ['a', 1], first.time, 0);
  const version = (of: WriteOperation) => ({ dot: ['a', 1] as const, size: 0, time: of.time });
  expect(log.identify('k', version(first))).toBe(first);
  expect(() => log.identify('k', version(second))).toThrow('a:1 of k is a version that nobody wrote');
  expect(() => log.named('k', ['a', 1], second.time, 0)).toThrow('a:1 of k is named twice');
});
