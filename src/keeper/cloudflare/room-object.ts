/**
 * The object of one kept room: the host of its KeeperRoom, with the room's SQLite and the sockets of its links ([EDGE-7]).
 * The invariant: while the node sleeps, the object has no timer, and needs nothing that is only in memory ([EDGE-7]).
 */

import { labelOf } from '../../room/revocation/successor.ts';
import { createKeyPair } from '../../room/secret/key-pair.ts';
import { type Caller, callerOf } from '../../server/cloudflare/upgrade.ts';
import { moveInlineValues } from '../../sqlite/inline-values.ts';
import { fileVersion } from '../../sqlite/sqlite.ts';
import { linkRequestIn } from '../../wire/signaling/link-request.ts';
import type { PeerName } from '../../wire/signaling/protocol.ts';
import { KeeperRoom } from '../keeper-room.ts';
import type { ReadPage, RoomDescription, StagedBackup } from '../operator-calls.ts';
import type { RoomRecord } from '../record.ts';
import { RoomLinks } from '../room-links.ts';
import { nameAtServer } from '../same-room.ts';
import { echoFor, isTrialRoom, trialMs, trialsMax } from '../trial.ts';
import { alarmWithin, dayMs } from './alarm.ts';
import type { Listing, Report, RoomCalls } from './calls.ts';
import { mergeStaged } from './merging.ts';
import { NodeSignaling } from './node-signaling.ts';
import { ObjectDisk } from './object-disk.ts';
import { ObjectLinks, type RoomRequest } from './object-links.ts';
import { ObjectSqlite } from './object-sqlite.ts';
import { logFailure, type Objects } from './objects.ts';
import type { KeeperState } from './platform.ts';
import { Transfers } from './transfers.ts';

/** In ms. An alarm repeats the news of a rotation, in case the object is evicted first. */
const repeatMs = 10_000;

/** The statuses by which the object declines a link. */
export const declined = { outdated: 409, busy: 503 };

const needsNewNode = (a: RoomRecord, b: RoomRecord): boolean =>
  a.secret !== b.secret || a.doubtedSince !== b.doubtedSince || a.roomBytes !== b.roomBytes;

interface Kept {
  readonly disk: ObjectDisk;
  readonly room: KeeperRoom;
}

export class RoomObject implements RoomCalls {
  readonly links: ObjectLinks;
  readonly #state: KeeperState;
  readonly #objects: Objects;
  readonly #sqlite: ObjectSqlite;
  readonly #signaling: NodeSignaling;
  readonly #transfers: Transfers;
  /** Undefined before the first listing, and after `erase`. */
  #kept: Kept | undefined;
  /** The calls that need the node to stay closed. */
  #closings = 0;

  constructor(state: KeeperState, objects: Objects) {
    const { limits } = objects.settings;
    const signaling = new NodeSignaling(() => this.links.claims.length >= limits.crowdedAbove);
    this.#state = state;
    this.#objects = objects;
    this.#sqlite = new ObjectSqlite(state.storage);
    this.#signaling = signaling;
    this.#transfers = new Transfers(this.#sqlite, () => this.#close());
    this.links = new ObjectLinks(state, objects.settings, {
      parked: (link, session) => (this.#kept ? this.#kept.room.links.park(link, session) : link.close()),
      dismissed: () => this.#noteUse(),
      claimed: () => signaling.update(),
      ended: ({ attachment }) => {
        if (attachment.claim !== undefined) this.#noteUse();
        signaling.expected = signaling.expected.filter(({ id }) => id !== attachment.claim?.id);
        signaling.update();
      },
    });
    const disk = ObjectDisk.find(this.#sqlite);
    this.#kept = disk && this.#host(disk);
    for (const socket of state.getWebSockets()) this.links.linkOf(socket);
  }

  #host(disk: ObjectDisk): Kept {
    const { roomBytes, days, idleMs } = this.#objects.settings;
    const room: KeeperRoom = new KeeperRoom(disk.listing.id, disk.listing.record, {
      createKeyPair,
      roomBytes,
      days,
      idleMs,
      // Cloudflare sets the clock.
      clock: { jumpedAt: () => undefined },
      diskOf: () => disk,
      server: () => this.#signaling,
      needed: () => void this.#wake(room),
      quiet: () => {
        this.#signaling.expected = [];
        room.sleep();
      },
      renamed: () => {
        if (room.record.secret !== disk.listing.record.secret) this.#tellRotation(disk).catch(logFailure);
      },
      twinsOf: () => [],
      forget: () => undefined,
      log: (id, line) => console.log(`room ${id}: ${line}`),
    });
    return { disk, room };
  }

  async #wake(room: KeeperRoom): Promise<void> {
    if (this.#closings > 0 || this.#transfers.isRunning) return;
    const { days, unusedMs } = this.#objects.settings;
    if (!room.isAwake && (days || unusedMs)) this.#sweepLater().catch(logFailure);
    this.links.cutSilent();
    await room.wake();
  }

  /** The last tab of a sleeping room leaves without a wake, and the stored time may then be days old. */
  #noteUse(): void {
    const room = this.#kept?.room;
    if (room === undefined || this.#objects.settings.unusedMs === undefined) return;
    room.usedAt = Date.now();
    room.succeed({ ...room.record, usedAt: room.usedAt });
  }

  async #tellRotation({ listing: { id, name } }: ObjectDisk): Promise<void> {
    await this.#state.storage.setAlarm(Date.now() + repeatMs);
    await this.#objects.of('label', labelOf(name)).refresh(id);
  }

