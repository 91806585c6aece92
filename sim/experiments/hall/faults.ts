/** The faults of a lecture hall. When the caller calls one, the fault begins, and the caller gets a function that ends it. */
import { cut } from '../../faults/network-partitions.ts';
import type { Host } from '../../world/host.ts';
import type { Hall } from './hall.ts';

type HallFault = (hall: Hall) => () => void;

const idsOf = (hosts: readonly Host[]): ReadonlySet<string> => new Set(hosts.map(({ id }) => id));

/** Draws this many of the tabs at random. */
const some = ({ world }: Hall, hosts: readonly Host[], count: number): Host[] =>
  world.random.shuffle(hosts).slice(0, count);

/** Half of the cuts break connections, the others drop messages silently. */
const cutOf = ({ world }: Hall, between: (from: string, to: string) => boolean): (() => void) =>
  cut(world, world.random.chance(0.5) ? 'wall' : 'filter', between);

export const faults: Readonly<Record<string, HallFault>> = {
  'two members close': (hall) => {
    for (const host of some(hall, hall.members, 2)) hall.world.stop(host, 'close');
    return () => undefined;
  },
  'two members crash': (hall) => {
    const crashed = some(hall, hall.members, 2);
    for (const host of crashed) hall.world.stop(host, 'crash');
    return () => crashed.forEach((host) => void hall.world.start(host));
  },
  'the members are cut in two': (hall) => {
    const all = idsOf(hall.members);
    const half = idsOf(some(hall, hall.members, hall.members.length / 2));
    return cutOf(hall, (from, to) => all.has(from) && all.has(to) && half.has(from) !== half.has(to));
  },
  'a tenth of the visitors are cut from their gateways': (hall) => {
    const visitors = some(hall, hall.visitors, hall.visitors.length / 10);
    const gateways = new Map(visitors.map(({ id, dial }) => [id, dial]));
    return cutOf(hall, (from, to) => gateways.get(from)?.has(to) === true || gateways.get(to)?.has(from) === true);
  },
  'a tenth of the visitors lose their network': (hall) => {
    const offline = idsOf(some(hall, hall.visitors, hall.visitors.length / 10));
    return cutOf(hall, (from, to) => offline.has(from) || offline.has(to));
  },
  'the whole hall is cut in two': (hall) => {
    const half = idsOf([hall.members, hall.visitors].flatMap((hosts) => some(hall, hosts, hosts.length / 2)));
    return cutOf(hall, (from, to) => half.has(from) !== half.has(to));
  },
};
