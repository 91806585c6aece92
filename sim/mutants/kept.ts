/** Bugs of kept nodes ([KEEP-1] to [KEEP-3]). */
import type { Change, Mutant } from './mutant.ts';

const changes: readonly Change[] = [
  {
    name: 'a kept node owns only its share of the partitions',
    file: 'dynamo/ring/preference.ts',
    find: "step.role === 'fallback' && kept.includes(step.node)",
    replace: 'kept.length < 0',
  },
  {
    name: 'a put does not wait for the kept node',
    file: 'dynamo/coordinator/put.ts',
    find: 'if (this.#env.keptNodes.areAwaited(put)) return true;',
    replace: '',
  },
  {
    name: 'a kept node counts as one of the N for W',
    file: 'dynamo/coordinator/put.ts',
    find: 'tally.owners - this.#env.keptNodes.acksBeyondN(put);',
    replace: 'tally.owners;',
  },
  {
    name: 'a kept node counts as one of the N for R',
    file: 'dynamo/coordinator/get.ts',
    find: 'if (counts && !get.kept.isBeyondN(from))',
    replace: 'if (counts)',
  },
  {
    name: 'a kept node counts as one of the N for a watch',
    file: 'lists/watch/watch-quorum.ts',
    find: '!beyondN.includes(node)',
    replace: 'true',
  },
  {
    name: 'a hint for an absent owner does not reach the kept node',
    file: 'dynamo/repair/hints.ts',
    find: 'lacks(node) && this.#takes(node)',
    replace: 'lacks(node) && node === this.#env.self',
  },
  {
    name: 'a kept node that starts again waits for absent owners',
    file: 'dynamo/repair/hand-off.ts',
    find: '(this.#whole.has(partition) || this.#had.has(partition));',
    replace: 'this.#whole.has(partition);',
  },
];

export const kept: readonly Mutant[] = changes.map((change) => ({ ...change, test: 'sim/scenarios/kept.test.ts' }));
