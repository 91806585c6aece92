import type { Store } from '../../src/index.ts';
export interface SyncDevice { id: string; nodes: string[]; isKeeper: boolean; isReached: boolean; seenAt: number | undefined }
export interface SyncState { saved: 'checking' | 'device' | 'devices' | 'server'; unsynced: number; keeper: string; syncedAt?: number }
export function openSync(store: Store<unknown>) {
  const v = store.view();
  return { snapshot: (): SyncState => ({ saved: 'device', unsynced: 1, keeper: 'none' }), keys: (): ReadonlySet<string> => new Set(['todo/1']),
   devices: (): SyncDevice[] => v.members.filter((m) => m.id !== v.self.id).map((m) => ({ id: m.id, nodes: [m.id], isKeeper: false, isReached: m.status === 'up', seenAt: Date.now() - (m.heardMsAgo ?? 0) })) };
}
