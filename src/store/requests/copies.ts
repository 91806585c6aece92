/**
 * Copies of keys from one room to another, or back into the same one ([COPY-1]). The invariant: a copy
 * is merged as one node merges the state of another, so that nothing is lost, and nothing comes back.
 */

import type { Receipt } from '../../api/api.ts';
import { describeValue, isObject } from '../../api/options.ts';
import type { KeyCopy, RequestOptions } from '../../api/request-options.ts';
import { partsOf } from '../../core/dynamo/replica/message-bytes.ts';
import { type CopiedWrite, copiedWrite } from '../../core/dynamo/version/copy.ts';
import type { Actor } from '../../core/ids.ts';
import { limits } from '../../core/limits.ts';
import { copyOf } from '../validation.ts';
import { seenIn } from './answers.ts';

/**
 * The options of `getCopy` and `putCopy` for imports and exports. They are not public. The symbols are registered, since the inspector imports with its
 * own copy of the package.
 */
export const ofWriters: unique symbol = Symbol.for('tabring.of-writers');
export const onUnreadable: unique symbol = Symbol.for('tabring.on-unreadable');
export const asRestore: unique symbol = Symbol.for('tabring.as-restore');

export interface CopyOptions extends RequestOptions {
  /** The context also covers the writes of these writers that were deleted or replaced long ago ([REAP-14]). */
  readonly [ofWriters]?: readonly Actor[];
  /** Called if the copy lacks a sibling, for want of its data key ([SEAL-9]). */
  readonly [onUnreadable]?: () => void;
  /** The copy counts even if its writes were deleted long ago ([REAP-5]). */
  readonly [asRestore]?: boolean;
}

/** One write, unless the values exceed one message. Throws ContextError, TypeError. */
function writesOf(key: string, copy: KeyCopy): CopiedWrite[] {
  const { seen, live } = seenIn(isObject(copy) ? copy.context : undefined, key);
  const isWhole = seen.length > 0 && Array.isArray(copy.values) && copy.values.length === live.length;
  if (!isWhole)
    throw new TypeError(
      `a copy must have the values and the context that getCopy returned for a key with a value or a deletion, not ${describeValue(copy)}`,
    );
  const values = copy.values.map(copyOf);
  const versions = live.map(({ dot }, at) => {
    const value = values[at] ?? new Uint8Array();
    return { dot, value, size: value.length + limits.sealBytes, time: 0 };
  });
  return partsOf(versions, limits.partBytes).map((part) => copiedWrite({ seen, live }, part));
}

/**
 * Makes the writes of a copy with `put`, and resolves with the receipt that holds for all. The last write waits for the others, since it
 * drops the versions that they replace. Each write begins within the call, so that `close()` waits for it.
 */
export async function putWrites(
  key: string,
  copy: KeyCopy,
  put: (write: CopiedWrite, after?: Promise<unknown>) => Promise<Receipt>,
): Promise<Receipt> {
  const writes = writesOf(key, copy);
  const last = writes.pop();
  if (last === undefined) throw new Error('a copy has a write');
  // A lone write leaves at once, so that it keeps its place among the caller's requests.
  if (writes.length === 0) return put(last);
  const others = Promise.all(writes.map((write) => put(write)));
  const receipts = (await Promise.all([others, put(last, others)])).flat();
  return receipts.reduce((least, receipt) => (receipt.acks.length < least.acks.length ? receipt : least));
}
