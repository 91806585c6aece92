/**
 * Months in the life of a room, as a seed draws them: which device opens the page when, and which disk is lost.
 * Invariant: the calendar is drawn before the run, so a change of the product changes no visit.
 */
import { defaultOptions, defaultTimes } from '../../src/core/config.ts';
import type { LineSpeed } from '../world/access-line.ts';
import { makePlan, memoryOf, type Plan } from '../world/plan.ts';
import { SeededRandom } from '../world/random.ts';

/** One tab, from its opening to its end. Times are in ms since the start of the occasion. */
export interface Visit {
  /** The number of a regular device, or a private window, whose storage ends with the visit. */
  readonly device: number | 'private';
  readonly from: number;
  readonly until: number;
  /** The tab increments the counter, or adds, renames or deletes a note. */
  readonly edits: readonly { readonly at: number; readonly of: 'counter' | 'note' }[];
  /** `crash`: the page gets no last event, as when a phone ends the browser. */
  readonly end: 'close' | 'crash';
}

/** What happens to the storage of a device or of the keeper while the room is empty. */
export interface StorageEvent {
  readonly kind: 'lost' | 'backed-up' | 'restored';
  readonly of: number | 'keeper';
}

/** Visits that follow a time in which no tab was open. */
export interface Occasion {
  readonly gapMs: number;
  readonly before: readonly StorageEvent[];
  readonly visits: readonly Visit[];
  /** If true, all visits are of one device, which reaches no server. */
  readonly isOffline: boolean;
  /** When the keeper's node opens; undefined if the room has no keeper, or the keeper is absent. */
  readonly keeperAt: number | undefined;
}

export interface Calendar {
  readonly plan: Plan;
  /** The number of items that the first visit adds. */
  readonly firstItems: number;
  /** On the last occasion, all devices meet. */
  readonly occasions: readonly Occasion[];
  /** The lines, which the devices get in turn. Without them, links have no limits. */
  readonly lines?: readonly LineSpeed[];
}

/** The probabilities by which one room differs from another. */
interface Habits {
  readonly devices: number;
  readonly meeting: number;
  readonly privateWindow: number;
  readonly secondTab: number;
  readonly offline: number;
  readonly crash: number;
  readonly eviction: number;
  readonly keeperFault: number;
  readonly longVisit: number;
  readonly counting: number;
}

const reunionMs = 13_000;

const pick = <T>(random: SeededRandom, ...choices: [T, ...T[]]): T => random.pick(choices) ?? choices[0];

/** Most rooms have a few devices. One in 100 has up to 30. */
export function drawnDevices(seed: number): number {
  const random = new SeededRandom(seed + 3_100_000_027);
  if (random.chance(0.01)) return random.int(10, 30);
  return random.chance(0.06) ? random.int(6, 9) : random.int(2, 5);
}

export function drawCalendar(seed: number, devices = drawnDevices(seed)): Calendar {
  const random = new SeededRandom(seed + 3_300_000_001);
  // Only a room with many page loads shows what grows with them. Its visits are short, which keeps the run cheap.
  const hasManyLoads = random.chance(0.03);
  const count = hasManyLoads ? random.int(130, 200) : devices + random.int(6, 16);
  const habits = drawHabits(random, devices, hasManyLoads);
  const meanGapMs = (random.int(60, 240) * defaultTimes.day) / count;
  const keptFrom = pick(random, 0, 0, random.int(1, count - 1), count, count, count);
  const occasions = Array.from({ length: count }, (_, at) => drawOccasion(random, habits, meanGapMs, at >= keptFrom));
  const calendar = {
    plan: drawPlan(random, seed, devices, keptFrom === 0 && seed % 2 === 0),
    firstItems: pick(random, 0, 3, 3, 8, 8, 30),
    occasions: [...occasions, reunion(random, devices, keptFrom < count)],
  };
  return seed % 3 === 0 && !hasManyLoads ? onSlowLines(new SeededRandom(seed + 3_500_000_011), calendar) : calendar;
}

function onSlowLines(random: SeededRandom, calendar: Calendar): Calendar {
  return { ...calendar, lines: Array.from({ length: 5 }, () => drawLine(random)) };
}

function drawLine(random: SeededRandom): LineSpeed {
  const up = pick(random, 0.5, 1, 2, 5);
  return { up, down: up * random.int(2, 8), roundTripMs: random.int(20, 200), bufferMs: random.int(20, 250) };
}

