/**
 * A node works offline, is away for weeks, and returns ([REAP-1]). The weeks take no steps: one node is the kept node that ran alone
 * meanwhile, and only the time on its disk shows that. All others hear of the weeks from it, as after a long sleep.
 */
import type { Host } from '../world/host.ts';
import type { World } from '../world/world.ts';
import { type Fault, type Kind, up, victim } from './kind.ts';
import { cut } from './network-partitions.ts';

const week = 604_800_000;

/** In simulated ms: time for the nodes that stayed to forget. */
const toForget = 1500;

/** Moves the time of the room, and all wall clocks, ahead by so many ms. The keeper is opened again. */
export function passAtOnce(world: World, keeper: Host, ms: number): void {
  world.note(`${Math.round(ms / 86_400_000)} days pass`);
  world.stop(keeper, 'close');
  keeper.disk.age(ms);
  world.tell((observer) => observer.aged?.(keeper.disk.uptime));
  for (const host of world.hosts) {
    host.clock.wallOffset += ms;
    host.feed({ type: 'wake', wall: host.clock.wall });
  }
  world.start(keeper);
}

/** While the node is cut off, clients on both sides go on deleting and replacing what both sides hold. */
const weeksAway: Fault = (world) => {
  const host = victim(world);
  if (host === undefined || host.leaving) return undefined;
  const lift = cut(world, 'wall', (from, to) => from === host.id || to === host.id);
  const sleeps = world.random.chance(0.3);
  const ms = world.random.int(2, 10) * week;
  return () => {
    const keeper = up(world).find((other) => other !== host && !other.leaving && other.disk.uptime > 0);
    if (keeper === undefined || host.state !== 'up') return lift();
    if (sleeps) host.sleep();
    else world.stop(host, 'close');
    lift();
    passAtOnce(world, keeper, ms);
    world.mark('away for weeks');
    const { incarnation } = host;
    world.after(world.random.around(toForget), () => {
      if (host.incarnation !== incarnation) return;
      if (host.state === 'down') world.start(host);
      else host.resume();
    });
  };
};

export const weeks = {
  'weeks-away': { begin: weeksAway, lasts: 4000, weight: 4 },
} as const satisfies Readonly<Record<string, Kind>>;
