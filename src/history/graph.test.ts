import { expect, test } from 'vitest';
import { graphOf } from './graph.ts';
import { KeyHistory } from './key-history.ts';

/** How often the graph looks at a version, in a tab that has heard of every `step`th write of one writer, without its context. */
function looksAt(versions: number, step: number): number {
  const history = new KeyHistory();
  for (let seq = step; seq <= versions * step; seq += step)
    history.whole({ seen: [['ada', 0, [1, seq]]], live: [{ dot: ['ada', seq], time: seq, size: 1 }] });
  let looks = 0;
  for (const version of history.versions) {
    const { dot } = version;
    const get = () => {
      looks += 1;
      return dot;
    };
    Object.defineProperty(version, 'dot', { get });
  }
  expect(graphOf(history, () => undefined).filter(({ kind }) => kind === 'version')).toHaveLength(versions);
  return looks;
}

test.each([1, 2])('the work for a graph grows only with its length (one write of %i is seen)', (step) => {
  expect(looksAt(400, step)).toBeLessThan(5 * looksAt(100, step));
});
