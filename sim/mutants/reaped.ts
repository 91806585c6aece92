/** Bugs of the reaped set, by which a node that returns after weeks undoes a delete or loses a write ([REAP-1] to [REAP-12]). */
import type { Mutant, Needs } from './mutant.ts';

const weeksAway: Needs = { faults: ['weeks-away'], plan: { workloads: ['registers', 'deleters'], faultEvery: 400 } };
const overwrites = 'sim/scenarios/overwrites.test.ts';
const scenarios = 'sim/scenarios/late-returns.test.ts';

export const reaped: readonly Mutant[] = [
  {
    name: 'an overwritten write is recorded as deleted',
    file: 'dynamo/replica/retention.ts',
    find: "outnumbered, oldest, 'overwritten')",
    replace: 'outnumbered, oldest)',
    inHistories: {
      check: 'last-value',
      story: '[REAP-9] a restored keeper keeps a value that 90 page loads have overwritten',
    },
  },
  {
    name: 'an overwritten version goes beside any other version',
    file: 'forgetting/reaped-set.ts',
    find: 'isOutnumbered(at, seen, this.#writersMax) && ',
    replace: '',
    test: overwrites,
  },
  {
    name: 'a deletion leaves the writes that were overwritten before it',
    file: 'forgetting/reaped-set.ts',
    find: 'isDeletedSince || hasNewer',
    replace: 'hasNewer',
    test: overwrites,
  },
  {
    name: 'a deletion that arrives late covers the writes that came after it',
    file: 'dynamo/replica/retention.ts',
    find: 'live.length > 0 || recent.length === 0',
    replace: 'true',
    test: 'src/core/dynamo/replica/retention.test.ts',
  },
  {
    name: "a deletion's record keeps its early date after a jump",
    file: 'forgetting/reaped-set.ts',
    find: 'isOutdated ? [record] : ',
    replace: '',
    test: overwrites,
  },
  {
    name: 'an entry forgets a write without a record in the reaped set',
    file: 'forgetting/reaped-shard.ts',
    find: 'return !includes(this.records, [record]) && !this.isTooOld(record);',
    replace: 'return false;',
    needs: weeksAway,
  },
  {
    name: 'the reaped set is never stored',
    file: 'step/outbox.ts',
    find: 'this.#effects.reaped = shards;',
    replace: 'this.#effects.reaped = shards.map(({ shard }) => ({ shard, records: [] }));',
    needs: weeksAway,
  },
  {
    name: 'a version that is in the reaped set stays',
    file: 'forgetting/reaped-set.ts',
    find: 'if (this.isEmpty) return state;',
    replace: 'if (!this.isEmpty) return state;',
    needs: weeksAway,
  },
  {
    name: 'a record of the reaped set removes later writes of its writer',
    file: 'forgetting/reaped-set.ts',
    find: '[[writer, record[1], record[2]]]',
    replace: '[[writer, record[1], [1, 1_000_000]]]',
    needs: weeksAway,
  },
  {
    name: 'a record of the reaped set counts for all keys of its writer',
    file: 'forgetting/reaped-set.ts',
    find: "fate: Fate = 'deleted'): string =>",
    replace: "fate: Fate = 'deleted'): string => digest(writer + fate) ??",
    needs: weeksAway,
  },
  {
    name: 'a shard counts as stored although the disk has refused it',
    file: 'forgetting/reaped-set.ts',
    find: 'if (!complete) return;',
    replace: '',
    test: scenarios,
  },
  {
    name: 'a member keeps its versions when it learns that they were reaped',
    file: 'forgetting/reaped-anti-entropy.ts',
    find: 'if (isNews) this.#forgetting.purge();',
    replace: '',
    test: scenarios,
  },
  {
    name: 'a holder sends reaped records before the replacing writes',
    file: 'forgetting/reaped-anti-entropy.ts',
    find: '!this.#env.leaves && this.#neighbours.isCatchingUp()',
    replace: 'false',
    test: 'sim/scenarios/holds.test.ts',
  },
  {
    name: 'a leaver takes its reaped set with it',
    file: 'forgetting/reaped-anti-entropy.ts',
    find: 'return receivers.length === 0 ||',
    replace: 'return receivers.length >= 0 ||',
    test: scenarios,
  },
  {
    name: 'the reaped set has no bound',
    file: 'forgetting/reaped-shard.ts',
    find: 'joined.length <= this.#most ? undefined',
    replace: 'joined.length >= 0 ? undefined',
    test: scenarios,
  },
  {
    name: 'a restored copy of a reaped write is acknowledged and dropped',
    file: 'dynamo/replica/replica-answers.ts',
    find: 'const arriving = mayRename ?',
    replace: 'const arriving = false ?',
    test: 'tests/stores/store/late-return.test.ts',
  },
  {
    name: 'a write of a key relies on the reaped set in an earlier write',
    file: 'forgetting/reaped-set.ts',
    find: 'return this.#writes.has(write);',
    replace: 'return false;',
    test: 'sim/scenarios/late-returns.test.ts',
  },
  {
    name: 'a new device is spared old records without a keeper',
    file: 'forgetting/reaped-anti-entropy.ts',
    find: ' || !kept.some((node) => reach.isUsable(node))',
    replace: '',
    test: 'sim/scenarios/old-rooms.test.ts',
  },
  {
    name: 'a keeper is spared old records',
    file: 'forgetting/reaped-anti-entropy.ts',
    find: ' || kept.includes(peer)',
    replace: '',
    test: 'sim/scenarios/old-rooms.test.ts',
  },
];
