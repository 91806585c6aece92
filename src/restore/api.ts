/** The public types of `restoreRoom`, and of a room's earlier days. */

/** The options of `restoreRoom`. */
export interface RestoreOptions {
  /** Writes nothing. The report says what a restore would do. */
  dryRun?: boolean | undefined;
  /** Brings back only what was deleted. By default, values that were changed since the backup go back as well. */
  keepChanges?: boolean | undefined;
  /** Gets the number of the backup's keys that are done. */
  onProgress?: ((keys: number) => void) | undefined;
  signal?: AbortSignal | undefined;
}

/** How the things of one kind in a backup compared with the room. */
export interface RestoreCounts {
  /** The room lacked them, or parts of them. They come back. */
  missing: number;
  /** The room had other values. They go back, unless `keepChanges` is set. A document can be both missing and changed. */
  changed: number;
  /** The room had all of them. */
  present: number;
}

/** Something of the backup that does not come back, or not all of it. */
export interface RestoreProblem {
  kind: 'item' | 'file' | 'document' | 'line';
  /** The item's key, the name of the file or the document, or the number of the line. */
  name: string;
  /** 'damaged': the backup lacks it, or parts of it. 'needs-yjs': the program has not imported `tabring/yjs`. 'failed': the store has refused it. */
  reason: 'damaged' | 'needs-yjs' | 'failed';
  message: string;
}

/** The result of `restoreRoom`. */
export interface RestoreReport {
  /** The items of collections, and plain keys. */
  items: RestoreCounts;
  files: RestoreCounts;
  documents: RestoreCounts;
  problems: RestoreProblem[];
  /** The number of the backup's keys. That of a dry run is the total for `onProgress`. */
  keys: number;
  /** False if this tab was not up to date. Deletions that it did not know of may then remove files and text again. */
  wasCurrent: boolean;
}

/** A room as its keeper had it before a change, such as the first of a day. */
export interface EarlierDay {
  readonly id: string;
  /** The time of that change by the keeper's clock, in ms since 1970. */
  readonly at: number;
  /** The size of all its values and files. */
  readonly bytes: number;
}

/** The options of `fetchDay`. */
export interface FetchDayOptions {
  /** Gets the share that has arrived, from 0 to 1. */
  onProgress?: ((done: number) => void) | undefined;
  signal?: AbortSignal | undefined;
}

/** The result of `fetchDay`: a backup that `restoreRoom` can read any number of times. */
export interface FetchedDay {
  readonly day: EarlierDay;
}
