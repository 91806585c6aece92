/** Changes of the members, at the worst moments ([MEM-1], [XFER-1]). */
import { ringTimesOf } from '../../src/core/config.ts';
import { foldHistory } from '../../src/core/dynamo/ring/fold.ts';
import type { NodeId } from '../../src/core/ids.ts';
import type { Host } from '../world/host.ts';
import type { World } from '../world/world.ts';
import {
  anyUp,
  type EndFault,
  extraHosts,
  type Fault,
  type Kind,
  nothingToUndo,
  part,
  staying,
  up,
  victim,
} from './kind.ts';
import { cut } from './network-partitions.ts';

const mayGrow = (world: World): boolean => world.hosts.length < world.plan.nodes + extraHosts;

/** Whether the ring can do without one host. */
const mayShrink = (world: World): boolean => staying(world).length >= 3;

const join: Fault = (world) => {
  if (!mayGrow(world)) return undefined;
  world.start(world.addHost());
  return nothingToUndo;
};

/** A tab is duplicated, or its profile cloned. The lock is taken, so the copy is a new node. */
const duplicate: Fault = (world) => {
  const host = anyUp(world);
  if (host === undefined || !mayGrow(world)) return undefined;
  world.start(world.addHost(host));
  return nothingToUndo;
};

const leave: Fault = (world) => {
  const host = victim(world);
  return host && startLeaving(world, host) ? nothingToUndo : undefined;
};

function startLeaving(world: World, host: Host): boolean {
  if (!mayLeave(world, host)) return false;
  world.leave(host);
  return true;
}

function mayLeave(world: World, host: Host): boolean {
  if (host.leaving || !mayShrink(world)) return false;
  // If a host knows of no member that stays, it takes all data with it: a ring that all members leave is gone.
  const known = new Set(knownTo(host));
  // If a member was closed while it left, its disk says that it has left. Some others may not know.
  const isMember = ({ id, disk }: Host): boolean => known.has(id) && foldHistory(disk.history).members.has(id);
  // A visitor takes over if there is no member left.
  const stays = (other: Host): boolean =>
    isMember(other) || (other.joined && other.state === 'up' && world.network.whole(host.id, other.id));
  return staying(world).some((other) => other !== host && stays(other));
}

/** The members that the host knows. If it is closed, those on its disk. */
function knownTo({ core, disk }: Host): NodeId[] {
  if (core === undefined) return [...foldHistory(disk.history).members.keys()];
  const { members } = core.view();
  return members.filter(({ status }) => status !== 'left').map(({ id }) => id);
}

/** A member is gone for good, and another member removes it. */
const remove: Fault = (world) => {
  const [host, by] = world.random.shuffle(up(world));
  if (host === undefined || by === undefined || !mayShrink(world)) return undefined;
  if (world.frail !== undefined && world.frail !== host) return undefined;
  world.frail = host;
  world.destroy(host, 'removed');
  world.after(world.random.around(5000), () => world.remove(host));
  return nothingToUndo;
};

/** A member seems to be gone for good and is removed. Then it comes back with all its data. */
const returns: Fault = (world) => {
  const host = victim(world);
  if (host === undefined || host.leaving || !mayShrink(world)) return undefined;
  const back = world.random.chance(0.5) ? outOfReach(world, host) : outOfLife(world, host);
  const cancel = meanwhile(world, 1500, () => world.remove(host));
  return () => {
    cancel();
    back();
  };
};

/** Does something after some time, unless the fault has ended by then. */
function meanwhile(world: World, meanMs: number, run: () => void): EndFault {
  let over = false;
  world.after(world.random.around(meanMs), () => {
    if (!over) run();
  });
  return () => {
    over = true;
  };
}

function outOfReach(world: World, { id }: Host): EndFault {
  return cut(world, world.random.chance(0.5) ? 'wall' : 'filter', (from, to) => from === id || to === id);
}

function outOfLife(world: World, host: Host): EndFault {
  world.stop(host, 'crash');
  return () => {
    if (host.state === 'down') world.start(host);
  };
}

/** A network partition in which each side changes its members without the other. */
const splitBrain: Fault = (world) => {
  const one = part(world);
  const heal = cut(world, 'wall', (from, to) => one.has(from) !== one.has(to));
  const cancels = [true, false].map((side) => {
    const hosts = up(world).filter(({ id }) => one.has(id) === side);
    return meanwhile(world, 2500, () => changeWithin(world, hosts, side ? one : undefined));
  });
  return () => {
    for (const cancel of cancels) cancel();
    heal();
  };
};

