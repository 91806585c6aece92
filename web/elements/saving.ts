/** How the elements follow the writes under way ([APP-3], [SYNC-16]). */
import type { Sync, SyncState } from '../../src/index.ts';

/** In ms. "Saving …" stays so long after the last write, which bridges the pauses of typing and the way to the server. */
const calmMs = 1000;
/** In ms: how long a reload waits for writes before it asks the user, and the time between two looks. */
const patienceMs = 3000;
const lookMs = 50;

/** As `subscribe`, but `saving` ends late, so that a badge does not flicker. It never begins late. */
export function followCalmly(sync: Pick<Sync, 'subscribe' | 'snapshot'>, show: (state: SyncState) => void): () => void {
  let isShown = false;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const end = (): void => {
    isShown = false;
    take(sync.snapshot());
  };
  const take = (state: SyncState): void => {
    if (state.saving) {
      clearTimeout(timer);
      timer = undefined;
      isShown = true;
    } else if (isShown) timer ??= setTimeout(end, calmMs);
    show({ ...state, saving: isShown });
  };
  const stop = sync.subscribe(take);
  return () => {
    stop();
    clearTimeout(timer);
  };
}

/** Whether the writes end soon. It looks between tasks: when a file is stored, the edit that names it is yet to begin. */
export async function isSavedSoon({ snapshot }: Pick<Sync, 'snapshot'>): Promise<boolean> {
  for (let waited = 0; waited < patienceMs && snapshot().saving; waited += lookMs)
    await new Promise((resolve) => setTimeout(resolve, lookMs));
  return !snapshot().saving;
}
