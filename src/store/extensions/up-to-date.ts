/** For work that judges by what the room lacks. */
import type { Store } from '../../api/api.ts';
import { abortable } from '../../async/abortable.ts';
import { attachmentsOf } from '../internals.ts';
import { openSync } from '../sync/open-sync.ts';

/** In ms: how long a tab may take to catch up, and the time between two looks. */
const catchUpMs = 60_000;
const lookMs = 50;

/** Waits while the tab connects or receives. Resolves with whether it is current, or the room has no other device. */
export async function isUpToDate(store: Store<unknown>, signal: AbortSignal): Promise<boolean> {
  const { snapshot, devices } = openSync(store);
  const isAlone = (): boolean => devices().length === 0 && !snapshot().waiting;
  const isCatchingUp = (): boolean =>
    snapshot().freshness === 'receiving' || (snapshot().keeper === 'connecting' && !isAlone());
  await attachmentsOf(store).files().waitForFirstLinks(signal);
  for (let waited = 0; waited < catchUpMs && isCatchingUp(); waited += lookMs)
    await abortable(new Promise((resolve) => setTimeout(resolve, lookMs)), signal, store.closed);
  return snapshot().freshness === 'current' || isAlone();
}
