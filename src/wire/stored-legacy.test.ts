import { expect, test } from 'vitest';
import { UNDATED } from '../core/dynamo/version/seen.ts';
import { soundEntry } from './stored.ts';

const [a, b, c] = ['aaaaaaaaaaaa000000.1', 'bbbbbbbbbbbb000000.2', 'cccccccccccc000000.3'];
type Dot = readonly [string, number];
const of = (vector: readonly Dot[] = [], dots: readonly Dot[] = []) => ({ vector, dots });
const version = (dot: Dot, context = of(), more: object = {}) => ({
  dot,
  context,
  deleted: false,
  size: 3,
  time: 5,
  op: `${dot[0]}/${dot[1]}`,
  ...more,
});
const stored = (...versions: object[]) => ({ versions, hintFor: [] });
const upgraded = (entry: object) => {
  const sound = soundEntry(entry);
  const seen = sound?.seen.map(([actor, at, spans]) => {
    expect(at).toBe(UNDATED);
    return `${actor[0]} ${spans.join('-')}`;
  });
  return { seen, live: sound?.live.map(({ dot }) => dot) };
};

test('[STO-4] siblings stay, and all that their writers had seen is remembered', () => {
  const entry = stored(version([a, 4], of([[b, 2]], [[a, 2]])), version([b, 5], of([[c, 9]])));
  expect(upgraded(entry)).toEqual({
    seen: ['a 2-2-4-4', 'b 1-2-5-5', 'c 1-9'],
    live: [
      [a, 4],
      [b, 5],
    ],
  });
  expect(soundEntry({ ...entry, hintFor: ['dddddddddddd'] })).toMatchObject({
    hintFor: ['dddddddddddd'],
    live: [
      { dot: [a, 4], size: 3, time: 5 },
      { dot: [b, 5], size: 3, time: 5 },
    ],
  });
});

test('[STO-4] [DEL-1] a tombstone is a seen write without a version', () => {
  const tombstone = version([a, 4], of([[a, 3]]), { deleted: true, size: 0 });
  expect(upgraded(stored(tombstone))).toEqual({ seen: ['a 1-4'], live: [] });
  expect(upgraded(stored(tombstone, version([b, 1])))).toEqual({ seen: ['a 1-4', 'b 1-1'], live: [[b, 1]] });
});

test('[STO-4] [DEL-2] reaped writes are remembered, of both periods', () => {
  const reapRecord = { context: of([[a, 3]], [[b, 2]]), earlier: of([[c, 1]]), knownTo: ['dddddddddddd'], at: 7 };
  expect(upgraded({ ...stored(), reapRecord })).toEqual({ seen: ['a 1-3', 'b 2-2', 'c 1-1'], live: [] });
  expect(upgraded({ ...stored(version([a, 5])), reapRecord })).toEqual({
    seen: ['a 1-3-5-5', 'b 2-2', 'c 1-1'],
    live: [[a, 5]],
  });
});

test('[STO-4] a write that two nodes had coordinated is one version', () => {
  const twins = stored(version([a, 4], of(), { op: 'x/1', retried: true }), version([b, 5], of(), { op: 'x/1' }));
  expect(upgraded(twins)).toEqual({ seen: ['a 4-4', 'b 5-5'], live: [[a, 4]] });
});

test.each([
  ['nothing', undefined],
  ['no object', 7],
  ['versions that are no list', { versions: {}, hintFor: [] }],
  ['a version without its context', stored({ ...version([a, 1]), context: undefined })],
  ['a version of nobody', stored(version(['a', 1]))],
  ['versions out of order', stored(version([b, 1]), version([a, 1]))],
  [
    'writers out of order',
    stored(
      version(
        [c, 1],
        of([
          [b, 1],
          [a, 1],
        ]),
      ),
    ),
  ],
  ['hints for nobody', { versions: [], hintFor: ['x'] }],
  [
    'a state in which something is there that was not seen',
    { seen: [], live: [{ dot: [a, 1], size: 1, time: 1 }], hintFor: [] },
  ],
])('[STO-4] %s is no entry', (_, entry) => {
  expect(soundEntry(entry)).toBeUndefined();
});
