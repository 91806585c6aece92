/** The provider as an application sees it: it ties a document to its log, and tells its state ([YJS-1]). */

import { Awareness } from 'y-protocols/awareness';
import { type Doc, encodeStateAsUpdateV2, type Transaction } from 'yjs';
import type { PrefixChanges, Store } from '../index.ts';
import { announceRestore } from '../store/extensions/announce-restore.ts';
import { conflictsOf, selfOf } from '../store/internals.ts';
import { SharedAwareness } from './awareness.ts';
import { Batches } from './batches.ts';
import { Compaction } from './compaction.ts';
import { Incoming } from './incoming.ts';
import { Listeners } from './listeners.ts';
import { lacksMigration, loadMigration } from './migration/on-demand.ts';
import { prefixOf, watchDocument } from './names.ts';
import { plainTextOf } from './plain-text.ts';
import { OpenConflicts, type RestoreConflict } from './restores/open-conflicts.ts';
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
  /** A write has failed and will be repeated, or stored data or an awareness state is unusable. Without a listener, the console gets it. */
  error: Error;
}

/** The events of a provider, and those that editors know from other providers. */
export interface EditorEvents extends ProviderEvents {
  /** The value of `synced`, when it has changed and after `connect()`. */
  sync: boolean;
  /** A tab has deleted the document. `doc` keeps its content, and a further edit stores all of it again, unless a restore arrives first. */
  deleted: Doc;
  /** Lexical listens to it. It never comes. */
  reload: Doc;
  /** Lexical's type of a provider has it. It never comes. */
  update: unknown;
}

/** The events of a provider about restores. */
export interface RestoreEvents {
  /** The value of `conflicts`, when it has changed. */
  conflicts: readonly RestoreConflict[];
}

type Events = EditorEvents & RestoreEvents;

