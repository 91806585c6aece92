/**
 * The decisions of a seed before the first event: the settings of the ring, the load, and the kinds of faults.
 * Invariant: a plan depends only on (seed, nodes, events). Each seed leaves out a random part of the faults, since one
 * fault can hide the effect of another.
 */
import { defaultTimes, type NodeOptions, type Times } from '../../src/core/config.ts';
import { type Limits, limits } from '../../src/core/limits.ts';
import { SeededRandom } from './random.ts';

/** The kinds of faults, by name: sim/faults has one for each. */
export const faultKinds = [
  'halves',
  'one-way',
  'one-way-for-good',
  'bridge',
  'ring',
  'isolate',
  'pair',
  'filter',
  'flap',
  'cut-6s',
  'cut-60s',
  'loss',
  'repetition',
  'jitter',
  'slow-link',
  'bandwidth',
  'crash',
  'power-cut',
  'power-cut-of-all',
  'close',
  'reload',
  'kill-in-write',
  'pause',
  'stall',
  'slow-cpu',
  'timers-1hz',
  'hidden',
  'skew',
  'clock-jump-5min',
  'clock-jump-10years',
  'lid',
  'drift',
  'slow-disk',
  'full-disk',
  'write-error',
  'reopen',
  'closed-database',
  'wipe',
  'rot',
  'partial-loss',
  'restored-profile',
  'partial-loss-at-start',
  'configure',
  'join',
  'duplicate',
  'leave',
  'remove',
  'return',
  'split-brain',
  'absence',
  'signaling-gone',
  'signaling-grey',
  'signaling-lying',
  'visit',
  'heir',
] as const;

/** With the variants of `visit` and `absence`. They are not in `faultKinds`, whose type is part of the package's API. */
export const allFaultKinds = [...faultKinds, 'offline-visitor', 'weeks-away'] as const;

/** The name of a kind of fault. */
export type FaultKind = (typeof allFaultKinds)[number];

/** Faults of runs in which tabs come and go (`withChurn`). */
const ofChurn: ReadonlySet<FaultKind> = new Set<FaultKind>(['visit', 'offline-visitor', 'heir']);

/** The kinds of clients, by name: sim/load has a workload for each. */
export const workloadKinds = ['registers', 'carts', 'blind', 'interleaved', 'deleters', 'sessions', 'sets'] as const;

/** The name of a workload. `newcomers` is costly, so few seeds have it. */
export type WorkloadKind = (typeof workloadKinds)[number] | 'copies' | 'newcomers';

/** The kinds of lies, by name: sim/faults has one for each. */
export const lieKinds = [
  'dots',
  'contexts',
  'twins',
  'acks',
  'nothing',
  'everything',
  'votes',
  'events',
  'foundings',
  'settings',
  'ghosts',
  'checkpoints',
  'endless',
  'floods',
  'unasked',
  'newer',
] as const;

export type LieKind = (typeof lieKinds)[number];

/** Rings of more nodes are large: all their nodes are members from the start. */
const small = 32;
const partitionsEach = 4;

export const isLarge = (nodes: number): boolean => nodes > small;

/** The choice of a seed suits a few nodes. In a large ring, each node gets a few partitions. */
const partitionsFor = (nodes: number, chosen: number): number =>
  isLarge(nodes) ? Math.min(4096, 2 ** Math.ceil(Math.log2(partitionsEach * nodes))) : chosen;

