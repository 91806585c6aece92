/** Brings the changes of the log into the document. */
import type { Doc, Transaction } from 'yjs';
import type { AppVersion } from './app-version.ts';
import type { Batches } from './batches.ts';
import type { DocChanges } from './doc-changes.ts';
import { excerptOf } from './excerpt.ts';
import { contains, type Extent, extentOf, isEmpty, unionOf, without } from './extent.ts';
import { applyAll } from './merge.ts';
import { migrationOf } from './migration/on-demand.ts';
import { copyBeatenValues } from './restores/beaten-values.ts';
import { deleteInsertions, deletionsBefore } from './restores/deletions.ts';
import { insertionsUpTo, restoresIn } from './restores/notes.ts';
import { dropBeatenCopies } from './restores/rivals.ts';
import { authorsOf, restoresOf, stampedBy, withoutStamps } from './restores/stamps.ts';
import { copyValuesBeatenBySeeds, seedUpdate } from './seed.ts';
import { docOf } from './stored-document.ts';
import type { News, UpdateLog } from './update-log.ts';

export class Incoming {
  readonly #doc: Doc;
  readonly #log: UpdateLog;
  readonly #batches: Batches;
  readonly #changes: DocChanges;
  readonly #version: AppVersion;
  readonly #report: (error: unknown) => void;
  /** The insertions that the document had when the restore of a deleted document arrived. */
  #beforeRestore: Extent = {};

  constructor(
    doc: Doc,
    log: UpdateLog,
    batches: Batches,
    changes: DocChanges,
    version: AppVersion,
    report: (error: unknown) => void,
  ) {
    this.#doc = doc;
    this.#log = log;
    this.#batches = batches;
    this.#changes = changes;
    this.#version = version;
    this.#report = report;
  }

  take({ added, unkept }: Pick<News, 'added' | 'unkept'>): void {
    // These updates may complete changes of another provider, which then look like changes from the store.
    this.#batches.addPending();
    const apply = (transaction: Transaction): void => {
      if (added.length > 0) this.#apply(added);
      this.#migrate(added.map(({ update }) => update));
      this.#storeExcerpt(dropBeatenCopies(transaction));
      this.#keepValuesOverSeeds(transaction);
      this.#dropDeletedContent(transaction, unkept.length > 0);
    };
    try {
      if (added.length + unkept.length > 0) this.#changes.fromStore(apply);
    } catch (error) {
      // An observer of the application has thrown. The document has the updates.
      this.#report(error);
    }
  }

  /** Shows the initial content. It is stored with the first edit ([YJS-13]). */
  seed(fill: (doc: Doc) => void): void {
    const update = seedUpdate(fill);
    this.#batches.unkept([extentOf(update)]);
    this.take({ added: [{ key: 'seed', update }], unkept: [] });
  }

  /** A seed that is not stored yet takes its copy along, with the first edit. */
  #keepValuesOverSeeds(transaction: Transaction): void {
    for (const { copy, winner } of copyValuesBeatenBySeeds(transaction, () => this.#log.extent()))
      if (contains(this.#log.extent(), winner)) this.#storeExcerpt(copy);
      else this.#batches.unkept([copy]);
  }

  #migrate(added: readonly Uint8Array[]): void {
    for (const update of migrationOf(this.#log.updates(), added)) {
      applyAll(this.#doc, [update]);
      this.#store(update);
    }
  }

  #storeExcerpt(changes: Extent, known?: readonly number[]): void {
    const update = isEmpty(changes) ? undefined : excerptOf(this.#doc, changes);
    if (update) this.#store(stampedBy(this.#doc, update, known));
  }

  /** It is no error if the write fails, as a viewer's does. The next edit then stores it. */
  #store(update: Uint8Array): void {
    this.#batches.unkept([extentOf(update)]);
    if (!this.#version.isOutdated()) this.#log.append(update).catch(() => undefined);
  }

  /** A restore cannot remove what only an open editor still has of the deleted document, so that editor does ([BACK-14]). */
  #dropDeletedContent(transaction: Transaction, hasLostMore: boolean): void {
    const { beforeState } = transaction;
    const hasArrived = restoresIn(this.#doc).some(({ client, isAnew }) => isAnew && !beforeState.has(client));
    if (hasArrived) this.#beforeRestore = insertionsUpTo(beforeState);
    if (!(hasArrived || hasLostMore) || isEmpty(this.#beforeRestore)) return;
    const lost = this.#batches.lost();
    const deletions = deleteInsertions(transaction, without(lost, without(lost, this.#beforeRestore)));
    this.#batches.unkept([deletions]);
    const copies = copyBeatenValues(transaction, this.#beforeRestore, () => docOf(this.#log.updates()));
    if (!isEmpty(lost) && this.#hasUnreadableEdits()) this.#storeDeletedContent(transaction, lost, deletions);
    // The copies build on the deleted content.
    if (!isEmpty(copies)) this.#storeExcerpt(withoutStamps(unionOf([lost, deletions, copies]), this.#doc));
  }

  /** This editor's edits have missed the deletion. Others need the content on which they build, to see them and their conflict. */
  #storeDeletedContent(transaction: Transaction, lost: Extent, deletions: Extent): void {
    const known = restoresOf(this.#doc).filter((client) => `+${client}` in this.#beforeRestore);
    this.#storeExcerpt(deletions);
    this.#storeExcerpt(withoutStamps(unionOf([lost, deletionsBefore(transaction)]), this.#doc), known);
  }

  /** Whether the log has insertions of this editor, but lacks what they build on. */
  #hasUnreadableEdits(): boolean {
    const waiting = docOf(this.#log.updates()).store.pendingStructs;
    return waiting !== null && authorsOf(waiting.update).includes(this.#doc.clientID);
  }

  #apply(added: News['added']): void {
    const updates = added.map(({ update }) => update);
    try {
      applyAll(this.#doc, updates);
    } catch (cause) {
      if (added.length > 1) for (const one of added) this.#apply([one]);
      else {
        const key = JSON.stringify(added[0]?.key);
        this.#report(new Error(`the document leaves out ${key}, which is not a Yjs update: delete it`, { cause }));
      }
    }
  }
}
