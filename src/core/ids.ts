/** The identifiers of nodes, writers, writes (dots) and partitions. All are plain data, so that messages and disks take them unchanged. */

/** The name of a node: 12 characters of `a-z2-7`. A tab keeps it when it is opened again. */
export type NodeId = string;

/** Whether this is a store id, which has the form of a node id. */
export const isStoreId = (id: string): boolean => /^[a-z2-7]{12}$/.test(id);

/** A writer: one opening of a node, 10 characters of `a-z2-7` (see coordinator/writer.ts). */
export type Actor = string;

/** One write of a key: its writer, and the count of that writer's writes of this key, from 1 ([VER-1]). */
export type Dot = readonly [actor: Actor, seq: number];

/** One of the Q equal arcs of the ring, 0 … Q-1 ([RING-1]). */
export type Partition = number;

export const dotName = (dot: Dot): string => `${dot[0]}:${dot[1]}`;

export function compareDots(a: Dot, b: Dot): number {
  if (a[0] !== b[0]) return a[0] < b[0] ? -1 : 1;
  return a[1] - b[1];
}

export const sameDot = (a: Dot, b: Dot): boolean => a[1] === b[1] && a[0] === b[0];
