/**
 * Lets the keeper take part in anti-entropy without loading all keys from its disk ([WAKE-1]). It starts from the Merkle roots and the
 * number of keys that it saved when it closed, and this *summary* updates them with each commit.
 * The invariant: both are what a node would compute from all committed entries.
 */

import type { StoredChange } from '../../dynamo/capabilities/events.ts';
import { isUncounted } from '../../dynamo/replica/key-index.ts';
import { toggledRoot } from '../../dynamo/replica/merkle.ts';
import type { Summary } from '../../dynamo/replica/replica.ts';
import { textInTree } from '../../dynamo/replica/stored-partitions.ts';
import { isChunk } from '../../file-keys.ts';
import type { Partition } from '../../ids.ts';
import type { RoomSummary } from '../../notes/keeper-note.ts';
import type { Entry } from '../../storage.ts';

const countOf = (entry: Entry | undefined): number => Number(entry !== undefined && !isUncounted(entry));

export class ReplicaSummary implements Summary {
  readonly roots: string[];
  size: number;
  readonly used = new Set<Partition>();

  constructor({ roots, size }: Pick<RoomSummary, 'roots' | 'size'>) {
    this.roots = [...roots];
    this.size = size;
  }

  stored(partition: Partition, { key, before, after }: StoredChange): void {
    this.size += countOf(after) - countOf(before);
    if (isChunk(key)) return;
    for (const text of [textInTree(before), textInTree(after)])
      if (text !== undefined) this.roots[partition] = toggledRoot(this.roots[partition] ?? '', key, text);
  }
}
