/**
 * The configuration of a node: N, R and W (P§4.5), its weight and zone, durability (P§6.1), and the timeouts and intervals that can be set,
 * with their defaults. Some settings belong to one node. Others (`RingSettings`) are shared by all members through the membership history.
 * limits.ts has the bounds on sizes and counts.
 */
import type { NodeId } from './ids.ts';
import { type Limits, limits } from './limits.ts';

/** The options of one node; `replication` and the ring times count only if it founds the ring. */
export interface NodeOptions {
  readonly self: NodeId;
  /** `auto`: the node visits while there are enough members, until it has stayed for long; `visit`: while there are any ([MEM-7], [MEM-26]). */
  readonly join: 'now' | 'auto' | 'visit';
  /** With `auto`: in a ring with fewer members than this, the node joins at once and without probation ([MEM-37]). */
  readonly membersAtOnce?: number;
  /** Whether the node came by an invitation, so that a ring that it founds is a guest ring ([INV-3]). */
  readonly invited?: boolean;
  /** Seeds the node's own generator: gossip partners, probes, jitter. */
  readonly seed: number;
  readonly weight: number;
  readonly zone: string;
  /**
   * Which node must commit a write for it to count as synced, while the ring has no keeper ([SYNC-3]). Without this option, the node keeps no
   * sync state.
   */
  readonly syncedBy?: 'devices' | 'keeper';
  /** Whether the node's storage ends with its process, so that it need not remember the sync state ([SYNC-2]). */
  readonly isVolatile?: boolean;
  /** Used only if this node founds the ring; else the ring's own values hold. */
  readonly replication: { readonly n: number; readonly r: number; readonly w: number };
  readonly partitions: number;
  readonly durability: 'strict' | 'one-strict' | 'relaxed';
  readonly underQuorum: 'accept' | 'reject';
  readonly times: Times;
  /** Simulations use other limits than the standard ones. */
  readonly limits: Limits;
}

/** The settings that any member may change while the ring runs ([CFG-1]). All members share them. */
export interface RingSettings {
  readonly n: number;
  readonly r: number;
  readonly w: number;
  readonly times: RingTimes;
}

interface Bounds {
  readonly least: number;
  readonly most: number;
  /** Set if 0 is allowed too, and means never. This applies to the times after which an absent node loses its partitions or its data. */
  readonly orNever?: true;
}

/**
 * The times of the ring, with their bounds in ms ([CFG-1]). Below `least`, a node would suspect every peer, or
 * give up every request. A request waits for at most a minute, so that no member can keep the requests of others
 * from ending ([REQ-1]). The order is that of the digest of a history (`timesOf`).
 */
const ringTimes = {
  suspectAfter: { least: 1000, most: 60_000 },
  hedgeAfter: { least: 10, most: 60_000 },
  requestTimeout: { least: 500, most: 60_000 },
  tombstone: { least: 1000, most: limits.timeMax },
  reapMemory: { least: 1000, most: limits.timeMax },
  removeAfter: { least: 1000, most: limits.timeMax, orNever: true },
  outAfter: { least: 1000, most: limits.timeMax, orNever: true },
  probation: { least: 0, most: limits.timeMax },
  heirAfter: { least: 1000, most: limits.timeMax, orNever: true },
} as const satisfies Partial<Record<keyof Times, Bounds>>;

/** The times that hold for the whole ring. */
export type RingTimes = Pick<Times, keyof typeof ringTimes>;

export const ringTimeNames = Object.keys(ringTimes) as (keyof RingTimes)[];

export const boundsOf = (name: keyof RingTimes): Bounds => ringTimes[name];

/** Whether the time is within its bounds. A member accepts from peers only times that a user could configure. */
export function isRingTime(name: keyof RingTimes, ms: number): boolean {
  const { least, most, orNever } = boundsOf(name);
  return (ms >= least && ms <= most) || (ms === 0 && orNever === true);
}

/** The ring's times, out of all times. */
export const ringTimesOf = (times: RingTimes): RingTimes =>
  Object.fromEntries(ringTimeNames.map((name): readonly unknown[] => [name, times[name]]));

