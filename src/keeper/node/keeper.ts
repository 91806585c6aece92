/**
 * The keeper of `tabring serve --keep`: the kept rooms of a folder, each with a node while it has tabs ([KEEP-4], [KEEP-7], [KEEP-10]).
 * The invariant: neither its log nor its metrics have a room's name or secret.
 */

import { fileError, messageOf, printable } from '../../node/commands/output.ts';
import { isProbeRoom } from '../../node/signaling/probe-server.ts';
import type { Account } from '../../server/admit.ts';
import type { KeeperPort, KeeperServer } from '../../server/keeper-port.ts';
import { keepError, refusalError } from '../../store/keeper/keeper-errors.ts';
import type { KeeperQuestion, KeepRequest } from '../../wire/signaling/client-messages.ts';
import type { KeepAnswer, KeeperWelcome } from '../../wire/signaling/protocol.ts';
import { Admission } from '../admission.ts';
import { Directory } from '../directory.ts';
import { KeeperRoom, type RoomHost } from '../keeper-room.ts';
import { OpenRooms } from '../open-rooms.ts';
import { afterVisit, ownedBy } from '../ownership.ts';
import { newRoomId, type RoomRecord } from '../record.ts';
import { RoomIndex } from '../room-index.ts';
import type { KeeperSettings } from '../settings.ts';
import { isTrialRoom } from '../trial.ts';
import { damagedRecord, KeeperFolder, type KeeperReport } from './folder.ts';
import { createKeyPair } from './key-pair.ts';
import { OwnLabels } from './labels/own-labels.ts';
import { damagedFiles, healRecord } from './repair/healing.ts';
import { adopt, asideBytes, replacementsIn } from './repair/replacements.ts';
import { RoomFiles } from './room-files.ts';
import { Trials } from './trials.ts';
import { ClockWatch } from './upkeep/clock-watch.ts';
import { atLimit, diskProblem, roomsProblem } from './upkeep/health.ts';
import { Patrol } from './upkeep/patrol.ts';

/** In ms. */
const tickMs = 1000;
/** How long a server that is being stopped gets to release the folder, in ms. */
const lockMs = 2000;
/** In ms. No room expires so soon after a start: its users may have been waiting for the server. */
const graceMs = 3_600_000;
/** In ms, between two lines of the log about refusals for one reason. */
const refusalLogMs = 60_000;

