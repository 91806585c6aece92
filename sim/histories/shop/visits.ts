/**
 * The visits to the room of a corner shop, drawn before the run. Invariant: they depend on the seed alone. So the same
 * people come whatever the store does, and a longer run begins like a shorter one.
 *
 * There are 300 visits a day, most of them in the busy hours. 40% are by a profile that was there before, and one in five
 * opens several tabs. A visit lasts minutes (median 4) or up to a working day. Half of the shorter visits are by phones,
 * which sleep now and then. Some tabs crash or are reloaded, and some profiles are cleared between two visits. One tab,
 * on the counter, stays open for the whole run.
 */
import { SeededRandom } from '../../world/random.ts';

export const second = 1000;
export const minute = 60 * second;
export const hour = 60 * minute;
export const day = 24 * hour;

/** All times are simulated ms from the beginning. The tabs of a visit are opened within some seconds. */
export interface Visit {
  readonly at: number;
  readonly until: number;
  readonly profile: number;
  /** When each of its tabs is closed. The first tab is closed last. */
  readonly closings: readonly number[];
  readonly endsBy: 'close' | 'crash';
  /** When its first tab is reloaded. */
  readonly reloadAt: number | undefined;
  readonly sleeps: readonly { readonly at: number; readonly until: number }[];
  /** Whether the data of the profile was cleared before the visit. */
  readonly cleared: boolean;
}

/** A cut that separates one tab, or half of the present tabs, from all others. */
export interface Outage {
  readonly at: number;
  readonly until: number;
  readonly who: 'one' | 'half';
}

export interface Days {
  readonly length: number;
  readonly visits: readonly Visit[];
  readonly cuts: readonly Outage[];
}

const visitsPerDay = 300;
/** The number of visits in each hour of the day, relative to each other. */
const byHour = [2, 1, 1, 1, 1, 2, 4, 8, 12, 14, 15, 17, 20, 18, 15, 14, 15, 18, 20, 18, 14, 10, 6, 4];

export function daysOf(seed: number, days: number): Days {
  const random = new SeededRandom(seed);
  const cutting = new SeededRandom(seed + 1);
  const counter: Visit = {
    at: 0,
    until: (days + 1) * day,
    profile: 0,
    closings: [(days + 1) * day],
    endsBy: 'close',
    reloadAt: undefined,
    sleeps: [],
    cleared: false,
  };
  const visits = [counter];
  const cuts: Outage[] = [];
  let profiles = 1;
  for (let begins = 0; begins < days * day; begins += day) {
    for (const at of timesOf(random)) {
      const isBack = profiles > 1 && random.chance(0.4);
      const profile = isBack ? random.int(1, profiles - 1) : profiles++;
      visits.push(visit(random, begins + at, profile, isBack));
    }
    cuts.push(...cutsOf(cutting, begins));
  }
  return { length: days * day, visits, cuts };
}

/** The times of one day's visits, in order. */
function timesOf(random: SeededRandom): number[] {
  const parts = byHour.reduce((sum, part) => sum + part, 0);
  const drawn = Array.from({ length: visitsPerDay }, () => {
    let part = random.fraction() * parts;
    const at = byHour.findIndex((weight) => {
      part -= weight;
      return part < 0;
    });
    return Math.round((at + random.fraction()) * hour);
  });
  return drawn.sort((a, b) => a - b);
}

function visit(random: SeededRandom, at: number, profile: number, isBack: boolean): Visit {
  const kind = random.fraction();
  // Half of all visits are over after four minutes.
  const median = 3 * minute;
  const short = Math.min(40 * minute, median * Math.exp((random.fraction() + random.fraction() - 1) * 2));
  const stay = Math.round(kind < 0.82 ? short : kind < 0.96 ? random.int(20, 90) * minute : random.int(4, 9) * hour);
  // Visitors who stay for a working day sit at a desk.
  const isPhone = stay < 4 * hour && random.chance(0.5);
  const others = random.chance(0.2) ? random.int(1, 2) : 0;
  return {
    at,
    until: at + stay,
    profile,
    closings: [at + stay, ...Array.from({ length: others }, () => at + Math.round(stay * random.fraction()))],
    endsBy: random.chance(0.05) ? 'crash' : 'close',
    reloadAt: random.chance(0.1) ? at + Math.round(stay * random.fraction()) : undefined,
    sleeps: isPhone ? sleepsOf(random, at, stay) : [],
    cleared: isBack && random.chance(0.01),
  };
}

/** A phone is put away for 1 to 30 minutes at a time. */
function sleepsOf(random: SeededRandom, at: number, stay: number): Visit['sleeps'] {
  const sleeps: { at: number; until: number }[] = [];
  for (let from = at + random.around(5 * minute); from < at + stay; from += random.around(10 * minute)) {
    const until = Math.min(from + random.int(1, 30) * minute, at + stay - 1);
    if (until > from) sleeps.push({ at: from, until });
    from = until;
  }
  return sleeps;
}

/** The cuts of the day that begins at this time: six of a minute, and one of an hour. */
function cutsOf(random: SeededRandom, begins: number): Outage[] {
  const drawn = (length: number, who: Outage['who']): Outage => {
    const at = begins + random.int(0, day - length);
    return { at, until: at + length, who };
  };
  const short = Array.from({ length: 6 }, () => drawn(minute, random.chance(0.7) ? 'one' : 'half'));
  return [...short, drawn(hour, random.chance(0.5) ? 'one' : 'half')];
}
