/** Which nodes have copies of a key, during the simulated days. */
import { expected } from '../../checkers/lost.ts';
import type { Host } from '../../world/host.ts';
import type { WriteOperation } from '../../world/operation-log.ts';
import type { World } from '../../world/world.ts';
import type { CornerShop } from './shop.ts';

/** How many tabs that are awake should have each key. */
export const copiesWanted = 3;

/** N is one more, so there are still enough copies while the others notice that a tab has gone. */
export const replication = { n: copiesWanted + 1, r: 3, w: 2 } as const;

/** The acknowledged writes of a key that must still be there. A deletion is forgotten after its time. */
export function acknowledged({ log, now, plan }: World, key: string): readonly WriteOperation[] {
  const { reapMemory, day } = plan.node.times;
  const isForgotten = ({ kind, invokedAt }: WriteOperation) => kind === 'delete' && now - invokedAt >= reapMemory - day;
  return [...expected(log, key).must].filter((write) => !isForgotten(write));
}

/** Those writes that the room must have: if a write never left its tab, or its side of a network partition, it is only there. */
export const mustBeThere = (world: World, shop: CornerShop, key: string): readonly WriteOperation[] =>
  acknowledged(world, key).filter((write) => !shop.isConfined(write));

/** How many of these nodes have all these writes on disk. */
export const copiesOn = (hosts: readonly Host[], writes: readonly WriteOperation[]): number =>
  hosts.filter((host) => writes.every((write) => isOn(host, write))).length;

/** Whether fewer nodes than wanted have all these writes, although there are enough nodes. */
export const isThin = (hosts: readonly Host[], writes: readonly WriteOperation[]): boolean =>
  writes.length > 0 && copiesOn(hosts, writes) < Math.min(copiesWanted, hosts.length);

export const isOn = ({ disk }: Host, { key, dot }: WriteOperation): boolean =>
  dot !== undefined && disk.knows(key, dot);
