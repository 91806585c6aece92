/** How the elements follow the writes under way. */
import type { Sync, SyncState } from '../../src/index.ts';

/** In ms. */
const calm = {
  /** "Saving …" stays so long after the last write, which bridges the pauses of typing. */
  write: 1000,
  /** It stays so long if the user goes on editing, or while the write is on its way to another device. */
  series: 3000,
  /** A tab that was current says "receiving …" only if that takes longer. */
  receiving: 700,
};
/** In ms: how long a reload waits for writes before it asks the user, and the time between two looks. */
const patienceMs = 3000;
const lookMs = 50;

const isOnItsWay = ({ saved, reach, keeper }: SyncState): boolean =>
  saved === 'device' && (keeper === 'connected' || (keeper === 'none' && reach === 'devices'));

/** As `subscribe`, but without the short states by which a badge would flicker. `saving` ends late, and never begins late. */
export function followCalmly(sync: Pick<Sync, 'subscribe' | 'snapshot'>, show: (state: SyncState) => void): () => void {
  let last: SyncState | undefined;
  let [wroteAt, restedAt, currentAt] = [-Infinity, -Infinity, -Infinity];
  let [isShown, isSeries] = [false, false];
  let timer: ReturnType<typeof setTimeout> | undefined;
  const take = (state: SyncState): void => {
    const now = performance.now();
    const isFromOtherTab = isOnItsWay(state) && (last?.saved === 'server' || last?.saved === 'devices');
    if (state.saving || last?.saving || isFromOtherTab) {
      if (!isShown) isSeries = now - restedAt < calm.series;
      [isShown, wroteAt] = [true, now];
    }
    if (last?.freshness === 'current') currentAt = now;
    last = state;
    const savingMs = isShown ? wroteAt + (isSeries || isOnItsWay(state) ? calm.series : calm.write) - now : 0;
    if (isShown && savingMs <= 0) [isShown, restedAt] = [false, now];
    const currentMs = state.freshness === 'receiving' ? currentAt + calm.receiving - now : 0;
    const waits = [savingMs, currentMs].filter((ms) => ms > 0);
    clearTimeout(timer);
    if (waits.length > 0) timer = setTimeout(() => take(sync.snapshot()), Math.min(...waits));
    show({ ...state, saving: isShown, ...(currentMs > 0 && { freshness: 'current' }) });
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
