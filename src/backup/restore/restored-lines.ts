/**
 * `importRoom` with `restore` must follow the same rules as `restoreRoom`, but report an outcome for each line. This file applies the
 * rules of items.ts, file-writes.ts and documents.ts to single lines. It holds back the lines of Yjs documents until the end, since a document is
 * restored as a whole.
 */
import type { Receipt } from '../../api/api.ts';
import type { KeyCopy } from '../../api/request-options.ts';
import { nothing } from '../../core/dynamo/version/state.ts';
import { allRecords, fileOf, isChunk } from '../../core/file-keys.ts';
import { documentNameOf, documentOf } from '../../store/extensions/document-tools.ts';
import { type Change, changeTo, haveSameValues, leaveKey, type Present, replaceKey } from '../room-file/changes.ts';
import { standingRecord } from '../room-file/imported-files.ts';
import type { ParsedLine } from '../room-file/parse.ts';
import type { KeyLine } from '../room-file/record.ts';
import { isClosedError } from '../room-file/store-errors.ts';
import { type DocumentTarget, SavedDocuments } from './documents.ts';
import { chunksIn, restoredChunk, restoredManifest } from './file-writes.ts';
import { compareItem, isMinVersion } from './items.ts';
import { Unrestorable } from './run.ts';

interface Target extends Omit<DocumentTarget, 'add'> {
  readonly dryRun: boolean;
  read(key: string): Promise<Present>;
  write(key: string, copy: KeyCopy): Promise<Receipt>;
}

const effects = { missing: 'added', changed: 'replaced', present: 'same' } as const;

export class RestoredLines {
  readonly #target: Target;
  readonly #documents = new SavedDocuments();
  /** By prefix, the lines of each document. */
  readonly #places = new Map<string, { line: number; key: string }[]>();

  constructor(target: Target) {
    this.#target = target;
  }

  /** Returns true if the line waits for the rest of its document. */
  holdsBack(parsed: ParsedLine): boolean {
    if (!this.#documents.take(parsed)) return false;
    const { line, key = '' } = parsed;
    const prefix = documentOf(key) ?? key;
    this.#places.set(prefix, [...(this.#places.get(prefix) ?? []), { line, key }]);
    return true;
  }

  async changeOf(line: KeyLine, present: Present): Promise<Change> {
    const { key, values: saved } = line;
    if (isMinVersion(key, saved)) return leaveKey(line, present);
    const id = fileOf(key);
    if (id !== undefined) return this.#changeOfFile(id, line, present);
    return replaceKey({ ...line, values: compareItem(this.#target.store, key, saved, present.values).values }, present);
  }

  /** No line deletes a file, or marks it as unused: a later item may refer to it. */
  async #changeOfFile(id: string, line: KeyLine, present: Present): Promise<Change> {
    const { key, values } = line;
    if (!isChunk(key)) {
      const saved = standingRecord(values);
      if (!chunksIn(saved)) return leaveKey(line, present);
      if (chunksIn(standingRecord(present.values ?? []))) return { ...leaveKey(line, present), effect: 'same' };
      const manifest = restoredManifest(saved, present, this.#target.store.view?.().self.id ?? 'import');
      return replaceKey({ ...line, values: [manifest] }, present);
    }
    const [bytes] = values;
    if (bytes === undefined) return leaveKey(line, present);
    const record = await this.#target.read(allRecords + id);
    const { state, restoredAs } = standingRecord(record.values ?? []);
    if (state === 'whole' && !restoredAs && haveSameValues(line, present)) return leaveKey(line, present);
    return changeTo(key, { context: restoredChunk(key, bytes, present, record), values: [bytes] }, present);
  }

  /**
   * Restores the documents, and yields a document's outcome for each of its lines. If the restore has undone updates of the room, it yields one
   * more outcome, with the document's prefix as its key.
   */
  async *documents() {
    for (const [prefix, places] of this.#places) {
      const first = places[0] ?? { line: 1, key: prefix };
      try {
        const { isUndo, ...done } = await this.#restoreDocument(prefix, first.key);
        for (const place of places) yield { ...place, ...done };
        if (isUndo) yield { ...first, ...done, key: prefix, effect: effects.changed };
      } catch (error) {
        if (isClosedError(error) || this.#target.signal?.aborted) throw error;
        const name = JSON.stringify(documentNameOf(prefix));
        const reason = error instanceof Unrestorable ? new TypeError(`the document ${name}: ${error.message}`) : error;
        for (const place of places) yield { ...place, status: 'rejected', reason } as const;
      }
    }
  }

  async #restoreDocument(prefix: string, firstKey: string) {
    const { dryRun, read, write } = this.#target;
    let value: Receipt | undefined;
    const add = async (key: string, bytes: Uint8Array): Promise<Receipt> => {
      const { copy } = replaceKey({ key, values: [bytes], history: nothing }, { context: nothing, values: [] });
      value = await write(key, copy);
      return value;
    };
    const first = await read(firstKey);
    const found = await this.#documents.compare(prefix, { ...this.#target, add });
    const state = found?.state ?? 'present';
    if (!dryRun && state !== 'present') await found?.write();
    if (found?.flaw) throw found.flaw;
    if (!dryRun) value ??= await write(firstKey, leaveKey({ key: firstKey, values: [] }, first).copy);
    const isUndo = state !== 'present' && first.context.live.length > 0;
    return { status: 'fulfilled', value, effect: effects[state], isUndo } as const;
  }
}
