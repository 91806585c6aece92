import type { Store } from '../index.ts';
import { prefixOf, watchDocument } from './names.ts';
import { docOf } from './stored-document.ts';
import { UpdateLog } from './update-log.ts';

/**
 * Deletes a document **permanently** for all devices, also offline, and frees its space ([YJS-14]). It wins over edits that this device has
 * not seen, and only a backup or a snapshot undoes it. For an everyday Delete button, mark the note's item as trashed instead, and leave
 * its document alone.
 *
 * Open providers get the event `deleted`, and the name is free for a new document. Rejects like `put`, and with a TypeError for wrong
 * arguments.
 */
export async function deleteDocument(
  store: Pick<Store<unknown>, 'bytes' | 'view' | 'closed'>,
  name: string,
): Promise<void> {
  const prefix = prefixOf(store, name, 'deleteDocument', "deleteDocument(store, 'notes')");
  const log = new UpdateLog(store.bytes, prefix, store.view().self.id);
  for await (const { changes, status } of watchDocument(store.bytes, prefix)) {
    log.take(changes);
    if (status !== 'loading') return log.removeAll(docOf(log.updates()));
  }
  throw store.closed.reason;
}
