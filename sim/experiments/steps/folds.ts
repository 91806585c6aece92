/** How long a node takes to compute its ring from a whole history, as it does when it opens ([RING-2]). */
import { foldHistory } from '../../../src/core/dynamo/ring/fold.ts';
import { type MembershipHistory, nextStamp } from '../../../src/core/dynamo/ring/history.ts';

export interface Fold {
  readonly partitions: number;
  readonly n: number;
  readonly joins: number;
}

/** A long history, and the largest table with few and with many copies. */
export const folds: readonly Fold[] = [
  { partitions: 256, n: 3, joins: 300 },
  { partitions: 4096, n: 3, joins: 8 },
  { partitions: 4096, n: 16, joins: 8 },
];

/** In ms. The events are new objects each time, so the fold finds none of them in its memo. */
export function timeOf({ partitions, n, joins }: Fold): number {
  let history: MembershipHistory = [{ kind: 'found', stamp: nextStamp([], 'founder', 0), partitions, n, r: 2, w: 2 }];
  for (let count = 0; count < joins; count++) {
    const node = `node ${count}`;
    history = [...history, { kind: 'join', stamp: nextStamp(history, node, 0), node, weight: 1, zone: '' }];
  }
  const began = performance.now();
  foldHistory(history);
  return performance.now() - began;
}
