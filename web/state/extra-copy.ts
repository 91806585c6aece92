import type { ReplicaState } from '../../src/index.ts';

/** Whether the node neither owns the key nor stands in for an owner. Each tab holds the carts, and such a copy counts for no quorum ([HOLD-4]). */
export const isExtra = ({ role, reachable, hintFor }: ReplicaState): boolean =>
  reachable && role === 'fallback' && hintFor.length === 0;
