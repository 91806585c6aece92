import { exportRoom, openRoomName, openSync, type Store } from '../../src/index.ts';
import { exportedPart } from '../room-parts/files-without-commands.ts';
import { saveRoom } from '../room-parts/save-room.ts';
import { nicknameOf } from './room-labels.ts';
import type { Menu } from './view.ts';

export async function saveBackup(
  { name, link, progress, tell }: Menu,
  store: Store<unknown>,
  signal: AbortSignal,
): Promise<void> {
  const lines = exportRoom(exportedPart(store), { signal });
  const label = openRoomName(store).snapshot() || (link && nicknameOf(link));
  await saveRoom(label && label !== name ? `${label} ${name}` : name, lines, progress);
  const { reach, waiting } = openSync(store).snapshot();
  // Beside a keeper, closed devices are the normal case.
  const hasAskedAll = lines.unreached.length === 0 || (reach === 'keeper' && lines.coverage === 1);
  if (hasAskedAll && lines.failed === 0 && !waiting) tell('backupSaved');
  else tell('backupSaved', 'backupPartial');
}