/** `side`: the barrier's own half. Newcomers do not belong to it, so they can only join the other half. */
function changeWithin(world: World, hosts: readonly Host[], side: ReadonlySet<string> | undefined): void {
  const by = world.random.pick(hosts.filter(({ state, joined, leaving }) => state === 'up' && joined && !leaving));
  if (by === undefined) return;
  const gone = world.hosts.find(({ state, id }) => state === 'down' && side?.has(id) !== true);
  if (gone !== undefined && mayShrink(world)) world.ask(by, { kind: 'remove', node: gone.id }, () => undefined);
  else if (world.random.chance(0.5) && hosts.length > 1) startLeaving(world, by);
  else if (side === undefined && mayGrow(world)) world.start(world.addHost());
  else return;
  world.mark('half a ring changed');
}

/** A host is away for so long that others may have forgotten what it knows ([DEL-7]). */
const absence: Fault = (world) => {
  const host = victim(world);
  if (host === undefined) return undefined;
  const since = world.now;
  const back = outOfLife(world, host);
  return () => {
    if (world.now - since > world.plan.node.times.tombstone) world.mark('away longer than the tombstone time');
    back();
  };
};

/** A user opens a tab, perhaps one that was there before, and closes it soon. */
const visit: Fault = (world) => {
  const known = world.random.pick(world.hosts.filter(({ state }) => state === 'down'));
  if (known === undefined && !mayGrow(world)) return undefined;
  const host = known ?? world.addHost();
  world.start(host);
  return () => {
    if (host.state === 'up' && !host.leaving) world.stop(host, world.random.chance(0.8) ? 'close' : 'crash');
  };
};

/**
 * A tab is closed, and another tab of its profile hands over its data ([ID-2]), if the other members can do without it.
 */
const heir: Fault = (world) => {
  const host = victim(world);
  if (host === undefined || host.leaving || !mayShrink(world)) return undefined;
  world.stop(host, 'close');
  return () => {
    if (host.state !== 'down') return;
    if (mayLeave(world, host)) world.retire(host);
    else world.start(host);
  };
};

/** A user changes N, R, W and the times for all nodes, often to the smallest or largest sensible values ([CFG-1]). */
const configure: Fault = (world) => {
  const host = anyUp(world);
  const ring = host?.core?.view().ring;
  if (host === undefined || ring === undefined) return undefined;
  const pick = (...choices: number[]): number => world.random.pick(choices) ?? 1000;
  const n = pick(1, 2, 3, 5, 16);
  const config = {
    n,
    r: pick(1, n, world.random.int(1, n)),
    w: pick(1, n, world.random.int(1, n)),
    times: {
      ...ringTimesOf(ring.times),
      suspectAfter: pick(1000, 4000, 10_000),
      hedgeAfter: pick(10, 400, 60_000),
      requestTimeout: pick(1000, 4000, 20_000),
      tombstone: pick(1000, 10_000, 600_000),
      reapMemory: pick(ring.times.reapMemory, 60_000),
      outAfter: pick(ring.times.outAfter, 0, 1000, 5000),
      removeAfter: pick(0, 0, ring.times.removeAfter, 5000),
      probation: pick(0, 1000, 10_000),
      heirAfter: pick(0, 1000, 30_000),
    },
  };
  world.ask(host, { kind: 'configure', config }, () => undefined);
  return nothingToUndo;
};

export const members = {
  configure: { begin: configure, lasts: 1 },
  join: { begin: join, lasts: 1 },
  duplicate: { begin: duplicate, lasts: 1, weight: 0.5 },
  leave: { begin: leave, lasts: 1 },
  remove: { begin: remove, lasts: 1 },
  return: { begin: returns, lasts: 8000 },
  'split-brain': { begin: splitBrain, lasts: 12_000 },
  absence: { begin: absence, lasts: 40_000, weight: 0.5 },
  visit: { begin: visit, lasts: 4000, weight: 5 },
  heir: { begin: heir, lasts: 2000, weight: 2 },
} as const satisfies Readonly<Record<string, Kind>>;
