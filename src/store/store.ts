/**
 * The methods that an application calls. Each checks its arguments, and passes the call to a part of the store (store-parts.ts).
 * The invariant: malformed input is refused here, before it reaches the driver; after `close` nothing is pending.
 */

import type {
  ByteStore,
  Codec,
  KeepOptions,
  NodeView,
  Placement,
  Receipt,
  Store,
  Versions,
  WaitsFor,
} from '../api/api.ts';
import { bindMethods } from '../api/bind-methods.ts';
import { raw } from '../api/codec.ts';
import type { FaultInjection } from '../api/faults.ts';
import { checkFilter, checkFlag, checkNames, describeValue, isObject, optionOf } from '../api/options.ts';
import type { PrefixChanges, WatchPrefixOptions } from '../api/prefix-changes.ts';
import type { ReplicaState } from '../api/replica-state.ts';
import type {
  Batch,
  Context,
  KeyCopy,
  KeyListing,
  KeyOutcome,
  KeysOptions,
  PutEntry,
  RequestOptions,
} from '../api/request-options.ts';
import { isHidden, withRoomKeys } from '../api/room-keys.ts';
import type { TraceEvent } from '../api/trace.ts';
import { abortable } from '../async/abortable.ts';
import { KeyedQueue } from '../async/keyed-queue.ts';
import type { GetOutcome } from '../core/client-requests.ts';
import { keepersOf } from '../core/dynamo/ring/kept.ts';
import type { HeldRole } from '../core/dynamo/view.ts';
import { limits } from '../core/limits.ts';
import type { Sealing } from '../room/sealed/sealing.ts';
import type { StoreHost } from '../runtime/host.ts';
import { type CallOptions, type Given, givenOptions, type Method } from './call-options.ts';
import { enterRoom } from './enter-room.ts';
import type { RoomIdentity } from './extensions/room-identity.ts';
import { type ForElements, internalsVersion, type RevokePort, type StoreInternals } from './internals.ts';
import { type KeepHost, keepersIn, keepRoom, meetKeeper } from './keeper/keep.ts';
import { unconfirmed } from './keeper/keeper-errors.ts';
import { createFaultPort, faultsOf } from './monitoring/faults.ts';
import { createStepPort } from './monitoring/step-port.ts';
import { StoreEventTarget } from './monitoring/store-events.ts';
import { eventsOf } from './monitoring/trace-events.ts';
import { expectReply, replicaStateOf } from './requests/answers.ts';
import { awaitable } from './requests/batch.ts';
import { type BulkOperation, entryOf, outcomesOf, type Source } from './requests/bulk-requests.ts';
import { asRestore, type CopyOptions, ofWriters, onUnreadable, putWrites } from './requests/copies.ts';
import { type KeysRequest, keysOf } from './requests/keys.ts';
import { configureRing, removeMember, revokeSecret, rotateSecret } from './ring-changes.ts';
import type { StoreSettings } from './settings.ts';
import { StoreParts } from './store-parts.ts';
import { checkKey, encodedBy } from './validation.ts';
import { cipherOfWatch } from './watches/lent-values.ts';
import { checkedWatch, type PrefixSource, watchPrefix } from './watches/watch-prefix.ts';
import { watchValues } from './watches/watch-values.ts';

type WriteOptions = RequestOptions & { context?: Context; w?: number };

/**
 * Methods that encode or decode take the codec as a last parameter, which is not public. Components that share a store
 * pass their own.
 */
export class NodeStore<T> extends StoreEventTarget implements Store<T> {
  readonly #codec: Codec<T>;
  /** Only for the calls that need no running node ([STO-40]). */
  readonly #partsAsTheyAre: StoreParts;
  readonly #isReadOnly: boolean;
  readonly #configurations = new KeyedQueue();
  readonly faults: FaultInjection;
  readonly closed: AbortSignal;
  readonly bytes: ByteStore = bytesOf(this as NodeStore<unknown> as NodeStore<Uint8Array>);
  readonly '~internals': StoreInternals;

