/**
 * Simulates days in the room of a corner shop, with real cores and the checkers of every run. Invariant: a run depends
 * only on its setup.
 */
import { defaultOptions, defaultTimes, type Times } from '../../../src/core/config.ts';
import { RingNode } from '../../../src/core/node.ts';
import { AcksChecker } from '../../checkers/acks.ts';
import { AdmissionChecker } from '../../checkers/admission.ts';
import { AvailableChecker } from '../../checkers/available.ts';
import { BoundsChecker } from '../../checkers/bounds.ts';
import { DropsChecker } from '../../checkers/drops.ts';
import { ForgottenChecker } from '../../checkers/forgotten.ts';
import { OutVotingChecker } from '../../checkers/out-voting.ts';
import { ReadsChecker } from '../../checkers/reads.ts';
import { RingsChecker } from '../../checkers/ring.ts';
import { ValuesChecker } from '../../checkers/values.ts';
import { VersionsChecker } from '../../checkers/versions.ts';
import { Clients } from '../../load/clients.ts';
import type { Observer } from '../../world/observer.ts';
import { makePlan, type Plan } from '../../world/plan.ts';
import { World } from '../../world/world.ts';
import { replication } from './copies.ts';
import { CostMeter } from './costs.ts';
import { Customers } from './customers.ts';
import { Departures } from './departures.ts';
import { CornerShop, type Tab } from './shop.ts';
import { daysOf, minute, second } from './visits.ts';

/** The mechanisms that keep a room with many visits alive. Each can be switched off, to measure its effect. */
export const mechanisms = ['heirs', 'out', 'visitors'] as const;
export type Mechanism = (typeof mechanisms)[number];

export interface WeekSetup {
  readonly seed: number;
  readonly days: number;
  readonly without: readonly Mechanism[];
  /**
   * For long runs: pings, background work, writes and reads are this many times as rare. The visits stay the same, and
   * so does the time after which an absent member is out.
   */
  readonly slower: number;
}

/**
 * Failure detection and background work have longer times than in a browser, or a day would take hours to simulate.
 * They are still short compared with visits, and with the times after which members are out or come in, which are
 * minutes. The latter are the ring's own, except that this room puts members out after 5 minutes instead of 10, since
 * many come and go in it.
 */
const timesOf = (slower: number): Times => ({
  ...defaultTimes,
  ping: slower * 5 * second,
  suspectAfter: slower * 15 * second,
  stalledAfter: slower * 15 * second,
  gossip: slower * 2 * second,
  hintScan: slower * 20 * second,
  syncInterval: slower * 100 * second,
  scrub: slower * 20 * second,
  probeTimeout: 2 * second,
  alive: 10 * minute,
  outAfter: 5 * minute,
});

function planOf({ seed, without, slower }: WeekSetup): Plan {
  const times = timesOf(slower);
  const off = new Set<Mechanism>(without);
  return {
    ...makePlan(seed, 1, 0),
    node: {
      ...defaultOptions,
      partitions: 64,
      replication,
      join: off.has('visitors') ? 'now' : 'auto',
      times: { ...times, ...(off.has('out') && { outAfter: 0 }), ...(off.has('heirs') && { heirAfter: 0 }) },
    },
    lastsDays: true,
    weights: [1],
    zones: Number.MAX_SAFE_INTEGER,
    mixed: false,
    someOnlyVisit: false,
    goodbye: 0,
    delay: 20,
    diskLatency: 5,
    keysAtOnce: 0,
  };
}

export class Week {
  readonly world: World;
  readonly shop: CornerShop;
  readonly customers: Customers;
  readonly costs: CostMeter;
  readonly departures: Departures;
  /** In ms. */
  readonly length: number;
  /** Tabs that were there for less than the probation, and how many of them became members nevertheless. */
  readonly short = { tabs: 0, members: 0 };

  constructor(asked: WeekSetup) {
    const days = daysOf(asked.seed, asked.days);
    const plan = planOf(asked);
    const world = new World(plan, (options) => new RingNode(options));
    this.world = world;
    this.length = days.length;
    this.costs = new CostMeter(world);
    this.shop = new CornerShop(world, days, plan.node.times.heirAfter, (tab, hasHeir) => this.#ended(tab, hasHeir));
    this.departures = new Departures(world, this.shop);
    const clients = new Clients(world);
    world.observe(clients, this.costs, ...checkersOf(world, clients));
    this.customers = new Customers(world, this.shop, clients, asked.slower);
  }

  #ended(tab: Tab, hasHeir: boolean): void {
    this.departures.ended(tab, hasHeir);
    if (this.world.now - tab.openedAt >= defaultTimes.probation || tab.wasKnown) return;
    this.short.tabs += 1;
    if (this.costs.members.has(tab.host.id)) this.short.members += 1;
  }
}

const checkersOf = (world: World, clients: Clients): readonly Observer[] => [
  new VersionsChecker(world),
  new DropsChecker(world),
  new AcksChecker(world),
  new ReadsChecker(world),
  new RingsChecker(world),
  new AdmissionChecker(world),
  new BoundsChecker(world),
  new ForgottenChecker(world),
  new AvailableChecker(world, clients),
  new ValuesChecker(world),
  new OutVotingChecker(world),
];
