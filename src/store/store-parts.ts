/** The parts of one store, made and wired together. store.ts calls them for the application, and the driver for the node. */

import type { NodeView } from '../api/api.ts';
import { ClosedError } from '../api/errors.ts';
import { reachesRoom, type TransportPort } from '../api/ports.ts';
import { isSlowDisk } from '../api/slow-disk.ts';
import type { NodeId } from '../core/ids.ts';
import { type HoldsNote, hasCopyIn } from '../core/lists/hold/lasting-prefixes.ts';
import type { RingNode } from '../core/node.ts';
import { isUnsynced, type SyncNote } from '../core/notes/sync-note.ts';
import type { Notice } from '../core/ready.ts';
import type { Entry, WriteBatch } from '../core/storage.ts';
import type { Names } from '../room/sealed/names.ts';
import type { Cipher, Sealing } from '../room/sealed/sealing.ts';
import { DigestExchange } from '../runtime/digest-exchange.ts';
import { Driver } from '../runtime/driver.ts';
import type { StoreHost } from '../runtime/host.ts';
import type { OrphanHandoff } from '../runtime/orphan-handoff.ts';
import { PresencePort } from '../runtime/presence-port.ts';
import { RecentCommits } from '../runtime/recent-commits.ts';
import type { OtherTabs } from './device/other-tabs.ts';
import type { SetAside } from './device/set-aside.ts';
import { Edge } from './edge/edge.ts';
import { type HoldPort, holdPortOf } from './edge/holds.ts';
import { KeyRecords } from './edge/key-records.ts';
import { Unreadable } from './edge/unreadable.ts';
import { type Attachments, createAttachments } from './extensions/attachments.ts';
import { createFilePort } from './extensions/file-port.ts';
import { PeerWaits } from './extensions/peer-waits.ts';
import { createSnapshotPort } from './extensions/snapshot-port.ts';
import { Flushes, flushMs } from './flushes.ts';
import type { KeeperCare } from './keeper/keeper-care.ts';
import { AlarmTimes } from './monitoring/alarm-times.ts';
import { ChangeEvents } from './monitoring/change-events.ts';
import { nodeView } from './monitoring/node-view.ts';
import { digestOf } from './monitoring/own-digest.ts';
import { expectReply, receiptOf } from './requests/answers.ts';
import { KeyRequests } from './requests/key-requests.ts';
import { Shutdown } from './shutdown.ts';
import { StoreSync } from './sync/store-sync.ts';

/** The receivers of a store's events. */
interface Events {
  change(key: string): void;
  membership(): void;
  alarm(alarm: NodeView['alarms'][number]): void;
}

export class StoreParts {
  readonly host: StoreHost;
  readonly cipher: Cipher;
  readonly names: Names;
  /** Knows keys only by their stored names. Requests with the application's names go to `edge`. */
  readonly driver: Driver;
  readonly edge: Edge;
  /** Both are undefined unless the store can decrypt a sealed room. */
  readonly keyRecords: KeyRecords | undefined;
  readonly #unreadable: Unreadable | undefined;
  readonly presence: PresencePort;
  readonly shutdown: Shutdown;
  readonly attachments: Attachments;
  readonly requests: KeyRequests;
  readonly sync: StoreSync;
  readonly digests: DigestExchange;
  readonly changeEvents: ChangeEvents;
  readonly hold: HoldPort;
  readonly #alarmTimes: AlarmTimes;
  readonly #events: Events;
  readonly #flushes: Flushes;
  readonly #peerWaits = new PeerWaits();
  #holdsEventsBack = false;

  // enter-room.ts sets these, in this order.
  opened: {
    readonly storeId: string;
    readonly self: NodeId;
    readonly synced?: SyncNote | undefined;
    readonly note?: HoldsNote | undefined;
  } = {
    storeId: '',
    self: '',
  };
  startedNode: RingNode | undefined;
  otherTabs: OtherTabs | undefined;
  /** Of a node that was alone, and has started late ([PUT-16]). */
  introduction: Promise<void> | undefined;
  keeperCare: KeeperCare | undefined;
  orphanHandoff: OrphanHandoff | undefined;
  setAside: SetAside | undefined;

