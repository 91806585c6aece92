/** Bugs that show only while a node is busy ([BATCH-1] to [BATCH-4]). */
import type { Mutant } from './mutant.ts';

export const batching: readonly Mutant[] = [
  {
    name: 'a put that may wait is acked before its commit',
    file: 'dynamo/replica/replica-answers.ts',
    find: 'this.acknowledge(from, id, strict, write);',
    replace: 'this.acknowledge(from, id, strict, message.mayWait ? undefined : write);',
    needs: { plan: { isBusy: true } },
  },
  {
    name: 'a read overtakes the writes that wait',
    file: 'batching/batcher.ts',
    find: 'isUrgentWrite || reads.some(({ key }) => this.#hasWriteOf(key))',
    replace: 'isUrgentWrite',
    test: 'src/core/batching/batcher.test.ts',
  },
  {
    name: 'the pause follows the last commit alone',
    file: 'batching/batcher.ts',
    find: 'this.#averageMs(now) ?? commitMs',
    replace: 'commitMs',
    test: 'src/core/batching/batcher.test.ts',
  },
  {
    name: 'an owner is late for the time in which a get may wait',
    file: 'dynamo/coordinator/get.ts',
    find: 'const gatheredMs = mayWait ? env.pacing.batchedMs : 0;',
    replace: 'const gatheredMs = 0;',
    test: 'sim/scenarios/batching.test.ts',
  },
];
