/** Lets a user undo a restore, be it of a backup or of a conflict's version. */
import type { Store } from '../../api/api.ts';
import { abortable } from '../../async/abortable.ts';
import { attachmentsOf } from '../internals.ts';
import { SnapshotReader } from './snapshot-reader.ts';

/** In ms. */
const announceMs = 5000;

/** Has the keeper take a snapshot before the room's next change ([DAY-1]). Never rejects: a restore also works without a keeper. */
export async function announceRestore(store: Pick<Store<unknown>, 'closed'>, signal?: AbortSignal): Promise<void> {
  const attachments = attachmentsOf(store);
  // In a script that has just started, either the server's welcome or the keeper's link may still be missing.
  const keeper = attachments.files().keeper();
  if (!keeper?.nodeWithDays || (keeper.state !== 'kept' && !keeper.nodeWithDays())) return;
  const answers = new SnapshotReader(attachments, store.closed).pages(
    { restores: true },
    AbortSignal.timeout(announceMs),
  );
  await abortable(answers.next(), signal).catch(() => undefined);
}