/** The settings of a run, as `makePlan` draws them from a seed. */
export interface Plan {
  readonly seed: number;
  readonly nodes: number;
  /** The faults end after the nodes have handled this many inputs. */
  readonly events: number;
  readonly node: Omit<NodeOptions, 'self' | 'seed' | 'weight' | 'zone'>;
  readonly zones: number;
  readonly weights: readonly number[];
  /** Whether all nodes start at once. Otherwise each joins the ring that exists. */
  readonly together: boolean;
  readonly keys: number;
  readonly carts: number;
  /** Mean ms from one operation, or one fault, to the next. */
  readonly operationEvery: number;
  readonly faultEvery: number;
  readonly faults: readonly FaultKind[];
  readonly workloads: readonly WorkloadKind[];
  /** Probability that a plain put has no context. */
  readonly blind: number;
  readonly diskLatency: number;
  /** Keys that come with the opening of a disk, and in each later part ([STO-7]); 0: all at once. */
  readonly keysAtOnce: number;
  readonly delay: number;
  readonly goodbye: number;
  /** Whether one host stays dead after the faults, until the others are at rest without it. */
  readonly leavesOneDead: boolean;
  /** Whether all tabs leave at once at the end ([XFER-4]). */
  readonly allLeave: boolean;
  /** How many members lie until the faults end, and how; undefined if none does ([VER-8]). */
  readonly liars?: { readonly count: number; readonly kinds: readonly (LieKind | 'circles')[]; readonly often: number };
  /** Whether every second node commits relaxed. */
  readonly mixed: boolean;
  /** Whether every fifth node remains a visitor while there are members ([MEM-26]). */
  readonly someOnlyVisit: boolean;
  /** The share of the pairs of tabs that can never link. If it is set, the first node is a kept node (mesh.ts). */
  readonly missingLinks?: number;
  /** If true, every get and put may wait, as on a node with far more requests than a run has ([ROUND-5]). */
  readonly isBusy?: boolean;
  /** Whether all gets and puts come in bulk ([ROUND-1]). */
  readonly isBulk?: boolean;
  /** If true, each tab also edits a collection (`withCollections`). */
  readonly hasCollections?: boolean;
  /** If set, only these faults and operations take place, counted from 1 in the order of their times. */
  readonly onlyFaults?: readonly number[];
  readonly onlyOperations?: readonly number[];
  /** If true, the run simulates days: messages skip the codec, and steps are not traced. */
  readonly lastsDays?: boolean;
  /** If true, the run ends at the first violation. */
  readonly endsAtViolation?: boolean;
}

/** One to five copies, with any R and W that they allow. */
function replicationOf(random: SeededRandom): NodeOptions['replication'] {
  const n = random.int(1, 5);
  return { n, r: random.int(1, n), w: random.int(1, n) };
}

/** In one ring of three, some limits are so small that the ring reaches them. */
function smallLimits(seed: number): Partial<Limits> {
  const random = new SeededRandom(seed + 1_000_000_007);
  if (!random.chance(1 / 3)) return {};
  const pick = (small: number, name: keyof Limits): number => (random.chance(0.5) ? small : limits[name]);
  return {
    siblingsMax: pick(4, 'siblingsMax'),
    writersMax: pick(12, 'writersMax'),
    countedKeys: pick(2, 'countedKeys'),
    sliceKeys: pick(3, 'sliceKeys'),
    partBytes: pick(200, 'partBytes'),
    listBytes: pick(500, 'listBytes'),
    answerBytes: pick(5, 'answerBytes'),
    concurrentMax: pick(8, 'concurrentMax'),
    pullPartitions: pick(1, 'pullPartitions'),
    pageKeys: pick(1, 'pageKeys'),
    pageBytes: pick(400, 'pageBytes'),
  };
}

/** In one ring of four, new nodes visit if there are enough members. In one of 20, they visit if there is any. */
function joinOf(seed: number): NodeOptions['join'] {
  const random = new SeededRandom(seed + 2_000_000_011);
  if (random.chance(0.25)) return 'auto';
  return random.chance(0.07) ? 'visit' : 'now';
}

/** In half of the rings with `auto`, every fifth node remains a visitor. */
const onlyVisitOf = (seed: number): boolean => joinOf(seed) === 'auto' && seed % 2 === 0;

/** In one ring of three, silent members go out. In one of ten, they are removed. */
function absencesOf(seed: number): Pick<Times, 'outAfter' | 'removeAfter' | 'probation'> {
  const random = new SeededRandom(seed + 1_500_000_001);
  return {
    outAfter: random.chance(1 / 3) ? random.int(3000, 15_000) : 0,
    removeAfter: random.chance(0.1) ? random.int(5000, 20_000) : 0,
    probation: random.int(1000, 20_000),
  };
}

/** How long nodes remember replaced writes, and the length of the days in which they count that. */
export const memoryOf = (reapMemory: number): Pick<Times, 'reapMemory' | 'day' | 'alive'> => ({
  reapMemory,
  day: Math.min(defaultTimes.day, reapMemory / 4),
  // Clocks that differ by less than this are in step, so it is a small part of a day.
  alive: Math.min(defaultTimes.alive, reapMemory / 20),
});

/** In one ring of three, nodes return after weeks. */
const hasWeeksAway = (seed: number): boolean => new SeededRandom(seed + 2_300_000_017).chance(1 / 3);

/** In one ring of three, disks are read in parts. */
function keysAtOnceOf(seed: number): number {
  const random = new SeededRandom(seed + 1_700_000_009);
  return random.chance(1 / 3) ? random.int(1, 5) : 0;
}