  constructor(codec: Codec<T>, host: StoreHost, sealing: Sealing, room: () => RoomIdentity, isReadOnly = false) {
    super();
    this.#codec = codec;
    this.#isReadOnly = isReadOnly;
    const parts = new StoreParts(host, sealing, room, isReadOnly, {
      change: (key) => {
        if (!isHidden(key)) this.emit('change', { key });
      },
      membership: () => this.emit('membership'),
      alarm: (alarm) => this.emit('alarm', alarm),
    });
    this.#partsAsTheyAre = parts;
    const faultPort = createFaultPort(parts, this as NodeStore<unknown>);
    host.exposeFaults?.(faultPort);
    this.faults = faultsOf(parts);
    this.closed = parts.driver.closed;
    const forElements: ForElements = { copied: host.copied };
    this['~internals'] = {
      version: internalsVersion,
      attachments: () => parts.attachments,
      sync: () => parts.sync.api,
      presence: () => parts.presence,
      revocations: () => this.#revokePort,
      faults: () => faultPort,
      steps: () => createStepPort(parts, codec as Codec<unknown>),
      hold: parts.hold,
      forElements: () => forElements,
    };
    bindMethods(this);
  }

  get #parts(): StoreParts {
    this.#partsAsTheyAre.driver.startNow();
    return this.#partsAsTheyAre;
  }

  // For `openStore`

  enter(settings: StoreSettings, zone: string, waitsFor: (what: WaitsFor) => void): Promise<boolean> {
    return enterRoom(this.#parts, settings, zone, waitsFor);
  }

  // Keys

  async get(key: string, options: RequestOptions & { r?: number } = {}, codec = this.#codec): Promise<Versions<T>> {
    return this.#parts.requests.get(key, this.#checkOptions('get', options), codec);
  }

  async put(key: string, value: T, options: WriteOptions = {}, codec = this.#codec): Promise<Receipt> {
    const given = this.#checkOptions('put', options);
    return this.#parts.requests.write(key, encodedBy(codec, key, value), false, given);
  }

  async delete(key: string, options: WriteOptions & { r?: number } = {}): Promise<Receipt> {
    const given = this.#checkOptions('delete', options);
    checkKey(key);
    const { requests } = this.#parts;
    // A context that was lost on its way here, such as null, is refused: it must not delete versions that nobody has seen.
    if (given.context !== undefined) return requests.write(key, new Uint8Array(), true, given);
    return requests.readAndDelete(key, given);
  }

  putMany(
    entries: Source<PutEntry<T>>,
    options: RequestOptions & { w?: number } = {},
    codec = this.#codec,
  ): Batch<KeyOutcome<Receipt>> {
    const { signal, w } = this.#checkOptions('putMany', options);
    const { requests } = this.#parts;
    // An asynchronous source may make an entry long after this call.
    const number = Symbol.asyncIterator in Object(entries) ? undefined : requests.writes.nextNumber();
    const outcomes = this.#bulk(entries, signal, 0, (entry: PutEntry<T>) => {
      const [key, value, context] = entryOf(entry);
      let bytes: Uint8Array | undefined;
      // Encoded once, though the request may be repeated: by then the buffer may have another entry.
      const encoded = () => (bytes ??= encodedBy(codec, key, value));
      return {
        key,
        request: async (signal) =>
          requests.writes.onBehalfOf(number, () =>
            requests.write(key, encoded(), false, { context, signal, w, ...ofBatchJob }),
          ),
      };
    });
    return awaitable('putMany', outcomes);
  }

  getMany(
    keys: Source<string>,
    options: RequestOptions & { r?: number } = {},
    codec = this.#codec,
  ): AsyncIterable<KeyOutcome<Versions<T>>> {
    const { signal, r } = this.#checkOptions('getMany', options);
    return this.#bulk(keys, signal, limits.valueBytes, (key: string) => ({
      key,
      request: (signal, came) => this.#parts.requests.get(key, { r, signal, ...ofBatchJob }, codec, came),
    }));
  }

  keys(options: KeysOptions & { [withRoomKeys]?: boolean } = {}): KeyListing {
    checkFilter('keys', options, 'prefix');
    const given = this.#checkOptions('keys', options);
    const ask = async (page: KeysRequest, prefix: string) => {
      await this.#parts.requests.waitForFirstLinks(given.signal);
      await this.#parts.requests.writes.beforeRead(prefix, true);
      return expectReply(await this.#parts.driver.request(page, given.signal), 'keys');
    };
    return keysOf(ask, given, options[withRoomKeys], this.#parts.names);
  }

  async getCopy(key: string, options: CopyOptions & { r?: number } = {}): Promise<Versions<Uint8Array>> {
    const { r, signal } = this.#checkOptions('getCopy', options);
    const { requests, edge } = this.#parts;
    const copy = await requests.get(key, { r, signal, writers: options[ofWriters], isCopy: true, ...ofBatchJob }, raw);
    if (edge.hasUnreadable(key)) options[onUnreadable]?.();
    return copy;
  }

  async putCopy(key: string, copy: KeyCopy, options: CopyOptions & { w?: number } = {}): Promise<Receipt> {
    checkKey(key);
    const given = { ...this.#checkOptions('putCopy', options), ...ofBatchJob, isRestore: options[asRestore] };
    return putWrites(key, copy, (write, after) => this.#parts.requests.writeCopy(key, write, { ...given, after }));
  }

  async update(
    key: string,
    change: (siblings: T[]) => T,
    options: RequestOptions & { r?: number; w?: number } = {},
    codec = this.#codec,
  ): Promise<Receipt> {
    checkKey(key);
    const given = this.#checkOptions('update', options);
    if (typeof change !== 'function')
      throw new TypeError(`update: change must be a function, not ${describeValue(change)}`);
    return this.#parts.requests.update(key, change, given, codec);
  }

  watch(key: string, options: RequestOptions = {}, codec = this.#codec): AsyncIterable<Versions<T>> {
    checkKey(key);
    const signals = [this.closed, this.#checkOptions('watch', options).signal];
    const read = (signal: AbortSignal) => this.#parts.requests.read(key, { signal });
    const versions = (outcome: GetOutcome) => {
      this.#parts.requests.session.saw(key, outcome.context);
      return this.#parts.requests.shown(key, outcome, codec);
    };
    const source = {
      driver: this.#parts.edge,
      read,
      versions,
      session: () => this.#parts.requests.session.seen(key),
      hasKeeper: () => keepersOf(this.#parts.node.env.ring).length > 0,
    };
    return { [Symbol.asyncIterator]: () => watchValues(source, key, signals) };
  }

  watchPrefix(prefix: string, options: WatchPrefixOptions = {}, codec = this.#codec): AsyncIterable<PrefixChanges<T>> {
    const parts = this.#partsAsTheyAre;
    const given = this.#checkOptions('watchPrefix', options);
    const watch = checkedWatch(prefix, given);
    const source: PrefixSource<T> = {
      driver: parts.edge,
      codec,
      cipher: cipherOfWatch(parts.cipher, options),
      session: parts.requests.session,
      repeats: parts.requests.repeats,
      unsynced: parts.attachments.unsynced(),
      isUnsyncedOnDisk: (entry) => parts.isUnsyncedOnDisk(entry),
    };
    return { [Symbol.asyncIterator]: () => watchPrefix(source, watch, [this.closed, given.signal]) };
  }

  // Monitoring

  view(): NodeView {
    return this.#parts.view();
  }

  readonly ask: Store<T>['ask'] = async (node) => {
    const { digests, nameOf } = this.#parts;
    const digest = structuredClone(await abortable(digests.ask(node), this.closed));
    for (const commit of digest.commits) commit.key &&= nameOf(commit.key);
    return digest;
  };

  explain(key: string): Placement {
    checkKey(key);
    const storedKey = this.#parts.names.stored(key);
    const placement = structuredClone<unknown>(this.#parts.node.explain(storedKey)) as Placement;
    return storedKey === key ? placement : { ...placement, storedKey };
  }

  async inspect(
    key: string,
    options: RequestOptions & { values?: boolean } = {},
    codec = this.#codec,
  ): Promise<ReplicaState<T>[]> {
    checkKey(key);
    const { values = false, signal } = this.#checkOptions('inspect', options);
    const { replicas } = expectReply(
      await this.#parts.edge.request({ kind: 'inspect', key, values }, signal),
      'inspect',
    );
    return replicas.map((replica) => replicaStateOf(key, replica, codec, this.#parts.cipher));
  }

  async *held(): AsyncIterable<{ key: string; role: HeldRole }> {
    this.closed.throwIfAborted();
    const { node } = this.#parts;
    // A store opens before its node has read all its keys ([STO-7]).
    if (node.isReading) await this.#parts.driver.until(() => !node.isReading, node.env.times.requestTimeout);
    for (const { key: stored, role } of node.held()) {
      const key = this.#parts.names.plain(stored);
      if (key !== undefined && !isHidden(key)) yield { key, role };
      this.closed.throwIfAborted();
    }
  }

  trace(options: RequestOptions = {}): AsyncIterable<TraceEvent> {
    const signals = [this.closed, this.#checkOptions('trace', options).signal];
    return { [Symbol.asyncIterator]: () => eventsOf(this.#parts.driver.traces, signals, this.#parts.nameOf) };
  }

  // The node and its room

  readonly persist: Store<T>['persist'] = () => this.#parts.driver.quota.persist();

  /** Changes run one at a time, so that each builds on the one before. */
  readonly configure: Store<T>['configure'] = async (change) => {
    this.#checkWritable('settings');
    const given = isObject(change) ? { ...change } : change;
    return this.#configurations.run('', async () => configureRing(this.#parts.driver, this.view(), given));
  };

  readonly remove: Store<T>['remove'] = async (node) => {
    this.#checkWritable('members');
    return removeMember(this.#parts.driver, this.view(), node);
  };

  async rotate(): Promise<string> {
    this.#checkWritable('invitation');
    const { transport } = this.#parts.host.ports;
    if (this.#parts.introduction) await this.#parts.introduction;
    if (transport.rotate !== undefined) await meetKeeper(this.#keepHost);
    return rotateSecret(transport);
  }

  get #revokePort(): RevokePort {
    const { host, driver, setAside, keyRecords } = this.#parts;
    const { transport } = host.ports;
    return {
      revocation: () => transport.revocation?.(),
      revoke: async () => {
        this.#checkWritable('invitation');
        const hasKeeper = keepersIn(this.view()).length > 0;
        const secret = await revokeSecret(transport, hasKeeper, this.#parts.attachments.unsynced(), keyRecords);
        // In a browser, the room's record causes this, also after a reload. A store that has closed meanwhile still owes the secret.
        if (!setAside) await driver.request({ kind: 'witnesses-lost' }).catch(() => undefined);
        return secret;
      },
      decide: async (decision) => {
        this.#checkWritable('invitation');
        await setAside?.decide(decision);
      },
      joinBranches: async () => {
        this.#checkWritable('invitation');
        await setAside?.joinBranches();
      },
    };
  }

  #checkWritable(what: string): void {
    this.closed.throwIfAborted();
    if (this.#isReadOnly)
      throw new TypeError(
        `this store is readOnly, so it cannot change the room's ${what}: open the room without that option`,
      );
  }

  async keep(options: KeepOptions = {}): Promise<void> {
    this.#checkWritable('keeper');
    return keepRoom(this.#keepHost, options);
  }

  get #keepHost(): KeepHost {
    return {
      driver: this.#parts.driver,
      transport: this.#parts.host.ports.transport,
      view: () => this.view(),
      isCatchingUp: () => this.#parts.node.isCatchingUp,
      inheritAll: async () => this.#parts.orphanHandoff?.takeOverAll(),
    };
  }

  /** The nodes of this profile's closed tabs leave with this one, so that no database stays behind ([XFER-11]). */
  readonly leave: Store<T>['leave'] = async (options = {}) => {
    checkNames('leave: options', options, ['force']);
    const force = optionOf(options, 'force') ?? false;
    checkFlag('leave', 'force', force);
    return this.#partsAsTheyAre.attachments.flushThen(async () => {
      if (!force && this.#parts.host.ports.transport.revocation?.()?.isConfirmed === false) throw unconfirmed();
      if (this.#parts.introduction) await this.#parts.introduction;
      if (this.#parts.orphanHandoff !== undefined) await this.#parts.orphanHandoff.takeOverAll();
      return this.#parts.shutdown.leave(this.#parts.node, force);
    });
  };

  close(): Promise<void> {
    return this.#partsAsTheyAre.attachments.flushThen(() => {
      const { startedNode, driver, shutdown } = this.#partsAsTheyAre;
      if (startedNode?.needsLastStep) driver.lastStep();
      return shutdown.close();
    });
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  #bulk<E, R>(
    source: Source<E>,
    given: AbortSignal | undefined,
    answerBytes: number,
    take: BulkOperation<E, R>['take'],
  ) {
    const { requests } = this.#parts.driver;
    return outcomesOf(source, { signals: [this.closed, given], requests, answerBytes, take });
  }

  #checkOptions(method: Method, options: CallOptions): Given<CallOptions> {
    return givenOptions(method, options, () => this.#parts.node.env.ring.n);
  }
}

/** The requests of a batch job share rounds ([ROUND-1]), and prefer a right answer to a quick one ([REQ-6]). */
const ofBatchJob = { isBulk: true, isPatient: true } as const;

/** The store takes a codec with each call, so its own type of values does not matter. */
const bytesOf = (store: NodeStore<Uint8Array>): ByteStore => ({
  get: (key, options) => store.get(key, options, raw),
  put: (key, value, options) => store.put(key, value, options, raw),
  delete: (key, options) => store.delete(key, options),
  watchPrefix: (prefix, options) => store.watchPrefix(prefix, options, raw),
});
