/**
 * Looks at the room every quarter of an hour during the simulated days. Invariant: the looks change nothing, and have
 * their own random numbers.
 */
import { expected } from '../../checkers/lost.ts';
import { primariesOf } from '../../checkers/settled.ts';
import type { Host } from '../../world/host.ts';
import { shortName } from '../../world/names.ts';
import type { WriteOperation } from '../../world/operation-log.ts';
import { SeededRandom } from '../../world/random.ts';
import { acknowledged, isOn, isThin, mustBeThere } from './copies.ts';
import type { Costs } from './costs.ts';
import { type Deeds, keys } from './customers.ts';
import type { Healing } from './departures.ts';
import { hour, minute } from './visits.ts';
import { Week, type WeekSetup } from './week.ts';

const lookEvery = 15 * minute;
/** Keys of each look. */
const sample = 50;
/** How often copies are counted, and of how many keys. */
const countEvery = minute;
const counted = 10;
/** On the last evening, this many nodes come back, and then nothing else happens for this many ms. */
const returning = 10;
const lastsLong = hour;

/** Sums over the looks at some keys, each minute. */
interface Copies {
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
export interface Sample extends Deeds, Costs, Copies {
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
  /** The duration of the measurement, on this machine. */
  readonly seconds: number;
}

export function measure(asked: WeekSetup, say: (line: string) => void): Measured {
  const started = performance.now();
  const week = new Week(asked);
  const { world } = week;
  const random = new SeededRandom(asked.seed + 2);
  const looks: Sample[] = [];
  const seconds = (): number => Math.round((performance.now() - started) / 1000);
  while (world.now < week.length && !world.broken) {
    const look = { ...copiesUntil(week, random, world.now + lookEvery), ...lookAt(week, random) };
    looks.push(look);
    if (look.at % (3 * hour) === 0)
      say(`${seconds()} s, ${told(look)}, ${world.violations.length} violations, ${world.steps} steps`);
  }
  if (!world.broken) lastEvening(week, random);
  const writes = [...world.log.writes.values()];
  return {
    ...asked,
    looks,
    lost: lostOf(week),
    excused: writes.filter(({ excused, status }) => excused && status === 'ok').length,
    short: week.short,
    violations: world.violations.map(({ checker, at, text }) => `${checker} at ${at}: ${text}`),
    operations: world.log.count,
    steps: world.steps,
    hash: world.hash.hex,
    seconds: seconds(),
  };
}

/**
 * Some nodes come back that were away for less time than deletions are remembered. After a rest, no owner may have a
 * write that another owner knows to be replaced. A tab that was away for longer may bring one back ([DEL-2]).
 */
function lastEvening(week: Week, random: SeededRandom): void {
  const { world, customers, shop } = week;
  customers.stop();
  const since = world.now - world.plan.node.times.reapMemory;
  const isKnown = (host: Host): boolean => (shop.closedAt.get(host) ?? 0) > since && !host.disk.keys().next().done;
  const away = world.hosts.filter((host) => host.state === 'down' && isKnown(host));
  for (const host of random.shuffle(away).slice(0, returning)) world.start(host);
  world.pass(lastsLong);
  for (const key of world.log.keys()) {
    const { must, may } = expected(world.log, key);
    const primaries = primariesOf(world, key);
    for (const host of primaries) {
      for (const version of host.disk.entry(key)?.live ?? []) {
        const write = world.log.identify(key, version);
        if (write === undefined || must.has(write) || may.has(write)) continue;
        const isReplaced = primaries.some(({ disk }) => disk.hasReplaced(key, version.dot));
        // The write that replaced it may be only on closed tabs.
        if (!isReplaced) continue;
        world.report('S4', `write ${write.index} of ${key} is back on ${shortName(host.id)}`);
      }
    }
  }
}

const told = (look: Sample): string =>
  [
    `hour ${look.at / hour}: ${look.awake} tabs, ${JSON.stringify(look.members)} and ${look.visitors} visitors`,
    `history ${look.history}, ${look.hints} hints, ${look.missed} of ${look.reads} reads missed`,
    `${look.thin} of ${look.sampled} keys thin, ${look.away} away, ${look.durable} of ${look.receipts} receipts durable`,
  ].join(', ');

function copiesUntil({ world, shop }: Week, random: SeededRandom, end: number): Copies {
  const copies = { sampled: 0, thin: 0, away: 0 };
  while (world.now < end && !world.broken) {
    world.pass(countEvery);
    // No copy can be made across a network partition.
    if (shop.isCut) continue;
    const awake = shop.awake();
    const hosts = awake.map(({ host }) => host);
    const settled = awake.filter(({ openedAt }) => world.now - openedAt > minute).map(({ host }) => host);
    const awaited = random
      .shuffle(keys)
      .slice(0, counted)
      .map((key) => mustBeThere(world, shop, key));
    copies.sampled += awaited.length;
    copies.thin += awaited.filter((writes) => isThin(settled, writes)).length;
    copies.away += awaited.filter((writes) => writes.some((write) => !hosts.some((host) => isOn(host, write)))).length;
  }
  return copies;
}

function lookAt(week: Week, random: SeededRandom): Omit<Sample, keyof Copies> {
  const { world, shop } = week;
  const awake = shop.awake().map(({ host }) => host);
  const view = awake[0]?.core?.view();
  const looked = random.shuffle(keys).slice(0, sample);
  const members: Record<string, number> = {};
  for (const { status } of view?.members ?? []) members[status] = (members[status] ?? 0) + 1;
  const scaled = (count: number): number => Math.round((count * keys.length) / sample);
  return {
    ...week.customers.take(),
    ...week.costs.take(),
    healings: week.departures.take(),
    at: world.now,
    awake: awake.length,
    members,
    visitors: view?.visitors.length ?? 0,
    history: awake[0]?.disk.history.length ?? 0,
    dialled: Math.round(awake.reduce((sum, { dial }) => sum + dial.size, 0) / Math.max(1, awake.length)),
    hints: awake.reduce((sum, host) => sum + (host.core?.view().hints.held ?? 0), 0),
    deleted: scaled(looked.filter((key) => awake.some((host) => host.disk.entry(key)?.live.length === 0)).length),
    writers: looked.map((key) => Math.max(0, ...awake.map((host) => host.disk.entry(key)?.seen.length ?? 0))),
    dataBytes: scaled(looked.reduce((sum, key) => sum + Math.max(0, ...awake.map((host) => bytesOn(host, key))), 0)),
    diskBytes: Math.round(awake.reduce((sum, host) => sum + diskBytesOf(host), 0) / Math.max(1, awake.length)),
    alarms: [...new Set(awake.flatMap((host) => host.core?.view().alarms.map(({ code }) => code) ?? []))],
  };
}

/** About the size of the key in a message. */
function bytesOn({ disk }: Host, key: string): number {
  const { seen = [], live = [] } = disk.entry(key) ?? {};
  return 60 + 20 * seen.length + live.reduce((sum, { size }) => sum + 40 + size, 0);
}

const diskBytesOf = (host: Host): number => [...host.disk.keys()].reduce((sum, key) => sum + bytesOn(host, key), 0);

function lostOf({ world }: Week): number {
  const isLost = (write: WriteOperation): boolean => !world.hosts.some((host) => isOn(host, write));
  return [...world.log.keys()].flatMap((key) => acknowledged(world, key).filter(isLost)).length;
}
