/** The search for merge bugs. */
import { counting, rightApps } from '../../src/testing/search/apps.fixture.ts';
import { search } from '../../src/testing/search/index.ts';
import type { Workload, Workloads } from './workload.ts';

const searching = (option: 'steps' | 'tabs'): Pick<Workload, 'hasOwnClock' | 'prepare'> => ({
  hasOwnClock: true,
  prepare: async (_, size) => async () => {
    await search({ ...counting(rightApps.cart), seed: 1, runs: 3, [option]: size });
  },
});

export const searches: Workloads = {
  'search-steps': { does: 'steps in each of three histories', size: 12, ...searching('steps') },
  'search-tabs': { does: 'tabs in each of three histories', size: 2, large: 8, ...searching('tabs') },
};
