import { isSlowDisk } from '../../src/api/slow-disk.ts';
import { openSync, type Store } from '../../src/index.ts';

/** If the store's disk is stalled, waits until it responds or the store closes. Resolves with whether it has waited. */
export async function outlastSlowDisk(store: Store<unknown>): Promise<boolean> {
  if (!store.view().alarms.some(isSlowDisk) || store.closed.aborted) return false;
  let stop = (): void => undefined;
  await new Promise<void>((resolve) => {
    stop = openSync(store).subscribe(({ slowDisk }) => slowDisk || resolve());
  });
  stop();
  return true;
}
