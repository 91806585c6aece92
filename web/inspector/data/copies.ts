/** Asks the nodes within reach which of them store a key, a file or a document. It fetches no value, and repairs nothing. */

import type { FileReference } from '../../../src/files/api.ts';
import { openSync, type Store } from '../../../src/index.ts';
import { faultPortOf, selfOf } from '../../../src/store/internals.ts';
import { holdingOf, isDeletedEverywhere } from '../../ring/held-versions.ts';
import { type Copies, copiesOfFile, groupRow } from '../../ring/key-groups.ts';

export async function copiesOf(store: Store<unknown>, key: string, file?: FileReference): Promise<Copies> {
  if (file) return copiesOfFile(store, file);
  return (await groupRow(store, key)) ?? copiesOfKey(store, key);
}

/** An inspection asks only members. If this tab is a visitor, its own copy is compared with theirs. */
async function copiesOfKey(store: Store<unknown>, key: string): Promise<Copies> {
  const replicas = await store.inspect(key);
  const { siblings, holders, behind } = holdingOf(replicas);
  const [self, own] = [selfOf(store), faultPortOf(store).versions(key)];
  const deletion = isDeletedEverywhere(replicas) && { isDeleted: true };
  if (!own || replicas.some(({ node }) => node === self)) return { holders, behind, ...deletion };
  const dots = siblings.filter(({ deleted }) => !deleted).map(({ dot }) => dot);
  const isSame = dots.length === own.length && dots.every((dot) => own.includes(dot));
  if (isSame || siblings.length === 0) return { holders: [self, ...holders], behind, ...deletion };
  const isAhead = openSync(store).keys().has(key);
  return isAhead ? { holders: [self], behind: [...holders, ...behind] } : { holders, behind: [self, ...behind] };
}
