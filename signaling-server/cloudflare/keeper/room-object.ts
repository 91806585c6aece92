/**
 * The object of one kept room: the host of its KeeperRoom, with the room's SQLite and the sockets of its links ([EDGE-7]).
 * The invariant: while the node sleeps, the object has no timer, and needs nothing that is only in memory ([EDGE-9]).
 */
import { KeeperRoom } from '../../../src/keeper/keeper-room.ts';
import type { HostNatives } from '../../../src/keeper/natives.ts';
import type { RoomRecord } from '../../../src/keeper/record.ts';
import { RoomLinks } from '../../../src/keeper/room-links.ts';
import { nameAtServer } from '../../../src/keeper/same-room.ts';
import { echoFor, isTrialRoom, trialMs, trialsMax } from '../../../src/keeper/trial.ts';
import { webRtcConnections } from '../../../src/network/webrtc/connection.ts';
import { labelOf } from '../../../src/secret/successor.ts';
import { linkRequestIn } from '../../../src/signaling/link-request.ts';
import type { PeerName } from '../../../src/signaling/protocol.ts';
import { type Caller, callerOf } from '../upgrade.ts';
import type { CopiedKey, Listing, Report, RoomCalls } from './calls.ts';
import { copyKeys, mergeKeys } from './merging.ts';
import { NodeSignaling } from './node-signaling.ts';
import { ObjectDisk } from './object-disk.ts';
import { ObjectLinks } from './object-links.ts';
import { ObjectSqlite } from './object-sqlite.ts';
import { logFailure, type Objects } from './objects.ts';
import type { KeeperState } from './platform.ts';

const dayMs = 86_400_000;
/** In ms. An alarm repeats the news of a rotation, in case the object is evicted first. */
const repeatMs = 10_000;

/** The statuses by which the object declines a link. */
export const declined = { outdated: 409, busy: 503 };

const natives: HostNatives = {
  WebSocket: globalThis.WebSocket,
  connections: (_, gate) => webRtcConnections(() => Promise.reject(new Error('Workers have no WebRTC')), gate),
};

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
    this.links = new ObjectLinks(state, limits, {
      parked: (link, session) => (this.#kept ? this.#kept.room.links.park(link, session) : link.close()),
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
      natives,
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
    if (this.#closings > 0) return;
    const { days, unusedMs } = this.#objects.settings;
    if (!room.isAwake && (days || unusedMs)) this.#sweepLater().catch(logFailure);
    this.links.cutSilent();
    await room.wake();
  }

  /** The last tab of a sleeping room leaves without a wake, and the stored time may then be days old ([KEEP-11]). */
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

  async #sweepLater(): Promise<void> {
    const { storage } = this.#state;
    const ms = Math.min(dayMs, this.#objects.settings.unusedMs ?? dayMs);
    if ((await storage.getAlarm()) === null) await storage.setAlarm(Date.now() + ms);
  }

  /** Deletes old days, and an unused room. The runtime repeats an alarm that fails. */
  async alarm(): Promise<void> {
    if (this.#kept === undefined) return;
    const [{ disk, room }, { unusedMs }] = [this.#kept, this.#objects.settings];
    const { id, name } = disk.listing;
    if (name !== room.name) await this.#objects.of('label', labelOf(name)).refresh(id);
    this.links.cutSilent();
    room.saveIfDue();
    room.sweepDays();
    if (unusedMs !== undefined && Date.now() - room.usedAt >= unusedMs) await this.#objects.of('ledger').forget(id);
    else if (unusedMs !== undefined || disk.hasDays || room.isAwake) await this.#sweepLater();
  }

  /** Takes an upgrade that asks for a link. */
  async upgrade(request: Request): Promise<Response> {
    const caller = callerOf(request);
    const { room: name = '', protocol = '' } = linkRequestIn(request.headers.get('Sec-WebSocket-Protocol') ?? '') ?? {};
    if (isTrialRoom(name)) return this.#trial(caller, name, protocol) ?? new Response(null, { status: declined.busy });
    const room = this.#roomFor(caller, name);
    if (room === undefined) return new Response(null, { status: declined.outdated });
    await this.#wake(room);
    const isOpen = this.#roomFor(caller, name) === room && room.isAwake && this.#signaling.hasNode(name);
    const [link, response] = (isOpen && this.links.accept(caller, protocol)) || [];
    if (link !== undefined) this.#signaling.link(name, link);
    return response ?? new Response(null, { status: declined.busy });
  }

  #roomFor({ version }: Caller, name: string): KeeperRoom | undefined {
    const { disk, room } = this.#kept ?? {};
    return room?.name === name && disk?.listing.version === version && !disk?.listing.isTwin ? room : undefined;
  }

  /** All trials of `tabring check` share one object, which has no room ([SIG-18]). */
  #trial(caller: Caller, name: string, protocol: string): Response | undefined {
    const [link, response] = (this.links.all.length < trialsMax && this.links.accept(caller, protocol)) || [];
    if (link === undefined) return undefined;
    const stop = new AbortController();
    const timer = setTimeout(() => stop.abort(), trialMs);
    stop.signal.addEventListener('abort', () => clearTimeout(timer));
    void new RoomLinks(natives).answer(link, name, echoFor(name, stop));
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

  absorb(twin: string): Promise<void> {
    return this.#close(async () => {
      for (let after: string | undefined = ''; after !== undefined; ) {
        const copies: CopiedKey[] = await this.#objects.of('room', twin).keysAfter(after);
        mergeKeys(this.#sqlite, copies);
        after = copies.at(-1)?.key;
      }
    });
  }

  async keysAfter(key: string): Promise<CopiedKey[]> {
    if (this.#kept === undefined) return [];
    const { disk } = this.#kept;
    disk.list({ ...disk.listing, isTwin: true });
    await this.#close();
    return copyKeys(this.#sqlite, key);
  }

  async hasPast(): Promise<boolean> {
    return this.#kept?.disk.hasPast ?? false;
  }

  erase(): Promise<void> {
    return this.#close(async () => {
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