/** The options of `TabringProvider`. */
export interface ProviderOptions {
  /** Default: a new one, which ends with the provider. */
  readonly awareness?: Awareness | undefined;
  /** With false, the provider begins as after `disconnect()`. Default: true. */
  readonly connect?: boolean | undefined;
  /**
   * Writes the initial content into the empty `Doc` that it gets. The provider shows it if the document is empty when it is first synced,
   * and stores it with the first edit. Devices whose seeds write the same content get it once ([YJS-13]).
   */
  readonly seed?: ((doc: Doc) => void) | undefined;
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
  readonly #batches: Batches;
  readonly #compaction: Compaction;
  readonly #incoming: Incoming;
  readonly #conflicts: OpenConflicts;
  readonly #ownsAwareness: boolean;
  readonly #seed: ProviderOptions['seed'];
  #hasOpened = false;
  readonly #listeners = new Listeners<Events>();
  readonly #ending = new AbortController();
  readonly #unsynced: UnsyncedEdits;
  /** The watch that feeds the log. A disconnected provider has one only for its own edits. */
  #watch: AbortController | undefined;
  /** Set from `connect` to `disconnect`. */
  #shared: SharedAwareness | undefined;
  /** Whether the document was edited after the provider's end. */
  #hasMissedEdit = false;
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
  constructor(store: ProviderStore, name: string, doc: Doc, { awareness, connect = true, seed }: ProviderOptions = {}) {
    const call = "new TabringProvider(store, 'notes', doc)";
    this.prefix = prefixOf(store, name, 'TabringProvider', call);
    if (typeof doc?.transact !== 'function')
      throw new TypeError(`TabringProvider: the third argument is no Y.Doc: write \`${call}\``);
    if (seed !== undefined && typeof seed !== 'function')
      throw new TypeError('TabringProvider: seed must be a function that writes into the Doc that it gets');
    store.closed.throwIfAborted();
    const { signal } = this.#ending;
    this.#store = store;
    this.doc = doc;
    this.#seed = seed;
    this.#log = new UpdateLog(store.bytes, this.prefix, selfOf(store));
    this.#unsynced = new UnsyncedEdits(store, this.prefix);
    this.#compaction = new Compaction(this.#log, doc, this.#unsynced.areNone);
    this.#batches = new Batches(this.#log, doc, {
      busy: () => {
        this.#unsynced.begin(this.#flushQuietly);
        if (!this.#watch && !this.#destroyed) this.#beginWatch();
      },
      idle: () => this.#hasMissedEdit || this.#unsynced.end(),
      wrote: (batch, slot) => this.#compaction.wrote(batch, slot),
      failed: this.#report,
    });
    this.#incoming = new Incoming(doc, this.#log, this.#batches, this, this.#report);
    this.#conflicts = new OpenConflicts(this.#log, {
      doc,
      flush: this.flush,
      announceRestore: () => announceRestore(store, signal),
      assertConnected: () => {
        signal.throwIfAborted();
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
    this.#batches.offer(encodeStateAsUpdateV2(doc));
    stopUndoAtRestores(doc);
    doc.on('updateV2', this.#updated);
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

  /** The versions with edits that were concurrent with a restore, until a member restores or dismisses them ([BACK-10]). */
  get conflicts(): readonly RestoreConflict[] {
    return this.#conflicts.all;
  }

  on<E extends keyof ProviderEvents>(name: E, listener: (event: ProviderEvents[E]) => void): void;
  on<E extends keyof RestoreEvents>(name: E, listener: (event: RestoreEvents[E]) => void): void;
  on<E extends keyof EditorEvents>(name: E, listener: (event: EditorEvents[E]) => void): void;
  on<E extends keyof Events>(name: E, listener: (event: Events[E]) => void): void {
    this.#listeners.of(name).set(listener, 'on');
  }

  once<E extends keyof ProviderEvents>(name: E, listener: (event: ProviderEvents[E]) => void): void;
  once<E extends keyof RestoreEvents>(name: E, listener: (event: RestoreEvents[E]) => void): void;
  once<E extends keyof EditorEvents>(name: E, listener: (event: EditorEvents[E]) => void): void;
  once<E extends keyof Events>(name: E, listener: (event: Events[E]) => void): void {
    this.#listeners.of(name).set(listener, 'once');
  }

  off<E extends keyof ProviderEvents>(name: E, listener: (event: ProviderEvents[E]) => void): void;
  off<E extends keyof RestoreEvents>(name: E, listener: (event: RestoreEvents[E]) => void): void;
  off<E extends keyof EditorEvents>(name: E, listener: (event: EditorEvents[E]) => void): void;
  off<E extends keyof Events>(name: E, listener: (event: Events[E]) => void): void {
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

  /** Stops bringing the edits of other tabs, and sharing cursors. The edits of this tab are still stored, and reach the room ([YJS-10]). */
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
   * the document was edited after the provider's end, it rejects with the reason of that end.
   */
  readonly flush = async (): Promise<void> => {
    // Within a transaction, the update is yet to come.
    await Promise.resolve();
    if (this.#hasMissedEdit) throw this.#ending.signal.reason;
    if (!this.#destroyed) this.#batches.offerPending();
    await this.#batches.flush();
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
    this.#batches.end();
    this.#destroyed = Promise.all([this.#flushQuietly(), this.#compaction.end()]).then(() => undefined);
    this.#ending.abort(reason);
    this.disconnect();
    if (this.#ownsAwareness) this.awareness.destroy();
    return this.#destroyed;
  }

  readonly #updated = (update: Uint8Array, origin: unknown, _doc: Doc, { local }: Transaction): void => {
    if (origin === this) return;
    if (!this.#destroyed) this.#batches.offerUnkept();
    if (this.#destroyed) this.#missed();
    else if (local) this.#batches.add(update);
    else this.#batches.offer(update);
  };

  #missed(): void {
    this.doc.off('updateV2', this.#updated);
    this.#hasMissedEdit = true;
    if (!this.#isGivenUp) this.#unsynced.begin(this.#flushQuietly);
  }

  /** The listeners of `error` hear of a failure. */
  readonly #flushQuietly = (): Promise<void> => {
    this.#batches.offerPending();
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
    // Offers wait no longer for a watch that has failed, or whose store has closed.
    if (!signal.aborted) this.#batches.loaded();
  }

  #take({ changes, status }: PrefixChanges<Uint8Array>, news: News): void {
    const wasOnlyForOffers = !this.#shared && this.#batches.needsLog;
    this.#watchStatus = status;
    const hadContent = this.doc.isLoaded && this.doc.store.clients.size > 0;
    for (const { error } of changes.values()) if (error) this.#report(error);
    if (this.#shared) this.#incoming.take(news);
    if (this.#shared) this.#guarded(() => this.#conflicts.took(news));
    if (this.#shared && status !== 'loading' && !this.#hasOpened) this.#guarded(() => this.#opened());
    this.#batches.loaded();
    if (wasOnlyForOffers || this.#destroyed) this.#endWatch();
    if (this.#shared && !this.doc.isLoaded) this.#guarded(() => this.doc.emit('load', [this.doc]));
    this.#showStatus();
    if (news.isDeleted && hadContent) this.#listeners.emit('deleted', this.doc);
  }

  /** The document has all that is within reach, for the first time. */
  #opened(): void {
    this.#hasOpened = true;
    this.#compaction.freeLeftovers();
    const isEmpty =
      this.doc.store.clients.size === 0 && this.#log.entries().every((entry) => this.#log.isEarlier(entry));
    if (this.#seed && isEmpty) this.#incoming.seed(this.#seed);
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
