/** The provider as an application sees it: it ties a document to its log, and tells its state ([YJS-1]). */

import { Awareness } from 'y-protocols/awareness';
import { type Doc, encodeStateAsUpdateV2, getState } from 'yjs';
import { checkFlag, checkNames } from '../api/options.ts';
import type { PrefixChanges, Store } from '../index.ts';
import { announceRestore } from '../store/extensions/announce-restore.ts';
import { upkeepOf } from '../store/extensions/upkeep.ts';
import { checkVersions } from '../store/extensions/versions.ts';
import { conflictsOf, outdatedOf, selfOf } from '../store/internals.ts';
import { AppVersion } from './app-version.ts';
import { SharedAwareness } from './awareness.ts';
import { Batches } from './batches.ts';
import { Compaction } from './compaction.ts';
import { type Change, DocChanges } from './doc-changes.ts';
import { contains, isEmpty, rangesOf, unionOf, without } from './extent.ts';
import { Incoming } from './incoming.ts';
import { Listeners } from './listeners.ts';
import { lacksMigration, loadMigration } from './migration/on-demand.ts';
import { prefixOf, watchDocument } from './names.ts';
import { hasInsertionsOf, isOfOtherCopy, otherCopyError } from './other-copy.ts';
import { plainTextOf } from './plain-text.ts';
import { OpenConflicts, type RestoreConflict } from './restores/open-conflicts.ts';
import { versionClient, withoutStamps } from './restores/stamps.ts';
import { stopUndoAtRestores } from './undo-barrier.ts';
import { UnsyncedEdits } from './unsynced-edits.ts';
import { type News, UpdateLog } from './update-log.ts';

/**
 * 'connecting': the tab still compares the document with other nodes. 'connected': edits travel to and from the nodes within reach.
 * 'disconnected': the other members are away, or the provider was disconnected or has ended.
 */
export type ProviderStatus = 'connecting' | 'connected' | 'disconnected';

/** The events of a provider, with the argument of their listeners. */
export interface ProviderEvents {
  /** `synced` has changed. */
  synced: { synced: boolean };
  /** `status` has changed. */
  status: { status: ProviderStatus; connected: boolean };
  /** A write has failed and will be repeated, the page is outdated, or stored data, the `Doc` or an awareness state is unusable. Without a listener, the console gets it. */
  error: Error;
  /** The value of `conflicts`, when it has changed. */
  conflicts: readonly RestoreConflict[];
  /** `outdated` has become true. Make the editor read-only, and ask the user to reload. */
  outdated: true;
  /** A tab has deleted the document. `doc` keeps its content, and a further edit stores all of it again, unless a restore arrives first. */
  deleted: Doc;
  /** The value of `synced`, when it has changed and after `connect()`. Editors know it from other providers. */
  sync: boolean;
  /** Lexical listens to it. It never comes. */
  reload: Doc;
  /** Lexical's type of a provider has it. It never comes. */
  update: unknown;
}

/** The options of `TabringProvider`. */
export interface ProviderOptions {
  /** Default: a new one, which ends with the provider. */
  readonly awareness?: Awareness | undefined;
  /** With false, the provider begins as after `disconnect()`. Default: true. */
  readonly connect?: boolean | undefined;
  /**
   * Writes the initial content into the empty `Doc` that it gets. The provider shows it if the document is empty when it is first synced,
   * and stores it with the first edit. Devices whose seeds write the same content get it once ([YJS-13]).
   * It must not put a shared type under a key of a top-level map: use a top-level type, such as `doc.getArray('cards')`.
   */
  readonly seed?: ((doc: Doc) => void) | undefined;
  /** The version of this page's schema of the document, a whole number. Default: 1. */
  readonly version?: number | undefined;
  /** Once this page has edited the document, pages with a lower `version` are outdated, and store no further edits ([YJS-15]). Default: `version`. */
  readonly minVersion?: number | undefined;
}

type ProviderStore = Pick<Store<unknown>, 'bytes' | 'view' | 'closed' | 'addEventListener'>;

