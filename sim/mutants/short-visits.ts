/** Bugs that show only in short visits ([MEM-31] to [MEM-34]). */
import type { Change, Mutant } from './mutant.ts';

const changes: readonly Change[] = [
  {
    name: 'a one-timer that is alone with the keeper joins',
    file: 'devices/absence/lifecycle.ts',
    find: ' || !this.#isOfUse',
    replace: '',
  },
  {
    name: 'a reloaded tab is a regular',
    file: 'forgetting/uptime.ts',
    find: 'this.away >= BREAK_MS',
    replace: 'this.away > 0',
  },
  {
    name: 'a checkpoint forgets the regulars',
    file: 'dynamo/ring/fold.ts',
    find: 'ring.regulars.size > 0 ?',
    replace: 'ring.regulars.size < 0 ?',
  },
  {
    name: 'regulars put members on probation out',
    file: 'devices/absence/out-voting.ts',
    find: 'ring.members.get(node)?.onProbation === true ||',
    replace: '',
  },
  {
    name: 'regulars put members out in a short visit',
    file: 'devices/absence/out-voting.ts',
    find: 'this.#env.clocks.visitMs < times.outAfter',
    replace: 'false',
  },
  {
    name: 'the keeper agrees to remove a regular that it met yesterday',
    file: 'devices/absence/out-voting.ts',
    find: 'this.#attendance.unmetFor(node) < ms',
    replace: 'false',
  },
  {
    name: 'roll calls are forgotten after each visit',
    file: 'devices/absence/attendance.ts',
    find: 'nodes: [...this.#absences.values()]',
    replace: 'nodes: []',
  },
  {
    name: 'roll calls count the time in which the room is not used',
    file: 'devices/absence/attendance.ts',
    find: 'Math.min(DAY_MS, ',
    replace: 'Math.min(Infinity, ',
  },
  {
    name: 'roll calls let any number of one-timers stay',
    file: 'devices/absence/attendance.ts',
    find: 'surplus.has(absence)',
    replace: 'false',
  },
  {
    name: 'a history with regulars waits for all members',
    file: 'dynamo/membership/membership.ts',
    find: ' || waitsInVain',
    replace: '',
  },
  {
    name: 'a one-timer does not stand in for its own write',
    file: 'dynamo/coordinator/put.ts',
    find: 'needed && makesUpQuorum(env))',
    replace: 'needed && false)',
  },
  {
    name: 'the first put of a visit does not wait for the keeper',
    file: 'dynamo/coordinator/put.ts',
    find: '!tally.met && env.keptNodes.areExpected(put)',
    replace: 'false',
  },
  {
    name: 'a prefix watch waits for owners that a late keeper has never met',
    file: 'dynamo/repair/hand-off.ts',
    find: 'this.#isKept && !expectsMember',
    replace: 'false && !expectsMember',
  },
  {
    name: 'a short visit adds nothing to the time of the room',
    file: 'forgetting/uptime.ts',
    find: 'NOTE.leastMs * 2 ** doublings',
    replace: 'most',
  },
];

export const shortVisits: readonly Mutant[] = changes.map((change) => ({
  ...change,
  test: 'sim/scenarios/short-visits.test.ts',
}));
