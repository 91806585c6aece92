/**
 * A room as a file ([FILE-1]): a function beside the store, so that a page that does not use it does not load it.
 * The invariant: each key has a line of its own, in order. The lines for unreadable siblings and for the missing chunks of files come last.
 */

import type { NodeId, Store } from '../../api/api.ts';
import { checkFilter, checkNames } from '../../api/options.ts';
import type { KeysOptions } from '../../api/request-options.ts';
import { withRoomKeys } from '../../api/room-keys.ts';
import { isChunk } from '../../core/file-keys.ts';
import { latestName, nameKey } from '../../room/names/stored-name.ts';
import { attachmentsOf } from '../../store/internals.ts';
import { type CopyOptions, onUnreadable } from '../../store/requests/copies.ts';
import { type ExportedLine, withParts } from './document-parts.ts';
import { ExportedFiles } from './exported-files.ts';
import { lineOf, textOf, withMembers } from './record.ts';
import { isClosedError } from './store-errors.ts';

/** The result of `exportRoom`: iterate it for the lines of the file. */
export interface RoomExport extends AsyncIterable<string> {
  /** The number of lines so far. */
  readonly keys: number;
  /** The number of lines of the whole file. It is an estimate until the last key has come. */
  readonly total: number;
  /** The number of keys that could not be read. A file counts once. Their lines say why. */
  readonly failed: number;
  /** The nodes that could not be asked. They may have writes that no other node has seen yet. If it is empty, the file is complete. */
  readonly unreached: NodeId[];
  /** The share of the ring for which an owner has answered, from 0 to 1. Below 1, the file most likely lacks the keys of the rest. */
  readonly coverage: number;
}

/** Yields the lines that another source has for chunks with these keys. */
export type SpareChunks = (wanted: ReadonlySet<string>) => AsyncIterable<ExportedLine>;

/** An export, and the facts that are known once it has ended. */
export interface DetailedExport {
  readonly lines: RoomExport;
  /** Whether it lacks more than the bytes of files. */
  lacksKeys(): boolean;
  /** The names of the files that lack bytes. */
  missingFiles(): readonly string[];
  /** The number of files that the spare chunks have completed. */
  copiedFiles(): number;
}

/** The keys that are read at once, and the length of all their values: no line may come out of turn. */
const atOnce = 128;
const bytesAtOnce = 16_777_216;

const ofOtherInvitation =
  "it has another value that was written with a different invitation: export with a member's newest one";

/**
 * Exports all keys of a room, deleted ones as well, as lines of JSON that people can read and edit. The loop throws a ClosedError or the
 * signal's reason.
 */
export function exportRoom<T>(store: Store<T>, options: Omit<KeysOptions, 'deleted'> = {}): RoomExport {
  checkNames('exportRoom: options', options, ['prefix', 'signal']);
  checkFilter('exportRoom', options, 'prefix');
  return exportInDetail(store, options).lines;
}