  #sweepLater(): Promise<void> {
    return alarmWithin(this.#state.storage, Math.min(dayMs, this.#objects.settings.unusedMs ?? dayMs));
  }

  get #needsSweep(): boolean {
    if (this.#kept === undefined) return false;
    const { disk, room } = this.#kept;
    return this.#objects.settings.unusedMs !== undefined || disk.hasSnapshots || room.isAwake;
  }

  /** Deletes old snapshots, and an unused room. The next alarm is set already. */
  async alarm(): Promise<void> {
    if (this.#transfers.isRunning) return this.#state.storage.setAlarm(Date.now() + repeatMs);
    if (this.#kept === undefined) return this.#state.storage.deleteAlarm();
    const [{ disk, room }, { unusedMs }] = [this.#kept, this.#objects.settings];
    const { id, name } = disk.listing;
    if (name !== room.name) await this.#objects.of('label', labelOf(name)).refresh(id);
    this.links.cutSilent();
    room.saveIfDue();
    room.sweepSnapshots();
    if (unusedMs !== undefined && Date.now() - room.usedAt >= unusedMs) await this.#objects.of('ledger').forget(id);
    else if (this.#needsSweep || this.#transfers.isRunning) await this.#sweepLater();
    else await this.#state.storage.deleteAlarm();
  }

  /** Takes an upgrade that asks for a link. */
  async upgrade(request: Request): Promise<Response> {
    const caller = callerOf(request);
    const { name } = caller;
    const sent = linkRequestIn(request.url, request.headers.get('Sec-WebSocket-Protocol'));
    if (sent === undefined || name === undefined) return new Response(null, { status: declined.busy });
    const asked = { ...sent, room: name };
    if (isTrialRoom(name)) return this.#trial(caller, asked) ?? new Response(null, { status: declined.busy });
    const room = this.#roomFor(caller, name);
    if (room === undefined) return new Response(null, { status: declined.outdated });
    if (asked.resumes) return this.links.resume(caller, asked) ?? new Response(null, { status: declined.busy });
    await this.#wake(room);
    const isOpen = this.#roomFor(caller, name) === room && room.isAwake && this.#signaling.hasNode(name);
    const [link, response] = (isOpen && this.links.accept(caller, asked)) || [];
    if (link !== undefined) this.#signaling.link(name, link);
    return response ?? new Response(null, { status: declined.busy });
  }

  #roomFor({ version }: Caller, name: string): KeeperRoom | undefined {
    const { disk, room } = this.#kept ?? {};
    return room?.name === name && disk?.listing.version === version && !disk?.listing.isTwin ? room : undefined;
  }

  /** All trials of `tabring check` share one object, which has no room. */
  #trial(caller: Caller, asked: RoomRequest): Response | undefined {
    const [link, response] = (this.links.all.length < trialsMax && this.links.accept(caller, asked)) || [];
    if (link === undefined) return undefined;
    const stop = new AbortController();
    const timer = setTimeout(() => stop.abort(), trialMs);
    stop.signal.addEventListener('abort', () => clearTimeout(timer));
    void new RoomLinks(createKeyPair).answer(link, asked.room, echoFor(asked.room, stop));
    return response;
  }

  async open({ listing, peers }: { listing: Listing; peers: readonly PeerName[] }): Promise<Report> {
    const stored = { ...listing, name: nameAtServer(listing.record) };
    this.#kept ??= this.#host(ObjectDisk.create(this.#sqlite, stored));
    const { disk, room } = this.#kept;
    if (listing.version > disk.listing.version) {
      const before = room.record;
      const record = { ...listing.record, usedAt: before.usedAt, keys: before.keys };
      disk.list({ ...stored, record });
      room.succeed(record);
      if (needsNewNode(before, record)) await this.#close();
    } else if (stored.name !== disk.listing.name && stored.name === room.name) {
      // The label's object has heard of the rotation.
      disk.list({ ...disk.listing, name: room.name });
    }
    if (!room.isAwake && !room.hasSleepingTabs) this.#signaling.expected = peers;
    await this.#wake(room);
    const { id, record, offersDays, overflows, space } = room;
    const answer = room.problem() === undefined ? { overflows, space } : { refusal: 'failed' };
    return { id, record, version: disk.listing.version, node: this.#signaling.node, offersDays, answer };
  }

  async describe(): Promise<RoomDescription | undefined> {
    if (this.#kept === undefined) return undefined;
    const { disk, room } = this.#kept;
    // The alarm is gone if it could not even be set. No tab comes to an unused room, so a listing has to set it again.
    if (!room.isAwake && this.#needsSweep) await this.#sweepLater().catch(logFailure);
    return {
      record: {
        ...room.record,
        usedAt: room.isAwake ? Date.now() : room.usedAt,
        keys: room.view()?.keys ?? room.record.keys,
      },
      bytes: disk.bytes(),
      isOpen: room.isAwake,
      isFull: room.isFull,
      isTwin: disk.listing.isTwin === true,
      problem: room.problem(),
    };
  }

  async read(asked: Parameters<RoomCalls['read']>[0]): Promise<ReadPage> {
    const { room } = this.#requireKept();
    return { ...(await this.#transfers.read(asked)), format: fileVersion, record: room.record };
  }

  async stage(asked: Parameters<RoomCalls['stage']>[0]): Promise<string> {
    // The alarm expires the snapshots that come, and deletes the pages of a transfer that an eviction has ended.
    await this.#sweepLater();
    return this.#transfers.stage(asked);
  }

  async restore(backup: StagedBackup): Promise<void> {
    this.#mergeStaged(backup.transfer, (disk) => {
      const line = disk.restore(backup, this.#objects.settings.roomBytes);
      if (line !== undefined) console.log(`room ${backup.id}: ${line}`);
      console.log(`room ${backup.id}: is restored`);
    });
  }

  async absorb(twin: string): Promise<void> {
    const source = this.#objects.of('room', twin);
    if (!(await source.retire())) return;
    let [reading, transfer]: (string | undefined)[] = [];
    for (let isLast = false; !isLast;) {
      const { format, page, transfer: next } = await source.read({ transfer: reading });
      if (page === undefined) throw new Error(`room ${twin} has sent no page`);
      transfer = await this.stage({ transfer, format, page });
      [reading, isLast] = [next, page.isLast];
    }
    this.#mergeStaged(transfer ?? '', () => mergeStaged(this.#sqlite, { until: Infinity }));
  }

  #mergeStaged(transfer: string, merge: (disk: ObjectDisk) => void): void {
    this.#transfers.resume(transfer);
    try {
      const { disk } = this.#requireKept();
      merge(disk);
      // The closed room remembers facts about its earlier database.
      this.#kept = this.#host(disk);
    } finally {
      this.#transfers.end();
    }
  }

  async retire(): Promise<boolean> {
    if (this.#kept === undefined) return false;
    const { disk } = this.#kept;
    disk.list({ ...disk.listing, isTwin: true });
    await this.#close();
    disk.change(true, moveInlineValues);
    return true;
  }

  async hasPast(): Promise<boolean> {
    return this.#kept?.disk.hasAside ?? false;
  }

  #requireKept(): Kept {
    if (this.#kept === undefined) throw new Error('the keeper no longer has this room');
    return this.#kept;
  }

  erase(): Promise<void> {
    return this.#close(async () => {
      this.#transfers.end();
      await this.#state.storage.deleteAll();
      this.#kept = undefined;
      await this.#state.storage.deleteAlarm();
    });
  }

  async disconnect(owner: string): Promise<void> {
    for (const link of this.links.all) if (link.attachment.owner === owner) link.close();
  }

  /** Closes the node and all links. No node opens until `work` has ended. */
  async #close(work?: () => Promise<void>): Promise<void> {
    this.#closings += 1;
    try {
      await this.#kept?.room.close();
      for (const link of this.links.all) link.close();
      await work?.();
    } finally {
      this.#closings -= 1;
    }
  }
}
