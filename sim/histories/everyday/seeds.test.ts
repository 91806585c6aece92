import { expect, test } from 'vitest';
import { commandOf, nodesOf, parseSettings } from '../../run/replay.ts';
import { type Played, playEveryday } from './seeds.ts';

test('--everyday plays a history, which is the same when it is replayed', async () => {
  const settings = parseSettings({ nodes: '2', events: '1', without: '', everyday: true });
  const seeds = [8];
  const runs: Played[] = [];
  await playEveryday(1, {
    devicesOf: (seed) => nodesOf(seed, settings),
    twice: true,
    next: () => seeds.pop(),
    done: (run) => runs.push(run),
  });
  expect(runs).toMatchObject([{ outcome: { seed: 8, violations: [] }, again: true }]);
  expect(runs[0]?.outcome.coverage.increment).toBeGreaterThan(0);
  expect(commandOf(8, settings)).toBe('npm run sim -- --seed 8 --nodes 2 --everyday --trace');
});
