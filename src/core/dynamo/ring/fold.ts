/**
 * Computes the ring (its members, N, R, W, and the owner of each partition) from the gossiped membership history (P§4.8.1). Nodes must agree
 * on placement without a leader, so the ring is a pure fold of the events in stamp order ([RING-2]). This file also compacts a history into
 * one event, a *checkpoint*.
 *
 * The invariant: equal histories give byte-identical rings, whatever the order in which the events arrived.
 */
import { bytesToHex } from '@noble/hashes/utils.js';
import { md5Of } from '../../basics/utf8.ts';
import type { NodeId } from '../../ids.ts';
import { Claim } from './claim.ts';
import { departuresOf } from './dropped-events.ts';
import {
  type Checkpoint,
  type ConfigEvent,
  checkpointOf,
  digestOf,
  foundedAt,
  lengthOf,
  type MembershipHistory,
  memberText,
  type RingEvent,
  timesOf,
} from './history.ts';

/** The weight and zone of a member. */
export interface Member {
  readonly weight: number;
  readonly zone: string;
  /** It has joined recently, and comes last in each preference list ([MEM-24]). */
  readonly onProbation?: true;
}

/** The members and the table of partitions, computed from a history. */
export interface Ring {
  readonly partitions: number;
  readonly n: number;
  readonly r: number;
  readonly w: number;
  /** The last change of configuration; undefined if there was none ([CFG-1]). */
  readonly config: ConfigEvent | undefined;
  /** The owner of each partition, '' while there is no member. */
  readonly owners: readonly NodeId[];
  /** In order of node id. */
  readonly members: ReadonlyMap<NodeId, Member>;
  /** How many zones the owners have. Owners on probation do not count if N others have stayed ([MEM-24]). */
  readonly zones: number;
  /** Nodes that have been silent for long, oldest first ([MEM-6]). They own nothing, and join again when they are back. */
  readonly out: ReadonlySet<NodeId>;
  /** The members that have come back after a break ([MEM-32]). Neither the table nor the hash depends on them. */
  readonly regulars: ReadonlySet<NodeId>;
  /** All nodes that have ever joined. */
  readonly known: ReadonlySet<NodeId>;
  /** Nodes that left or were removed, and have not joined again. */
  readonly left: ReadonlySet<NodeId>;
  /** Those of them that were removed: such a node joins again if it runs after all. */
  readonly removed: ReadonlySet<NodeId>;
  /** Equal hashes mean equal tables, members and n, r, w. */
  readonly hash: string;
}

/** The values while the ring is not founded. */
const unfounded = { partitions: 256, n: 3, r: 2, w: 2 };

/** The result of a fold. Later events are applied to a copy of it. */
interface Fold {
  readonly history: MembershipHistory;
  readonly founding: Founding;
  readonly claim: Claim;
  /** In the order in which they joined. */
  readonly members: ReadonlyMap<NodeId, Member>;
  readonly out: ReadonlySet<NodeId>;
  readonly ring: Ring;
}

type Founding = Pick<Checkpoint, 'partitions' | 'n' | 'r' | 'w'>;

/**
 * The latest folds. The next history is mostly the same one at another node of this process,
 * or has a few more events. This is a memo of a pure function: it changes no result.
 */
const latest: Fold[] = [];
const LATEST = 16;

export function foldHistory(history: MembershipHistory): Ring {
  return fold(history).ring;
}

/** The whole history as one event. If other members have folded less of it, their folds come to the same ring. */
export function checkpoint(history: MembershipHistory): MembershipHistory {
  const { founding, claim, members, out, ring } = fold(history);
  const last = history.at(-1);
  if (last === undefined || last.kind === 'checkpoint') return history;
  const { partitions, n, r, w } = founding;
  const places = new Map([...members.keys()].map((node, place) => [node, place]));
  const folded: Checkpoint = {
    stamp: last.stamp,
    kind: 'checkpoint',
    digest: digestOf(history),
    // A faulty member may have sent a huge count. Peers and disks refuse one that is no safe integer.
    folded: Math.min(lengthOf(history), Number.MAX_SAFE_INTEGER),
    since: foundedAt(history) ?? 0,
    partitions,
    n,
    r,
    w,
    ...(ring.config ? { config: ring.config } : {}),
    members: [...members].map(([node, member]) => ({ node, ...member })),
    owners: claim.owners().map((owner) => places.get(owner) ?? -1),
    ...(out.size > 0 ? { out: [...out] } : {}),
    departures: departuresOf(history),
    ...(ring.regulars.size > 0 ? { regulars: [...ring.regulars] } : {}),
  };
  return [folded];
}

/** A fold of the whole history is quadratic in the number of partitions; one more event is linear. */
function fold(history: MembershipHistory): Fold {
  const known = longestPrefix(history);
  const folded = known?.history.length === history.length ? known : continueFold(known, history);
  if (known === folded) latest.splice(latest.indexOf(folded), 1);
  latest.unshift(folded);
  latest.length = Math.min(latest.length, LATEST);
  return folded;
}

function longestPrefix(history: MembershipHistory): Fold | undefined {
  let longest: Fold | undefined;
  for (const fold of latest) {
    if (longest === undefined || fold.history.length > longest.history.length) {
      if (startsWith(history, fold.history)) longest = fold;
    }
  }
  return longest;
}

/**
 * Compares events by identity. Equal events of another node in this process are folded again, so that the memo cannot
 * hide a difference between two nodes.
 */
