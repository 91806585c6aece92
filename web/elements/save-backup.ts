import { exportRoom, openSync, type Store } from '../../src/index.ts';
import { saveRoom } from '../room-parts/save-room.ts';
import type { Menu } from './view.ts';

export async function saveBackup(
  { name, progress, tell }: Menu,
  store: Store<unknown>,
  signal: AbortSignal,
): Promise<void> {
  const lines = exportRoom(store, { signal });
  await saveRoom(name, lines, progress);
  const { reach, waiting } = openSync(store).snapshot();
  // Beside a keeper, closed devices are the normal case.
  const hasAskedAll = lines.unreached.length === 0 || (reach === 'keeper' && lines.coverage === 1);
  if (hasAskedAll && lines.failed === 0 && !waiting) tell('backupSaved');
  else tell('backupSaved', 'backupPartial');
}
