/** Bugs that show on a phone's connection. */
import type { Mutant } from './mutant.ts';

const sentTwice: readonly Mutant[] = [
  {
    name: 'pacing: a link forgets which values it carries',
    file: 'pacing/carried-values.ts',
    find: 'const LEAST_BYTES = 512;',
    replace: 'const LEAST_BYTES = Infinity;',
    seed: 6,
  },
  {
    name: 'pacing: a copy carries a value that a put has taken along',
    file: 'dynamo/repair/outgoing.ts',
    find: 'if (env.reach.isDirectPeer(to) && sizeOf(versions) > unofferedBytes) this.#offer(call);',
    replace: 'env.pacing.carried.lost(to); if (false) this.#offer(call);',
    seed: 12,
  },
];

export const pacing: readonly Mutant[] = [
  ...sentTwice.map((mutant) => ({ ...mutant, inHistories: { check: 'sent-once' } })),
  {
    name: 'pacing: the time in transit counts towards deadlines',
    file: 'pacing/pacing.ts',
    find: 'dueAt + transitMs + unseenMs',
    replace: 'dueAt + unseenMs',
    test: 'sim/scenarios/phone-transfers.test.ts',
  },
  {
    name: 'pacing: leases end between two beats',
    file: 'pacing/rest.ts',
    find: '2 * this.#beatMs',
    replace: '0',
    test: 'sim/scenarios/phone-at-rest.test.ts',
  },
];