/** All in milliseconds. */
export interface Times {
  /** Gossip with one random peer ([MEM-2]) and ping of every peer. */
  readonly gossip: number;
  readonly ping: number;
  /** If a peer owes a round trip for this long, it is suspected. If no other node has news of it either, it is unreachable. */
  readonly suspectAfter: number;
  readonly probeTimeout: number;
  /** A hidden peer gets this many times as long ([MEM-4]). */
  readonly hiddenFactor: number;
  /** If two steps are further apart than this, the node was paused, and its failure detector discards its verdicts ([MEM-16]). */
  readonly stalledAfter: number;
  /** If a replica has not answered for this long, the next node of the preference list is asked as well. */
  readonly hedgeAfter: number;
  /** A request ends after this long, with the answers that it has. Time on a slow connection does not count ([NET-14]). */
  readonly requestTimeout: number;
  /** How long a get waits for stragglers, to repair them ([GET-2]). */
  readonly straggler: number;
  readonly hintScan: number;
  /** After this long, counted while this node runs, a hint goes to the owners that are there ([HINT-4]). */
  readonly hintAge: number;
  // Between two comparisons of anti-entropy. This name and the next are public, so they keep the word "sync".
  readonly syncInterval: number;
  /** The first pause after a comparison of anti-entropy that moved something; it doubles, up to `syncInterval`. */
  readonly syncAgain: number;
  readonly watchLease: number;
  /** It has no effect, and is no setting. Stored ring events have it, and it is a part of their digest. */
  readonly tombstone: number;
  /** Replaced and deleted versions are remembered for at least this long, by the room's time ([DEL-2]). */
  readonly reapMemory: number;
  /** The length of the room's day: nodes forget once a day. */
  readonly day: number;
  /** How often the node writes the room's time to its disk. A node ignores a peer's room time that is ahead by less, within the same day. */
  readonly alive: number;
  /** If no node has heard of a member for this long, it is out: others make its copies again. 0: never ([MEM-6]). */
  readonly outAfter: number;
  /** If no node has heard of a member for this long, it is removed. 0: roll calls decide ([MEM-34]). */
  readonly removeAfter: number;
  /** If the tab of a node was closed for this long, another tab of its profile hands its data over. 0: never ([ID-2]). */
  readonly heirAfter: number;
  /** A visitor becomes a member after this long without a break. 0: at once ([MEM-7]). */
  readonly probation: number;
  /** The pause between two slices of the pass over storage ([AE-6]). */
  readonly scrub: number;
  /** The pause between two slices of work over many keys ([OVR-5]). */
  readonly slice: number;
}

/** The bandwidth of a typical link, in bytes per ms: 2 megabits a second. */
const usual = 250;

/** The ms after which a peer that is to store these bytes is late. There is then still time to ask another node. */
export const lateAfter = (bytes: number, { hedgeAfter, requestTimeout }: Times): number =>
  Math.max(hedgeAfter, Math.min(hedgeAfter + Math.round(bytes / usual), requestTimeout / 2));

/** Whether a commit must be strict: always, or, in mode one-strict, at the node that the put has chosen ([STO-9]). */
export const mustBeStrict = ({ durability }: Pick<NodeOptions, 'durability'>, isChosen = false): boolean =>
  durability === 'strict' || (durability === 'one-strict' && isChosen);

export const defaultTimes: Times = {
  gossip: 1000,
  ping: 500,
  suspectAfter: 1800,
  probeTimeout: 500,
  hiddenFactor: 4,
  stalledAfter: 5000,
  hedgeAfter: 400,
  requestTimeout: 4000,
  straggler: 300,
  hintScan: 2000,
  hintAge: 3_600_000,
  syncInterval: 10_000,
  syncAgain: 1000,
  watchLease: 10_000,
  tombstone: 600_000,
  reapMemory: 604_800_000,
  day: 86_400_000,
  alive: 60_000,
  outAfter: 600_000,
  removeAfter: 0,
  heirAfter: 30_000,
  probation: 600_000,
  scrub: 1000,
  slice: 1,
};

export const defaultOptions = {
  join: 'auto',
  weight: 1,
  zone: '',
  replication: { n: 3, r: 2, w: 2 },
  partitions: 256,
  durability: 'strict',
  underQuorum: 'accept',
  times: defaultTimes,
  limits,
} as const satisfies Omit<NodeOptions, 'self' | 'seed'>;
