/** Bugs of keys with many writers or siblings ([VER-5], [VER-6], [VER-22], [VER-23]). */
import type { Mutant, Needs } from './mutant.ts';

const manyWriters: Needs = { events: 1500, plan: { workloads: ['newcomers'] }, limits: { writersMax: 12 } };

export const writers: readonly Mutant[] = [
  {
    name: 'a key remembers any number of writers',
    file: 'version/writer-limit.ts',
    find: 'Math.max(oldest, nthNewestDate(seen, most) - GRACE)',
    replace: 'oldest',
    needs: manyWriters,
  },
  {
    name: 'a key forgets writers whose versions are still on their way',
    file: 'version/writer-limit.ts',
    find: 'Math.max(oldest, nthNewestDate(seen, most) - GRACE)',
    replace: 'Math.max(oldest, nthNewestDate(seen, most))',
    needs: manyWriters,
  },
  {
    name: 'a write is dated by its clock alone, before the writers that it follows',
    file: 'coordinator/put.ts',
    find: 'Math.max(this.#env.second, ...known.map((seen) => dateAfter(seen, dot[1] === 1)))',
    replace: 'this.#env.second',
    test: 'sim/scenarios/writer-limit.test.ts',
  },
  {
    name: 'an owner forgets the newest delete first if its context lacks the last writers',
    file: 'version/writer-limit.ts',
    find: 'return early.length === 0 ? merged',
    replace: 'return early.length >= 0 ? merged',
    test: 'src/core/version/writer-limit.test.ts',
  },
  {
    name: 'an owner acknowledges a delete with an early date, and forgets it at once',
    file: 'version/writer-limit.ts',
    find: 'if (early.length === 0) return merged;',
    replace: 'return merged;',
    test: 'sim/scenarios/writer-limit.test.ts',
  },
  {
    name: 'owners with different dates keep different writers for ever',
    file: 'version/writer-limit.ts',
    find: 'own.length > most && joinSeen(own, other) !== own',
    replace: 'false',
    test: 'sim/scenarios/writer-limit.test.ts',
  },
  {
    name: 'one writer piles up any number of siblings',
    file: 'replica/sibling-limit.ts',
    find: 'siblings.length >= limits.siblingsMax || ',
    replace: '',
    test: 'src/core/replica/sibling-limit.test.ts',
  },
  {
    name: 'tabs that write at the same time are refused for their siblings',
    file: 'replica/sibling-limit.ts',
    find: 'if (isPilingUp && (',
    replace: 'if (true && (',
    test: 'src/core/replica/sibling-limit.test.ts',
  },
  {
    name: 'short visits pile up writers within the grace',
    file: 'version/writer-limit.ts',
    find: 'isNewWriter ? NEW_WRITER_STEP : 1',
    replace: '1',
    test: 'sim/scenarios/page-loads.test.ts',
  },
  {
    name: 'a key with many writers forgets without a record in the reaped set',
    file: 'replica/replica.ts',
    find: 'const left = remembered(seen, live, this.oldest, this.writersMax);',
    replace: 'const left = remembered(seen, live, this.oldest, 1e6);',
    test: 'sim/scenarios/page-loads.test.ts',
  },
  {
    name: 'an entry has fewer writers than a peer of an earlier build expects',
    file: 'repair/forgetting.ts',
    find: 'this.#replica.writersMax = EARLIER_WRITERS_MAX;',
    replace: '',
    test: 'sim/scenarios/page-loads.test.ts',
  },
  {
    name: 'a few new records cost the whole reaped set',
    file: 'repair/reaped-sync.ts',
    find: ' && !same.has(range)',
    replace: '',
    test: 'sim/scenarios/page-loads.test.ts',
  },
  {
    name: 'a reaped set that keeps changing is offered at each tick',
    file: 'repair/reaped-sync.ts',
    find: 'isWaiting || isPausing',
    replace: 'isWaiting',
    test: 'sim/scenarios/page-loads.test.ts',
  },
];