/** Stores a Yjs document on this device and in the room, and shares its awareness. It replaces y-webrtc and y-indexeddb together. */
export class TabringProvider {
  readonly doc: Doc;
  /** For the cursors of an editor binding. */
  readonly awareness: Awareness;
  /** All keys of the document begin with it. This tab holds those of all documents. */
  readonly prefix: string;
  /** Resolves when `synced` is true for the first time, also offline. Rejects if the provider ends before. */
  readonly whenSynced: Promise<void>;
  readonly #store: ProviderStore;
  readonly #log: UpdateLog;
  readonly #version: AppVersion;
  readonly #changes: DocChanges;
  readonly #batches: Batches;
  readonly #compaction: Compaction;
  readonly #incoming: Incoming;
  readonly #conflicts: OpenConflicts;
  readonly #ownsAwareness: boolean;
  readonly #seed: ProviderOptions['seed'];
  #hasOpened = false;
  readonly #listeners = new Listeners<ProviderEvents>();
  readonly #ending = new AbortController();
  readonly #unsynced: UnsyncedEdits;
  /** The watch that feeds the log. A disconnected provider has one only for its own edits. */
  #watch: AbortController | undefined;
  /** Set from `connect` to `disconnect`. */
  #shared: SharedAwareness | undefined;
  /** Set once the document has a change that will not be stored, since the provider had ended or was outdated. */
  #refusal: { readonly reason: unknown } | undefined;
  /** Whether such a change may be a user's work. */
  #hasMissedEdit = false;
  #hasToldOutdated = false;
  #hasToldDeleted = false;
  /** Why the document misreads stored text, until the listeners have got it. */
  #copyError: Error | undefined;
  /** Whether the application has called `destroy`. Until then, it expects edits to be stored. */
  #isGivenUp = false;
  #destroyed: Promise<void> | undefined;
  #watchStatus: PrefixChanges<unknown>['status'] = 'loading';
  #status: ProviderStatus = 'disconnected';
  #synced = false;

