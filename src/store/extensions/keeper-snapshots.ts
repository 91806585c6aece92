/** The elements have their own copy of this module, so it stays apart from the code that fetches snapshots. */
import { attachmentsOf } from '../internals.ts';

/** Whether the room's keeper keeps snapshots, as its server has last said. */
export function keepsSnapshots(store: object): boolean {
  const keeper = attachmentsOf(store).files().keeper();
  return keeper?.state === 'kept' && keeper.nodeWithDays !== undefined;
}
