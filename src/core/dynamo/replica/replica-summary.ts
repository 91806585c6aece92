/**
 * Lets the keeper take part in anti-entropy without loading all keys from its disk ([WAKE-1]). It starts from the Merkle roots and the
 * number of keys that it saved when it closed, and this *summary* updates them with each commit.
 * The invariant: both are what a node would compute from all committed entries.
 */
import type { Partition } from '../../ids.ts';
import type { RoomSummary } from '../../notes/keeper-note.ts';
import type { Entry } from '../../storage.ts';
import { isUncounted } from './key-index.ts';
import type { StoredChange } from './key-writes.ts';
import { toggledRoot } from './merkle.ts';
import { textInTree } from './stored-partitions.ts';

const countOf = (entry: Entry | undefined): number => Number(entry !== undefined && !isUncounted(entry));

export class ReplicaSummary {
  readonly roots: string[];
  size: number;
  /** The partitions of the keys that requests have needed since the opening. */
  readonly used = new Set<Partition>();

  constructor({ roots, size }: Pick<RoomSummary, 'roots' | 'size'>) {
    this.roots = [...roots];
    this.size = size;
  }

  stored(partition: Partition, { key, before, after }: StoredChange): void {
    this.size += countOf(after) - countOf(before);
    for (const text of [textInTree(key, before), textInTree(key, after)])
      if (text !== undefined) this.roots[partition] = toggledRoot(this.roots[partition] ?? '', key, text);
  }
}
