/** Bugs of groups ([GROUP-1] to [GROUP-9]). */
import type { Change, Mutant } from './mutant.ts';

const changes: readonly Change[] = [
  {
    name: 'a full hub does not say so',
    file: 'routes/group/hub-role.ts',
    find: 'tabs.length > 1 && this.#lacksKeys',
    replace: 'false',
  },
  {
    name: 'a tab takes any number of standby links',
    file: 'routes/group/standby.ts',
    find: 'CHILDREN = 2',
    replace: 'CHILDREN = 99',
  },
];

const besideLockedPhones: readonly Change[] = [
  {
    name: 'locked phones: the keeper answers for owners that are only slow',
    file: 'dynamo/coordinator/get.ts',
    find: 'if (fanout.awaited.length > 0) return;',
    replace: 'if (fanout.awaited.length > 0 && !get.kept.mayStandIn) return;',
  },
  {
    name: 'locked phones: a round of gets leaves the keeper out',
    file: 'batching/round-gets.ts',
    find: 'if (lacksKeptNode) return this.#beginAlone(get);',
    replace: '',
  },
];

export const groups: readonly Mutant[] = [
  ...changes.map((change) => ({ ...change, test: 'sim/scenarios/groups.test.ts' })),
  ...besideLockedPhones.map((change) => ({ ...change, test: 'sim/scenarios/locked-phones.test.ts' })),
];