/**
 * In one small ring of 15, a key gets more writers than it remembers. Mostly the limit is
 * low for that. In one ring of 100 it is the true one.
 */
function withNewcomers(plan: Plan): Plan {
  const random = new SeededRandom(plan.seed + 1_900_000_043);
  if (plan.nodes > crowdNodes || !random.chance(1 / 15)) return plan;
  const writersMax = random.chance(0.15) ? limits.writersMax : random.int(12, 40);
  return {
    ...plan,
    node: { ...plan.node, limits: { ...plan.node.limits, writersMax } },
    workloads: [...plan.workloads, 'newcomers'],
  };
}

/** In one run of five, tabs also export keys and import them. */
const copiesOf = (seed: number): WorkloadKind[] =>
  new SeededRandom(seed + 2_100_000_011).chance(0.2) ? ['copies'] : [];

/** The number of nodes that a seed chooses. A ring of 20 takes as long as seven rings of 6. */
export function drawnNodes(seed: number): number {
  const random = new SeededRandom(seed);
  if (random.chance(0.05)) return 20;
  return random.chance(0.1) ? 3 : 6;
}

/** In one run of four, all nodes batch their requests. In the others, a node does so only if its clients happen to keep it busy. */
export const sometimesBusy = (plan: Plan): Plan =>
  new SeededRandom(plan.seed + 2_500_000_001).chance(0.25) ? { ...plan, isBusy: true } : plan;

/** In one of four other runs, all gets and puts go in pages. Few come at the same time, so even a single one makes a page. */
export function sometimesBulk(plan: Plan): Plan {
  if (plan.isBusy || !new SeededRandom(plan.seed + 2_700_000_023).chance(0.25)) return plan;
  return { ...plan, isBulk: true, node: { ...plan.node, limits: { ...plan.node.limits, leastRoundCalls: 1 } } };
}

/** Draws the settings of a run from a seed. `without` names faults to leave out. */
export function makePlan(seed: number, nodes: number, events: number, without: readonly string[] = []): Plan {
  const random = new SeededRandom(seed);
  const pick = <T>(...choices: [T, ...T[]]): T => random.pick(choices) ?? choices[0];
  const isDrawn = (kind: FaultKind): boolean =>
    kind === 'weeks-away'
      ? hasWeeksAway(seed) && !without.includes('absence')
      : !ofChurn.has(kind) && random.chance(0.5);
  const faults = allFaultKinds.filter((kind) => isDrawn(kind) && !without.includes(kind));
  const times: Times = {
    ...defaultTimes,
    syncInterval: pick(3000, 10_000),
    hedgeAfter: pick(100, 400),
    straggler: pick(50, 300),
    scrub: pick(100, 1000),
    hintAge: pick(defaultTimes.hintAge, 5000, 20_000),
    ...memoryOf(pick(defaultTimes.reapMemory, defaultTimes.reapMemory, 60_000)),
    ...absencesOf(seed),
  };
  return withNewcomers({
    seed,
    nodes,
    events,
    node: {
      join: joinOf(seed),
      replication: random.chance(0.4) ? { n: 3, r: 2, w: 2 } : replicationOf(random),
      partitions: partitionsFor(nodes, pick(8, 32, 64)),
      durability: pick('strict', 'strict', 'strict', 'strict', 'one-strict', 'relaxed'),
      underQuorum: pick('accept', 'accept', 'accept', 'reject'),
      times,
      limits: {
        ...limits,
        cacheBytes: pick(0, 400, 1_000_000),
        hintBytes: pick(limits.hintBytes, limits.hintBytes, 3000),
        historyLength: pick(4, 12, 256),
        writersTold: 1 + (seed % 3),
        ...smallLimits(seed),
        // In one ring of five, all values count as long: gets and watches load them ([VER-14]).
        ...(seed % 5 === 2 && { answerBytes: 5 }),
      },
    },
    zones: pick(1, 2, nodes),
    weights: pick([1], [1], [1, 2], [1, 1, 4]),
    together: random.chance(0.5),
    keys: pick(3, 10, 30),
    carts: random.int(1, 3),
    operationEvery: pick(20, 60, 150),
    faultEvery: pick(400, 1500, 4000),
    faults,
    workloads: [...workloadKinds.filter((kind) => kind === 'registers' || random.chance(0.6)), ...copiesOf(seed)],
    blind: pick(0, 0.1, 0.4),
    diskLatency: pick(2, 10, 40),
    keysAtOnce: keysAtOnceOf(seed),
    delay: pick(2, 8, 40),
    goodbye: pick(0, 0.5, 1),
    leavesOneDead: random.chance(0.2),
    allLeave: !isLarge(nodes) && seed % 4 === 1,
    mixed: random.chance(0.25),
    someOnlyVisit: onlyVisitOf(seed),
  });
}

