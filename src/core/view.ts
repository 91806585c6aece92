/**
 * Adds to the snapshot of a Dynamo node (dynamo/view.ts) what the extensions know: visitors, relays, gateways, alarms, and the inputs of the
 * sync state. Each snapshot is plain data, and is built at each call without side effects.
 */

import { type RingView, ringViewOf } from './dynamo/view.ts';
import type { NodeId } from './ids.ts';
import type { GatewayLoad } from './message.ts';
import type { Alarm } from './monitoring/alarms.ts';
import type { SyncedBy } from './notes/sync-note.ts';
import type { Subsystems } from './wiring/parts.ts';

/** The state of this node, as plain data. The store adds links, signaling and latencies. */
export interface CoreView extends RingView {
  readonly self: RingView['self'] & {
    /** Whether the node is a visitor ([MEM-7]). */
    readonly visits: boolean;
  };
  /** Whether the node came by an invitation, and has not yet met a node that has the room's data ([INV-3]). */
  readonly isWaiting: boolean;
  /** The linked nodes that are no members: they own nothing. */
  readonly visitors: readonly NodeId[];
  /** The peers that this node reaches through a member ([RELAY-1]). */
  readonly relayed: readonly { readonly peer: NodeId; readonly via: NodeId }[];
  /** In a crowd: the members within reach, and the gateways of this node if it is a visitor ([CROWD-1]). */
  readonly crowd: { readonly members: readonly GatewayLoad[]; readonly gateways: readonly NodeId[] } | undefined;
  readonly members: readonly (RingView['members'][number] & {
    /** Whether its page was closed, and has not come back. */
    readonly closed: boolean;
  })[];

  readonly alarms: readonly Alarm[];
}

export function viewOf(parts: Subsystems): CoreView {
  const { env, membership, lifecycle, outVoting, pullAnswers, alarms, crowd, gateways } = parts;
  const view = ringViewOf(parts);
  return {
    ...view,
    self: { ...view.self, visits: lifecycle.isVisiting },
    members: view.members.map((member) => ({
      ...member,
      closed: member.id !== env.self && outVoting.hasSaidGoodbye(member.id),
    })),
    repair: { ...view.repair, sent: view.repair.sent + pullAnswers.sent },
    isWaiting: membership.isWaiting,
    visitors: env.reach.linked().filter((node) => !env.ring.members.has(node)),
    relayed: relayedOf(parts),
    crowd: crowd.isOn
      ? { members: crowd.isVisitor ? gateways.loads() : crowd.loads(), gateways: gateways.usable }
      : undefined,
    alarms: alarms.raised,
  };
}

function relayedOf({ env, relay }: Subsystems): CoreView['relayed'] {
  return env.reach.reached().flatMap((peer) => {
    const via = relay.via(peer);
    return via !== undefined && env.reach.isUsable(peer) ? [{ peer, via }] : [];
  });
}

/** The facts from which the store derives its sync state: whether this device's writes are safe on other devices. */
export interface SyncView {
  readonly by: SyncedBy;
  readonly isWaiting: boolean;
  /** Wall time in ms. */
  readonly syncedAt: number | undefined;
  readonly freshness: Subsystems['freshness']['state'];
  /** Wall time in ms. */
  readonly heardAt: number | undefined;
  /** The present wall time in ms by the clock of another device, if one has told it. */
  readonly otherWall: number | undefined;
  /** How often in a row the keeper's disk has refused this node's copies. */
  readonly keeperRefusals: number;
  /** The nodes that are not known to be on this device, and have not left. `unseenMs` is Infinity if this node has never met one. */
  readonly others: readonly {
    readonly id: NodeId;
    readonly zone: string | undefined;
    readonly isReached: boolean;
    readonly unseenMs: number;
  }[];
}

export function syncViewOf({
  env,
  devices,
  unsynced,
  freshness,
  attendance,
  detector,
  membership,
  uptime,
  refusing,
}: Subsystems): SyncView {
  const nodes = new Set([...env.ring.members.keys(), ...env.ring.out, ...env.reach.reached()]);
  const others = [...nodes]
    .filter((id) => !devices.mayBeHere(id))
    .map((id) => ({
      id,
      zone: devices.zoneOf(id),
      // Only the keeper's `status` says whether it still has the synced keys ([SYNC-12]).
      isReached: env.reach.isUsable(id) && !(id === devices.keeper && devices.awaitsStatus(id)),
      unseenMs: Math.min(attendance.unmetFor(id), env.now - (detector.heardAt(id) ?? Number.NEGATIVE_INFINITY)),
    }));
  return {
    by: devices.by,
    isWaiting: membership.isWaiting,
    syncedAt: unsynced.syncedAt,
    freshness: freshness.state,
    heardAt: freshness.heardAt,
    otherWall: uptime.otherWall(env.now),
    keeperRefusals: devices.keeper === undefined ? 0 : refusing.refusalsOf(devices.keeper),
    others,
  };
}
