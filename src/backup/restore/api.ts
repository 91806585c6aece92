/** The public types of `restoreRoom`, and of a room's snapshots, which the API calls `Day`. */

/** The options of `restoreRoom`. */
export interface RestoreOptions {
  /** Writes nothing. The report says what a restore would do. */
  dryRun?: boolean | undefined;
  /** Brings back only what is missing. By default, the backup also replaces the items and documents that were edited since. */
  keepChanges?: boolean | undefined;
  /** Restores only these `entries` of a dry run's report, with their `files` and `documents`. */
  only?: readonly RestoreEntry[];
  /** Also lists what the room has and the backup lacks, as the report's `added`. */
  listAdded?: boolean | undefined;
  /**
   * Removes these entries of a dry run's `added`: it deletes items and files, and empties documents. An item's `documents` stay unless they
   * are passed too. To restore nothing beside that, pass `only: []`.
   */
  remove?: readonly AddedEntry[] | undefined;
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
  /** The `key` of each file to which it or its `documents` refer. */
  files: string[];
  /** The `key` of each document that belongs to this item, such as the text of a note. A restore brings them along; a removal leaves them. */
  documents?: string[];
  /** Set if this document belongs to an item: that item's `name`. */
  title?: string;
  /** True for a file to which no item or document refers. */
  isUnused?: boolean;
}

/** An item, a file or a document that the room has, and the backup lacks. */
export interface AddedEntry extends Omit<RestoreEntry, 'state'> {
  /** Opaque. With it, `remove` spares a thing that was edited after the preview. */
  checksum: string;
}

/** Something of the backup that does not come back, or not all of it, or an entry of `remove` that stays. */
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
  /** With `listAdded`. Missing if the backup cannot tell what was added, since it lacks lines or is from another room. */
  added?: AddedEntry[];
  /** With `remove`: all that was deleted or emptied. */
  removed?: AddedEntry[];
  problems: RestoreProblem[];
  /** The room of the backup. `isOther` is undefined if that is not known, as for a file that does not name its room. */
  room: { name: string | undefined; isOther: boolean | undefined };
  /** Whether the file is known to have only a part of its room: it lacks lines, or its export lacked keys. Warn the user. */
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
