/** Bugs that show in months of short visits. */
import type { Mutant } from './mutant.ts';

/** In whole runs, the first messages of a visit mostly make up for these. */
const inScenarios: readonly Mutant[] = [
  {
    name: 'everyday: a holder offers only the partitions that it owns',
    file: 'lists/prefix/source.ts',
    find: 'this.isHome || this.isHolder ? ring.owners.keys()',
    replace: 'this.isHome ? ring.owners.keys()',
  },
  {
    name: 'everyday: a holder does not refill the keeper',
    file: 'lists/prefix/prefix-watch.ts',
    find: 'if (isLacking)',
    replace: 'if (isLacking && !this.#env.placement.isKept(source.node))',
  },
];

const inHistories: readonly Mutant[] = [
  {
    name: 'everyday core: an entry forgets its old writers without records',
    file: 'dynamo/replica/retention.ts',
    find: 'this.kept(key, merged)',
    replace: 'remembered(merged.seen, merged.live, 1)',
    inHistories: { check: 'REAP-1', everyday: true },
  },
  {
    name: 'everyday core: an owner acknowledges before its commit',
    file: 'dynamo/replica/replica-answers.ts',
    find: "{ type: 'stored', id, strict }, write)",
    replace: "{ type: 'stored', id, strict })",
    inHistories: { check: 'S7', everyday: true },
  },
  {
    name: 'everyday core: a replaced version stays',
    file: 'dynamo/version/state.ts',
    find: 'if (!covers(b.seen, left.dot)) live.push(left);',
    replace: 'live.push(left);',
    inHistories: { check: 'S5', everyday: true },
  },
  {
    name: 'everyday: a list opens only when it is live',
    file: 'lists/hold/held-view.ts',
    find: 'if (!waits)',
    replace: "if (!waits && status === 'live')",
    inHistories: { check: 'no-list', everyday: true },
  },
  {
    name: 'everyday: equal holders list all their keys again and again',
    file: 'lists/prefix/source.ts',
    find: 'const isEager =',
    replace: 'if (this.node !== this.#env.self) this.foreign = allBuckets; const isEager =',
    inHistories: { check: 'traffic', story: 'everyday: devices with equal lists send little in a long meeting' },
  },
  {
    name: 'everyday: an heir leaves out the deletes of a closed tab',
    file: 'devices/absence/inheritance.ts',
    find: 'states.map(',
    replace: 'states.filter(({ live }) => live.length > 0).map(',
    inHistories: {
      check: 'own-disk',
      story: '[ID-2] everyday: edits and deletes of a second tab show in the next visit',
    },
  },
  {
    name: 'everyday: gossip has no budget',
    file: 'dynamo/membership/gossip-budget.ts',
    find: 'else if (this.#isBounded(peer))',
    replace: 'else if (false)',
    inHistories: {
      check: 'traffic',
      story: '[MEM-35] everyday: sixteen phones that have used a room apart agree within 8 s on thin uplinks',
    },
  },
  {
    name: 'everyday: no one-timer is ever removed',
    file: 'devices/absence/attendance.ts',
    find: 'this.#gone = this.#findGone();',
    replace: '',
    inHistories: {
      check: 'members',
      story: '[MEM-34] everyday: one-timers who each meet one regular do not pile up in its ring',
    },
  },
  {
    name: 'everyday: a merge drops what the third device has counted',
    file: '../collection/item/counter.ts',
    find: 'const all = counters.flatMap(',
    replace: 'const all = counters.slice(0, 2).flatMap(',
    inHistories: { check: 'shown-lost', everyday: true },
  },
  {
    name: 'everyday: a counter grows with each increment',
    file: '../collection/item/counter.ts',
    find: 'const own = shares[at];',
    replace: 'const own = shares[-1];',
    inHistories: {
      check: 'metadata',
      story: '[COLL-7] [COLL-9] everyday: a counter is exact and small after 200 visits of three devices',
    },
  },
];

export const everyday: readonly Mutant[] = [
  ...inHistories,
  ...inScenarios.map((mutant) => ({ ...mutant, test: 'sim/scenarios/holds.test.ts' })),
];
