import { expect, test } from 'vitest';
import { RingNode } from '../../src/core/node.ts';
import { makePlan, type Plan, withChurn, withCollections, withCrowd, withLiars, withMesh } from '../world/plan.ts';
import { simulate } from './run.ts';

const run = (plan: Plan) => simulate(withCollections(plan), (options) => new RingNode(options));

/** Tabs on two sides of a cut edit the same items, whatever else the seed draws. */
const withCuts = (plan: Plan): Plan => ({ ...plan, faults: ['halves', 'isolate', 'loss', 'reload'], faultEvery: 1500 });

test('[COLL-5] [COLL-6] [COLL-7] collections keep all edits through cuts and reloads', () => {
  for (const seed of [1, 2]) {
    const { violations, coverage } = run({ ...withCuts(makePlan(seed, 4, 4000)), workloads: [] });
    expect(violations).toEqual([]);
    expect(Object.keys(coverage)).toEqual(
      expect.arrayContaining(['item judged', 'seeded item judged', 'edit undone', 'collection opened from a copy']),
    );
  }
});

test.each([
  ['churn', withChurn(makePlan(1, 5, 2000))],
  ['a crowd', withCrowd(makePlan(2, 12, 4000))],
  ['a partial mesh', withMesh(makePlan(3, 5, 2000))],
  ['liars', withLiars(makePlan(4, 5, 2000))],
])('[PREFIX-1] collections keep all promises with %s', (_, plan) => {
  const { violations, coverage } = run(plan);
  expect(violations).toEqual([]);
  expect(coverage['collection live']).toBeGreaterThan(0);
});
