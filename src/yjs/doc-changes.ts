/**
 * Finds each change of a document that has not come from the store. Yjs's update event is not enough: if a listener of the
 * application throws, Yjs skips the other listeners, and emits no update ever again. So the changes of a transaction without that
 * event are read from the document, and `check` compares the whole document with what was heard.
 */
import { type Doc, getState, snapshot, type Transaction, transact, XmlFragment } from 'yjs';
import { excerptOf } from './excerpt.ts';
import { deletionsOf, type Extent, isEmpty, type Range, rangesOf, unionOf, without } from './extent.ts';
import { deletionsIn, insertionsUpTo } from './restores/notes.ts';

export interface Change {
  readonly update: Uint8Array;
  readonly extent: Extent;
  /**
   * 'edit': made in this document. 'applied': made elsewhere, as by another provider. 'unknown': either. 'cleanup': Yjs has deleted formats
   * that concurrent edits made redundant.
   */
  readonly kind: 'edit' | 'applied' | 'unknown' | 'cleanup';
  /** Whether it only deletes blocks or their attributes, as an editor does by itself if its schema lacks them. */
  readonly onlyDropsBlocks: boolean;
}

interface Listener {
  changed(change: Change): void;
  /** The document may have got updates that wait for earlier ones. Yjs has no event for them. */
  mayHavePending(): void;
}

/** So many extents are joined at once, so that a keystroke does not pay for all earlier ones. */
const joinedAtOnce = 1024;
/** So many structs are counted in about 0.2 ms. */
const structsOfQuickCheck = 10_000;

export class DocChanges {
  readonly #doc: Doc;
  readonly #origin: unknown;
  readonly #listener: Listener;
  readonly #ofStore = new WeakSet<Transaction>();
  /** The transactions of this task that have had no update event. */
  readonly #unheard = new Set<Transaction>();
  #isCheckDue = false;
  #hasApplied = false;
  #heard: Extent[];
  /** The number of insertions and deletions that the document has, unless a change went unheard. */
  #count: number;

  /** The present content counts as heard. `origin` is that of the store's transactions. */
  constructor(doc: Doc, origin: unknown, listener: Listener) {
    this.#doc = doc;
    this.#origin = origin;
    this.#listener = listener;
    this.#heard = [allChangesOf(doc)];
    this.#count = countChanges(doc);
    doc.on('beforeTransaction', this.#began);
    doc.on('updateV2', this.#updated);
  }

  stop(): void {
    this.#doc.off('beforeTransaction', this.#began);
    this.#doc.off('updateV2', this.#updated);
  }

  /** Makes changes that come from the store. The origin cannot tell them apart, since an application may use it too. */
  fromStore(apply: (transaction: Transaction) => void): void {
    const run = (transaction: Transaction): void => {
      // A listener of `beforeTransaction` may have written into it.
      if (!isEmpty(changesOf(transaction))) return void apply(transaction);
      this.#ofStore.add(transaction);
      this.#unheard.delete(transaction);
      apply(transaction);
      this.#hear(changesOf(transaction));
    };
    transact(this.#doc, run, this.#origin, false);
  }

  /** As `check`, but a keystroke can afford it. It counts a large document only if Yjs is stuck in a transaction, and emits nothing. */
  checkQuickly(): void {
    const structs = [...this.#doc.store.clients.values()].reduce((sum, { length }) => sum + length, 0);
    if (structs <= structsOfQuickCheck || this.#doc._transaction) this.check();
    else this.#tellUnheard();
  }

  /** Tells the listener of all changes that have had no event. If there are none, it only counts. */
  check(): void {
    // Half of a running transaction may be a deletion without its replacement.
    if (this.#doc._transaction && this.#unheard.has(this.#doc._transaction)) return;
    this.#tellUnheard();
    const count = countChanges(this.#doc);
    if (count === this.#count) return;
    const all = allChangesOf(this.#doc);
    // An insertion into a deleted type arrives as freed, and no transaction lists that deletion.
    const freed = [...this.#doc.store.clients.values()].flat().filter((struct) => !('content' in struct));
    const extent = without(all, unionOf([...this.#heard, deletionsOf(freed)]));
    [this.#heard, this.#count] = [[all], count];
    this.#tell(extent, 'unknown');
  }

  #tellUnheard(): void {
    const unheard = [...this.#unheard];
    this.#unheard.clear();
    const isLocal = unheard.every(({ local }) => local);
    this.#hasApplied ||= !isLocal;
    const extent = unionOf(unheard.map(changesOf));
    if (!isEmpty(extent)) this.#hear(extent);
    this.#tell(extent, isLocal ? 'edit' : 'unknown');
  }

  #tell(extent: Extent, kind: Change['kind']): void {
    const update = isEmpty(extent) ? undefined : excerptOf(this.#doc, extent);
    if (update) this.#listener.changed({ update, extent, kind, onlyDropsBlocks: false });
  }

  readonly #began = (transaction: Transaction): void => {
    this.#unheard.add(transaction);
    if (!this.#isCheckDue) queueMicrotask(this.#afterTask);
    this.#isCheckDue = true;
  };

  readonly #updated = (update: Uint8Array, _origin: unknown, _doc: Doc, transaction: Transaction): void => {
    if (this.#ofStore.has(transaction)) return;
    const extent = changesOf(transaction);
    this.#hear(extent);
    this.#unheard.delete(transaction);
    this.#hasApplied ||= !transaction.local;
    const onlyDeletes = rangesOf(extent, '+').length === 0;
    const onlyDropsBlocks =
      onlyDeletes &&
      [...transaction.changed.keys()].every((type) => type instanceof XmlFragment || type._item?.deleted);
    this.#listener.changed({ update, extent, kind: kindOf(transaction, onlyDeletes), onlyDropsBlocks });
  };

  readonly #afterTask = (): void => {
    this.#isCheckDue = false;
    this.#tellUnheard();
    if (this.#hasApplied) this.#listener.mayHavePending();
    this.#hasApplied = false;
  };

  #hear(extent: Extent): void {
    for (const [from, to] of Object.values(extent).flat()) this.#count += to - from;
    if (this.#heard.push(extent) > joinedAtOnce) this.#heard = [unionOf(this.#heard)];
  }
}

function kindOf({ doc, local, origin }: Transaction, onlyDeletes: boolean): Change['kind'] {
  if (!local) return 'applied';
  const followsFormats = doc._transactionCleanups.some((earlier) => earlier._needFormattingCleanup);
  return followsFormats && onlyDeletes && origin === null ? 'cleanup' : 'edit';
}

/** Yjs sets `afterState` only if the transaction ends well. */
function changesOf({ doc, beforeState, afterState, deleteSet }: Transaction): Extent {
  const insertions: Record<string, Range[]> = {};
  const hasEnded = afterState.size > 0 || doc._transactionCleanups.length === 0;
  for (const client of (hasEnded ? afterState : doc.store.clients).keys()) {
    const [from, to] = [beforeState.get(client) ?? 0, afterState.get(client) ?? getState(doc.store, client)];
    if (from < to) insertions[`+${client}`] = [[from, to]];
  }
  return { ...insertions, ...deletionsIn(deleteSet) };
}

export function allChangesOf(doc: Doc): Extent {
  const { sv, ds } = snapshot(doc);
  return { ...insertionsUpTo(sv), ...deletionsIn(ds) };
}

/** Each change raises it. */
function countChanges({ store }: Doc): number {
  let count = 0;
  for (const structs of store.clients.values())
    for (const { length, deleted } of structs) count += deleted ? 2 * length : length;
  return count;
}
