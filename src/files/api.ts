/** The public types of `tabring/files`. */

/** Names a file. It is JSON, for a field of an item. `name` and `type` are the uploader's text, and may be empty. */
export interface FileReference {
  id: string;
  name: string;
  type: string;
  /** In bytes. */
  size: number;
}

/** An entry of `list`. It also serves as a reference. */
export interface ListedFile extends FileReference {
  /** 'uploading': the manifest has not arrived. The uploader is still at work, or away. */
  state: 'whole' | 'uploading';
  /** When the upload began, in milliseconds on the uploader's wall clock. */
  time: number;
}

/** The bytes that are done, and those of the whole file. */
export interface FileProgress {
  loaded: number;
  total: number;
}

/** A file on its way. 'up': it is unsynced, and another device or the keeper has `loaded` bytes of it. 'down': this tab fetches it. */
export interface FileTransfer extends Readonly<FileProgress> {
  readonly file: FileReference;
  readonly direction: 'up' | 'down';
}

/** The result of `openTransfers`. It ends with its store. Both methods also work apart from the object. */
export interface Transfers {
  /** The same array until something changes. An upload is in it through reloads, until the file is synced. */
  snapshot(): readonly FileTransfer[];
  /** Calls the listener with the snapshot, at once and after each change. Returns a function that ends this. */
  subscribe(listener: (transfers: readonly FileTransfer[]) => void): () => void;
}

/** The bytes of a file that one node has. */
export interface FileCopy extends FileProgress {
  node: string;
  /** The node's zone, as in `devices()` of the sync state. */
  device: string;
  /** Whether the node is a tab of this device. */
  isHere: boolean;
  isKeeper: boolean;
  isWhole: boolean;
}

/** The options of `freeUnusedFiles`. */
export interface FreeOptions {
  /** How long a file must have been unused, in milliseconds. Default: 30 days. A device that is away for longer may miss its files. */
  afterMs?: number | undefined;
  /** Files of `findUnusedFiles` that go at once, if they are still unused. Ask the user first: no undo brings them back. */
  now?: readonly FileReference[] | undefined;
  signal?: AbortSignal | undefined;
}

/** The options of all methods that take long. */
export interface TransferOptions {
  signal?: AbortSignal | undefined;
  onProgress?: ((progress: FileProgress) => void) | undefined;
}

/** The options of `put`. */
export interface PutOptions extends TransferOptions {
  /** Gives the blob to store in place of the chosen one, such as a smaller photo. Meanwhile the file already counts as unsaved. */
  prepare?: ((blob: Blob) => Blob | Promise<Blob>) | undefined;
}

/**
 * The files of a room. Methods reject with a FileError, with the signal's reason, with the errors of the store, and with a TypeError
 * for a wrong argument. They also work apart from this object.
 */
export interface Files {
  /**
   * Stores a file, also offline ([BLOB-1]). It resolves when this device has the file on disk. The file is then unsynced until
   * another device or the keeper has all of it; `openTransfers` has that progress. With `join: 'visit'`, it also waits for the nodes within
   * reach. If it fails or is aborted, its chunks are freed.
   */
  put(blob: Blob, options?: PutOptions): Promise<FileReference>;
  /**
   * Reads a file from this device, fetches and stores the chunks that it lacks, and checks each chunk ([BLOB-2]).
   * A type in which a browser could run scripts, such as
   * HTML or SVG, and any unknown type, becomes `application/octet-stream`. The reference has the uploader's type.
   */
  get(reference: FileReference, options?: TransferOptions): Promise<File>;
  /** Like `get`, chunk by chunk. It fetches only a few chunks ahead of its reader. Failures are errors of the stream. */
  stream(reference: FileReference, options?: TransferOptions): ReadableStream<Uint8Array>;
  /** Like `get`, as a URL for `src` or `href`. It is released when the signal aborts. An SVG image gets a `data:` URL. */
  url(reference: FileReference, options: TransferOptions & { signal: AbortSignal }): Promise<string>;
  /** Deletes a file for all devices, also offline ([BLOB-4]). For the file of an item that may come back, use `freeUnusedFiles`. */
  delete(reference: FileReference, options?: TransferOptions): Promise<void>;
  /** The files that this tab knows of after it has compared with the nodes within reach, the oldest first. */
  list(options?: Pick<TransferOptions, 'signal'>): Promise<ListedFile[]>;
  /** Stores a file on this device for offline use, until `release`. It resolves when the disk has all of it ([BLOB-3]). */
  hold(reference: FileReference, options?: TransferOptions): Promise<void>;
  /** Ends `hold`, and takes the file from this device once the keeper has it. Without a keeper, members keep all files. */
  release(reference: FileReference): Promise<void>;
  /**
   * Stores all present and future files on this device, and passes them on to the devices that it meets. It resolves when that is
   * noted on disk; the files follow.
   */
  holdAll(): Promise<void>;
  /** Ends `holdAll`, and releases all files but those of `hold`. */
  releaseAll(): Promise<void>;
}
