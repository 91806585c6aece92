import { checkNames } from '../api/options.ts';
import { openSync, type Store } from '../index.ts';
import { maxFileBytes } from '../store/extensions/file-record.ts';
import type { FileCopy, FileReference, TransferOptions } from './api.ts';
import { linksMade } from './download.ts';
import { bytesOfChunks, checked, chunksOf, recordKey } from './keys.ts';
import { withTransfer } from './transfer.ts';

/** Asks the nodes within reach how much they have of a file, and lists those that have some. It fetches no chunk ([BLOB-11]). */
export async function locateFile(
  store: Store<unknown>,
  reference: FileReference,
  options: Pick<TransferOptions, 'signal'> = {},
): Promise<FileCopy[]> {
  checkNames('locateFile: options', options, ['signal']);
  const { id, size } = checked(reference);
  return withTransfer(store, options, async (transfer) => {
    await linksMade(transfer);
    // An empty file is its record.
    const found = await transfer.port.keysByNode(size > 0 ? chunksOf(id) : recordKey(id), transfer.signal);
    const others = openSync(store).devices();
    const { self } = store.view();
    return [...found].flatMap(([node, keys]) => {
      if (keys.length === 0) return [];
      const other = others.find(({ nodes }) => nodes.includes(node));
      const loaded = bytesOfChunks(keys, { id, size: Math.min(size, maxFileBytes) });
      const place = {
        node,
        device: other?.id ?? (self.zone || self.id),
        isHere: !other,
        isKeeper: other?.isKeeper === true,
      };
      return [{ ...place, loaded, total: size, isWhole: loaded === size }];
    });
  });
}
