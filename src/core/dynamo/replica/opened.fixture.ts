/** Test helpers that open a replica without a node around it, and give the terms for merging a hint or a plain copy into it. */
import type { NodeId } from '../../ids.ts';
import type { Opened } from '../../storage.ts';
import type { Replica, Terms } from './replica.ts';

/** Opens a replica that has read all of its storage. */
export function open(replica: Replica, { epoch, entries }: Opened): void {
  replica.open(epoch, 16);
  for (const [key, entry] of entries) replica.load(key, entry);
  Array.from(replica.complete());
}

export const asHint = (owners: readonly NodeId[]): Terms => ({ keptFor: owners, strict: true });

export const asCopy = asHint([]);