/**
 * The same run in a room with many visits. Tabs open and close all the time, some for so long that the other nodes
 * forget what was deleted meanwhile. Silent members go out, new nodes visit, and histories are folded while some nodes
 * are away.
 */
export function withChurn(plan: Plan): Plan {
  const random = new SeededRandom(plan.seed + 900_000_011);
  const { node, faults } = plan;
  const times = {
    outAfter: random.int(4000, 40_000),
    probation: random.int(1000, 20_000),
    ...(random.chance(0.5) && memoryOf(20_000)),
  };
  return {
    ...plan,
    node: {
      ...node,
      join: 'auto',
      limits: { ...node.limits, historyLength: 4 },
      times: { ...node.times, ...times },
    },
    faults: [...new Set<FaultKind>([...faults, 'absence', 'reload', 'lid', ...ofChurn])],
    faultEvery: 400,
  };
}

/** The same run in a small crowd: its limits are so low that a dozen nodes have gateways, and most of them cannot join. */
export function withCrowd(plan: Plan): Plan {
  const random = new SeededRandom(plan.seed + 1_300_000_021);
  const { node } = plan;
  const limits = { ...node.limits, crowdAbove: 7, visitorsEach: random.int(1, 3), membersMax: random.int(4, 6) };
  return {
    ...plan,
    node: { ...node, join: 'auto', limits },
    faults: [...new Set<FaultKind>([...plan.faults, 'offline-visitor'])],
  };
}

/**
 * The same run in a network where tabs cannot link with each other: none in half of the runs, some in the others. The
 * tabs do not all leave at the end, since the kept node may go first.
 */
export function withMesh(plan: Plan): Plan {
  return { ...plan, missingLinks: plan.seed % 2 === 1 ? 1 : 0.4, allLeave: false };
}

/** The same run with a collection in each tab. In one run of three, a page has room for very few keys. */
export function withCollections(plan: Plan): Plan {
  const { node } = plan;
  const small = plan.seed % 3 === 0 && { prefixPageKeys: 2, prefixPageBytes: 600 };
  return { ...plan, hasCollections: true, node: { ...node, limits: { ...node.limits, ...small } } };
}

/** The nodes of a crowd at its start. */
export const crowdNodes = 12;

/**
 * Faults that would harm even without liars: they take data that a disk had promised to keep, or a copy of it, or set W
 * to one.
 */
const notWithLiars: ReadonlySet<FaultKind> = new Set<FaultKind>([
  'wipe',
  'rot',
  'partial-loss',
  'partial-loss-at-start',
  'restored-profile',
  'remove',
  'configure',
  'one-way-for-good',
  'leave',
  'heir',
  'return',
  'split-brain',
]);

/**
 * The same run with one or two liars, which lie in these ways, or as the seed says. A node gives up its copy once W
 * owners say that they have it. So W is larger than the number of liars, and at least one honest owner has the copy.
 */
export function withLiars(plan: Plan, only?: readonly LieKind[]): Plan {
  const random = new SeededRandom(plan.seed + 1_200_000_007);
  const count = random.chance(0.3) ? 2 : 1;
  const n = random.int(count + 2, 5);
  const kinds = lieKinds.filter(() => random.chance(0.3));
  return {
    ...plan,
    liars: {
      count,
      kinds: only ?? (kinds.length > 0 ? kinds : ['dots']),
      often: 0.02 + random.fraction() * 0.3,
    },
    node: {
      ...plan.node,
      // A false claim about a writer costs that writer its name. So there are more writers than a small limit allows
      // ([VER-5]).
      limits: { ...plan.node.limits, writersMax: limits.writersMax, partBytes: limits.partBytes },
      join: 'now',
      replication: { n, r: random.int(1, n), w: random.int(count + 1, n) },
    },
    faults: plan.faults.filter((kind) => !notWithLiars.has(kind)),
    workloads: plan.workloads.filter((kind) => !['carts', 'sets', 'copies', 'newcomers'].includes(kind)),
    leavesOneDead: false,
  };
}
