/**
 * Restores the files of `tabring/files` under their old ids ([BACK-3]). The invariant: nothing of a file is written before the backup has
 * given all its chunks with the right hashes. An export has the chunks of a file in a row, so only those of one file wait.
 */
import { allChunks, allRecords, chunkKey, fileOf, isChunk } from '../core/file-keys.ts';
import { utf8Of } from '../core/utf8.ts';
import { type FileRecord, hashOf, standingRecord } from '../room-file/imported-files.ts';
import type { KeyLine } from '../room-file/record.ts';
import type { DistantChunks } from './day-content.ts';
import { attempt, type Run, read } from './run.ts';

interface SavedFile {
  record: FileRecord;
  /** By hash. A browser keeps Blobs outside of the page's memory. */
  readonly chunks: Map<string, Blob>;
}

const chunksIn = ({ state, chunks }: FileRecord): { sha256: string; context: string }[] | undefined =>
  state === 'whole' && Array.isArray(chunks) ? chunks.map(Object) : undefined;

const thingOf = (id: string, { name }: FileRecord) => ({ kind: 'file', name: String(name || id) }) as const;

export class RestoredFiles {
  readonly #run: Run;
  readonly #waiting = new Map<string, SavedFile>();
  readonly #done = new Set<string>();
  #chunksOfRoom: Set<string> | undefined;

  constructor(run: Run) {
    this.#run = run;
  }

  async take({ key, values }: Pick<KeyLine, 'key' | 'values'>): Promise<void> {
    const id = fileOf(key);
    // The mark of an unused file stays behind, so that the file gets its whole time again.
    if (id === undefined || id.includes('/') || this.#done.has(id)) return;
    const file: SavedFile = this.#waiting.get(id) ?? { record: {}, chunks: new Map() };
    this.#waiting.set(id, file);
    if (!isChunk(key)) file.record = standingRecord(values);
    else for (const value of values) file.chunks.set(hashOf(value), new Blob([value as Uint8Array<ArrayBuffer>]));
    if (!chunksIn(file.record)?.every(({ sha256 }) => file.chunks.has(sha256))) return;
    this.#waiting.delete(id);
    this.#done.add(id);
    await this.#unlessPresent(id, file, async () => {
      if (!this.#run.dryRun) await this.#write(id, file);
      this.#run.report.files.missing += 1;
    });
  }

  /** Ends a backup whose lines had no chunks. Yields 1 for each chunk of a file that the room lacks. A dry run fetches none. */
  async *fetchLacking(distant: DistantChunks): AsyncGenerator<number> {
    const { dryRun, signal, report } = this.#run;
    for (const [id, file] of [...this.#waiting]) {
      const keys = chunksIn(file.record)?.map((_, index) => chunkKey(id, index));
      if (!keys?.every((key) => distant.has(key))) continue;
      let isLacking = false;
      await this.#unlessPresent(id, file, () => {
        isLacking = true;
      });
      if (!isLacking || dryRun) this.#waiting.delete(id);
      if (!isLacking) continue;
      if (dryRun) report.files.missing += 1;
      for (const key of keys) {
        if (!dryRun) await this.take({ key, values: [...(await distant.fetch(key, signal))] });
        yield 1;
      }
    }
    await this.end();
  }

  /** Reports the files that neither the backup nor the room has whole. */
  async end(): Promise<void> {
    const message = 'the backup lacks a part of this file: open another backup, or add the file again';
    for (const [id, file] of this.#waiting) {
      if (file.record.state === 'deleted' || file.record.state === 'uploading') continue;
      await this.#unlessPresent(id, file, () =>
        this.#run.report.problems.push({ ...thingOf(id, file.record), reason: 'damaged', message }),
      );
    }
  }

  #unlessPresent(id: string, { record }: SavedFile, work: () => unknown): Promise<void> {
    return attempt(this.#run, thingOf(id, record), async () => {
      if (await this.#isPresent(id)) this.#run.report.files.present += 1;
      else await work();
    });
  }

  /** Fetches no chunk. */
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

  /** The manifest comes first, since tabs free the chunks of a deleted file. It comes again at the end, with the contexts of the chunks. */
  async #write(id: string, file: SavedFile): Promise<void> {
    const { store, port, signal } = this.#run;
    const chunks = (chunksIn(file.record) ?? []).map(({ sha256 }) => ({ sha256, context: '' }));
    const writeManifest = (context: string) => {
      const manifest = JSON.stringify({ ...file.record, chunks, restoredBy: store.view().self.id });
      return store.bytes.put(allRecords + id, utf8Of(manifest), { context, signal });
    };
    const announced = await writeManifest((await read(this.#run, allRecords + id)).context);
    for (const [index, chunk] of chunks.entries()) {
      const key = chunkKey(id, index);
      const bytes = new Uint8Array((await file.chunks.get(chunk.sha256)?.arrayBuffer()) ?? new ArrayBuffer(0));
      const { context } = await read(this.#run, key, 'here');
      chunk.context = (await port.putLocally(key, bytes, context, signal)).context;
    }
    await writeManifest(announced.context);
  }
}