export function exportInDetail<T>(
  store: Store<T>,
  { prefix = '', signal }: Omit<KeysOptions, 'deleted'>,
  spareChunks?: SpareChunks,
): DetailedExport {
  const identity = attachmentsOf(store, 'exportRoom').room();
  const listed = { prefix, deleted: true, [withRoomKeys]: prefix === '', ...(signal && { signal }) };
  const keys = store.keys(listed);
  let count = 0;
  /** The number of lines whose key has had a line already. */
  let repeated = 0;
  let failedKeys = 0;
  /** The keys whose lines lack a sibling ([SEAL-9]). */
  let partlyRead: string[] = [];
  let missingFiles: string[] = [];
  let copiedFiles = 0;
  const lacksKeys = (): boolean => failedKeys > 0 || exported.coverage < 1;
  /** The length of the longest recent value. It bounds how many keys are read at once. */
  let longest = 0;

  async function lineFor(key: string, files: ExportedFiles): Promise<ExportedLine | undefined> {
    try {
      const options: CopyOptions = { ...(signal && { signal }), [onUnreadable]: () => void partlyRead.push(key) };
      const copy = await store.getCopy(key, options);
      if (copy.found !== 'never') files.read(key, copy.values);
      longest = Math.max(longest / 2, ...copy.values.map(({ length }) => length));
      if (copy.found !== 'never') return { key, text: lineOf(key, copy), isDeleted: copy.values.length === 0 };
      // Its deletion was forgotten meanwhile.
      if (copy.quorum === 'met') return undefined;
      throw new Error('the nodes that have it are away');
    } catch (error) {
      if (isClosedError(error) || signal?.aborted) throw error;
      const reason = error instanceof Error ? error.message : String(error);
      if (isChunk(key)) return void files.unread(key, reason);
      failedKeys += 1;
      return { key, text: textOf({ key, error: reason }) };
    }
  }

  /** The spare chunks, the `holes` that none of them fills, and then an error for each file that still lacks a chunk. */
  async function* linesForPartialFiles(
    files: ExportedFiles,
    holes: Map<string, ExportedLine>,
  ): AsyncGenerator<ExportedLine> {
    // A file may have been deleted since its record was read. A record that cannot be read again stands.
    for (const key of files.recordsWithHoles()) {
      const copy = await store.getCopy(key, signal && { signal }).catch(() => undefined);
      if (copy && copy.found !== 'never') files.read(key, copy.values);
    }
    const partial = [...files.partial(prefix)];
    const wanted = new Set(partial.flatMap(({ keys }) => keys));
    for await (const line of spareChunks && wanted.size > 0 ? spareChunks(wanted) : []) {
      if (!wanted.delete(line.key)) continue;
      holes.delete(line.key);
      yield line;
    }
    yield* holes.values();
    for (const { name, keys, error } of partial) {
      const key = keys.find((each) => wanted.has(each));
      if (key === undefined) {
        copiedFiles += 1;
      } else {
        missingFiles.push(name);
        if (files.hasLine(key)) repeated += 1;
        yield { key, text: textOf({ key, error }) };
      }
    }
  }

  async function* linesOfKeys(files: ExportedFiles): AsyncGenerator<ExportedLine> {
    const underWay: Promise<ExportedLine | undefined>[] = [];
    for await (const key of keys) {
      const line = lineFor(key, files);
      // The caller may have left, and not await this line.
      line.catch(() => undefined);
      underWay.push(line);
      while (underWay.length >= Math.max(4, Math.min(atOnce, bytesAtOnce / longest))) {
        const line = await underWay.shift();
        if (line !== undefined) yield line;
      }
    }
    while (underWay.length > 0) {
      const line = await underWay.shift();
      if (line !== undefined) yield line;
    }
  }

  async function* lines(): AsyncGenerator<ExportedLine, undefined> {
    [repeated, failedKeys, partlyRead, missingFiles, copiedFiles] = [0, 0, [], [], 0];
    const files = new ExportedFiles();
    // In an import, the line of a deleted chunk would win against the spare one. So it comes only if nothing replaces it.
    const holes = new Map<string, ExportedLine>();
    for await (const line of linesOfKeys(files)) {
      if (files.isHole(line.key)) holes.set(line.key, line);
      else yield line;
    }
    failedKeys += partlyRead.length;
    for (const key of partlyRead.sort()) yield { key, text: textOf({ key, error: ofOtherInvitation }) };
    yield* linesForPartialFiles(files, holes);
  }

  /** The first line names the room, and the last one says whether the export is complete ([BACK-9]). */
  async function* framedLines(): AsyncGenerator<string, undefined> {
    count = 0;
    let held: string | undefined;
    for await (const line of withParts(lines())) {
      if (held !== undefined) yield held;
      count += 1;
      held = line;
      if (count > 1) continue;
      const stored = await store.getCopy(nameKey, signal && { signal }).catch(() => undefined);
      const name = latestName(stored?.values ?? [])[0] || identity.room.replace(/^~/, '');
      held = withMembers(line, { room: { name, id: identity.id, ...(prefix && { prefix }) } });
    }
    const end = lacksKeys() ? { incomplete: true } : { keys: count - repeated, last: true };
    if (held !== undefined) yield withMembers(held, end);
  }

  const exported: RoomExport = {
    [Symbol.asyncIterator]: framedLines,
    get keys() {
      return count;
    },
    get total() {
      return keys.total;
    },
    get failed() {
      return failedKeys + missingFiles.length;
    },
    get unreached() {
      return keys.unreached;
    },
    get coverage() {
      return keys.coverage;
    },
  };
  return { lines: exported, lacksKeys, missingFiles: () => missingFiles, copiedFiles: () => copiedFiles };
}