function drawHabits(random: SeededRandom, devices: number, hasManyLoads: boolean): Habits {
  return {
    devices,
    meeting: hasManyLoads ? 0.03 : pick(random, 0.15, 0.3, 0.5),
    privateWindow: pick(random, 0, 0.05, 0.3),
    secondTab: pick(random, 0, 0.05, 0.2),
    offline: pick(random, 0, 0.1, 0.3),
    crash: pick(random, 0, 0.1, 0.5),
    eviction: pick(random, 0, 0.01, 0.08),
    keeperFault: pick(random, 0, 0.05, 0.15),
    longVisit: hasManyLoads ? 0 : 0.15,
    counting: hasManyLoads ? 0.9 : 0.35,
  };
}

/**
 * Nodes have the default options, with two exceptions. Most rings have fewer partitions, which is cheaper. In one room of four,
 * deletes are reaped after a minute, so that nodes also forget during a visit.
 */
function drawPlan(random: SeededRandom, seed: number, devices: number, asksForKeeper: boolean): Plan {
  const partitions = random.chance(0.05) ? defaultOptions.partitions : 16;
  const times = { ...defaultTimes, ...(random.chance(0.25) && memoryOf(60_000)) };
  return {
    ...makePlan(seed, devices, 0),
    node: { ...defaultOptions, partitions, times, syncedBy: asksForKeeper ? 'keeper' : 'devices' },
    weights: [1],
    faults: [],
    workloads: [],
    diskLatency: pick(random, 2, 10, 25),
    keysAtOnce: pick(random, 0, 0, 10),
    mixed: false,
    someOnlyVisit: false,
    // Messages pass the codec in one run of eight.
    lastsDays: seed % 8 !== 0,
    endsAtViolation: true,
  };
}

function drawOccasion(random: SeededRandom, habits: Habits, meanGapMs: number, isKept: boolean): Occasion {
  const isOffline = random.chance(habits.offline);
  const visitor = (): Visit['device'] => (random.chance(habits.privateWindow) ? 'private' : drawDevice(random, habits));
  const first = visitor();
  const devices = [first];
  while (!isOffline && devices.length < 4 && random.chance(habits.meeting)) devices.push(visitor());
  if (first !== 'private' && random.chance(habits.secondTab)) devices.push(first);
  const keeperAt = random.chance(habits.keeperFault) ? pick(random, undefined, random.int(1000, 10_000)) : 0;
  return {
    gapMs: random.around(meanGapMs),
    before: [
      ...drawStorageEvents(random, drawDevice(random, habits), habits.eviction),
      ...drawStorageEvents(random, 'keeper', isKept ? habits.keeperFault : 0),
    ],
    visits: devices.map((device) => drawVisit(random, habits, device)),
    isOffline,
    keeperAt: isKept && !isOffline ? keeperAt : undefined,
  };
}

/** Devices with low numbers come often. The last ones stay away for months. */
const drawDevice = (random: SeededRandom, { devices }: Habits): number =>
  Math.floor(devices * random.fraction() ** 1.5);

function drawStorageEvents(random: SeededRandom, of: StorageEvent['of'], probability: number): StorageEvent[] {
  if (!random.chance(4 * probability)) return [];
  return [{ of, kind: pick<StorageEvent['kind']>(random, 'lost', 'restored', 'backed-up', 'backed-up') }];
}

function drawVisit(random: SeededRandom, habits: Habits, device: Visit['device']): Visit {
  const from = random.int(100, 3000);
  const longestMs = random.chance(habits.longVisit) ? pick(random, 25_000, 25_000, 25_000, 25_000, 120_000) : 14_000;
  const until = from + random.int(3000, longestMs);
  // Most edits come early, so that tabs have time to become equal. Some come in the last moment.
  const edits: Visit['edits'] = Array.from({ length: random.int(0, 4) }, () => ({
    at: random.chance(0.85) ? from + random.int(300, 2900) : until - random.int(1, 500),
    of: random.chance(habits.counting) ? 'counter' : 'note',
  }));
  return { device, from, until, edits, end: random.chance(habits.crash) ? 'crash' : 'close' };
}

function reunion(random: SeededRandom, devices: number, isKept: boolean): Occasion {
  const visits = Array.from(
    { length: devices },
    (_, device): Visit => ({ device, from: random.int(100, 2000), until: reunionMs, edits: [], end: 'close' }),
  );
  return { gapMs: defaultTimes.day, before: [], visits, isOffline: false, keeperAt: isKept ? 0 : undefined };
}
