/** The settings of the shop's room. */
import { defaultTimes, type NodeOptions } from '../../../src/core/config.ts';
import { minute, second } from './visits.ts';

/** The mechanisms that keep a room with many visits alive. Each can be switched off, to measure its effect. */
export const mechanisms = ['heirs', 'out', 'visitors'] as const;

export interface WeekSetup {
  readonly seed: number;
  /** May be a fraction. */
  readonly days: number;
  readonly without: readonly (typeof mechanisms)[number][];
  /**
   * For long runs: pings, background work, writes and reads are this many times as rare. The visits stay the same, and
   * so does the time after which an absent member is out.
   */
  readonly slower: number;
}

/** How many tabs that are awake should have each key. */
export const copiesWanted = 3;

/** N is one more, so there are still enough copies while the others notice that a tab has gone. */
export const replication = { n: copiesWanted + 1, r: 3, w: 2 } as const;

/**
 * Failure detection and background work are rarer than in a browser, or a day would take hours to simulate. They are still
 * frequent compared with visits. Members are out after 5 minutes instead of 10, since many come and go.
 */
export const nodeOptionsOf = ({ without, slower }: WeekSetup): Partial<NodeOptions> => ({
  partitions: 64,
  replication,
  join: without.includes('visitors') ? 'now' : 'auto',
  times: {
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
    outAfter: without.includes('out') ? 0 : 5 * minute,
    ...(without.includes('heirs') && { heirAfter: 0 }),
  },
});