  constructor(host: StoreHost, sealing: Sealing, room: Attachments['room'], isReadOnly: boolean, events: Events) {
    this.#events = events;
    this.cipher = sealing.values;
    this.names = sealing.names;
    this.host = host;
    const snapshots = createSnapshotPort(host.ports.transport, sealing, () => this.keyRecords?.loaded());
    this.driver = new Driver(host, {
      notice: (notice) => this.#notice(notice),
      linksChanged: () => {
        this.#followZone();
        this.changeEvents.membership();
      },
      alarm: () => this.changeEvents.alarms(),
      payload: (peer, bytes) => snapshots.hear(peer, bytes) || this.digests.hear(peer, bytes),
      committed: (batch) => this.#committed(batch),
      cleared: () => host.remember?.(),
      halted: (reason) => void this.shutdown.close(reason).catch(() => undefined),
    });
    if (sealing.keys) {
      this.keyRecords = new KeyRecords(this.driver, sealing.keys, host.ports.transport, isReadOnly);
      this.keyRecords.onLearned(() => this.presence.decryptAgain());
      this.#unreadable = new Unreadable(sealing.keys, this.keyRecords, () => this.driver.deadlines.now());
    }
    this.hold = holdPortOf(
      this.names,
      async (request) => void expectReply(await this.driver.request(request), 'done'),
      () => this.node.lastingHolds(),
    );
    this.edge = new Edge(this.driver, this.names, this.#unreadable, this.hold);
    this.presence = new PresencePort(sealing.presence, (own) =>
      this.driver.presence(own && isReadOnly ? { ...own, state: undefined } : own),
    );
    this.#flushes = new Flushes(this.driver);
    this.shutdown = new Shutdown(this.driver, host);
    const { deadlines, closed } = this.driver;
    this.attachments = createAttachments(
      () => this.opened,
      room,
      this.driver,
      this.#flushes,
      () =>
        createFilePort(
          this.driver,
          this.edge,
          this.requests,
          () => this.node,
          host.ports.transport,
          (node) => this.orphanHandoff?.inherited.has(node) === true,
        ),
      snapshots,
      () => ({ keys: this.node.keys, alarms: this.#alarms() }),
      (key) => {
        const isDiskRefusing = this.driver.alarms().some(({ code }) => diskRefusals.includes(code));
        return receiptOf(key, this.node.outcomeOfStored(this.names.stored(key), isDiskRefusing));
      },
      () => this.requests.writes,
      {
        entries: () => this.node.entries,
        isCopiedElsewhere: () => this.node.isCopiedElsewhere,
        isAllKept: () => this.node.isAllKept,
        stay: () => this.shutdown.stay(),
      },
      {
        hasCopyOf: (prefix) => this.#hasCopyOf(this.names.storedPrefix(prefix)),
        awaitPeers: (isDone, ms) => this.#peerWaits.until(this.driver, () => isDone() || !this.#expectsPeers(), ms),
      },
    );
    const keys = this.attachments.unsynced();
    this.requests = new KeyRequests({
      driver: this.driver,
      edge: this.edge,
      cipher: this.cipher,
      unsynced: keys,
      isReadOnly,
      times: () => this.node.env.times,
      expectsKeeper: () => this.#expectsKeeper(),
      advanced: () => this.#flushes.advanced(),
      holds: (key) => this.node.env.holds.covers(this.names.stored(key)),
      copying: (fetchesChunk) => {
        this.driver.startNow();
        return fetchesChunk ? this.otherTabs?.borrowing : this.otherTabs?.copying;
      },
    });
    this.sync = new StoreSync({
      keys,
      closed,
      transport: host.ports.transport,
      view: () => this.node.syncView(),
      noted: () => this.driver.until(() => this.node.hasNotedSynced, this.node.env.times.requestTimeout),
      setAside: () => this.setAside,
      isBlocked: () => this.otherTabs?.isBlocked ?? false,
      isDiskSlow: () => !closed.aborted && this.driver.alarms().some(isSlowDisk),
      isDiskRefusing: () => this.driver.alarms().some(({ code }) => diskRefusals.includes(code)),
      hasLostData: () => this.driver.alarms().some(({ code }) => diskLosses.includes(code)),
      hasLostUnsynced: () => host.damage?.hasCostUnsynced ?? false,
      dismissLoss: () => this.driver.dismissLoss(),
      keeperTrouble: () => this.keeperCare?.trouble,
      now: () => deadlines.now(),
    });
    const stopAsking = keys.listen(() => {
      stopAsking();
      void host.persistsWithoutPrompt?.().then((isQuiet) => (isQuiet ? this.driver.quota.persistUnasked() : undefined));
    });
    const commits = new RecentCommits(this.driver.traces, deadlines);
    this.digests = new DigestExchange(deadlines, host.ports.transport, () => {
      const now = () => ({ at: deadlines.now(), commits: commits.list() });
      return this.startedNode && digestOf(this.view(), host.ports.transport, this.startedNode, now());
    });
    this.#alarmTimes = new AlarmTimes(() => Date.now() - deadlines.now());
    this.changeEvents = new ChangeEvents(deadlines, {
      membership: () => {
        this.#emit(() => closed.aborted || events.membership());
        this.lookAround();
      },
      alarm: (alarm) => this.#emit(() => events.alarm(alarm)),
      alarms: () => {
        this.lookAround();
        return this.#alarms();
      },
    });
    closed.addEventListener('abort', () => this.sync.changed());
    const guardEdits = (): void => host.guardEdits?.(keys.saving.hasWritesOfApplication && !closed.aborted);
    keys.saving.listen(guardEdits);
    this.#flushes.add(() => keys.saving.whenEnded());
    closed.addEventListener('abort', guardEdits);
    host.copied?.addEventListener('abort', () => this.#followZone());
    // The tab that evicts this one waits only for a few seconds.
    void host.evicted?.then(({ code, message }) =>
      this.#flushes.run(
        async () => this.driver.halt(code, message, new ClosedError(message)),
        AbortSignal.timeout(flushMs),
      ),
    );
  }

  /** The application's name of a stored key, or the stored name if it has none. */
  readonly nameOf = (stored: string): string => this.names.plain(stored) ?? stored;

  /** The writes of other devices, and the node's notes, must not keep a store from closing. */
  #committed({ writes }: WriteBatch): void {
    if (!this.#flushes.isWaiting) return;
    const unsynced = this.attachments.unsynced();
    if (writes.some((write) => write.kind === 'key' && unsynced.has(this.nameOf(write.key)))) this.#flushes.advanced();
  }

  /** A late start may run within any call of the application, such as a render. So listeners hear of it after that call. */
  withLateEvents(start: () => void): void {
    this.#holdsEventsBack = true;
    start();
    this.#holdsEventsBack = false;
  }

  #emit(emit: () => unknown): void {
    if (this.#holdsEventsBack) queueMicrotask(emit);
    else emit();
  }

  /** A postponed node is not started for this: its note has the answer ([STO-40]). */
  #hasCopyOf(prefix: string): boolean {
    const node = this.driver.starting ? undefined : this.startedNode;
    return node ? node.hasCopyOf(prefix) : hasCopyIn(this.opened.note, prefix);
  }

  #expectsKeeper(): boolean {
    return this.node.expectsKeeper(this.host.ports.transport.server?.().isConnecting === true) && hasNetwork();
  }

  /** Whether another node is linked, or its link may be on its way. */
  #expectsPeers(): boolean {
    const { transport } = this.host.ports;
    if (transport.links().some(({ state }) => state === 'open')) return true;
    if (!hasNetwork() || this.sync.api.snapshot().reach === 'offline') return false;
    if (!reachesRoom(transport)) return !transport.troubles?.().signaling && this.node.env.ring.members.size > 1;
    return Boolean(transport.unlinked?.().length) || this.#expectsKeeper();
  }

