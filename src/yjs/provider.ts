/** The provider as an application sees it: it ties a document to its log, and tells its state ([YJS-1]). */
import { Awareness } from 'y-protocols/awareness';
import { type Doc, encodeStateAsUpdateV2, type Transaction, transact } from 'yjs';
import type { KeyChange, PrefixChanges, Store } from '../index.ts';
import { SharedAwareness } from './awareness.ts';
import { Batches } from './batches.ts';
import { Compaction } from './compaction.ts';
import { limits } from './limits.ts';
import { applyAll } from './merge.ts';
import { UnsyncedEdits } from './unsynced-edits.ts';
import { type News, UpdateLog } from './update-log.ts';

/**
 * 'connecting': the tab still compares the document with other nodes. 'connected': edits travel to and from the nodes within reach.
 * 'disconnected': the other members are away, or the provider has ended.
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

/** The options of `TabringProvider`. */
export interface ProviderOptions {
  /** Default: a new one, which ends with the provider. */
  readonly awareness?: Awareness | undefined;
}

type ProviderStore = Pick<Store<unknown>, 'bytes' | 'view' | 'closed' | 'addEventListener'>;
type Listeners = { readonly [E in keyof ProviderEvents]: Map<(event: ProviderEvents[E]) => void, 'on' | 'once'> };

/** Stores a Yjs document on this device and in the room, and shares its awareness. It replaces y-webrtc and y-indexeddb together. */
export class TabringProvider {
  readonly doc: Doc;
  /** For the cursors of an editor binding. */
  readonly awareness: Awareness;
  /** All keys of the document begin with it. This tab holds it. */
  readonly prefix: string;
  /** Resolves when `synced` is true for the first time, also offline. Rejects if the provider ends before. */
  readonly whenSynced: Promise<void>;
  readonly #store: ProviderStore;
  readonly #log: UpdateLog;
  readonly #batches: Batches;
  readonly #compaction: Compaction;
  readonly #shared: SharedAwareness;
  readonly #ownsAwareness: boolean;
  readonly #listeners: Listeners = { synced: new Map(), status: new Map(), error: new Map() };
  readonly #ending = new AbortController();
  readonly #unsynced: UnsyncedEdits;
  readonly #watch = new AbortController();
  /** Whether the document was edited after the provider's end. */
  #hasMissedEdit = false;
  /** Whether the application has called `destroy`. Until then, it expects edits to be stored. */
  #isGivenUp = false;
  #destroyed: Promise<void> | undefined;
  #watchStatus: PrefixChanges<unknown>['status'] = 'loading';
  #status: ProviderStatus = 'connecting';
  #synced = false;
  /** Updates that have left the store, until the tab has looked for their replacements. */
  #removed: Uint8Array[] = [];
  #removedTimer: ReturnType<typeof setTimeout> | undefined;

