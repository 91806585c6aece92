/** Bugs of gets and watches ([GET-1] to [GET-4], [VER-4], [WATCH-1]). */
import type { Mutant } from './mutant.ts';

export const reads: readonly Mutant[] = [
  {
    name: 'a watcher that has missed something goes on without it',
    file: 'coordinator/watch.ts',
    find: 'else if (!state)',
    replace: 'else if (false)',
    test: 'sim/scenarios/many-writers.test.ts',
  },
  {
    name: 'R - 1 answers make a quorum',
    file: 'coordinator/get.ts',
    find: 'get.counted >= get.needed &&',
    replace: 'get.counted >= get.needed - 1 &&',
  },
  {
    name: 'a get shows one of several siblings, and claims all',
    file: 'coordinator/get.ts',
    find: 'return { siblings, context: contextOf(shown), replicas, quorum };',
    replace: 'return { siblings: siblings.slice(0, 1), context: contextOf(shown), replicas, quorum };',
  },
  {
    name: 'a get does not wait for the versions that its session has seen',
    file: 'coordinator/get.ts',
    find: '!this.#awaitsOwners(get) && coversSession;',
    replace: '!this.#awaitsOwners(get);',
    seed: 2,
  },
  {
    name: 'a get that fails its session says that all is well',
    file: 'coordinator/get.ts',
    find: ') return;\n    this.#conclude(get, this.#quorumAtEnd(get));',
    replace: ") return;\n    this.#conclude(get, 'met');",
  },
  {
    name: 'a get shows a version that its session has seen replaced',
    file: 'coordinator/answers.ts',
    find: 'merge<Dotted>(this.state, this.#session)',
    replace: 'this.state',
    test: 'src/core/coordinator/answers.test.ts',
  },
  {
    name: 'a session asks no further than the owners',
    file: 'coordinator/get.ts',
    find: 'if (get.isWidened) return false;',
    replace: 'return false;',
    test: 'sim/scenarios/gets.test.ts',
  },
  {
    name: 'the miss of an owner that may lack the key counts',
    file: 'coordinator/answers.ts',
    find: 'return primary && settled;',
    replace: 'return true;',
    test: 'sim/scenarios/gets.test.ts',
  },
  {
    name: 'a new owner answers for the old ones',
    file: 'coordinator/get.ts',
    find: '&& !this.#awaitsOwners(get)',
    replace: '',
    test: 'sim/scenarios/gets.test.ts',
  },
  {
    name: 'a stale owner is not repaired',
    file: 'coordinator/read-repair.ts',
    find: 'found.lost || !lacks(found, state)) continue;',
    replace: 'found.lost || lacks(found, state)) continue;',
    test: 'sim/scenarios/gets.test.ts',
  },
  {
    name: 'a late peer is asked first again',
    file: 'coordinator/get.ts',
    find: 'if (this.latencies.isLate(node)) return 3;',
    replace: '',
    test: 'sim/scenarios/gets.test.ts',
  },
  {
    name: 'a long value is asked for at one holder only',
    file: 'coordinator/loads.ts',
    find: '!before.includes(node)',
    replace: 'before.length === 0',
    test: 'sim/scenarios/large-values.test.ts',
  },
  {
    name: 'read repair replaces all that its receiver has',
    file: 'replica/replica-answers.ts',
    find: "const confirm = reason === 'hint' || reason === 'sync';",
    replace:
      "const confirm = reason === 'hint' || reason === 'sync'; if (reason === 'repair') this.#replica.drop(key);",
    seed: 2,
  },
  {
    name: 'a lease is not renewed',
    file: 'coordinator/watch.ts',
    find: 'this.renew();\n    this.#env.timers',
    replace: 'this.#env.timers',
    seed: 2,
  },
  {
    name: 'a renewed lease brings no news',
    file: 'replica/replica-answers.ts',
    find: 'if (isNews) this.#tellWatchers(key, [from], told === undefined);',
    replace: '',
  },
  {
    name: 'a visitor that is alone answers no request',
    file: 'coordinator/fanout.ts',
    find: 'if (fanout.targets.length === 0 && !env.leaves)',
    replace: 'if (env.leaves)',
    test: 'sim/scenarios/visitors.test.ts',
  },
];
