/**
 * The conditions that must hold some time after the faults end: [L1] the replicas of a partition are equal, [L3] no
 * hints are left, [L5] all nodes have the links that they need, all nodes agree on the ring ([S9]), each key is on exactly its N
 * primaries beside the holders of its prefix, and every request has an answer.
 */

import { foldHistory } from '../../src/core/dynamo/ring/fold.ts';
import type { Clients } from '../load/clients.ts';
import type { Host } from '../world/host.ts';
import { shortName } from '../world/names.ts';
import type { World } from '../world/world.ts';
import { crowdFaults, mayVisit, needLink } from './crowd.ts';
import { meshFaults } from './mesh.ts';

export interface Unsettled {
  readonly checker: string;
  readonly text: string;
}

/** The live hosts that are primaries of a key, in the view of the first live host. */
export function primariesOf(world: World, key: string): Host[] {
  const walk = world.live()[0]?.core?.explain(key).walk ?? [];
  return walk.flatMap(({ node, role }) => {
    const host = role === 'primary' ? world.host(node) : undefined;
    return host?.lives ? [host] : [];
  });
}

/**
 * Why the world is not at rest; empty if it is. The cheap checks come first. `partly`: some nodes are dead, so hints
 * for them stay, other nodes keep what the dead should take over, and a leaver waits for W live nodes.
 */
export function unsettled(world: World, clients: Pick<Clients, 'session'>, partly = false): Unsettled[] {
  const first = [...membership(world, partly), ...requests(world, clients)];
  if (first.length > 0) return first;
  if (partly) return trees(world);
  const second = [...hints(world), ...rot(world), ...placement(world)];
  return second.length > 0 ? second : trees(world);
}

function membership(world: World, partly: boolean): Unsettled[] {
  const found: Unsettled[] = [];
  const live = world.live();
  const hashes = new Set<string>();
  const members = new Set(
    live[0]?.core?.view().members.flatMap(({ id, status }) => (status === 'left' || status === 'out' ? [] : [id])) ??
      [],
  );
  for (const id of members) {
    // A member is about to remove this node, and then partitions move. A node without a host was made up by a liar.
    if ((world.host(id)?.state ?? 'gone') === 'gone')
      found.push({ checker: 'join', text: `${shortName(id)} is gone and still a member` });
  }
  for (const host of live) {
    if (partly && host.leaving) continue;
    if (host.leaving) found.push({ checker: 'leave', text: `${shortName(host.id)} has not left` });
    if (!host.joined) found.push({ checker: 'join', text: `${shortName(host.id)} has not joined` });
    const own = host.core?.view().members.find(({ id }) => id === host.id);
    // Data move when the probation ends. In a full crowd, it lasts while the node fills in for a dead one.
    if (foldHistory(host.disk.history).members.get(host.id)?.onProbation && !(partly && mayVisit(world, host))) {
      found.push({ checker: 'MEM-24', text: `${shortName(host.id)} is on probation still` });
    }
    if (host.core?.view().self.visits) {
      if (!host.onlyVisits && !mayVisit(world, host))
        found.push({ checker: 'MEM-7', text: `${shortName(host.id)} visits still` });
    } else if (own === undefined || own.status === 'left' || own.status === 'out') {
      found.push({ checker: 'join', text: `${shortName(host.id)} runs but is no member` });
    }
    hashes.add(host.core?.view().ring.hash ?? '');
    for (const other of live) {
      if (host.id >= other.id || !needLink(world, host, other) || world.network.whole(host.id, other.id)) continue;
      found.push({ checker: 'L5', text: `${shortName(host.id)} and ${shortName(other.id)} have no link` });
    }
  }
  if (!partly) found.push(...crowdFaults(world), ...meshFaults(world));
  if (hashes.size > 1) found.push({ checker: 'S9', text: `there are ${hashes.size} different rings` });
  return found;
}

function requests(world: World, clients: Pick<Clients, 'session'>): Unsettled[] {
  return world.live().flatMap((host) =>
    [...(clients.session(host)?.pending ?? [])].map(({ kind, index, key }) => ({
      checker: 'L2',
      text: `${kind} ${index} of ${key} on ${shortName(host.id)} has no answer`,
    })),
  );
}

function hints(world: World): Unsettled[] {
  return world.live().flatMap((host) => {
    const held = host.core?.view().hints.held ?? 0;
    return held === 0 ? [] : [{ checker: 'L3', text: `${shortName(host.id)} still holds ${held} hints` }];
  });
}

/** [AE-6] A node finds the losses of its disk by and by, and gets the values back. */
function rot(world: World): Unsettled[] {
  return world.live().flatMap((host) =>
    host.disk.rotten.map((key) => ({
      checker: 'AE-6',
      text: `${shortName(host.id)} has not found that it lost ${key}`,
    })),
  );
}

function placement(world: World): Unsettled[] {
  const found: Unsettled[] = [];
  const holders = new Map<string, Set<Host>>();
  for (const host of world.live()) {
    for (const { key, role, heldOnly } of host.core?.held() ?? []) {
      if (heldOnly && role === 'extra' && host.core?.env.holds.keeps(key)) continue;
      const hosts = holders.get(key) ?? new Set<Host>();
      holders.set(key, hosts.add(host));
      if (role !== 'primary')
        found.push({ checker: 'placement', text: `${shortName(host.id)} holds ${key} as ${role}` });
    }
  }
  for (const [key, hosts] of holders) {
    const primaries = new Set(primariesOf(world, key));
    for (const host of hosts) {
      if (!primaries.has(host))
        found.push({ checker: 'placement', text: `${shortName(host.id)} holds ${key}, no primary` });
    }
    for (const host of primaries) {
      if (!hosts.has(host)) found.push({ checker: 'L1', text: `${shortName(host.id)} lacks ${key}` });
    }
  }
  return found;
}

function trees(world: World): Unsettled[] {
  const found: Unsettled[] = [];
  const held = world.live().flatMap((host) => [...(host.core?.held() ?? [])].map(({ key }) => key));
  for (const key of new Set([...world.log.keys(), ...held])) {
    const primaries = primariesOf(world, key);
    const partition = primaries[0]?.core?.explain(key).partition ?? 0;
    const roots = new Set(primaries.map((host) => host.core?.root(partition)));
    const states = new Set(primaries.map((host) => JSON.stringify(host.core?.state(key).live.map(({ dot }) => dot))));
    if (roots.size > 1) found.push({ checker: 'L1', text: `partition ${partition} of ${key} has ${roots.size} roots` });
    if (states.size > 1)
      found.push({ checker: 'L1', text: `${key} has ${states.size} states: ${[...states].join(' ')}` });
  }
  return found;
}
