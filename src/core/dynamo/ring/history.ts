/**
 * The membership history (P§4.8.1, [RING-2]): the log of joins, leaves and changes of settings that nodes gossip, and from which each computes
 * the same ring (fold.ts). Events are stamped (Lamport time, node), and sorted by stamp. Two histories merge by union, which needs no leader.
 *
 * To bound its size, events that all members have may be folded into a *checkpoint*, which then is the first event. Of two
 * checkpoints, the later one counts. An event that turns up later with an earlier stamp is dropped, and has to be repeated with a new
 * stamp (dropped-events.ts).
 */
import { bytesToHex, hexToBytes } from '@noble/hashes/utils.js';
import { md5Of } from '../../basics/utf8.ts';
import { type RingTimes, ringTimeNames } from '../../config.ts';
import type { NodeId } from '../../ids.ts';
import { limits } from '../../limits.ts';

/** The Lamport time first, then the node that made the event: a total order, and no two events share a stamp. */
export type Stamp = readonly [lamport: number, by: NodeId];

/** A change of the ring, with its place in the history. */
export type RingEvent =
  /** Sets the ring up. If several rings were founded apart, the first such event in stamp order counts. */
  | {
      readonly stamp: Stamp;
      readonly kind: 'found';
      readonly partitions: number;
      readonly n: number;
      readonly r: number;
      readonly w: number;
    }
  | {
      readonly stamp: Stamp;
      readonly kind: 'join';
      readonly node: NodeId;
      readonly weight: number;
      readonly zone: string;
      /**
       * The node joined before it had been open for long, since members were few. A second `join` without this mark ends its probation ([MEM-24]).
       */
      readonly onProbation?: true;
    }
  | { readonly stamp: Stamp; readonly kind: 'leave'; readonly node: NodeId }
  /** Added by another member, for a node that is gone for good. */
  | { readonly stamp: Stamp; readonly kind: 'remove'; readonly node: NodeId }
  /** Added by another member, for a node that no member has heard of for a while. That node owns nothing until it joins again. */
  | { readonly stamp: Stamp; readonly kind: 'out'; readonly node: NodeId }
  | { readonly stamp: Stamp; readonly kind: 'weight'; readonly node: NodeId; readonly weight: number }
  /** If the member has this zone already, the event says that it is a regular ([MEM-32]). */
  | { readonly stamp: Stamp; readonly kind: 'zone'; readonly node: NodeId; readonly zone: string }
  | ConfigEvent
  | Checkpoint;

/** Settings for all members from here on. The last such event counts ([CFG-1]). */
export interface ConfigEvent {
  readonly stamp: Stamp;
  readonly kind: 'config';
  readonly n: number;
  readonly r: number;
  readonly w: number;
  readonly times: RingTimes;
}

/** A folded prefix of the history, with the stamp of its last event. */
export interface Checkpoint {
  readonly stamp: Stamp;
  readonly kind: 'checkpoint';
  /** Digest of the prefix, and how many events it had. */
  readonly digest: string;
  readonly folded: number;
  /** The lamport of the first event: when the room was founded, by wall time. A stored checkpoint may lack it. */
  readonly since?: number;
  /** The settings as the founder chose them. Partitions are always assigned by this `n` (claim.ts), even after a change of the settings. */
  readonly partitions: number;
  readonly n: number;
  readonly r: number;
  readonly w: number;
  /** The last change of these settings. */
  readonly config?: ConfigEvent;
  /** In the order in which they joined. */
  readonly members: readonly {
    readonly node: NodeId;
    readonly weight: number;
    readonly zone: string;
    readonly onProbation?: true;
  }[];
  readonly out?: readonly NodeId[];
  /** For each partition the place of its owner in `members`. */
  readonly owners: readonly number[];
  /** A stored checkpoint may lack it. It is no part of any digest, so that such a checkpoint equals its later copies. */
  readonly departures?: Departures;
  /** The members that are regulars ([MEM-32]). Like `departures`, it is no part of any digest. */
  readonly regulars?: readonly NodeId[];
}

/** Tombstones of the nodes that have left or were removed ([RING-16]). */
export interface Departures {
  /** The list is complete for lamports above this one. */
  readonly after: number;
  /** The lamport of each node's last departure, oldest first. */
  readonly nodes: readonly (readonly [node: NodeId, lamport: number])[];
}

/** An event without its stamp. */
export type Fact = RingEvent extends infer E ? (E extends RingEvent ? Omit<E, 'stamp'> : never) : never;

/** All events in the order of their stamps. */
export type MembershipHistory = readonly RingEvent[];

/** When the room was founded, by the wall time of its founder; undefined if the history is empty. */
export function foundedAt([first]: MembershipHistory): number | undefined {
  return first?.kind === 'checkpoint' && first.since !== undefined ? first.since : first?.stamp[0];
}

export function compareStamps(a: Stamp, b: Stamp): number {
  if (a[0] !== b[0]) return a[0] - b[0];
  return a[1] < b[1] ? -1 : a[1] > b[1] ? 1 : 0;
}

/** A ring's first lamport is a wall time, and at most this. Only guest rings begin above it (guest-ring.ts). */
export const lastTime = limits.lamportMax / 2;

/** The lamport before the first event of a new ring. A clock that is wrong by millennia must still leave room for later events. */
function foundingLamport(time: number, isInvited: boolean): number {
  const since1970 = Math.max(0, Math.trunc(time));
  return isInvited ? lastTime + 1 + Math.min(since1970, lastTime / 8) : Math.min(since1970, lastTime);
}

/**
 * The stamp of this node's next event, which is after all that it knows.
 *
 * A ring's first stamp is its wall time in ms. So if a node founds a second ring in the same room, its events sort after
 * those of the first ring. When both rings merge, they move no more data than any other join.
 */
