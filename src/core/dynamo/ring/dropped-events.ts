/**
 * Keeps membership changes from getting lost when a network partition heals ([RING-16]). A *checkpoint* compacts the membership history: it
 * replaces all events up to its stamp, including events of the other side that it has never seen. A running node repeats its own join, weight
 * and zone. But a node that has left cannot repeat its leave, and a change of the settings belongs to no node. This file finds those events,
 * so that the node that merges the two histories can repeat them.
 *
 * The invariant: an event is repeated only if the merged history has certainly never seen it, and has no later event about
 * the same node or the settings. To tell that, a checkpoint keeps the last departures as tombstones.
 */
import type { NodeId } from '../../ids.ts';
import {
  type ConfigEvent,
  checkpointOf,
  compareStamps,
  type Departures,
  type Fact,
  type MembershipHistory,
} from './history.ts';

/** A checkpoint remembers the departures of this many nodes. It travels to each new tab, so it has to stay small. */
export const DEPARTURES_REMEMBERED = 256;

/** The last leave or removal of each node, also if the node has joined again since. */
export function departuresOf(history: MembershipHistory): Departures {
  const checkpoint = checkpointOf(history);
  // A stored checkpoint may have no tombstones. Then nothing is known of the events in it.
  const folded = checkpoint?.departures ?? { after: checkpoint?.stamp[0] ?? 0, nodes: [] };
  const lamports = new Map(folded.nodes);
  for (const event of history) {
    if (event.kind !== 'leave' && event.kind !== 'remove') continue;
    // The map stays in the order of the departures.
    lamports.delete(event.node);
    lamports.set(event.node, event.stamp[0]);
  }
  const all = [...lamports];
  const forgotten = all.slice(0, -DEPARTURES_REMEMBERED);
  return {
    after: Math.max(folded.after, ...forgotten.map(([, lamport]) => lamport)),
    nodes: all.slice(-DEPARTURES_REMEMBERED),
  };
}

/** The events of `part` (without their stamps) that the checkpoint of `merged` has dropped, and that no later event has superseded. */
export function droppedFacts(part: MembershipHistory, merged: MembershipHistory): Fact[] {
  const foldedUpTo = checkpointOf(merged)?.stamp[0];
  if (foldedUpTo === undefined) return [];
  return [...droppedDepartures(part, merged, foldedUpTo), ...droppedConfig(part, merged, foldedUpTo)];
}

function droppedDepartures(part: MembershipHistory, merged: MembershipHistory, foldedUpTo: number): Fact[] {
  const { after, nodes } = departuresOf(merged);
  const known = new Map(nodes);
  const joinedSince = new Set(merged.flatMap((event) => (event.kind === 'join' ? [event.node] : [])));
  const inRing = nodesInRing(part);
  const facts: Fact[] = [];
  for (const [node, lamport] of departuresOf(part).nodes) {
    const isDropped = lamport > after && lamport <= foldedUpTo && lamport > (known.get(node) ?? 0);
    if (isDropped && !inRing.has(node) && !joinedSince.has(node)) facts.push({ kind: 'remove', node });
  }
  return facts;
}

/** The nodes that are members or out at the end of the history. */
function nodesInRing(history: MembershipHistory): Set<NodeId> {
  const { members = [], out = [] } = checkpointOf(history) ?? {};
  const nodes = new Set([...members.map(({ node }) => node), ...out]);
  for (const event of history) {
    if (event.kind === 'join') nodes.add(event.node);
    if (event.kind === 'leave' || event.kind === 'remove') nodes.delete(event.node);
  }
  return nodes;
}

function droppedConfig(part: MembershipHistory, merged: MembershipHistory, foldedUpTo: number): Fact[] {
  const config = lastConfig(part);
  if (config === undefined || config.stamp[0] > foldedUpTo) return [];
  const inForce = lastConfig(merged);
  if (inForce !== undefined && compareStamps(inForce.stamp, config.stamp) >= 0) return [];
  const { n, r, w, times } = config;
  return [{ kind: 'config', n, r, w, times }];
}

function lastConfig(history: MembershipHistory): ConfigEvent | undefined {
  return history.findLast((event) => event.kind === 'config') ?? checkpointOf(history)?.config;
}