export class Keeper implements KeeperPort {
  readonly #folder: KeeperFolder;
  readonly #settings: KeeperSettings;
  readonly #admission: Admission;
  readonly #labels: OwnLabels;
  readonly #trials = new Trials();
  readonly #unlock: () => void;
  readonly #host: RoomHost;
  readonly #rooms = new Map<string, KeeperRoom>();
  readonly #index = new RoomIndex<KeeperRoom>();
  readonly #directory = new Directory(this.#index, {
    createKeyPair,
    isServed: (room) => room.isAwake || room.hasSleepingTabs || this.#open.isWaiting(room),
    keepsSnapshots: () => Boolean(this.days),
    isElsewhere: (name) => !this.#labels.has(name),
    close: (room) => void this.#open.close(room),
    rejoin: (name) => this.#rejoin(name),
  });
  readonly #open: OpenRooms<KeeperRoom>;
  readonly #patrol = new Patrol(this.#rooms);
  /** The rooms that may have a problem, open or not. The report looks only at these and at the open ones. */
  readonly #troubled = new Set<KeeperRoom>();
  /** The ids of the rooms whose files are being deleted, and of those whose records cannot be read. */
  readonly #deleting = new Map<string, Promise<void>>();
  readonly #damaged = new Set<string>();
  readonly #refused = new Map<string, number>();
  readonly #loggedAt = new Map<string, number>();
  readonly #startedAt = Date.now();
  readonly #timer: NodeJS.Timeout;
  #server: KeeperServer | undefined;
  #tickProblem: string | undefined;
  #diskProblem: string | undefined;
  /** As of the last report. */
  #failedRooms = 0;
  #healedRooms = 0;

  /** Throws an error that says what to do if this Node.js cannot run a keeper, or the folder cannot be used. */
  static open(path: string, settings: KeeperSettings): Keeper {
    const keeper = Keeper.tryOpen(path, settings, lockMs);
    if (keeper !== undefined) return keeper;
    throw new Error(`another server keeps its rooms in ${path}: stop it, or give this one another folder`);
  }

  /** As `open`, but returns undefined if another process still has the folder after `waitMs`. */
  static tryOpen(path: string, settings: KeeperSettings, waitMs: number): Keeper | undefined {
    const folder = new KeeperFolder(path);
    let unlock: (() => void) | undefined;
    try {
      unlock = folder.lock(waitMs);
      return unlock && new Keeper(folder, settings, unlock);
    } catch (error) {
      unlock?.();
      throw fileError(error, 'write', path);
    }
  }

  private constructor(folder: KeeperFolder, settings: KeeperSettings, unlock: () => void) {
    this.#unlock = unlock;
    this.#folder = folder;
    this.#settings = settings;
    this.#admission = new Admission(settings);
    this.#open = new OpenRooms(settings.openRooms, () => this.#countRefusal('open-rooms'));
    this.#labels = new OwnLabels(folder, this.#index.replacedElsewhere);
    this.#host = {
      diskOf: (id) => new RoomFiles(folder, id, log),
      createKeyPair,
      roomBytes: settings.roomBytes,
      days: settings.days,
      clock: new ClockWatch(folder.report),
      server: () => this.#requireServer(),
      idleMs: settings.idleMs,
      needed: (room) => void this.#open.wake(room),
      quiet: (room) => this.#open.sleep(room),
      troubled: (room) => void this.#troubled.add(room),
      renamed: (room) => this.#renamed(room),
      refusesRotation: (room, secret) => this.#refusesRotation(room, secret),
      twinsOf: (room) => this.#index.twinsOf(room),
      forget: (id) => this.#forget(id),
      log,
    };
    for (const id of folder.toForget()) folder.delete(id);
    this.#labels.follow(() => this.#load());
    this.#tryDisk(() => {
      this.#report(false);
      this.#restoreUnknown();
    });
    this.#timer = setInterval(() => this.#tick(), tickMs).unref();
  }

  /** At the start, and when the folder's labels have changed. */
  #load(): void {
    const folder = this.#folder;
    for (const room of this.#rooms.values()) if (!this.#labels.has(room.name)) this.#release(room);
    for (const id of folder.ids()) {
      if (this.#rooms.has(id) || this.#deleting.has(id)) continue;
      const record = folder.record(id) ?? healRecord(folder, id, log);
      if (record === undefined) this.#damaged.add(id);
      else if (this.#labels.takes(record)) this.#add(id, record);
    }
    for (const id of this.#damaged) log(id, damagedRecord(folder.recordPath(id)));
  }

  /** The room is another keeper's from now on. Its files stay for "tabring move". */
  #release(room: KeeperRoom): void {
    this.#rooms.delete(room.id);
    this.#index.remove(room);
    void this.#labels.whileClosing(this.#open.close(room));
    this.#rejoin(room.name);
  }

  get size(): number {
    return this.#rooms.size;
  }

  records(): [id: string, record: RoomRecord][] {
    return [...this.#rooms].map(([id, { record }]) => [id, record]);
  }

  get days(): number | undefined {
    return this.#settings.days;
  }

  attach(server: KeeperServer): void {
    this.#server = server;
  }

  has(name: string): boolean {
    return this.#index.named(name).length > 0;
  }

  nameWith(invitationId: string): string | undefined {
    return this.#index.nameWith(invitationId);
  }

  visit(name: string, account: Account | undefined): boolean {
    if (!(this.#labels.has(name) || isTrialRoom(name) || isProbeRoom(name))) {
      this.#logRefusal('label', this.#labels.refusalOf(name));
      return false;
    }
    for (const room of this.#index.named(name)) {
      const before = room.record;
      const record = account && afterVisit(before, account, this.#index);
      // A node takes its limit when it opens.
      if (record && room.succeed(record) && record.roomBytes !== before.roomBytes) void this.#open.close(room);
    }
    return true;
  }

  wake(name: string, address: string): Promise<boolean> | undefined {
    if (isTrialRoom(name)) return this.#trials.begin(name, this.#requireServer());
    const rooms = this.#index.named(name);
    const joining = rooms.flatMap((room) => this.#open.wake(room, address) ?? []);
    return joining.length === 0 ? undefined : Promise.all(joining).then(() => true);
  }

  welcome(name: string, handle?: string, account?: Account): KeeperWelcome {
    return this.#directory.welcome(name, handle, account);
  }

  isReplaced(name: string): boolean {
    return this.#index.isReplaced(name);
  }

  keep(name: string, request: KeepRequest, address: string, account?: Account): KeepAnswer {
    if (!this.#labels.has(name)) return this.#sendAway(name);
    const keep = (known?: KeeperRoom): KeepAnswer =>
      known === undefined ? this.#keepNew(request, address, account) : this.#stateOf(known, address);
    return this.#logged(this.#directory.keep(name, request, keep));
  }

  ask(name: string, question: KeeperQuestion, address: string, client: object, account?: Account): KeepAnswer {
    if (!this.#labels.has(name)) return this.#sendAway(name);
    return this.#directory.ask(name, question, client, (room) => this.#logged(this.#stateOf(room, address)), account);
  }

  /** The clients have joined before their label moved. */
  #sendAway(name: string): KeepAnswer {
    this.#rejoin(name);
    return { refusal: 'failed' };
  }

  #logged(answer: KeepAnswer): KeepAnswer {
    if (answer.overflows) this.#logRefusal('too-large', keepError('too-large'));
    if (answer.refusal === undefined) return answer;
    this.#countRefusal(answer.refusal);
    this.#logRefusal(answer.refusal, refusalError(answer.refusal));
    return answer;
  }

  /** Tabs ask again and again, so each reason gets a line only now and then. */
  #logRefusal(reason: string, { message }: Error): void {
    if (Date.now() - (this.#loggedAt.get(reason) ?? 0) < refusalLogMs) return;
    this.#loggedAt.set(reason, Date.now());
    const line = `the keeper has refused a room (${reason}): ${message}`;
    console.log(printable(`${new Date().toISOString()} ${line}`));
  }

  #countRefusal(reason: string): void {
    this.#refused.set(reason, (this.#refused.get(reason) ?? 0) + 1);
  }

  #stateOf(room: KeeperRoom, address: string): KeepAnswer {
    if (!room.hasSleepingTabs) void this.#open.wake(room, address);
    return room.problem() === undefined ? { overflows: room.overflows, space: room.space } : { refusal: 'failed' };
  }

  #keepNew(request: KeepRequest, address: string, account: Account | undefined): KeepAnswer {
    if (this.#folder.wasDeleted(request)) return { refusal: 'deleted' };
    const { size } = this.#rooms;
    // A tab may have asked for a room, and then only looked.
    const isSpare = (room: KeeperRoom): boolean =>
      room.record.keys === 0 && !this.#open.isInUse(room) && room.isBlank();
    const spare = size >= this.#settings.rooms ? [...this.#rooms.values()].find(isSpare) : undefined;
    const kept = {
      rooms: spare ? size - 1 : size,
      roomsOf: (owner: string) => this.#index.roomsOf(owner),
      hasToken: (token: string) => this.#index.hasToken(token),
    };
    const refusal = this.#admission.refusalOf(request, address, kept, account);
    if (refusal !== undefined) return { refusal };
    const { app, room, secret } = request;
    const token = this.#settings.secret === undefined ? undefined : request.token;
    const record = ownedBy({ app, room, secret, token, usedAt: Date.now(), keys: 0 }, account);
    const id = newRoomId();
    try {
      this.#folder.save(id, record);
    } catch (error) {
      log(id, `cannot be kept: ${messageOf(error)}`);
      return { refusal: 'failed' };
    }
    if (spare !== undefined) this.#forget(spare.id);
    void this.#open.wake(this.#add(id, record), address);
    return {};
  }

  #add(id: string, record: RoomRecord): KeeperRoom {
    const room = new KeeperRoom(id, record, this.#host);
    this.#rooms.set(id, room);
    this.#index.add(room);
    return room;
  }

  #refusesRotation(room: KeeperRoom, secret: string): boolean {
    if (!this.#index.intrudes({ ...room.record, secret })) return false;
    void this.#open.close(room);
    this.#rejoin(room.name);
    return true;
  }

  /** Twins close, and their tabs then open the one that merges them. */
  #renamed(room: KeeperRoom): void {
    if (!this.#rooms.has(room.id)) return;
    // The node may be in the middle of a step.
    if (!this.#labels.takes(room.record)) setImmediate(() => this.#release(room));
    this.#index.add(room);
    const twins = this.#index.twinsOf(room);
    if (twins.length === 0) return;
    for (const each of [room, ...twins]) void this.#open.close(each);
    this.#rejoin(room.name);
  }

  /** The answer to the present request leaves first. */
  #rejoin(name: string): void {
    setImmediate(() => this.#server?.disconnect(name));
  }

  #tick(): void {
    this.#tryDisk(() => {
      this.#open.tick();
      for (const room of this.#watched()) {
        room.saveIfDue();
        room.probeDisk();
      }
      this.#patrol.step((room) => this.#lookAfter(room));
      for (const id of this.#folder.toForget()) this.#forget(id);
      for (const { id } of replacementsIn(this.#folder, 'incoming')) this.#rooms.get(id)?.restore();
      this.#admission.sweep();
      this.#labels.follow(() => this.#load());
      this.#report(false);
      this.#restoreUnknown();
    });
  }

  /** Returns whether it has opened a file. */
  #lookAfter(room: KeeperRoom): boolean {
    room.saveIfDue();
    if (!this.#isExpired(room)) return room.sweepSnapshots();
    this.#folder.askToForget(room.id);
    return true;
  }

  /** Takes the rooms of "tabring restore" that the keeper does not have. */
  #restoreUnknown(): void {
    for (const { id } of replacementsIn(this.#folder, 'incoming')) {
      if (this.#rooms.has(id) || this.#deleting.has(id)) continue;
      const kept = this.#folder.record(id);
      if (kept && !this.#labels.takes(kept)) continue;
      const record = adopt(this.#folder, id);
      if (record === undefined || !this.#labels.takes(record)) continue;
      this.#damaged.delete(id);
      const room = this.#add(id, record);
      room.restore();
      // Its tabs join again, which opens the room.
      this.#server?.disconnect(room.name);
    }
  }

  /** A disk that fails does not end the server: signaling needs none, and rooms can still be read. */
  #tryDisk(use: () => void): void {
    try {
      use();
      this.#tickProblem = undefined;
      this.#diskProblem = diskProblem(this.#folder.path);
    } catch (error) {
      this.#diskProblem = diskProblem(this.#folder.path, error);
      const problem = `the keeper cannot use ${this.#folder.path}: ${messageOf(error)}`;
      if (problem !== this.#tickProblem) console.log(printable(problem));
      this.#tickProblem = problem;
    }
  }

  #isExpired(room: KeeperRoom): boolean {
    const { unusedMs } = this.#settings;
    if (unusedMs === undefined || this.#open.isInUse(room)) return false;
    const since = Math.max(room.usedAt, this.#host.clock.jumpedAt() ?? 0);
    return Date.now() - since >= unusedMs && Date.now() - this.#startedAt >= Math.min(unusedMs, graceMs);
  }

  #forget(id: string): void {
    if (this.#deleting.has(id)) return;
    const room = this.#rooms.get(id);
    this.#rooms.delete(id);
    this.#damaged.delete(id);
    if (room !== undefined) this.#index.remove(room);
    // Its tabs learn that their edits are no longer on the server.
    if (room !== undefined && !this.has(room.name)) this.#rejoin(room.name);
    const deleted = Promise.resolve(room && this.#open.close(room)).then(() => {
      this.#folder.delete(id);
      this.#deleting.delete(id);
      log(id, 'is forgotten');
    });
    // A room whose files cannot be deleted stays in the map, and the next start tries again.
    this.#deleting.set(
      id,
      deleted.catch((error: unknown) => log(id, `cannot be deleted: ${messageOf(error)}`)),
    );
  }

  #watched(): KeeperRoom[] {
    return [...new Set([...this.#open.all, ...this.#troubled])].filter((room) => this.#rooms.get(room.id) === room);
  }

  #report(hasEnded: boolean): void {
    const rooms: KeeperReport['rooms'] = {};
    this.#failedRooms = this.#damaged.size;
    const watched = this.#watched();
    this.#troubled.clear();
    for (const room of watched) {
      const view = room.view();
      if (room.problem(view) !== undefined) this.#failedRooms += 1;
      const problem = room.problem(view) ?? (room.isFull ? atLimit : undefined);
      if (problem !== undefined) this.#troubled.add(room);
      if (view !== undefined) rooms[room.id] = { keys: view.keys, problem };
      else if (problem !== undefined) rooms[room.id] = { lastKeys: room.record.keys, problem };
    }
    this.#healedRooms = damagedFiles(this.#folder).size;
    this.#folder.writeReport({
      pid: process.pid,
      at: Date.now(),
      hasEnded,
      labels: this.#labels.settled,
      jumpedAt: this.#host.clock.jumpedAt(),
      rooms,
    });
  }

  problems(): string[] {
    return [this.#diskProblem, roomsProblem(this.#failedRooms)].filter((problem) => problem !== undefined);
  }

  metrics(): string {
    const [all, rooms] = [[...this.#rooms.values()], this.#watched()];
    const bytesOf = (room: KeeperRoom): number => (room.isAwake ? this.#folder.bytesOf(room.id) : room.bytes);
    const gauges = {
      tabring_kept_rooms: all.length,
      tabring_kept_rooms_open: rooms.filter(({ isAwake }) => isAwake).length,
      tabring_kept_rooms_full: rooms.filter(({ isFull }) => isFull).length,
      tabring_kept_rooms_failed: rooms.filter((room) => room.problem() !== undefined).length + this.#damaged.size,
      tabring_kept_rooms_damaged: this.#healedRooms,
      tabring_keeper_disk_failed: Number(this.#diskProblem !== undefined),
      tabring_kept_bytes: all.reduce((sum, room) => sum + bytesOf(room), 0),
      tabring_kept_aside_bytes: asideBytes(this.#folder),
    };
    return [
      ...Object.entries(gauges).flatMap(([name, value]) => [`# TYPE ${name} gauge`, `${name} ${value}`]),
      '# TYPE tabring_keep_refused_total counter',
      ...[...this.#refused].map(([reason, count]) => `tabring_keep_refused_total{reason="${reason}"} ${count}`),
      '',
    ].join('\n');
  }

  /** Closes all nodes, and releases the folder. The server must admit no further tabs. */
  async close(): Promise<void> {
    clearInterval(this.#timer);
    this.#trials.close();
    const asleep = [...this.#rooms.values()].map((room) => this.#open.close(room));
    await Promise.all([...asleep, ...this.#deleting.values()]);
    this.#tryDisk(() => this.#report(true));
    this.#unlock();
  }

  #requireServer(): KeeperServer {
    if (this.#server === undefined) throw new Error('the keeper is attached to a server before a room is opened');
    return this.#server;
  }
}

function log(id: string, line: string): void {
  console.log(printable(`${new Date().toISOString()} room ${id}: ${line}`));
}
