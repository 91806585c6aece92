/**
 * Keeps the list of an open document's conflicts current, so that the application and the badge can tell the user about edits that were
 * concurrent with a restore. For each conflict, the user can preview the document without the restore, and then restore that version
 * or dismiss it. conflicts.ts does the search; this file decides when to repeat it.
 */
import type { Doc } from 'yjs';
import { plainTextOf } from '../plain-text.ts';
import { writeRestore } from '../restore-document.ts';
import type { News, UpdateLog } from '../update-log.ts';
import { type Conflict, conflictsIn } from './conflicts.ts';
import { countNotes, noteDismissal } from './notes.ts';
import { authorsOf, hasStamps, restoresOf } from './stamps.ts';

/** A version of a document with edits that were concurrent with a restore. The document may hide them, or mix them with restored text. */
export interface RestoreConflict {
  /** The version without the restore, as plain text. */
  text(): string;
  /** That version in a new `Doc`, for a preview. Edits of it are not stored. */
  doc(): Doc;
  /**
   * Makes the document show that version, and ends the conflict for all members. It replaces later edits too, so it first asks the keeper
   * for a snapshot, as `restoreRoom` does. Rejects like `put`.
   */
  restore(): Promise<void>;
  /** Leaves the document as it is, and ends the conflict for all members. Rejects like `put`. */
  dismiss(): Promise<void>;
}

interface Editor {
  readonly doc: Doc;
  /** Throws unless the log is receiving the store's changes. */
  assertConnected(): void;
  flush(): Promise<void>;
  announceRestore(): Promise<void>;
  changed(): void;
}

export class OpenConflicts {
  all: readonly RestoreConflict[] = [];
  readonly #log: UpdateLog;
  readonly #editor: Editor;
  #found: readonly Conflict[] = [];
  #notes = 0;

  constructor(log: UpdateLog, editor: Editor) {
    this.#log = log;
    this.#editor = editor;
  }

  /** Call it after these updates of the log were applied to the document. An edit whose author knew all restores starts no search. */
  took({ added, unkept, isDeleted }: News): void {
    const { doc } = this.#editor;
    if (countNotes(doc) === 0) return;
    const restores = restoresOf(doc);
    const follows = (update: Uint8Array): boolean =>
      hasStamps(update, restores) && !authorsOf(update).some((author) => restores.includes(author));
    const hasLost = isDeleted || unkept.length > 0;
    if (hasLost || this.#notes !== countNotes(doc) || !added.every(({ update }) => follows(update))) this.#search();
  }

  #search(): void {
    const [{ doc }, before] = [this.#editor, this.#found];
    this.#notes = countNotes(doc);
    this.#found = conflictsIn(doc, this.#log).filter(
      ({ name, isHarmless }) => before.some((each) => each.name === name) || !isHarmless(),
    );
    if (before.length + this.#found.length === 0) return;
    this.all = this.#found.map((conflict) => this.#withActions(conflict));
    this.#editor.changed();
  }

  #withActions(conflict: Conflict): RestoreConflict {
    const { doc, assertConnected, flush, announceRestore } = this.#editor;
    const dismiss = async (): Promise<void> => {
      assertConnected();
      noteDismissal(doc, conflict);
      await flush();
      this.#search();
    };
    return {
      text: () => plainTextOf(conflict.version()),
      doc: conflict.version,
      restore: async () => {
        assertConnected();
        await flush();
        await announceRestore();
        // The keeper may have taken seconds to answer.
        assertConnected();
        await writeRestore(this.#log, conflict.version(), conflict);
      },
      dismiss,
    };
  }
}
