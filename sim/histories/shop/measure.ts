/**
 * Looks at the room every quarter of an hour during the simulated days. Invariant: the looks change nothing, and have
 * their own random numbers.
 */
import { defaultOptions, defaultTimes } from '../../../src/core/config.ts';
import { dotName } from '../../../src/core/ids.ts';
import { SeededRandom } from '../../world/random.ts';
import { fork, type Scene } from '../events.ts';
import { clock, sleep } from '../platform/clock.ts';
import type { TappedNode } from '../wiretap.ts';
import type { World } from '../world.ts';
import { areOn, Copies, isThin } from './copies.ts';
import { CostMeter, type Costs } from './costs.ts';
import { Customers, type Deeds, keys } from './customers.ts';
import { Departures, type Healing } from './departures.ts';
import { nodeOptionsOf, type WeekSetup } from './setup.ts';
import { CornerShop } from './shop.ts';
import { daysOf, hour, minute } from './visits.ts';

const lookEvery = 15 * minute;
/** Keys of each look. */
const sample = 50;
/** How often copies are counted, and of how many keys. */
const countEvery = minute;
const counted = 10;
/** On the last evening, this many devices come back, and then nothing else happens for at most this many ms. */
const returning = 10;
const lastsLong = hour;

/** Sums over the looks at some keys, each minute. */
interface CopyCounts {
  readonly sampled: number;
  /**
   * Keys whose acknowledged writes are on too few tabs that are awake. Tabs that came less than a minute ago do not
   * count.
   */
  readonly thin: number;
  /** Keys with a write that is on no tab that is awake. */
  readonly away: number;
}

/** One look at the room. Sums count from the look before. */
export interface Sample extends Deeds, Costs, CopyCounts {
  /** Simulated ms from the beginning. */
  readonly at: number;
  readonly healings: readonly Healing[];
  readonly awake: number;
  /** The number of members by status, as the first tab that is awake sees them. */
  readonly members: Readonly<Record<string, number>>;
  readonly visitors: number;
  /** Events of the history. The folded ones count as one. */
  readonly history: number;
  /** The mean number of nodes that a tab dials. */
  readonly dialled: number;
  /** The hints in all tabs that are awake. */
  readonly hints: number;
  /** Keys of which only a deletion is remembered, estimated from the sampled keys. */
  readonly deleted: number;
  /** The most writers that a node remembers of each sampled key. */
  readonly writers: readonly number[];
  /** Bytes of all data, each key counted once; and the mean bytes on the disk of a tab that is awake. */
  readonly dataBytes: number;
  readonly diskBytes: number;
  readonly alarms: readonly string[];
}

export interface Measured extends WeekSetup {
  readonly looks: readonly Sample[];
  /** Acknowledged writes that are on no disk any more, without those whose W disks were all cleared. */
  readonly lost: number;
  readonly excused: number;
  readonly short: { readonly tabs: number; readonly members: number };
  readonly violations: readonly string[];
  readonly operations: number;
  readonly steps: number;
  readonly hash: string;
  /** The CPU time of the measurement, on this machine. */
  readonly seconds: number;
}

/** The part of the result that the worker's `Outcome` lacks. */
export type Figures = Pick<Measured, 'looks' | 'lost' | 'excused' | 'short' | 'operations'>;

interface Week extends Scene {
  readonly shop: CornerShop;
  readonly copies: Copies;
  readonly customers: Customers;
  readonly costs: CostMeter;
  readonly departures: Departures;
}

export async function measure(world: World, setup: WeekSetup): Promise<Figures> {
  Object.assign(defaultOptions, nodeOptionsOf(setup));
  const scene = { world, random: new SeededRandom(setup.seed + 2) };
  const days = daysOf(setup.seed, setup.days);
  const shop = new CornerShop(fork(scene), days);
  const copies = new Copies(world, shop);
  const customers = new Customers(fork(scene), shop, copies, setup.slower);
  const departures = new Departures(shop, copies, fork(scene).random);
  const costs = new CostMeter();
  const week = { ...scene, shop, copies, customers, costs, departures };
  world.wiretap.listeners.push((node, input, ready) => costs.stepped(node, input, ready));
  const short = { tabs: 0, members: 0 };
  shop.onEnd = (ended, hasSibling) => {
    departures.ended(ended, hasSibling && !setup.without.includes('heirs'));
    if (clock.now - ended.tab.startedAt >= defaultTimes.probation || costs.returned.has(ended.node)) return;
    short.tabs += 1;
    if (costs.members.has(ended.node.id)) short.members += 1;
  };

  const looks: Sample[] = [];
  for (let at = lookEvery; at < days.length + lookEvery; at += lookEvery) {
    const look = { at, ...(await countCopies(week)), ...lookAt(week) };
    looks.push(look);
    if (at % hour === 0) process.stderr.write(`${told(look)}, ${world.log.violations.length} violations\n`);
  }
  await lastEvening(week, Math.min(lastsLong, days.length / 24));
  shop.end();
  const { lost, excused } = copies.gone();
  for (const { key, edit } of lost) world.log.report('lost', `no disk has ${edit.name} of ${key}`);
  const operations = looks.reduce((sum, { reads, writes }) => sum + reads + writes, 0);
  return { looks, lost: lost.length, excused: excused.length, short, operations };
}