  /**
   * Tabs of a room share the document of one `name`, which has 1 to 256 characters. Content that `doc` has already is stored too. The
   * provider ends with its store or its document.
   *
   * Throws a TypeError for wrong arguments, and a ClosedError if the store is closed.
   */
  constructor(store: ProviderStore, name: string, doc: Doc, { awareness }: ProviderOptions = {}) {
    checkArguments(store, name, doc);
    store.closed.throwIfAborted();
    const { signal } = this.#ending;
    this.#store = store;
    this.doc = doc;
    // No prefix may begin with that of another document.
    this.prefix = `yjs/${name.replace(/[%/]/g, encodeURIComponent)}/`;
    const results = store.bytes.watchPrefix(this.prefix, { hold: true, signal: this.#watch.signal });
    this.#log = new UpdateLog(store.bytes, this.prefix, store.view().self.id);
    this.#unsynced = new UnsyncedEdits(store, this.prefix);
    this.#compaction = new Compaction(this.#log, doc, this.#unsynced.areNone);
    this.#batches = new Batches(this.#log, doc, {
      busy: () => this.#unsynced.begin(this.#flushQuietly),
      idle: () => this.#hasMissedEdit || this.#unsynced.end(),
      wrote: (batch, slot) => this.#compaction.wrote(batch, slot),
      failed: this.#report,
    });
    this.#ownsAwareness = awareness === undefined;
    this.awareness = awareness ?? new Awareness(doc);
    this.#shared = new SharedAwareness(store, this.prefix, this.awareness, this, this.#report);

    this.whenSynced = new Promise((resolve, reject) => {
      this.once('synced', () => resolve());
      signal.addEventListener('abort', () => reject(signal.reason));
    });
    this.whenSynced.catch(() => undefined);
    this.#batches.offer(encodeStateAsUpdateV2(doc));
    doc.on('updateV2', this.#updated);
    doc.on('destroy', this.destroy);
    store.addEventListener('membership', () => this.#showStatus(), { signal });
    // A hidden page may be ended without a further event.
    globalThis.document?.addEventListener('visibilitychange', this.#flushQuietly, { signal });
    globalThis.addEventListener?.('pagehide', this.#flushQuietly, { signal });
    void this.#follow(results);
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

  on<E extends keyof ProviderEvents>(name: E, listener: (event: ProviderEvents[E]) => void): void {
    this.#listenersOf(name).set(listener, 'on');
  }

  once<E extends keyof ProviderEvents>(name: E, listener: (event: ProviderEvents[E]) => void): void {
    this.#listenersOf(name).set(listener, 'once');
  }

  off<E extends keyof ProviderEvents>(name: E, listener: (event: ProviderEvents[E]) => void): void {
    this.#listenersOf(name).delete(listener);
  }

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
    if (!this.#batches.needsLog) this.#watch.abort();
    this.#ending.abort(reason);
    this.#shared.close();
    if (this.#ownsAwareness) this.awareness.destroy();
    this.#showStatus();
    return this.#destroyed;
  }

  readonly #updated = (update: Uint8Array, origin: unknown, _doc: Doc, { local }: Transaction): void => {
    if (origin === this) return;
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
    this.#offerRemoved();
    this.#batches.offerPending();
    return this.#batches.flush().catch(() => undefined);
  };

  async #follow(results: AsyncIterable<PrefixChanges<Uint8Array>>): Promise<void> {
    try {
      for await (const { changes, status } of results) {
        this.#take(changes);
        this.#batches.loaded();
        if (this.#destroyed) break;
        this.#watchStatus = status;
        this.#showStatus();
      }
      void this.#end(this.#store.closed.reason);
    } catch (error) {
      if (!this.#destroyed) this.#report(error);
      void this.#end(error);
    }
    this.#batches.loaded();
  }

  #take(changes: ReadonlyMap<string, KeyChange<Uint8Array>>): void {
    for (const { error } of changes.values()) if (error) this.#report(error);
    const { added, removed, hasParts } = this.#log.take(changes);
    if (this.#destroyed) return;
    // These updates may complete changes of another provider, which then look like changes from the store.
    this.#batches.offerPending();
    try {
      if (added.length > 0) transact(this.doc, () => this.#apply(added), this, false);
    } catch (error) {
      // An observer of the application has thrown. The document has the updates.
      this.#report(error);
    }
    this.#removed.push(...removed);
    // While parts arrive, a replacement may be on its way.
    if (hasParts) this.#stopRemovedTimer();
    if (this.#removed.length > 0) this.#removedTimer ??= setTimeout(() => this.#offerRemoved(), limits.replacementMs);
  }

  #apply(added: News['added']): void {
    try {
      applyAll(
        this.doc,
        added.map(({ update }) => update),
      );
    } catch (cause) {
      if (added.length > 1) for (const one of added) this.#apply([one]);
      else {
        const key = JSON.stringify(added[0]?.key);
        this.#report(new Error(`the document leaves out ${key}, which is no Yjs update: delete it`, { cause }));
      }
    }
  }

  /** The deletion of parts, or one by a tab of protocol 9, can arrive without the update that replaces them ([YJS-6]). */
  #offerRemoved(): void {
    this.#stopRemovedTimer();
    for (const update of this.#removed.splice(0)) this.#batches.offer(update);
  }

  #stopRemovedTimer(): void {
    clearTimeout(this.#removedTimer);
    this.#removedTimer = undefined;
  }

  #showStatus(): void {
    const status = this.#findStatus();
    const synced = !this.#ending.signal.aborted && status !== 'connecting';
    const [hasNewStatus, hasNewSynced] = [status !== this.#status, synced !== this.#synced];
    this.#status = status;
    this.#synced = synced;
    if (hasNewStatus) this.#emit('status', { status, connected: this.connected });
    if (hasNewSynced && synced === this.#synced) this.#emit('synced', { synced });
  }

  #findStatus(): ProviderStatus {
    if (this.#ending.signal.aborted) return 'disconnected';
    if (this.#watchStatus !== 'offline') return this.#watchStatus === 'live' ? 'connected' : 'connecting';
    // A watch is offline also while it follows some members, and others are away.
    const { self, members, visitors } = this.#store.view();
    const reachesMember = members.some(({ id, status }) => id !== self.id && ['up', 'hidden'].includes(status));
    return reachesMember || visitors.some((id) => id !== self.id) ? 'connected' : 'disconnected';
  }

  readonly #report = (error: unknown): void => {
    if (this.#listeners.error.size === 0) console.error(error);
    else this.#emit('error', error instanceof Error ? error : new Error(String(error)));
  };

  #emit<E extends keyof ProviderEvents>(name: E, event: ProviderEvents[E]): void {
    const listeners = this.#listenersOf(name);
    for (const [listener, kind] of [...listeners]) {
      if (kind === 'once') listeners.delete(listener);
      try {
        listener(event);
      } catch (error) {
        console.error(error);
      }
    }
  }

  #listenersOf<E extends keyof ProviderEvents>(name: E): Listeners[E] {
    if (Object.hasOwn(this.#listeners, name)) return this.#listeners[name];
    throw new TypeError(
      `TabringProvider has no event ${JSON.stringify(name)}: its events are synced, status and error`,
    );
  }
}

function checkArguments(store: Partial<ProviderStore> | undefined, name: unknown, doc: Partial<Doc> | undefined): void {
  const usage = "write `new TabringProvider(store, 'notes', doc)`, with the result of `await openStore(…)`";
  if (typeof store?.bytes?.watchPrefix !== 'function')
    throw new TypeError(`TabringProvider: the first argument is no store: ${usage}`);
  if (typeof name !== 'string' || name === '' || name.length > limits.nameLength)
    throw new TypeError(
      `TabringProvider: the second argument is no name of 1 to ${limits.nameLength} characters: ${usage}`,
    );
  if (typeof doc?.transact !== 'function')
    throw new TypeError(`TabringProvider: the third argument is no Y.Doc: ${usage}`);
}
