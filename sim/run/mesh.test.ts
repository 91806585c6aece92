import { expect, test } from 'vitest';
import { RingNode } from '../../src/core/node.ts';
import { makePlan, withMesh } from '../world/plan.ts';
import { simulate } from './run.ts';

test.each([1, 2])(
  '[RELAY-2] a partial mesh under random faults keeps all promises: seed %i',
  (seed) => {
    const { violations, coverage } = simulate(withMesh(makePlan(seed, 5, 2000)), (options) => new RingNode(options));
    expect(violations).toEqual([]);
    expect(coverage.relayed).toBeGreaterThan(0);
  },
  120_000,
);
