/**
 * Restores the files of `tabring/files`. They keep their old ids, since any value may refer to them ([BACK-3]). A file is stored as several keys:
 * its chunks, and a record (the *manifest*) with their hashes. So this file collects the backup's lines until a file is complete.
 *
 * The invariant: nothing of a file is written before the backup has given all its chunks with the right hashes. An export has the chunks of a
 * file in consecutive lines, so only the chunks of one file are buffered.
 */
import type { Search } from '../../core/client-requests.ts';
import { nothing } from '../../core/dynamo/version/state.ts';
import { allChunks, allRecords, chunkKey, fileOf, isChunk } from '../../core/file-keys.ts';
import { decodeToken } from '../../wire/token.ts';
import { type FileRecord, hashOf, standingRecord } from '../room-file/imported-files.ts';
import type { KeyLine } from '../room-file/record.ts';
import { chunksIn, restoredChunk, restoredManifest } from './file-writes.ts';
import { type Run, read, restoreThing, Unrestorable } from './run.ts';
import type { DistantChunks } from './snapshot-content.ts';

interface SavedFile {
  record: FileRecord;
  /** By hash. A browser keeps Blobs outside of the page's memory. */
  readonly chunks: Map<string, Blob>;
}

const isWhole = ({ record, chunks }: SavedFile) => chunksIn(record)?.every(({ sha256 }) => chunks.has(sha256));

function addChunks({ chunks }: SavedFile, values: readonly Uint8Array[]): void {
  for (const value of values) chunks.set(hashOf(value), new Blob([value as Uint8Array<ArrayBuffer>]));
}

const damaged = () =>
  new Unrestorable('damaged', 'the backup lacks a part of this file: open another backup, or add the file again');

export class RestoredFiles {
  readonly #run: Run;
  readonly #waiting = new Map<string, SavedFile>();
  readonly #done = new Set<string>();
  #chunksOfRoom: Set<string> | undefined;

  constructor(run: Run) {
    this.#run = run;
  }

  async take({ key, values }: KeyLine): Promise<void> {
    const id = fileOf(key);
    // An id with a slash is the mark that a file is unused. It is not restored, so the time until an unused file is freed starts again.
    if (id === undefined || id.includes('/') || this.#done.has(id)) return;
    this.#run.references.addFile(allRecords + id);
    if (this.#run.chosen?.has(allRecords + id) === false) return;
    const file: SavedFile = this.#waiting.get(id) ?? { record: {}, chunks: new Map() };
    this.#waiting.set(id, file);
    if (isChunk(key)) addChunks(file, values);
    else file.record = standingRecord(values);
    if (isWhole(file)) await this.#restore(id, file);
  }

  /**
   * Call it after the last line. Restores or reports the files whose chunks were not in the lines, and yields for each the number of chunks that
   * it needs from a snapshot. A dry run fetches none.
   */
  async *end(distant: DistantChunks | undefined): AsyncGenerator<number> {
    for (const [id, file] of this.#waiting)
      if (file.record.state !== 'deleted' && file.record.state !== 'uploading') yield this.#restore(id, file, distant);
  }

  async #restore(id: string, file: SavedFile, distant?: DistantChunks): Promise<number> {
    this.#waiting.delete(id);
    this.#done.add(id);
    let toFetch: string[] = [];
    const write = async (): Promise<void> => {
      for (const key of toFetch) addChunks(file, (await distant?.fetch(key, this.#run.signal)) ?? []);
      if (!isWhole(file)) throw damaged();
      await this.#write(id, file);
    };
    const thing = { kind: 'file', key: allRecords + id, name: String(file.record.name || id) } as const;
    await restoreThing(this.#run, thing, async () => {
      if (await this.#isPresent(id)) return { state: 'present', write };
      const keys = isWhole(file) ? [] : chunksIn(file.record)?.map((_, index) => chunkKey(id, index));
      if (!keys?.every((key) => distant?.has(key))) throw damaged();
      toFetch = keys;
      return { state: 'missing', write };
    });
    return toFetch.length;
  }

  /** Whether the room has the file's manifest and the keys of all its chunks, and no restore of it was interrupted. Fetches no chunk. */
  async #isPresent(id: string): Promise<boolean> {
    const record = standingRecord((await read(this.#run, allRecords + id)).values ?? []);
    const chunks = chunksIn(record);
    const wasCutOff = record.restoredBy !== undefined && chunks?.some(({ context }) => context === '');
    if (chunks === undefined || wasCutOff) return false;
    this.#chunksOfRoom ??= await this.#listChunks();
    return chunks.every((_, index) => this.#chunksOfRoom?.has(chunkKey(id, index)));
  }

  async #listChunks(): Promise<Set<string>> {
    const { store, signal } = this.#run;
    const keys = new Set<string>();
    for await (const key of store.keys({ prefix: allChunks, signal })) keys.add(key);
    return keys;
  }

  /** Writes the manifest first, since tabs free the chunks of a deleted file. Writes it again at the end, with the contexts of the chunks. */
  async #write(id: string, file: SavedFile): Promise<void> {
    const { store, port, signal } = this.#run;
    const record = await this.#read(allRecords + id, 'everywhere');
    const chunks = (chunksIn(file.record) ?? []).map(({ sha256 }) => ({ sha256, context: '' }));
    const writeManifest = (context: string) => {
      const manifest = restoredManifest({ ...file.record, chunks }, record, store.view().self.id);
      return store.bytes.put(allRecords + id, manifest, { context, signal });
    };
    const announced = await writeManifest(record.token);
    // If the file was restored before, other nodes may know that the dots of that restore were deleted. These dots must not be used again.
    const search = standingRecord(record.values ?? []).restoredAs === undefined ? 'here' : 'everywhere';
    for (const [index, chunk] of chunks.entries()) {
      const key = chunkKey(id, index);
      const bytes = new Uint8Array((await file.chunks.get(chunk.sha256)?.arrayBuffer()) ?? new ArrayBuffer(0));
      const state = restoredChunk(key, bytes, await this.#read(key, search), record, file.record);
      chunk.context = (await port.putCopyLocally(key, bytes, state, signal)).context;
    }
    await writeManifest(announced.context);
  }

  async #read(key: string, search: Search) {
    const { values, context: token } = await read(this.#run, key, search);
    return { values, token, context: decodeToken(token, key) ?? nothing };
  }
}