/** `came-back`: some devices return. After a rest, no owner may have a write that another owner knows to be replaced. */
async function lastEvening({ world, random, customers, shop }: Week, restMs: number): Promise<void> {
  customers.stop();
  for (const device of random.shuffle(world.devices).slice(0, returning)) shop.open(device, Number.POSITIVE_INFINITY);
  await sleep(restMs);
  const rested = shop
    .awake()
    .filter(({ tab }) => clock.now - tab.resumedAt >= restMs / 2)
    .map(({ node }) => node);
  const rings = new Map(rested.map((node) => [node, node.core.view().ring]));
  for (const key of keys) {
    const owners = rested.filter((node) =>
      rings.get(node)?.primaries[node.core.explain(key).partition]?.includes(node.id),
    );
    const liveOn = (node: TappedNode) => node.entry(key)?.live.map(({ dot }) => dot) ?? [];
    for (const owner of owners)
      for (const dot of liveOn(owner)) {
        world.log.count('owners compared');
        if (owners.some((other) => other.knows(key, dot) && !liveOn(other).map(dotName).includes(dotName(dot))))
          world.log.report('came-back', `the replaced write ${dotName(dot)} of ${key} is on ${owner.name}`);
      }
  }
}

const told = (look: Sample): string =>
  [
    `hour ${look.at / hour}: ${look.awake} tabs, ${JSON.stringify(look.members)} and ${look.visitors} visitors`,
    `history ${look.history}, ${look.hints} hints, ${look.missed} of ${look.reads} reads missed`,
    `${look.thin} of ${look.sampled} keys thin, ${look.away} away, ${look.durable} of ${look.receipts} receipts durable`,
  ].join(', ');

/** Takes until the next look. */
async function countCopies({ shop, copies, random }: Week): Promise<CopyCounts> {
  const counts = { sampled: 0, thin: 0, away: 0 };
  for (let left = lookEvery / countEvery; left > 0; left--) {
    await sleep(countEvery);
    // No copy can be made across a network partition.
    if (shop.cuts.size > 0) continue;
    const awake = shop.awake();
    const settled = awake.filter(({ tab }) => clock.now - tab.startedAt > minute);
    const awaited = random
      .shuffle(keys)
      .slice(0, counted)
      .map((key) => copies.due(key));
    counts.sampled += awaited.length;
    counts.thin += awaited.filter((writes) => isThin(settled, writes)).length;
    counts.away += awaited.filter((writes) => !areOn(awake, writes)).length;
  }
  return counts;
}

function lookAt(week: Week): Omit<Sample, keyof CopyCounts | 'at'> {
  const { random, shop } = week;
  const awake = shop.awake().map(({ node }) => node);
  const views = shop.awake().map(({ tab, store }) => tab.call(() => store.view()));
  const [view] = views;
  const looked = random.shuffle(keys).slice(0, sample);
  const members: Record<string, number> = {};
  for (const { status } of view?.members ?? []) members[status] = (members[status] ?? 0) + 1;
  const scaled = (count: number): number => Math.round((count * keys.length) / sample);
  return {
    ...week.customers.take(),
    ...week.costs.take(),
    healings: week.departures.take(),
    awake: awake.length,
    members,
    visitors: view?.visitors.length ?? 0,
    history: view?.ring.history ?? 0,
    dialled: Math.round(
      awake.reduce((sum, node) => sum + (week.costs.dialled.get(node) ?? 0), 0) / Math.max(1, awake.length),
    ),
    hints: views.reduce((sum, { hints }) => sum + hints.held, 0),
    deleted: scaled(looked.filter((key) => awake.some((node) => node.entry(key)?.live.length === 0)).length),
    writers: looked.map((key) => Math.max(0, ...awake.map((node) => node.entry(key)?.seen.length ?? 0))),
    dataBytes: scaled(looked.reduce((sum, key) => sum + Math.max(0, ...awake.map((node) => bytesOn(node, key))), 0)),
    diskBytes: Math.round(awake.reduce((sum, node) => sum + diskBytesOf(node), 0) / Math.max(1, awake.length)),
    alarms: [...new Set(views.flatMap(({ alarms }) => alarms.map(({ code }) => code)))],
  };
}

/** About the size of the key in a message. */
function bytesOn(node: TappedNode, key: string): number {
  const { seen = [], live = [] } = node.entry(key) ?? {};
  return 60 + 20 * seen.length + live.reduce((sum, { size }) => sum + 40 + size, 0);
}

const diskBytesOf = (node: TappedNode): number =>
  keys.filter((key) => node.entry(key)).reduce((sum, key) => sum + bytesOn(node, key), 0);