  /**
   * Tabs of a room share the document of one `name`, which has 1 to 256 characters. Content that `doc` has already is stored too. The
   * provider ends with its store or its document.
   *
   * Throws a TypeError for wrong arguments, and a ClosedError if the store is closed.
   */
  constructor(store: ProviderStore, name: string, doc: Doc, options: ProviderOptions = {}) {
    checkNames('TabringProvider: options', options, ['awareness', 'connect', 'seed', 'version', 'minVersion']);
    const { awareness, connect = true, seed, version = 1, minVersion = version } = options;
    checkFlag('TabringProvider', 'connect', connect);
    const call = "new TabringProvider(store, 'notes', doc)";
    this.prefix = prefixOf(store, name, 'TabringProvider', call);
    if (typeof doc?.transact !== 'function')
      throw new TypeError(`TabringProvider: the third argument is not a Y.Doc: write \`${call}\``);
    if (seed !== undefined && typeof seed !== 'function')
      throw new TypeError('TabringProvider: seed must be a function that writes into the Doc that is passed to it');
    checkVersions('TabringProvider', version, minVersion);
    store.closed.throwIfAborted();
    const { signal } = this.#ending;
    this.#store = store;
    this.doc = doc;
    this.#seed = seed;
    this.#copyError = isOfOtherCopy(doc) ? otherCopyError() : undefined;
    if (this.#copyError) console.error(this.#copyError);
    this.#version = new AppVersion(doc, this, version, minVersion);
    this.#changes = new DocChanges(doc, this, {
      changed: (change) => this.#changed(change),
      mayHavePending: () => this.#destroyed || this.#batches.addPending(),
    });
    this.#log = new UpdateLog(upkeepOf(store), this.prefix, selfOf(store));
    this.#unsynced = new UnsyncedEdits(store, this.prefix);
    this.#compaction = new Compaction(this.#log, doc, {
      isSynced: this.#unsynced.areNone,
      isCurrent: () => this.#watchStatus === 'live',
    });
    this.#batches = new Batches(this.#log, doc, this.#version, {
      busy: () => {
        this.#unsynced.begin(this.#flushQuietly);
        if (!this.#watch && !this.#destroyed) this.#beginWatch();
      },
      idle: () => this.#hasMissedEdit || this.#unsynced.end(),
      wrote: (batch, slot) => this.#compaction.wrote(batch, slot),
      failed: this.#report,
      fits: (isSo) => this.#unsynced.setRefused(!isSo),
    });
    this.#incoming = new Incoming(doc, this.#log, this.#batches, this.#changes, this.#version, this.#report);
    this.#conflicts = new OpenConflicts(this.#log, {
      doc,
      flush: this.flush,
      announceRestore: () => announceRestore(store, signal),
      assertConnected: () => {
        signal.throwIfAborted();
        if (this.outdated) throw this.#version.error();
        if (!this.#shared) throw new Error('the provider is disconnected: call `connect()` before you end a conflict');
      },
      changed: () => {
        this.#listConflicts();
        this.#listeners.emit('conflicts', this.conflicts);
      },
    });
    this.#ownsAwareness = awareness === undefined;
    this.awareness = awareness ?? new Awareness(doc);
    if (connect) this.connect();

    this.whenSynced = new Promise((resolve, reject) => {
      this.once('synced', () => resolve());
      signal.addEventListener('abort', () => reject(signal.reason));
    });
    this.whenSynced.catch(() => undefined);
    queueMicrotask(() => this.#tellIfOutdated());
    if (this.outdated) this.#refuse(this.#version.error(), doc.store.clients.has(doc.clientID));
    else this.#batches.addIfLacking(encodeStateAsUpdateV2(doc));
    stopUndoAtRestores(doc);
    doc.on('destroy', this.destroy);
    store.addEventListener('membership', () => this.#showStatus(), { signal });
    // A hidden page may be ended without a further event.
    globalThis.document?.addEventListener('visibilitychange', this.#flushQuietly, { signal });
    globalThis.addEventListener?.('pagehide', this.#flushQuietly, { signal });
    store.closed.addEventListener('abort', () => void this.#end(store.closed.reason), { signal });
  }

  /** Whether the document has all that is on this device and on the nodes within reach. */
  get synced(): boolean {
    return this.#synced;
  }

  get status(): ProviderStatus {
    return this.#status;
  }

  /** Whether `status` is 'connected'. */
  get connected(): boolean {
    return this.#status === 'connected';
  }

  /** Whether a newer page has edited the document, and its `minVersion` is above this page's `version`. Later edits are not stored. */
  get outdated(): boolean {
    return this.#version.isOutdated();
  }

  /** The versions with edits that were concurrent with a restore, until a member restores or dismisses them ([BACK-10]). */
  get conflicts(): readonly RestoreConflict[] {
    return this.#conflicts.all;
  }

  on<E extends keyof ProviderEvents>(name: E, listener: (event: ProviderEvents[E]) => void): void {
    this.#listeners.of(name).set(listener, 'on');
  }

  once<E extends keyof ProviderEvents>(name: E, listener: (event: ProviderEvents[E]) => void): void {
    this.#listeners.of(name).set(listener, 'once');
  }

  off<E extends keyof ProviderEvents>(name: E, listener: (event: ProviderEvents[E]) => void): void {
    this.#listeners.of(name).delete(listener);
  }

  /** Brings the edits and cursors of other tabs again, after `disconnect()`. It does nothing after the provider's end. */
  readonly connect = (): void => {
    if (this.#destroyed) return;
    if (this.#shared) {
      // An editor calls this when it has begun to listen, and then waits for the event.
      if (this.#synced) queueMicrotask(() => this.#synced && this.#listeners.emit('sync', true));
      return;
    }
    this.#beginWatch();
    this.#shared = new SharedAwareness(this.#store, this.prefix, this.awareness, this, this.#report);
    this.#showStatus();
  };

  /** Stops bringing the edits of other tabs, and sharing cursors. The edits of this tab are still stored, and reach the room. */
  readonly disconnect = (): void => {
    if (!this.#destroyed) void this.#flushQuietly();
    if (!this.#batches.needsLog) this.#endWatch();
    this.#shared?.close();
    this.#shared = undefined;
    this.#listConflicts();
    this.#showStatus();
  };

  /**
   * Resolves when all edits so far are stored, at least on this device. Rejects like `put`; the provider then tries again by itself. If
   * the document was edited after the provider's end, it rejects with the reason of that end; on an outdated page, with an OutdatedError.
   */
  readonly flush = async (): Promise<void> => {
    // Within a transaction, the update is yet to come.
    await Promise.resolve();
    this.#changes.checkQuickly();
    if (!this.#destroyed) this.#batches.addPending();
    this.#reportVanished();
    const refusal = this.#refusal;
    await this.#batches.flush().catch((error) => {
      if (!refusal) throw error;
    });
    if (refusal) throw refusal.reason;
  };

  /**
   * Ends the provider, and resolves when its last edits are stored or have caused an `error` event. Await it before you close the store.
   * The document stays in the room, and on this device.
   */
  readonly destroy = async (): Promise<void> => {
    this.#isGivenUp = true;
    this.doc.off('destroy', this.destroy);
    await this.#end(new DOMException('the provider was destroyed', 'AbortError'));
    this.#unsynced.end();
  };

  #end(reason: unknown): Promise<void> {
    if (this.#destroyed) return this.#destroyed;
    this.#changes.check();
    this.#batches.end();
    this.#destroyed = Promise.all([this.#flushQuietly(), this.#compaction.end()]).then(() => undefined);
    this.#ending.abort(reason);
    this.disconnect();
    if (this.#ownsAwareness) this.awareness.destroy();
    return this.#destroyed;
  }

  #changed({ update, extent, kind, onlyDropsBlocks }: Change): void {
    const isMoot = kind === 'cleanup' ? this.outdated : kind !== 'edit' && isEmpty(withoutStamps(extent, this.doc));
    if (!isMoot) {
      if (this.#destroyed) this.#refuse(this.#ending.signal.reason, true);
      else if (this.outdated) this.#refuse(this.#version.error(), kind !== 'applied' && !onlyDropsBlocks);
      else this.#keep(update, kind);
    }
    this.#tellIfOutdated();
  }

  #keep(update: Uint8Array, kind: Change['kind']): void {
    this.#batches.addUnkept();
    if (kind === 'edit' || kind === 'cleanup') this.#batches.add(update, kind === 'edit');
    else this.#batches.addIfLacking(update);
  }

  #refuse(reason: unknown, isUsersWork: boolean): void {
    this.#refusal ??= { reason };
    this.#hasMissedEdit ||= isUsersWork;
    if (this.#destroyed) this.#changes.stop();
    if (isUsersWork && !this.#isGivenUp) this.#unsynced.begin(this.#flushQuietly);
  }

  /** The listeners of `error` hear of a failure. */
  readonly #flushQuietly = (): Promise<void> => {
    this.#changes.check();
    this.#batches.addPending();
    return this.#batches.flush().catch(() => undefined);
  };

  #beginWatch(): void {
    this.#endWatch();
    this.#watch = new AbortController();
    const { signal } = this.#watch;
    void this.#follow(watchDocument(this.#store.bytes, this.prefix, signal), signal);
  }

  #endWatch(): void {
    this.#watch?.abort();
    this.#watch = undefined;
    this.#watchStatus = 'loading';
  }

  async #follow(results: AsyncIterable<PrefixChanges<Uint8Array>>, signal: AbortSignal): Promise<void> {
    let isFirst = true;
    try {
      for await (const result of results) {
        if (signal.aborted) return;
        // The first result has all keys, and the document may lack any of them.
        if (isFirst) this.#batches.unkept(this.#log.clear());
        isFirst = false;
        const news = this.#log.take(result.changes);
        this.#batches.unkept(news.unkept);
        if (lacksMigration(news.added.map(({ update }) => update))) await loadMigration().catch(this.#report);
        if (!signal.aborted) this.#take(result, news);
      }
    } catch (error) {
      if (signal.aborted) return;
      if (!this.#destroyed) this.#report(error);
      void this.#end(error);
    }
    // Unchecked updates wait no longer for a watch that has failed, or whose store has closed.
    if (!signal.aborted) this.#batches.loaded();
  }

  #take({ changes, status }: PrefixChanges<Uint8Array>, news: News): void {
    const wasOnlyForUnchecked = !this.#shared && this.#batches.needsLog;
    if (this.#hasOpened && status === 'live' && this.#watchStatus !== 'live') this.#compaction.caughtUp();
    this.#watchStatus = status;
    const hadContent = this.doc.isLoaded && this.#hasContent();
    for (const { error } of changes.values()) if (error) this.#report(error);
    // A program that only gets its own edits back reads nothing wrong.
    if (this.#shared && this.#copyError && news.added.some(({ update }) => !hasInsertionsOf(this.doc, update)))
      this.#tellOfOtherCopy();
    if (this.#shared) this.#incoming.take(news);
    this.#tellIfOutdated();
    if (this.#shared) this.#guarded(() => this.#conflicts.took(news));
    if (this.#shared && status !== 'loading' && !this.#hasOpened) this.#guarded(() => this.#opened());
    this.#compaction.took();
    this.#batches.loaded();
    if (wasOnlyForUnchecked || this.#destroyed) this.#endWatch();
    if (this.#shared && !this.doc.isLoaded) this.#guarded(() => this.doc.emit('load', [this.doc]));
    this.#showStatus();
    if (hadContent && (news.isDeleted || this.#showsDeleted(news))) {
      this.#hasToldDeleted = true;
      this.#listeners.emit('deleted', this.doc);
    }
  }

  /** A provider that opens while a deletion arrives has missed its note, and may have read updates that go next ([YJS-14]). */
  #showsDeleted({ deletedLate }: News): boolean {
    if (this.#hasToldDeleted || deletedLate.length === 0) return false;
    const gone = without(unionOf(deletedLate), unionOf(this.#log.entries().map((entry) => entry.extent() ?? {})));
    return rangesOf(gone, '+').some(([client, ranges]) =>
      ranges.some(([from]) => from < getState(this.doc.store, client)),
    );
  }

  /** The document has all that is within reach, for the first time. */
  #opened(): void {
    this.#hasOpened = true;
    this.#compaction.opened();
    const isNew = !this.#hasContent() && this.#log.entries().every((entry) => this.#log.isEarlier(entry));
    if (!this.#seed || !isNew) return;
    this.#tellOfOtherCopy();
    this.#incoming.seed(this.#seed);
  }

  #hasContent(): boolean {
    const { clients } = this.doc.store;
    return clients.size > (clients.has(versionClient) ? 1 : 0);
  }

  #tellIfOutdated(): void {
    if (this.#hasToldOutdated || !this.outdated || this.#destroyed) return;
    this.#hasToldOutdated = true;
    void this.#compaction.end();
    outdatedOf(this.#store).add(this.#ending.signal);
    this.#listeners.emit('outdated', true);
    this.#report(this.#version.error());
  }

  #tellOfOtherCopy(): void {
    const error = this.#copyError;
    this.#copyError = undefined;
    if (error) this.#listeners.emit('error', error);
  }

  /** To store such text again unasked would undo a deletion whose note is still on its way. */
  #reportVanished(): void {
    const vanished = this.#log.takeVanished();
    if (isEmpty(vanished) || contains(without(vanished, this.#batches.lost()), vanished)) return;
    this.#report(
      new Error(
        `keys of ${JSON.stringify(this.prefix)} were deleted, and their text is not stored: the next edit stores it again`,
      ),
    );
  }

  /** Runs listeners of the application. */
  #guarded(emit: () => void): void {
    try {
      emit();
    } catch (error) {
      this.#report(error);
    }
  }

  /** The badge shows the conflicts of connected providers. */
  #listConflicts(): void {
    const conflicts = this.#shared ? this.conflicts : [];
    conflictsOf(this.#store).set(this, { conflicts, text: () => plainTextOf(this.doc) });
  }

  #showStatus(): void {
    const status = this.#findStatus();
    const synced = this.#shared !== undefined && status !== 'connecting';
    const [hasNewStatus, hasNewSynced] = [status !== this.#status, synced !== this.#synced];
    this.#status = status;
    this.#synced = synced;
    if (hasNewStatus) this.#listeners.emit('status', { status, connected: this.connected });
    // A listener may disconnect the provider.
    const isNews = (): boolean => hasNewSynced && synced === this.#synced;
    if (isNews()) this.#listeners.emit('synced', { synced });
    if (isNews()) this.#listeners.emit('sync', synced);
    if (isNews()) this.#guarded(() => this.doc.emit('sync', [synced, this.doc]));
  }

  #findStatus(): ProviderStatus {
    if (!this.#shared) return 'disconnected';
    if (this.#watchStatus !== 'offline') return this.#watchStatus === 'live' ? 'connected' : 'connecting';
    // A watch is offline also while it follows some members, and others are away.
    const { self, members, visitors } = this.#store.view();
    const reachesMember = members.some(({ id, status }) => id !== self.id && ['up', 'hidden'].includes(status));
    return reachesMember || visitors.some((id) => id !== self.id) ? 'connected' : 'disconnected';
  }

  readonly #report = (error: unknown): void => {
    if (this.#listeners.of('error').size === 0) console.error(error);
    else this.#listeners.emit('error', error instanceof Error ? error : new Error(String(error)));
  };
}