function startsWith(history: MembershipHistory, prefix: MembershipHistory): boolean {
  if (prefix.length > history.length) return false;
  for (let at = prefix.length - 1; at >= 0; at--) {
    if (history[at] !== prefix[at]) return false;
  }
  return true;
}

function continueFold(prefix: Fold | undefined, history: MembershipHistory): Fold {
  // A prefix without the founding event was folded with default settings, so it cannot be continued.
  const base = prefix?.history.some(({ kind }) => kind === 'found' || kind === 'checkpoint') ? prefix : begin(history);
  const { founding } = base;
  const claim = base.claim.copy();
  const members = new Map(base.members);
  const out = new Set(base.out);
  const known = new Set(base.ring.known);
  const removed = new Set(base.ring.removed);
  const regulars = new Set(base.ring.regulars);
  let { config } = base.ring;
  for (const event of history.slice(base.history.length)) {
    if (event.kind === 'remove') removed.add(event.node);
    if (event.kind === 'join') {
      known.add(event.node);
      removed.delete(event.node);
    }
    if (event.kind === 'config') config = event;
    else apply(event, { members, out, regulars, claim });
  }
  const ring = ringOf({ founding, config, claim, members, out, known, removed, regulars });
  return { history, founding, claim, members, out, ring };
}

/** The start of a fold without a known prefix: the checkpoint, or the state before the first event. */
function begin(history: MembershipHistory): Fold {
  const first = checkpointOf(history);
  const found = history.find((event) => event.kind === 'found');
  const founding = first ?? (found?.kind === 'found' ? found : unfounded);
  const claim = first
    ? Claim.restore(first.n, first.members, first.owners)
    : new Claim(founding.partitions, founding.n);
  const members = new Map((first?.members ?? []).map(({ node, ...member }) => [node, member]));
  // A member is never out as well, whatever a checkpoint says.
  const out = new Set(first?.out?.filter((node) => !members.has(node)));
  const known = new Set([...members.keys(), ...out]);
  const regulars = new Set(first?.regulars?.filter((node) => members.has(node)));
  const ring = ringOf({ founding, config: first?.config, claim, members, out, known, removed: new Set(), regulars });
  return { history: first ? [first] : [], founding, claim, members, out, ring };
}

function ringOf(
  state: Pick<Fold, 'founding' | 'claim' | 'members' | 'out'> & Pick<Ring, 'config' | 'known' | 'removed' | 'regulars'>,
): Ring {
  const { founding, config, claim, members, out, known, removed, regulars } = state;
  const { n, r, w } = config ?? founding;
  const sorted = [...members].sort(([a], [b]) => (a < b ? -1 : 1));
  const owners = claim.owners();
  const table = [
    owners,
    sorted.map(([node, member]) => [node, ...memberText(member)]),
    n,
    r,
    w,
    config ? timesOf(config) : '',
    ...(out.size > 0 ? [[...out].sort()] : []),
  ];
  return {
    partitions: founding.partitions,
    n,
    r,
    w,
    config,
    owners,
    members: new Map(sorted),
    zones: zonesOf(owners, members, n),
    out,
    regulars,
    known,
    left: new Set([...known].filter((node) => !members.has(node) && !out.has(node))),
    removed,
    hash: bytesToHex(md5Of(JSON.stringify(table))),
  };
}

function zonesOf(owners: readonly NodeId[], members: ReadonlyMap<NodeId, Member>, n: number): number {
  const all = [...new Set(owners)].map((owner) => members.get(owner));
  const stayed = all.filter((member) => !member?.onProbation);
  return new Set((stayed.length < n ? all : stayed).map((member) => member?.zone)).size;
}

/** The state of a fold as it goes on. */
interface State {
  readonly members: Map<NodeId, Member>;
  readonly out: Set<NodeId>;
  readonly regulars: Set<NodeId>;
  readonly claim: Claim;
}

/** How many nodes that are out are remembered; the oldest are forgotten ([MEM-29]). The bound is a count, since a fold has no clock. */
const OUT_REMEMBERED = 1000;

function forgetOldest(out: Set<NodeId>): void {
  const [oldest] = out;
  if (out.size > OUT_REMEMBERED && oldest !== undefined) out.delete(oldest);
}

function apply(event: Exclude<RingEvent, ConfigEvent>, { members, out, regulars, claim }: State): void {
  if (event.kind === 'found' || event.kind === 'checkpoint') return;
  const member = members.get(event.node);
  switch (event.kind) {
    case 'join': {
      const { node, weight, zone, onProbation } = event;
      members.set(node, { weight, zone, ...(onProbation && { onProbation }) });
      out.delete(node);
      if (member?.weight !== weight) claim.weigh(node, weight);
      return;
    }
    case 'leave':
    case 'remove':
      regulars.delete(event.node);
      out.delete(event.node);
      if (members.delete(event.node)) claim.drop(event.node);
      return;
    case 'out':
      if (!members.delete(event.node)) return;
      claim.drop(event.node);
      out.add(event.node);
      regulars.delete(event.node);
      forgetOldest(out);
      return;
    case 'weight':
      if (member === undefined || member.weight === event.weight) return;
      members.set(event.node, { ...member, weight: event.weight });
      claim.weigh(event.node, event.weight);
      return;
    case 'zone':
      if (member?.zone === event.zone) regulars.add(event.node);
      if (member) members.set(event.node, { ...member, zone: event.zone });
      return;
    default:
      event satisfies never;
  }
}
