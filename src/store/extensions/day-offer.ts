/** The elements have their own copy of this module, so it stays apart from the code that fetches days. */
import { attachmentsOf } from '../internals.ts';

/** Whether the room's keeper keeps earlier days, as its server has last said. */
export function offersDays(store: object): boolean {
  const keeper = attachmentsOf(store)?.files().keeper();
  return keeper?.state === 'kept' && keeper.nodeWithDays !== undefined;
}