export function nextStamp(history: MembershipHistory, by: NodeId, time: number, isInvited = false): Stamp {
  return [(history.at(-1)?.stamp[0] ?? foundingLamport(time, isInvited)) + 1, by];
}

/**
 * Whether the history stays within the limits of all peers with these events ([RING-9]). The last places are reserved for
 * events that take a member out of the ring, since an absent member keeps the history from being folded.
 */
export function hasRoomFor(history: MembershipHistory, events: readonly Pick<RingEvent, 'kind'>[]): boolean {
  const shortens = events.every(({ kind }) => kind === 'leave' || kind === 'remove' || kind === 'out');
  const most = limits.historyEvents - (shortens ? 0 : limits.historyReserve);
  const lamport = history.at(-1)?.stamp[0] ?? 0;
  return history.length + events.length <= most && lamport + events.length <= limits.lamportMax;
}

/** All events of both; `a` itself if it has all of `b`. */
export function unite(a: MembershipHistory, b: MembershipHistory): MembershipHistory {
  const from = later(checkpointOf(a), checkpointOf(b));
  return union(after(a, from), after(b, from));
}

export function checkpointOf(history: MembershipHistory): Checkpoint | undefined {
  const [first] = history;
  return first?.kind === 'checkpoint' ? first : undefined;
}

function later(a: Checkpoint | undefined, b: Checkpoint | undefined): Checkpoint | undefined {
  if (a === undefined || b === undefined) return a ?? b;
  const order = compareStamps(a.stamp, b.stamp);
  return order > 0 || (order === 0 && textOf(a) <= textOf(b)) ? a : b;
}

/** The history from this checkpoint on. */
function after(history: MembershipHistory, from: Checkpoint | undefined): MembershipHistory {
  if (from === undefined || history[0] === from) return history;
  return [from, ...history.filter(({ kind, stamp }) => kind !== 'checkpoint' && compareStamps(stamp, from.stamp) > 0)];
}

function union(a: MembershipHistory, b: MembershipHistory): MembershipHistory {
  const united: RingEvent[] = [];
  let news = false;
  let i = 0;
  let j = 0;
  for (;;) {
    const left = a[i];
    const right = b[j];
    if (right === undefined) return news ? united.concat(a.slice(i)) : a;
    const order = left ? compareStamps(left.stamp, right.stamp) : 1;
    const next = order < 0 && left ? left : order === 0 && left ? oneOf(left, right) : right;
    united.push(next);
    if (next !== left) news = true;
    if (order <= 0) i++;
    if (order >= 0) j++;
  }
}

/** The XOR of the hashes of all events. A checkpoint carries that of its events, so folding does not change the digest. */
export function digestOf(history: MembershipHistory): string {
  const sum = new Uint8Array(16);
  for (const event of history)
    hashOf(event).forEach((byte, at) => {
      sum[at] = (sum[at] ?? 0) ^ byte;
    });
  return bytesToHex(sum);
}

/** The number of events, with those that are folded. */
export function lengthOf(history: MembershipHistory): number {
  return history.length + (checkpointOf(history)?.folded ?? 1) - 1;
}

const hashes = new WeakMap<RingEvent, Uint8Array>();

function hashOf(event: RingEvent): Uint8Array {
  const known = hashes.get(event);
  if (known) return known;
  const hash = event.kind === 'checkpoint' ? hexToBytes(event.digest) : md5Of(textOf(event));
  hashes.set(event, hash);
  return hash;
}

/**
 * A node that has lost its history may use a stamp again for another event. All
 * nodes must choose the same one, or their histories would never become equal.
 */
function oneOf(a: RingEvent, b: RingEvent): RingEvent {
  return a === b || textOf(a) <= textOf(b) ? a : b;
}

function textOf(event: RingEvent): string {
  const { stamp, kind } = event;
  switch (kind) {
    case 'found':
      return JSON.stringify([...stamp, kind, event.partitions, event.n, event.r, event.w]);
    case 'join':
      return JSON.stringify([...stamp, kind, event.node, ...memberText(event)]);
    case 'leave':
    case 'remove':
    case 'out':
      return JSON.stringify([...stamp, kind, event.node]);
    case 'weight':
      return JSON.stringify([...stamp, kind, event.node, event.weight]);
    case 'zone':
      return JSON.stringify([...stamp, kind, event.node, event.zone]);
    case 'config':
      return configText(event);
    case 'checkpoint': {
      const members = event.members.map((member) => [member.node, ...memberText(member)]);
      const { digest, folded, since, partitions, n, r, w, owners, out = [] } = event;
      const config = event.config ? configText(event.config) : '';
      return JSON.stringify([
        ...stamp,
        kind,
        digest,
        folded,
        partitions,
        n,
        r,
        w,
        config,
        members,
        owners,
        ...(out.length > 0 ? [out] : []),
        ...(since === undefined ? [] : [since]),
      ]);
    }
    default:
      return event satisfies never;
  }
}

export function memberText({
  weight,
  zone,
  onProbation,
}: Omit<Checkpoint['members'][number], 'node'>): readonly unknown[] {
  return [weight, zone, ...(onProbation ? [onProbation] : [])];
}

function configText(event: ConfigEvent): string {
  const { stamp, kind, n, r, w } = event;
  return JSON.stringify([...stamp, kind, n, r, w, ...timesOf(event)]);
}

/** In a fixed order: an object from a peer or from disk may have another one. */
export function timesOf({ times }: ConfigEvent): readonly number[] {
  const all = ringTimeNames.map((name) => times[name]);
  // A stored event may have only the first six times, and the digests of stored checkpoints cover it in that form.
  return all.slice(6).some((ms) => ms > 0) ? all : all.slice(0, 6);
}
