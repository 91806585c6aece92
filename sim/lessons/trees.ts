/** The Merkle trees of two nodes, as far as a comparison descends: below each level, only the first hash that differs is opened. */

import { MerkleForest } from '../../src/core/dynamo/replica/merkle.ts';
import { textInTree } from '../../src/core/dynamo/replica/stored-partitions.ts';
import { leafOf, partitionOf, positionOf } from '../../src/core/dynamo/ring/position.ts';
import type { Partition } from '../../src/core/ids.ts';
import type { Stage } from '../transcripts/stage.ts';
import type { Host } from '../world/host.ts';

const levels = ['root', 'branches', 'leaves', 'keys'] as const;
export type Level = (typeof levels)[number];

export interface TreeLook {
  readonly of: readonly [Host, Host];
  readonly downTo: Level;
}

/** A place in both trees. Places that are empty in both are left out. */
export interface TreePlace {
  /** The number of a branch or leaf, or a key. */
  readonly name: string;
  /** At each node: the hash, or for a key its versions. '' if the node has nothing there. */
  readonly hashes: readonly string[];
}

export interface Trees {
  readonly nodes: readonly string[];
  /** From the root down. The branches are below the root, and each further level below the first place of the level above whose hashes differ. */
  readonly levels: readonly { readonly level: Level; readonly places: readonly TreePlace[] }[];
}

export const differs = ({ hashes: [one, other] }: TreePlace): boolean => one !== other;

export function treesOf({ of: hosts, downTo }: TreeLook, partition: Partition, { cluster, words }: Stage): Trees {
  const forests = hosts.map((host) => forestOf(host, cluster.view(host).ring.partitions));
  const across = (read: (forest: MerkleForest, host: Host) => (readonly [string | number, string])[]): TreePlace[] => {
    const sides = forests.map((forest, at) => new Map(read(forest, hosts[at] ?? hosts[0])));
    const names = [...new Set(sides.flatMap((side) => [...side.keys()]))].filter((name) =>
      sides.some((side) => side.get(name)),
    );
    return names
      .sort((a, b) => String(a).localeCompare(String(b), 'en', { numeric: true }))
      .map((name) => ({ name: String(name), hashes: sides.map((side) => side.get(name) ?? '') }));
  };
  const below: Record<Level, (opened: number) => TreePlace[]> = {
    root: () => across((forest) => [[partition, forest.root(partition)]]),
    branches: () => across((forest) => [...forest.branches(partition).entries()]),
    leaves: (branch) => across((forest) => forest.leaves(partition, [branch])),
    keys: (leaf) =>
      across((forest, { disk }) =>
        forest.keys(partition, leaf).map((key) => [
          key,
          disk
            .entry(key)
            ?.live.map(({ dot }) => words.dot(dot))
            .join(' ') ?? '',
        ]),
      ),
  };
  const shown: Trees['levels'][number][] = [];
  for (const level of levels.slice(0, levels.indexOf(downTo) + 1)) {
    const opened = shown.at(-1)?.places.find(differs);
    // There is only one root to open.
    if (shown.length > 1 && !opened) break;
    shown.push({ level, places: below[level](Number(opened?.name)) });
  }
  return { nodes: hosts.map(({ id }) => words.node(id)), levels: shown };
}

/** A node keeps its trees to itself, so they are built again from its disk. */
function forestOf({ disk }: Host, partitions: number): MerkleForest {
  const forest = new MerkleForest();
  for (const key of disk.keys()) {
    const [position, entry] = [positionOf(key), disk.entry(key)];
    forest.set(partitionOf(position, partitions), leafOf(position), key, textInTree(entry));
  }
  return forest;
}
