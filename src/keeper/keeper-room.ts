/** One room of the keeper: its record, its files and its node ([KEEP-10]). room-life.ts decides when the node opens and closes. */

import type { Store } from '../api/api.ts';
import { onAbort } from '../async/on-abort.ts';
import { joinLineages, withReplaced } from '../room/revocation/lineage.ts';
import type { SqlStorage } from '../sqlite/storage.ts';
import type { Condition } from '../store/extensions/attachments.ts';
import { attachmentsOf } from '../store/internals.ts';
import type { KeepAnswer } from '../wire/signaling/protocol.ts';
import { DiskOutage } from './disk-outage.ts';
import { messageOf } from './message-of.ts';
import type { RoomRecord } from './record.ts';
import type { RoomDisk } from './room-disk.ts';
import { type Outcome, RoomLife } from './room-life.ts';
import type { RoomLinks } from './room-links.ts';
import { type NodeHost, RoomNode } from './room-node.ts';
import { RoomSnapshots, type SnapshotHost } from './room-snapshots.ts';
import { derivedOf, keyOf, lineageIn, nameAtServer, withSecret } from './same-room.ts';
import { storageProblem } from './storage-problem.ts';

/** In ms. The record of an open room is written at this interval, so that the room does not count as unused after a crash. */
const saveMs = 3_600_000;
/** The same while the room sleeps with tabs. */
const sleepingSaveMs = 86_400_000;

export interface RoomHost extends SnapshotHost, NodeHost {
  /** For a room whose owner has no quota for it. */
  readonly roomBytes: number;
  diskOf(id: string): RoomDisk;
  /** A tab of the sleeping room needs its node: the host calls `wake`. */
  needed(room: KeeperRoom): void;
  /** The host calls `sleep`. */
  quiet(room: KeeperRoom): void;
  /** The room has got a `problem`. */
  troubled?(room: KeeperRoom): void;
  /** The room has another secret or lineage. */
  renamed(room: KeeperRoom): void;
  /** Asked before the room follows a rotation. A host that refuses closes the node. */
  refusesRotation?(room: KeeperRoom, secret: string): boolean;
  twinsOf(room: KeeperRoom): readonly KeeperRoom[];
  forget(id: string): void;
  log(id: string, line: string): void;
}

/** One opening of the node. */
interface Run {
  readonly stop: AbortController;
  readonly storage: SqlStorage;
  /** Resolves when tabs need not wait for this node any longer; undefined from then on. */
  joining: Promise<void> | undefined;
  joined(): void;
  store: Store<Uint8Array> | undefined;
  isRevoked?: true;
  isDamaged?: true;
}

