/** The functions that a store provides to the collections, documents and files that are built on it, beside its public methods. */

import type { NodeView, Receipt } from '../../api/api.ts';
import type { Driver } from '../../runtime/driver.ts';
import type { Flush, Flushes } from '../flushes.ts';
import type { Writes } from '../requests/writes.ts';
import { UnsyncedKeys } from '../sync/unsynced-keys.ts';
import { borrowing } from '../watches/lent-values.ts';
import type { FilePort } from './file-port.ts';
import type { DeleteListener, OpenCollection } from './open-collection.ts';
import type { RoomIdentity } from './room-identity.ts';
import type { SnapshotPort } from './snapshot-port.ts';

export type Condition = Pick<NodeView, 'keys' | 'alarms'>;

/** For a caller that cannot wait for ever for `leave()`. */
export interface Leaving {
  /** The number of keys that the node has to hand over, also deleted ones. */
  entries(): number;
  /** Whether a node that stays has all of this node's data by now. */
  isCopiedElsewhere(): boolean;
  /** Whether the keeper has confirmed all of this node's data, even if it is away now. */
  isAllKept(): boolean;
  /** Takes the call back, so that the node accepts writes again. The call rejects. */
  stay(): Promise<void>;
}

/** For a list that this device opens for the first time. */
interface FirstLoad {
  /** Whether this device has once loaded the prefix's keys ([HOLD-21]). It may become true a moment before a watch yields them. */
  hasCopyOf(prefix: string): boolean;
  /** Resolves when `isDone` holds, when no other node can send keys, or after `ms`, and at once while an earlier wait is overdue. Rejects with a ClosedError. */
  awaitPeers(isDone: () => boolean, ms: number): Promise<void>;
}

/** Its members are closures, so that it also works behind a Proxy such as Vue's. */
export interface Attachments extends FirstLoad {
  /** The id of the storage, as it was when the store opened. */
  storeId(): string;
  /** The id of the node. Unlike `view()`, it lets the node wait for the page's first paint ([STO-40]). */
  self(): string;
  room(): RoomIdentity;
  /** Resolves when such a node has started. Undefined if the node does not wait. */
  starting(): Promise<void> | undefined;
  /** Whether the database is closed or refuses work. One that is only slow is not failing. */
  isDiskFailing(): boolean;
  /** As in `view()`, without the work for all else. */
  condition(): Condition;
  unsynced(): UnsyncedKeys;
  /** A receipt for the known copies of a key that this node stores. */
  receiptOfStored(key: string): Omit<Receipt, 'context'>;
  writes(): Writes;
  /** A store that components share stays open until the returned function is called. */
  keepOpen(): () => void;
  files(): FilePort;
  snapshots(): SnapshotPort;
  borrowing: typeof borrowing;
  /** `flush` is called before the store closes or leaves, and the store waits for its promise. Returns a function that ends this. */
  beforeClose(flush: Flush): () => void;
  /** Each collection is in this set while it is open. */
  collections(): Set<OpenCollection>;
  deleteListeners(): Set<DeleteListener>;
  /** Calls `end` after the flushes: at once if none has anything to wait for. */
  flushThen(end: () => Promise<void>): Promise<void>;
  leaving(): Leaving;
}

export function createAttachments(
  opened: () => { readonly storeId: string; readonly self: string },
  room: () => RoomIdentity,
  driver: Pick<Driver, 'alarms' | 'starting'>,
  flushes: Flushes,
  files: () => FilePort,
  snapshots: SnapshotPort,
  condition: () => Condition,
  receiptOfStored: (key: string) => Omit<Receipt, 'context'>,
  writes: () => Writes,
  leaving: Leaving,
  firstLoad: FirstLoad,
): Attachments {
  const { alarms } = driver;
  const collections = new Set<OpenCollection>();
  const deleteListeners = new Set<DeleteListener>();
  const unsynced = new UnsyncedKeys();
  return {
    ...firstLoad,
    storeId: () => opened().storeId,
    self: () => opened().self,
    room,
    starting: () => driver.starting,
    isDiskFailing: () => alarms().some(({ code }) => code === 'storage-lost' || code === 'storage-failed'),
    unsynced: () => unsynced,
    condition,
    receiptOfStored,
    writes,
    keepOpen: () => () => undefined,
    leaving: () => leaving,
    files,
    snapshots: () => snapshots,
    borrowing,
    beforeClose: (flush) => flushes.add(flush),
    collections: () => collections,
    deleteListeners: () => deleteListeners,
    flushThen: (end) => flushes.run(end),
  };
}
