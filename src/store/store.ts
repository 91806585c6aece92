/**
 * The public face of a node: promises, iterators and events around a driver. The invariant:
 * malformed input is refused here, before it reaches the driver; after `close` nothing is pending.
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
import { ClosedError } from '../api/errors.ts';
import type { FaultInjection } from '../api/faults.ts';
import { reachesRoom } from '../api/ports.ts';
import type { PrefixChanges, WatchPrefixOptions } from '../api/prefix-changes.ts';
import type { ReplicaState } from '../api/replica-state.ts';
import type {
  Context,
  KeyCopy,
  KeyListing,
  KeyOutcome,
  KeysOptions,
  PutEntry,
  RequestOptions,
} from '../api/request-options.ts';
import type { TraceEvent } from '../api/trace.ts';
import { abortable } from '../async/abortable.ts';
import type { GetOutcome } from '../core/client-requests.ts';
import { limits } from '../core/limits.ts';
import type { RingNode } from '../core/node.ts';
import type { Notice } from '../core/ready.ts';
import { keeperZone } from '../core/ring/kept.ts';
import type { HeldRole, SyncView } from '../core/view.ts';
import { DigestExchange } from '../runtime/digest-exchange.ts';
import { Driver } from '../runtime/driver.ts';
import type { StoreHost } from '../runtime/host.ts';
import { inherit } from '../runtime/inherit.ts';
import { OrphanHandoff } from '../runtime/orphan-handoff.ts';
import { sizeOfRequest, waitingBytesMax } from '../runtime/pending-requests.ts';
import { PresencePort, presencePort } from '../runtime/presence-port.ts';
import { RecentCommits } from '../runtime/recent-commits.ts';
import type { Cipher, Sealing } from '../sealed/sealing.ts';
import { syncPort } from '../sync/open-sync.ts';
import { StoreSync } from '../sync/store-sync.ts';
import { AlarmTimes } from './alarm-times.ts';
import { expectReply, replicaStateOf, versionsOf } from './answers.ts';
import { type Attachments, attachments, createAttachments } from './attachments.ts';
import { type BulkOperation, entryOf, outcomesOf, type Source } from './bulk-requests.ts';
import { ChangeEvents } from './change-events.ts';
import { leastOf, writesOf } from './copies.ts';
import { faultsOf } from './faults.ts';
import { createFilePort } from './file-port.ts';
import { type HoldPort, holdPort } from './hold-prefix.ts';
import { type KeepHost, keepRoom, meetKeeper } from './keep.ts';
import { KeeperCare, type KeepWish } from './keeper-care.ts';
import { KeyRequests } from './key-requests.ts';
import { KeyedQueue } from './keyed-queue.ts';
import { type KeysRequest, keysOf } from './keys.ts';
import { nodeView } from './node-view.ts';
import { OtherTabs } from './other-tabs.ts';
import { digestOf } from './own-digest.ts';
import { revokePort } from './revoke-invitation.ts';
import { configureRing, joinRing, removeMember, revokeSecret, rotateSecret } from './ring-changes.ts';
import { createNode, type StoreSettings } from './settings.ts';
import { Shutdown, storageErrorOf } from './shutdown.ts';
import { StoreEventTarget } from './store-events.ts';
import { eventsOf } from './trace-events.ts';
import {
  type CallOptions,
  checkKey,
  describeValue,
  encodedBy,
  type Given,
  givenOptions,
  isObject,
} from './validation.ts';
import { checkedWatch, type PrefixSource, watchPrefix } from './watch-prefix.ts';
import { watchValues } from './watch-values.ts';

type WriteOptions = RequestOptions & { context?: Context; w?: number };

/** How long an opening waits for the signaling server, in ms, if its node was the only member. */
const aloneWaitMs = 1000;

/**
 * Methods that encode or decode take the codec as a last parameter, which is not public. Components that share a store
 * pass their own ([BIND-2]).
 */