export class KeeperRoom {
  readonly id: string;
  readonly #host: RoomHost;
  readonly #disk: RoomDisk;
  readonly #snapshots: RoomSnapshots;
  record: RoomRecord;
  name: string;
  /** Wall time in ms at which a tab was last there. */
  usedAt: number;
  /** The size of the database when it was last looked at. */
  bytes: number;
  readonly #life = new RoomLife<Run>({
    newRun: () => this.#newRun(),
    live: (run) => this.#live(run),
    stop: (run) => {
      run.stop.abort();
      run.joined();
    },
    restore: () => this.#restore(),
  });
  /** Undefined until the room is first used. */
  #node: RoomNode | undefined;
  /** As the last node has left the storage. */
  #usedBytes: number | undefined;
  /** The same; 0 unless the room was at its limit. */
  #overflows = 0;
  /** False once the database was found to have data. */
  #mayBeBlank = true;
  /** Why the room has last failed; undefined once its file opens again. */
  #failure: string | undefined;
  /** Why the disk has refused the record; undefined if it has the record. */
  #unsaved: string | undefined;
  /** From a sleep on a failing disk until the disk takes a write, or the next node opens. */
  #outage: DiskOutage | undefined;

  constructor(id: string, record: RoomRecord, host: RoomHost) {
    this.id = id;
    this.#host = host;
    this.#disk = host.diskOf(id);
    this.#snapshots = new RoomSnapshots(
      this.#disk,
      host,
      () => this.#roomBytes,
      (line) => host.log(id, line),
    );
    this.record = record;
    this.name = (record.derived && derivedOf(record).name) ?? nameAtServer(record);
    this.usedAt = record.usedAt;
    this.bytes = this.#disk.bytes();
  }

  get #roomBytes(): number {
    return this.record.roomBytes ?? this.#host.roomBytes;
  }

  get #run(): Run | undefined {
    return this.#life.run;
  }

  get isAwake(): boolean {
    return this.#run !== undefined;
  }

  get isBackingOff(): boolean {
    return this.#life.isBackingOff;
  }

  get links(): RoomLinks {
    return this.#requireNode().links;
  }

  get hasSleepingTabs(): boolean {
    return this.#node?.links.hasParked === true;
  }

  /** As in RoomNode. On a busy thread, a room may have been silent only because its commit has waited. */
  get silentMs(): number | undefined {
    const silentMs = this.#node?.silentMs;
    return silentMs && this.#run?.storage.isWriting ? 0 : silentMs;
  }

  get offersDays(): boolean {
    return this.#snapshots.areAvailable;
  }

  /** Whether the node has refused a write because the room is at its limit. */
  get isFull(): boolean {
    return this.#run?.storage.isAtLimit ?? this.overflows > 0;
  }

  /** How often it has done so since it was opened. The count outlasts the node while its tabs stay. */
  get overflows(): number {
    return this.#run?.storage.overflows ?? (this.hasSleepingTabs ? this.#overflows : 0);
  }

  /** Undefined until a node has opened. */
  get space(): KeepAnswer['space'] {
    const usedBytes = this.#run?.storage.usedBytes ?? this.#usedBytes;
    return usedBytes === undefined ? undefined : { usedBytes, limitBytes: this.#roomBytes };
  }

  /** Undefined unless the node is open. */
  view(): Condition | undefined {
    const store = this.#run?.store;
    return store?.closed.aborted === false ? attachmentsOf(store).condition() : undefined;
  }

  /** The reason why the room cannot be stored, apart from its limit. */
  problem(view = this.view()): string | undefined {
    return this.#failure ?? this.#unsaved ?? this.#outage?.problem ?? this.#storageProblem(view);
  }

  #storageProblem(view: Condition | undefined): string | undefined {
    const alarms = view?.alarms.filter(({ code }) => !(this.isFull && code === 'storage-full'));
    return alarms?.map(storageProblem).find(Boolean);
  }

  /** For a host whose timers cost nothing. Wakes the room when its disk works again, so that its tabs retry ([RETRY-6]). */
  probeDisk(): void {
    if (!this.#life.isClosed || (this.hasSleepingTabs && !this.#outage?.probe())) return;
    this.#outage = undefined;
    if (this.hasSleepingTabs) this.#host.needed(this);
  }

  /** Opens the node. Returns what a tab must wait for, if anything. */
  wake(): Promise<void> | undefined {
    this.usedAt = Date.now();
    this.#life.wake();
    this.#requireNode().called();
    return this.#run?.joining;
  }

  /** Closes the node. The links that can outlast it stay ([SLEEP-1]). */
  sleep(): void {
    const problem = this.#storageProblem(this.view());
    if (problem !== undefined) {
      this.#outage = new DiskOutage(this.#disk, problem);
      this.#host.troubled?.(this);
    }
    this.#node?.links.suspend();
    this.#noteUse();
    void this.#life.stop();
  }

  /** Closes the node and all links. Resolves when the node's files are closed. */
  close(): Promise<void> {
    this.#node?.links.closeParked();
    this.#noteUse();
    return this.#life.stop();
  }

  /** Keeps the figures of a node that is about to close. */
  #noteUse(): void {
    const run = this.#run;
    if (run === undefined) return;
    this.#usedBytes = run.storage.usedBytes;
    this.#overflows = this.isFull ? this.overflows : 0;
    if ((this.view()?.keys ?? this.record.keys) !== this.record.keys) this.#save();
    else this.saveIfDue();
  }

  /** Closes the node, and merges the backups of "tabring restore". Tabs that arrive meanwhile wait. */
  restore(): void {
    this.#noteUse();
    if (this.#life.restore()) this.#node?.links.closeParked();
  }

  async #restore(): Promise<Outcome> {
    try {
      this.#install();
      await this.#disk.mergeBackups?.(this.record);
      this.#install();
      return 'done';
    } catch (error) {
      this.#failed(`cannot be restored: ${messageOf(error)}`);
      return 'failed';
    }
  }

  #install(): void {
    this.#disk.install?.(this.record, (record) => {
      const before = this.name;
      this.#snapshots.replaced();
      this.#failure = undefined;
      this.usedAt = record.usedAt;
      this.bytes = this.#disk.bytes();
      this.#rename(record);
      // Tabs join again, and their welcome tells them of the backup's snapshot ([DAY-5]). Before its first use, a room may have no server yet.
      if (this.name !== before || this.#node !== undefined) this.#host.server().disconnect(before);
      this.#host.log(this.id, 'is restored');
    });
  }

  /** Whether a tab is in the room, or waits for its node. A tab that has lost signaling may still be linked. */
  hasTabs(): boolean {
    const isLinked = this.hasSleepingTabs || Boolean(this.#node?.links.live.length);
    return isLinked || this.#run?.joining !== undefined || this.#host.server().hasClients(this.name);
  }

  /** Whether the node is closed, and nobody has ever written to the room, replaced its secret, or spent a token on it. */
  isBlank(): boolean {
    const { keys, former, token } = this.record;
    if (!this.#life.isClosed || keys > 0 || former !== undefined || token !== undefined) return false;
    // After a crash, the record's count is too low.
    this.#mayBeBlank &&= this.#disk.isBlank?.() ?? false;
    return this.#mayBeBlank;
  }

  /** Writes the record if it is old, if the disk has refused it, or if it would list a room with keys as empty after a crash. */
  saveIfDue(): void {
    if (this.isAwake || this.hasSleepingTabs) this.usedAt = Date.now();
    const dueMs = this.hasSleepingTabs && !this.isAwake ? sleepingSaveMs : saveMs;
    const hasFirstKeys = this.record.keys === 0 && (this.view()?.keys ?? 0) > 0;
    if (this.#unsaved !== undefined || hasFirstKeys || this.usedAt - this.record.usedAt >= dueMs) this.#save();
  }

  /** Returns whether it has looked at the file. It does not while the node opens or closes. */
  sweepSnapshots(): boolean {
    const isOpen = this.#life.state === 'open';
    if ((!this.#life.isClosed && !isOpen) || !this.#snapshots.isSweepDue) return false;
    this.#snapshots.sweep(isOpen);
    this.bytes = this.#disk.bytes();
    return true;
  }

  rewrite(): boolean {
    this.#save();
    return this.#unsaved === undefined;
  }

  #save(): void {
    this.record = { ...this.record, usedAt: this.usedAt, keys: this.view()?.keys ?? this.record.keys };
    try {
      this.#disk.save(this.record);
      this.#unsaved = undefined;
    } catch (error) {
      this.#unsaved = `the record of this room cannot be written: ${messageOf(error)}`;
      this.#host.troubled?.(this);
    }
  }

  #newRun(): Run {
    const damaged = (): void => {
      run.isDamaged = true;
      this.#failed('its file is damaged: the keeper repairs it when the room opens again');
      // The node is in the middle of a step.
      setTimeout(() => run.stop.abort());
    };
    const snapshotRules = () => this.#snapshots.rules();
    const storage = this.#disk.storage(this.#roomBytes, { damaged, snapshotRules });
    let resolveJoining = (): void => undefined;
    const joining = new Promise<void>((resolve) => {
      resolveJoining = resolve;
    });
    const joined = (): void => {
      run.joining = undefined;
      resolveJoining();
    };
    const run: Run = { stop: new AbortController(), storage, joining, joined, store: undefined };
    return run;
  }

  async #live(run: Run): Promise<Outcome> {
    const { signal } = run.stop;
    try {
      signal.throwIfAborted();
      await this.#prepareFiles();
      signal.throwIfAborted();
      await this.#merge();
      signal.throwIfAborted();
      this.#snapshots.beforeOpening();
      await using store = await this.#open(run);
      run.store = store;
      this.#life.opened();
      this.#snapshots.serve(store, run.storage, () => run.isRevoked === true);
      if (!store.closed.aborted) await new Promise((resolve) => onAbort([store.closed], resolve));
      throw store.closed.reason;
    } catch (error) {
      if (!signal.aborted) this.#failed(messageOf(error));
    }
    const outcome = signal.aborted && !run.isDamaged ? 'done' : 'failed';
    await run.storage.close();
    // A nearly full disk passes the probe and still refuses keys, so a wake would only repeat the refusal.
    if (!run.isDamaged && this.#outage?.probe()) this.#outage = undefined;
    this.#disk.closed?.(run.store !== undefined && !run.isDamaged);
    this.bytes = this.#disk.bytes();
    return outcome;
  }

  /** An installation that was cut short ends first: the check would take its missing file for damage. */
  async #prepareFiles(): Promise<void> {
    this.#install();
    await this.#disk.check?.(this.record);
    this.#install();
  }

  /** The twins go last, so the next opening repeats a merge that was cut short. */
  async #merge(): Promise<void> {
    const { twinsOf, forget, log } = this.#host;
    const twins = twinsOf(this);
    const { doubtedSince } = this.record;
    if (twins.length === 0 && doubtedSince === undefined) return;
    for (const twin of twins) await twin.close().then(() => twin.#prepareFiles());
    for (const room of [this, ...twins]) room.#snapshots.beforeMerge();
    const line = await this.#disk.merge(this, twins, this.#roomBytes);
    this.#install();
    if (line !== undefined) log(this.id, line);
    // The room has heard of an earlier revocation meanwhile, and opens again.
    if (this.record.doubtedSince !== doubtedSince) return;
    const { secret } = this.record;
    const lineage = joinLineages(...[this, ...twins].map(({ record }) => lineageIn(record)));
    const record = { ...(secret ? withSecret(this.record, secret, lineage) : this.record), doubtedSince: undefined };
    this.#disk.save(record);
    for (const twin of twins) {
      this.#disk.inherit?.(twin);
      forget(twin.id);
    }
    this.#rename(record);
  }

  async #open(run: Run): Promise<Store<Uint8Array>> {
    const { storage, stop, joined } = run;
    // The token is read first: a file that cannot be used fails here, before the server hears of the node.
    const { token } = storage;
    this.#failure = undefined;
    this.#outage = undefined;
    const onSecret = (successor: string): void => {
      // A node that closes after a revocation may still hear the peers of the old secret.
      if (run.isRevoked) return;
      if (this.#host.refusesRotation?.(this, successor)) run.isRevoked = true;
      else this.#follow(successor);
    };
    return this.#requireNode().open({ record: this.record, storage, token, signal: stop.signal, onSecret, joined });
  }

  #requireNode(): RoomNode {
    this.#node ??= new RoomNode(this.#host, {
      needed: () => this.#host.needed(this),
      quiet: () => {
        if (this.silentMs !== 0) this.#host.quiet(this);
      },
    });
    return this.#node;
  }

  /** The secret was replaced. From here on, the old one does not lead to this room ([KEEP-9]). */
  #follow(secret: string): void {
    this.#rename(withSecret(this.record, secret, withReplaced(lineageIn(this.record), keyOf(this.record) ?? '')));
    this.#save();
  }

  /** If the record has another secret, the caller must close the node. Returns false, with nothing changed, if the disk refuses. */
  succeed(record: RoomRecord): boolean {
    try {
      this.#disk.save(record);
    } catch (error) {
      this.#host.log(this.id, `cannot take a new secret: ${messageOf(error)}`);
      return false;
    }
    if (this.#run !== undefined && record.secret !== this.record.secret) this.#run.isRevoked = true;
    this.#rename(record);
    return true;
  }

  #rename(record: RoomRecord): void {
    this.record = record;
    this.name = nameAtServer(record);
    this.#host.renamed(this);
  }

  #failed(message: string): void {
    if (message !== this.#failure) this.#host.log(this.id, message);
    this.#node?.links.closeParked();
    this.#failure = message;
    this.#host.troubled?.(this);
  }
}
