/** The state of a lesson at one moment: what each disk holds, which tabs are open, and what is cut. */
import { foldHistory } from '../../src/core/dynamo/ring/fold.ts';
import { without } from '../../src/core/dynamo/version/seen.ts';
import type { Stage } from '../transcripts/stage.ts';
import type { Host } from '../world/host.ts';
import { textOf } from '../world/text.ts';
import type { TreeLook } from './trees.ts';

/** The details of the key that the picture shows; by default, all. */
export interface Shown {
  readonly key?: string;
  /** How many nodes of the walk are shown; -1 also hides the place of the key. */
  readonly stops?: number;
  /** Shows the Merkle root that each node has of the key's partition. */
  readonly roots?: boolean;
  /** Shows the Merkle trees that two nodes have of the key's partition, down to this level. */
  readonly trees?: TreeLook;
  /** Shows the answer to the step's last get or put. */
  readonly answer?: boolean;
  /** Shows the key's history. */
  readonly history?: boolean;
  /** Shows each node's members and keys, in place of its copies of the key. */
  readonly shares?: boolean;
}

/** A version as a disk holds it. */
export interface Copy {
  /** The name of the write: `Ant:1` is the first write of Ant. */
  readonly dot: string;
  readonly value: string;
}

export interface NodeMoment {
  readonly name: string;
  readonly isOpen: boolean;
  readonly copies: readonly Copy[];
  /** The absent owners that the node keeps the copies for. */
  readonly keptFor: readonly string[];
  /** The replaced and deleted writes that the node remembers; '' if there are none. */
  readonly remembers: string;
  /** The members of the ring, by the history on its disk. */
  readonly members: readonly string[];
  /** All keys on its disk. */
  readonly keys: readonly string[];
}

/** The state from `at` on. */
export interface LessonMoment {
  readonly at: number;
  readonly nodes: readonly NodeMoment[];
  /** Pairs of open nodes between which something is cut. */
  readonly cuts: readonly (readonly [string, string])[];
}

export function nodeMoment({ id, disk, lives }: Host, key: string, { words }: Stage): NodeMoment {
  const { seen = [], live = [], hintFor = [] } = disk.entry(key) ?? {};
  const dots = live.map(({ dot }) => dot);
  const gone = without(seen, dots);
  const copies = dots.map((dot) => ({ dot: words.dot(dot), value: textOf(disk.value(key, dot) ?? new Uint8Array()) }));
  return {
    name: words.node(id),
    isOpen: lives,
    copies: copies.toSorted((a, b) => (a.dot < b.dot ? -1 : 1)),
    keptFor: hintFor.map((node) => words.node(node)),
    remembers: gone.length > 0 ? words.seen(gone) : '',
    members: [...foldHistory(disk.history).members.keys()].map((node) => words.node(node)).sort(),
    keys: [...disk.keys()].sort(),
  };
}

export const cutsBetween = (hosts: readonly Host[], { cluster, words }: Stage): (readonly [string, string])[] =>
  hosts.flatMap((a, at) =>
    hosts
      .slice(at + 1)
      .filter((b) => a.lives && b.lives && cluster.world.network.isCut(a.id, b.id))
      .map((b) => [words.node(a.id), words.node(b.id)] as const),
  );