export class NodeStore<T> extends StoreEventTarget implements Store<T> {
  readonly #codec: Codec<T>;
  readonly #cipher: Cipher;
  readonly #host: StoreHost;
  readonly #driver: Driver;
  readonly #requests: KeyRequests;
  readonly #digests: DigestExchange;
  readonly #updates = new KeyedQueue(waitingBytesMax);
  readonly #alarmTimes: AlarmTimes;
  readonly #shutdown: Shutdown;
  readonly #changeEvents: ChangeEvents;
  readonly faults: FaultInjection;
  readonly closed: AbortSignal;
  readonly bytes: ByteStore = bytesOf(this as NodeStore<unknown> as NodeStore<Uint8Array>);
  readonly [attachments]: Attachments;
  readonly [holdPort]: HoldPort = async (request) => void expectReply(await this.#driver.request(request), 'done');
  readonly [presencePort]: PresencePort;
  readonly [revokePort] = () => revokeSecret(this.#host.ports.transport);
  readonly [syncPort] = () => this.#sync.api;
  readonly #sync: StoreSync;
  #keeperCare: KeeperCare | undefined;
  #orphanHandoff: OrphanHandoff | undefined;
  #otherTabs: OtherTabs | undefined;
  #node: RingNode | undefined;
  #storeId = '';

  constructor(codec: Codec<T>, host: StoreHost, sealing: Sealing, isReadOnly = false) {
    super();
    this.#codec = codec;
    this.#cipher = sealing.values;
    this.#host = host;
    this.#driver = new Driver(host, {
      notice: (notice) => this.#notice(notice),
      linksChanged: () => this.#changeEvents.membership(),
      alarm: () => this.#changeEvents.alarms(),
      payload: (peer, bytes) => this.#digests.hear(peer, bytes),
      cleared: () => host.remember?.(),
      halted: (reason) => void this.#shutdown.close(reason).catch(() => undefined),
    });
    this[presencePort] = new PresencePort(sealing.presence, (own) =>
      this.#driver.presence(own && isReadOnly ? { ...own, state: undefined } : own),
    );
    this.#shutdown = new Shutdown(this.#driver, host);
    this.faults = faultsOf(host.ports.transport, this.#driver, this.#shutdown);
    const { deadlines, closed } = this.#driver;
    this.closed = closed;
    this[attachments] = createAttachments(
      () => this.#storeId,
      this.#driver,
      () => createFilePort(this.#driver, this.#requests, () => this.#requireNode()),
    );
    const keys = this[attachments].unsynced();
    this.#requests = new KeyRequests({
      driver: this.#driver,
      cipher: this.#cipher,
      unsynced: keys,
      isReadOnly,
      times: () => this.#requireNode().env.times,
      copying: () => this.#otherTabs?.copying,
    });
    this.#sync = new StoreSync({
      keys,
      closed,
      transport: host.ports.transport,
      view: () => this.#requireNode().syncView(),
      noted: () =>
        this.#driver.until(() => this.#requireNode().hasNotedSynced, this.#requireNode().env.times.requestTimeout),
      keeperTrouble: () => this.#keeperCare?.trouble?.kind,
      now: () => deadlines.now(),
    });
    const commits = new RecentCommits(this.#driver.traces, deadlines);
    this.#digests = new DigestExchange(deadlines, host.ports.transport, () => {
      const now = () => ({ at: deadlines.now(), commits: commits.list() });
      return this.#node && digestOf(this.view(), host.ports.transport, this.#node, now());
    });
    this.#alarmTimes = new AlarmTimes(() => Date.now() - deadlines.now());
    this.#changeEvents = new ChangeEvents(deadlines, {
      membership: () => {
        if (!this.closed.aborted) this.emit('membership');
        this.#lookAround();
      },
      alarm: (alarm) => this.emit('alarm', alarm),
      alarms: () => {
        this.#lookAround();
        return this.#alarms();
      },
    });
    closed.addEventListener('abort', () => this.#sync.changed());
    void host.evicted?.then(({ code, message }) =>
      this[attachments].flushThen(async () => this.#driver.halt(code, message, new ClosedError(message))),
    );
    bindMethods(this);
  }

  /**
   * Joins the ring. Rejects with StorageError, SignalingError, or ClosedError if the store is closed meanwhile.
   * Returns false if this node has no
   * history and would found a ring alone, while a node with a history has become free: that one is to be opened instead ([ID-1]).
   */
  async enter(settings: StoreSettings, zone: string, waitsFor: (what: WaitsFor) => void): Promise<boolean> {
    const stored = await this.#start(settings, zone);
    if (stored !== 'history' && !(await this.#otherTabs?.beginWithFrozen())) {
      waitsFor('introducer');
      const others = await this.#driver.introduced();
      if (others.length === 0 && (await this.#host.isHistoryFree?.())) return false;
    }
    waitsFor('ring');
    this.closed.throwIfAborted();
    // From here on, other nodes may know this one as a member.
    this.#shutdown.leavesNothing = false;
    await joinRing(this.#driver);
    await this.#host.copies?.moveTo((prefix, states) =>
      this[holdPort]({ kind: 'hold', prefix, states, was: 'watched' }),
    );
    // A node that was alone needs no links, but its answers are `under` until the signaling server has confirmed that ([PUT-16]).
    if (stored === 'history' && this.#requireNode().env.ring.members.size === 1)
      await this.#driver.introducedWithin(aloneWaitMs);
    this.closed.throwIfAborted();
    this.#keeperCare = this.#careFor(settings.keep);
    this.#changeEvents.alarms();
    return true;
  }

  async #start(settings: StoreSettings, zone: string): Promise<'history' | 'data' | 'nothing'> {
    const create = (storeId: string) => {
      this.#storeId = storeId;
      return createNode(storeId, this.#host, { ...settings, zone });
    };
    const { node, stored } = await this.#driver.start(create).catch((error: unknown) => {
      throw storageErrorOf(error);
    });
    this.#shutdown.leavesNothing = stored === 'nothing';
    this.closed.throwIfAborted();
    this.#node = node;
    const { orphans } = this.#host;
    this.#otherTabs = orphans && new OtherTabs(this.#driver, orphans, node);
    this.#host.onHidden?.((hidden) => {
      this.#driver.hidden(hidden);
      if (!hidden) this.#otherTabs?.shown();
    }, this.closed);
    return stored;
  }

  #careFor(wish: KeepWish): KeeperCare {
    const isKeeper = ({ zone, isReached }: SyncView['others'][number]): boolean => isReached && zone === keeperZone;
    const host = {
      transport: this.#host.ports.transport,
      now: () => this.#driver.deadlines.now(),
      reachesKeeper: () => this.#requireNode().syncView().others.some(isKeeper),
      unsynced: () => this[attachments].unsynced().size,
      lost: (isWanted: boolean) => void this.#driver.request({ kind: 'keeper-lost', isWanted }).catch(() => undefined),
      changed: () => this.#sync.changed(),
    };
    const care = new KeeperCare(host, wish);
    this[attachments].unsynced().listen((_, isUnsynced) => {
      if (isUnsynced && host.unsynced() === 1 && host.transport.keeper?.()?.state === 'offered')
        queueMicrotask(() => this.#lookAround());
    });
    return care;
  }

  /** Runs when links change, and once a second. */
  #lookAround(): void {
    if (!this.closed.aborted) this.#keeperCare?.look();
    this.#sync.changed();
  }

  /** Makes this store the heir of closed tabs of its profile, if its host knows of any ([ID-2]). */
  becomeHeir(): void {
    const { orphans } = this.#host;
    this.#checkSync();
    this.#orphanHandoff =
      orphans &&
      new OrphanHandoff({
        orphans,
        deadlines: this.#driver.deadlines,
        closed: this.closed,
        after: () => this.#requireNode().env.times.heirAfter,
        inherit: (node, orphan) => inherit(node, orphan, (request) => this.#driver.request(request)),
        changed: () => this.#changeEvents.membership(),
        scanned: () => void this.#otherTabs?.look(),
      });
  }

  #checkSync(): void {
    const node = this.#requireNode();
    // The node answers this request when it has read all its entries.
    const read = node.isReading && this.#driver.request({ kind: 'unsynced', states: [] });
    const told = this.#otherTabs?.check();
    if (read || told) void Promise.allSettled([read, told]).then(() => this.#sync.checked());
    else this.#sync.checked();
  }

  async get(key: string, options: RequestOptions & { r?: number } = {}, codec = this.#codec): Promise<Versions<T>> {
    return this.#requests.get(key, this.#checkOptions(options), codec);
  }

  async put(key: string, value: T, options: WriteOptions = {}, codec = this.#codec): Promise<Receipt> {
    const given = this.#checkOptions(options);
    return this.#requests.write(key, encodedBy(codec, key, value), false, given);
  }

  async delete(key: string, options: WriteOptions = {}): Promise<Receipt> {
    const given = this.#checkOptions(options);
    checkKey(key);
    // A context that was lost on its way here, such as null, is refused: it must not delete versions that nobody has seen.
    return this[attachments].unsynced().during(key, async () => {
      const { context = await this.#requests.contextToDelete(key, given.signal) } = given;
      return this.#requests.write(key, new Uint8Array(), true, { ...given, context });
    });
  }

  putMany(
    entries: Source<PutEntry<T>>,
    options: RequestOptions & { w?: number } = {},
    codec = this.#codec,
  ): AsyncIterable<KeyOutcome<Receipt>> {
    const { signal, w } = this.#checkOptions(options);
    return this.#bulk(entries, signal, 0, (entry: PutEntry<T>) => {
      const [key, value, context] = entryOf(entry);
      let bytes: Uint8Array | undefined;
      // Encoded once, though the request may be repeated: by then the buffer may have another entry.
      const encoded = () => (bytes ??= encodedBy(codec, key, value));
      return {
        key,
        request: async (signal) => this.#requests.write(key, encoded(), false, { context, signal, w, isBulk: true }),
      };
    });
  }

  getMany(
    keys: Source<string>,
    options: RequestOptions & { r?: number } = {},
    codec = this.#codec,
  ): AsyncIterable<KeyOutcome<Versions<T>>> {
    const { signal, r } = this.#checkOptions(options);
    return this.#bulk(keys, signal, limits.valueBytes, (key: string) => ({
      key,
      request: (signal, came) => this.#requests.get(key, { r, signal, isBulk: true }, codec, came),
    }));
  }

  keys(options: KeysOptions = {}): KeyListing {
    const given = this.#checkOptions(options);
    const ask = async (page: KeysRequest) => {
      await this.#requests.waitForFirstLinks(given.signal);
      return expectReply(await this.#driver.request(page, given.signal), 'keys');
    };
    return keysOf(ask, given);
  }

  async getCopy(key: string, options: RequestOptions & { r?: number } = {}): Promise<Versions<Uint8Array>> {
    const { r, signal } = this.#checkOptions(options);
    return this.#requests.get(key, { r, signal, isBulk: true }, raw);
  }

  async putCopy(key: string, copy: KeyCopy, options: RequestOptions & { w?: number } = {}): Promise<Receipt> {
    checkKey(key);
    const given = { ...this.#checkOptions(options), isBulk: true };
    const writes = writesOf(key, copy).map(([value, write]) =>
      this.#requests.write(key, value, write.deleted, given, write),
    );
    return leastOf(await Promise.all(writes));
  }

  async update(
    key: string,
    change: (siblings: T[]) => T,
    options: RequestOptions & { w?: number } = {},
    codec = this.#codec,
  ): Promise<Receipt> {
    checkKey(key);
    const { signal, w } = this.#checkOptions(options);
    if (typeof change !== 'function')
      throw new TypeError(`update: change must be a function, not ${describeValue(change)}`);
    const task = () => this.#requests.update(key, change, { signal, w }, codec);
    return this[attachments]
      .unsynced()
      .during(key, () => this.#updates.run(key, task, { size: sizeOfRequest(key), signal }));
  }

  watch(key: string, options: RequestOptions = {}, codec = this.#codec): AsyncIterable<Versions<T>> {
    checkKey(key);
    const signals = [this.closed, this.#checkOptions(options).signal];
    const read = (signal: AbortSignal) => this.#requests.read(key, { signal });
    const versions = (outcome: GetOutcome) => {
      this.#requests.session.saw(key, outcome.context);
      return versionsOf(key, outcome, codec, this.#cipher);
    };
    const source = { driver: this.#driver, read, versions, session: () => this.#requests.session.seen(key) };
    return { [Symbol.asyncIterator]: () => watchValues(source, key, signals) };
  }

  watchPrefix(prefix: string, options: WatchPrefixOptions = {}, codec = this.#codec): AsyncIterable<PrefixChanges<T>> {
    const given = this.#checkOptions(options);
    const watch = checkedWatch(prefix, given);
    const source: PrefixSource<T> = {
      driver: this.#driver,
      codec,
      cipher: this.#cipher,
      saw: (key, context) => this.#requests.session.saw(key, context),
    };
    return { [Symbol.asyncIterator]: () => watchPrefix(source, watch, [this.closed, given.signal]) };
  }

  view(): NodeView {
    const core = this.#requireNode().view();
    const heirOf = this.#orphanHandoff?.list(core.ring.times.heirAfter) ?? [];
    return nodeView(core, this.#driver, this.#host.ports.transport, this.#alarms(), this.#updates.tasks, heirOf);
  }

  readonly ask: Store<T>['ask'] = async (node) =>
    structuredClone(await abortable(this.#digests.ask(node), this.closed));

  explain(key: string): Placement {
    checkKey(key);
    return structuredClone<unknown>(this.#requireNode().explain(key)) as Placement;
  }

  async inspect(
    key: string,
    options: RequestOptions & { values?: boolean } = {},
    codec = this.#codec,
  ): Promise<ReplicaState<T>[]> {
    checkKey(key);
    const { values = false, signal } = this.#checkOptions(options);
    const { replicas } = expectReply(await this.#driver.request({ kind: 'inspect', key, values }, signal), 'inspect');
    return replicas.map((replica) => replicaStateOf(key, replica, codec, this.#cipher));
  }

  async *held(): AsyncIterable<{ key: string; role: HeldRole }> {
    this.closed.throwIfAborted();
    const node = this.#requireNode();
    // A store opens before its node has read all its keys ([STO-7]).
    if (node.isReading) await this.#driver.until(() => !node.isReading, node.env.times.requestTimeout);
    for (const { key, role } of node.held()) {
      yield { key, role };
      this.closed.throwIfAborted();
    }
  }

  trace(options: RequestOptions = {}): AsyncIterable<TraceEvent> {
    const signals = [this.closed, this.#checkOptions(options).signal];
    return { [Symbol.asyncIterator]: () => eventsOf(this.#driver.traces, signals) };
  }

  readonly persist: Store<T>['persist'] = () => this.#driver.quota.persist();

  /** Changes run one at a time, so that each builds on the one before. They queue under the name '', which is no key. */
  readonly configure: Store<T>['configure'] = async (change) => {
    const given = isObject(change) ? { ...change } : change;
    return this.#updates.run('', async () => configureRing(this.#driver, this.view(), given));
  };

  readonly remove: Store<T>['remove'] = async (node) => removeMember(this.#driver, this.view(), node);

  async rotate(): Promise<string> {
    this.closed.throwIfAborted();
    const { transport } = this.#host.ports;
    if (transport.rotate !== undefined) await meetKeeper(this.#keepHost);
    return rotateSecret(transport);
  }

  keep(options: KeepOptions = {}): Promise<void> {
    return keepRoom(this.#keepHost, options);
  }

  get #keepHost(): KeepHost {
    return {
      driver: this.#driver,
      transport: this.#host.ports.transport,
      view: () => this.view(),
      isCatchingUp: () => this.#requireNode().isCatchingUp,
      inheritAll: async () => this.#orphanHandoff?.takeOverAll(),
    };
  }

  /** The nodes of this profile's closed tabs leave with this one, so that no database stays behind ([XFER-11]). */
  readonly leave: Store<T>['leave'] = () =>
    this[attachments].flushThen(async () => {
      if (this.#orphanHandoff !== undefined) await this.#orphanHandoff.takeOverAll();
      return this.#shutdown.leave();
    });

  close(): Promise<void> {
    return this[attachments].flushThen(() => {
      if (this.#node?.needsLastStep) this.#driver.lastStep();
      return this.#shutdown.close();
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
    const { requests } = this.#driver;
    return outcomesOf(source, { signals: [this.closed, given], requests, answerBytes, take });
  }

  #checkOptions(options: CallOptions): Given<CallOptions> {
    return givenOptions(options, this.#requireNode().env.ring.n);
  }

  #alarms(): NodeView['alarms'] {
    if (this.#node === undefined) return [];
    const ofNode = this.#node.alarms.filter(({ code }) => code !== 'isolated' || !this.#isAloneOnline());
    const ofKeeper = this.#keeperCare?.trouble?.alarm ?? [];
    return this.#alarmTimes.onWall(this.#driver.alarms().concat(ofNode, ofKeeper));
  }

  /** The other devices are closed, as they mostly are. That is no error ([SYNC-11]). */
  #isAloneOnline(): boolean {
    const { transport } = this.#host.ports;
    const isLinked = transport.links().some(({ state }) => state === 'open' || state === 'cut');
    return reachesRoom(transport) && !isLinked && !transport.unlinked?.().length;
  }

  #requireNode(): RingNode {
    if (this.#node === undefined) throw new ClosedError('the store is not open');
    return this.#node;
  }

  #notice(notice: Notice): void {
    if (notice.kind === 'changed') this.emit('change', { key: notice.key });
    else if (notice.kind === 'presence') this[presencePort].receive(notice.states);
    else if (notice.kind === 'unsynced') this[attachments].unsynced().count(notice.key, notice.isUnsynced ? 1 : -1);
    else if (notice.kind === 'freshness') this.#sync.changed();
    else if (notice.kind === 'membership') this.#changeEvents.membership();
  }
}

/** The store takes a codec with each call, so its own type of values does not matter. */
const bytesOf = (store: NodeStore<Uint8Array>): ByteStore => ({
  get: (key, options) => store.get(key, options, raw),
  put: (key, value, options) => store.put(key, value, options, raw),
  delete: (key, options) => store.delete(key, options),
  watchPrefix: (prefix, options) => store.watchPrefix(prefix, options, raw),
});
