/** Bugs by which a node claims more than it knows: `met`, `never`, or that a list is complete. */
import type { Mutant } from './mutant.ts';

export const claims: readonly Mutant[] = [
  {
    name: 'a list is called complete though members are away',
    file: 'coordinator/listings.ts',
    find: '[env.self, ...env.ring.members.keys(), ...env.ring.out, ...env.linked(),',
    replace: '[env.self,',
    needs: { faults: ['isolate', 'halves', 'crash'] },
  },
  {
    name: 'an owner without its data covers its partition in a list',
    file: 'coordinator/listings.ts',
    find: 'lacking.get(node)?.has(partition) === false',
    replace: 'lacking.has(node)',
    test: 'sim/scenarios/keys.test.ts',
  },
  {
    name: 'a node that reads its disk does not answer a list',
    file: 'node.ts',
    find: 'if (message.prefix !== undefined) return loader',
    replace: 'if (false) return loader',
    test: 'src/store/keys.test.ts',
  },
  {
    name: 'stand-ins tell a watcher that its key was never written',
    file: 'coordinator/watch-quorum.ts',
    find: '&& owners.length >= neededBy(env)',
    replace: '',
    test: 'sim/scenarios/watch-claims.test.ts',
  },
  {
    name: 'a watch always meets its quorum',
    file: 'coordinator/watch.ts',
    find: 'const quorum = quorumOf(this.#env, key, watch);',
    replace: "const quorum = 'met';",
    needs: { faults: ['isolate', 'halves'] },
  },
  {
    name: 'a watcher is shown a state whose long value has not come',
    file: 'coordinator/watch.ts',
    find: 'lacking.length === 0 && !isOutdated',
    replace: '!isOutdated',
    needs: { faults: ['reload', 'crash', 'loss'], limits: { answerBytes: 5 } },
  },
  {
    name: 'a watch waits for the long value of a node that has gone',
    file: 'coordinator/watch.ts',
    find: '.filter((node) => !this.#env.isReadable(node));',
    replace: '.filter(() => false);',
    test: 'sim/scenarios/watch-claims.test.ts',
  },
  {
    name: 'an incomplete owner makes its successor complete',
    file: 'repair/hand-off.ts',
    find: '!this.#wereWhole.has(partition)',
    replace: 'false',
    test: 'sim/scenarios/former-owners.test.ts',
  },
  {
    name: 'a new owner ignores nodes that went out before it came',
    file: 'repair/hand-off.ts',
    find: 'this.#env.missing(partition, true)',
    replace: 'this.#env.missing(partition, false)',
    test: 'sim/scenarios/former-owners.test.ts',
  },
  {
    name: 'a note of an earlier ring makes a new owner complete',
    file: 'repair/hand-off.ts',
    find: 'isOutdated ? owned : note.partial',
    replace: 'note.partial',
    test: 'sim/scenarios/former-owners.test.ts',
  },
  {
    name: 'the founder of a ring apart stays complete in the ring that it meets',
    file: 'reactions.ts',
    find: 'if (hasUnited &&',
    replace: 'if (false &&',
    test: 'sim/scenarios/former-owners.test.ts',
  },
  {
    name: 'a node without the introducer believes that it is alone',
    file: 'environment.ts',
    find: 'return !this.isIntroduced &&',
    replace: 'return false &&',
    test: 'src/store/store-claims.test.ts',
  },
];