  isUnsyncedOnDisk(entry: Pick<Entry, 'serial'>): boolean {
    return this.startedNode?.isUnsyncedOnDisk(entry) ?? isUnsynced(entry, this.opened.synced);
  }

  /** Starts a postponed node. Throws a ClosedError while the storage opens. */
  get node(): RingNode {
    this.driver.startNow();
    if (this.startedNode === undefined) throw new ClosedError('the store is not open');
    return this.startedNode;
  }

  view(): NodeView {
    const core = this.node.view();
    const heirOf = this.orphanHandoff?.list(core.ring.times.heirAfter) ?? [];
    return nodeView(
      core,
      this.driver,
      this.host.ports.transport,
      this.#alarms(),
      this.requests.readingFirst.calls,
      heirOf,
    );
  }

  /** Runs when links change, and once a second. */
  lookAround(): void {
    if (!this.driver.closed.aborted) {
      this.#followZone();
      this.keeperCare?.look();
      if (this.keeperCare) this.keyRecords?.look();
      this.setAside?.look();
    }
    this.sync.changed();
  }

  /** A copied node names its profile's new zone. Otherwise it and the later tabs would take each other for other devices ([ID-21]). */
  #followZone(): void {
    const env = this.startedNode?.env;
    // A zone from the options stays.
    const zone = env && env.zone === this.host.zone ? this.host.newZone?.() : undefined;
    if (zone !== undefined && zone !== env?.zone) this.driver.request({ kind: 'copied', zone }).catch(() => undefined);
  }

  #alarms(): NodeView['alarms'] {
    if (this.startedNode === undefined && !this.driver.starting) return [];
    const ofNode = (this.startedNode?.alarms ?? []).filter(
      ({ code }) => code !== 'isolated' || !isAloneOnline(this.host.ports.transport),
    );
    const ofKeeper = this.keeperCare?.trouble?.alarm ?? [];
    return this.#alarmTimes.onWall(
      this.driver.alarms().concat(
        ofNode.map((alarm) => this.edge.plainAlarm(alarm)),
        ofKeeper,
        this.#unreadable?.alarms ?? [],
      ),
    );
  }

  #changed(stored: string): void {
    const key = this.names.plain(stored);
    if (key !== undefined) this.#events.change(key);
  }

  #notice(notice: Notice): void {
    if (notice.kind === 'changed') this.#changed(notice.key);
    else if (notice.kind === 'presence') this.presence.receive(notice.states);
    else if (notice.kind === 'unsynced')
      this.attachments.unsynced().count(this.nameOf(notice.key), notice.isUnsynced ? 1 : -1);
    else if (notice.kind === 'freshness') this.sync.changed();
    else if (notice.kind === 'membership') this.changeEvents.membership();
  }
}

const hasNetwork = (): boolean => globalThis.navigator?.onLine !== false;

const diskRefusals: readonly string[] = ['storage-full', 'storage-failed', 'storage-lost'];
const diskLosses: readonly string[] = ['records-lost', 'storage-cleared'];

/** The other devices are closed, as they mostly are. That is no error. */
function isAloneOnline(transport: TransportPort): boolean {
  const isLinked = transport.links().some(({ state }) => state === 'open' || state === 'cut');
  return reachesRoom(transport) && !isLinked && !transport.unlinked?.().length;
}
