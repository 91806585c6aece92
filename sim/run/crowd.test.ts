import { expect, test } from 'vitest';
import { RingNode } from '../../src/core/node.ts';
import { crowdNodes, makePlan, withCrowd } from '../world/plan.ts';
import { simulate } from './run.ts';

test.each([2, 3, 4])(
  '[CROWD-3] a crowd under random faults keeps all promises: seed %i',
  (seed) => {
    const { violations, coverage } = simulate(
      withCrowd(makePlan(seed, crowdNodes, 5000)),
      (options) => new RingNode(options),
    );
    expect(violations).toEqual([]);
    expect(coverage['visitor-moved']).toBeGreaterThan(0);
  },
  120_000,
);
