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

/** The options of all methods that take long. */
export interface TransferOptions {
  signal?: AbortSignal | undefined;
  onProgress?: ((progress: FileProgress) => void) | undefined;
}

/**
 * The files of a room. Methods reject with a FileError, with the signal's reason, with the errors of the store, and with a TypeError
 * for a wrong argument. They also work apart from this object.
 */
export interface Files {
  /**
   * Stores a file, also offline ([BLOB-1]). It resolves when this device has the file on disk, and the owners within reach have it too.
   * The device goes on holding it. If the upload fails or is aborted, its chunks are freed.
   */
  put(blob: Blob, options?: TransferOptions): Promise<FileReference>;
  /**
   * Fetches a file from the nodes within reach, and checks each chunk ([BLOB-2]). A type in which a browser could run scripts, such as
   * HTML or SVG, and any unknown type, becomes `application/octet-stream` ([BLOB-7]). The reference has the uploader's type.
   */
  get(reference: FileReference, options?: TransferOptions): Promise<File>;
  /** Like `get`, chunk by chunk. It fetches only a few chunks ahead of its reader. Failures are errors of the stream. */
  stream(reference: FileReference, options?: TransferOptions): ReadableStream<Uint8Array>;
  /** Like `get`, as a URL for `src` or `href`. It is released when the signal aborts. An SVG image gets a `data:` URL. */
  url(reference: FileReference, options: TransferOptions & { signal: AbortSignal }): Promise<string>;
  /** Deletes a file for all devices, also offline ([BLOB-4]). */
  delete(reference: FileReference, options?: TransferOptions): Promise<void>;
  /** The files that this tab knows of after it has compared with the nodes within reach, the oldest first. */
  list(options?: Pick<TransferOptions, 'signal'>): Promise<ListedFile[]>;
  /** Stores a file on this device for offline use, until `release`. It resolves when the disk has all of it ([BLOB-3]). */
  hold(reference: FileReference, options?: TransferOptions): Promise<void>;
  /** Ends `hold`. The device keeps each chunk until its owners have it. */
  release(reference: FileReference): Promise<void>;
  /**
   * Stores all present and future files on this device, and passes them on to the devices that it meets. It resolves when that is
   * noted on disk; the files follow.
   */
  holdAll(): Promise<void>;
  /** Ends `holdAll`, and the hold of this device's uploads until its next one. */
  releaseAll(): Promise<void>;
}
