/** Bugs of the wait for silent peers ([REQ-4], [MEM-36], [PUT-13]). */
import type { Change, Mutant } from './mutant.ts';

const changes: readonly Change[] = [
  {
    name: 'silence: a request waits for a silent peer',
    file: 'dynamo/coordinator/fanout.ts',
    find: 'this.#waitsForSilent = false;',
    replace: '',
  },
  {
    name: 'silence: a late request tries the members one after the other',
    file: 'dynamo/membership/silence.ts',
    find: 'if (!pacing.idle.isAsleep(node)) this.reported(node);',
    replace: ';',
  },
  {
    name: 'silence: a slow connection is taken for silence',
    file: 'dynamo/membership/silence.ts',
    find: 'factor: 2.5,',
    replace: 'factor: 0,',
  },
  {
    name: 'silence: a get gives up a write of its session at once',
    file: 'dynamo/coordinator/get.ts',
    find: 'const lacks = !answers.coversSession ||',
    replace: 'const lacks =',
  },
  {
    name: 'silence: idle tabs are not told',
    file: 'dynamo/membership/silence.ts',
    find: 'if (finding !== undefined) this.#tellPeers(finding);',
    replace: '',
  },
];

export const silence: readonly Mutant[] = [
  ...changes.map((change) => ({ ...change, test: 'sim/scenarios/silent-peers.test.ts' })),
  {
    name: 'silence: an update with its own W reads without patience',
    file: 'dynamo/coordinator/get.ts',
    find: 'r > 0 || isPatient ||',
    replace: 'r > 0 ||',
    test: 'tests/stores/store/outages.test.ts',
  },
  {
    name: 'silence: a put that no node answers is not kept',
    file: 'dynamo/coordinator/own-copy.ts',
    find: 'return leaves ? undefined :',
    replace: 'return leaves || fanout.targets.length > 0 ? undefined :',
    needs: { faults: ['hidden', 'halves'], node: { join: 'auto' } },
  },
];
