/** The public types of `restoreRoom`, and of a room's earlier days. */

/** The options of `restoreRoom`. */
export interface RestoreOptions {
  /** Writes nothing. The report says what a restore would do. */
  dryRun?: boolean | undefined;
  /** Brings back only what is missing. By default, the backup also replaces the items and documents that were edited since. */
  keepChanges?: boolean | undefined;
  /** Restores only these `entries` of a dry run's report, and the files to which they refer. */
  only?: readonly RestoreEntry[] | undefined;
  /** Gets the number of the backup's keys that are done. */
  onProgress?: ((keys: number) => void) | undefined;
  signal?: AbortSignal | undefined;
}

/** How the things of one kind in a backup compared with the room. */
export interface RestoreCounts {
  /** The room lacked them. They come back. An empty document is missing. */
  missing: number;
  /** The room had other values. They go back, unless `keepChanges` is set. */
  changed: number;
  /** The room had them as they are in the backup. */
  present: number;
}

/** An item, a file or a document of the backup that differed from the room. */
export interface RestoreEntry {
  kind: 'item' | 'file' | 'document';
  /** Identifies the entry. For an item, it is the key. */
  key: string;
  /** For users: the name of the file or the document, or the item's title. An item without text has its key. */
  name: string;
  /** The first words of a document. */
  excerpt?: string;
  state: 'missing' | 'changed';
  /** The `key` of each file to which it refers. */
  files: string[];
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
  /** All that was missing or changed, in the order of the keys. */
  entries: RestoreEntry[];
  problems: RestoreProblem[];
  /** The room of the backup. `isOther` is undefined if that is not known, as for a file of 1.3.0. */
  room: { name: string | undefined; isOther: boolean | undefined };
  /** Whether the file was cut short. That is also one of the `problems`. */
  isIncomplete: boolean;
  /** The number of the backup's keys. That of a dry run is the total for `onProgress`. */
  keys: number;
  /** False if this tab was not up to date. Deletions that it did not know of may then remove files and text again. */
  wasCurrent: boolean;
}

/** A snapshot: a room as its keeper had it before a change. */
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
