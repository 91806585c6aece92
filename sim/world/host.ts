/**
 * One simulated tab: a core, and the duties of a driver in src/core/ready.ts. Invariant: the core takes steps only
 * while the host is up. After a pause, the host handles all waiting inputs in order.
 */

import { ClientLoad, isBatchable } from '../../src/core/batching/client-load.ts';
import type { ClientReply, ClientRequest } from '../../src/core/client-requests.ts';
import type { NodeOptions } from '../../src/core/config.ts';
import type { NodeId } from '../../src/core/ids.ts';
import type { Message } from '../../src/core/message.ts';
import type { RingNode } from '../../src/core/node.ts';
import type { Input, Ready, Send } from '../../src/core/ready.ts';
import { WaitingSends } from '../../src/core/step/waiting-sends.ts';
import type { Found, Opened, Read, StoredEntries, WriteBatch } from '../../src/core/storage.ts';
import type { Lane } from '../../src/wire/lanes.ts';
import { soundEntry } from '../../src/wire/stored.ts';
import { soundHistory } from '../../src/wire/valid-history.ts';
import { isDeepEqual } from './deep-equal.ts';
import { Disk } from './disk.ts';
import { HostClock } from './host-clock.ts';
import type { Plan } from './plan.ts';
import type { SeededRandom } from './random.ts';

/** The part of a core that the simulator uses. */
export type Core = Pick<RingNode, 'step' | 'env' | 'view' | 'syncView' | 'explain' | 'held' | 'state' | 'root'> &
  Partial<Pick<RingNode, 'awaitsRound'>>;
export type CreateCore = (options: NodeOptions) => Core;

export interface HostEvents {
  now(): number;
  at(time: number, run: () => void): void;
  send(from: NodeId, to: NodeId, message: Message, lane: Lane): void;
  /** `hasJoined`: the node has just become a member. */
  dialled(host: Host, hangUp: readonly NodeId[], hasJoined: boolean): void;
  replied(host: Host, id: number, reply: ClientReply): void;
  stepped(host: Host, input: Input, ready: Ready): void;
  committed(host: Host, batch: WriteBatch): void;
}

type HostPlan = Pick<Plan, 'diskLatency' | 'keysAtOnce' | 'isBusy' | 'isBulk'>;

/** In a run in bulk, the requests of this many ms reach the core together, as those of one `putMany` do. */
const bulkMs = 50;

/** `gone`: the node has left or was removed, and never comes back. */
export type HostState = 'down' | 'up' | 'paused' | 'gone';

export class Host {
  readonly id: NodeId;
  readonly disk: Disk;
  state: HostState = 'down';
  /** Counts starts. Callbacks of an earlier process are void. */
  incarnation = 0;
  /** Whether the node has entered the ring since its start. */
  joined = false;
  leaving = false;
  /** Timers are late by up to this many ms, like those of a hidden page. */
  lateness = 0;
  /** Timers fire at whole multiples of this many ms, like throttled ones; 0: when they are due. */
  timerGrid = 0;
  readonly clock: HostClock;
  dial: ReadonlySet<NodeId> = new Set();
  /** As the core has told its transport. */
  isMember = false;
  /** Whether the node links with other devices only by `dial`. */
  isSparse = false;
  readonly #options: NodeOptions;
  readonly #create: CreateCore;
  readonly #random: SeededRandom;
  readonly #events: HostEvents;
  #core: Core | undefined;
  /** Inputs that wait for the end of a pause, or for the processor. */
  #backlog: (() => void)[] = [];
  #stepMs = 0;
  #draining = false;
  readonly #waitingSends = new WaitingSends();
  readonly #isAlwaysBusy: boolean;
  readonly #isBulk: boolean;
  /** The requests in bulk that have not reached the core yet. */
  #bulk: (Input & { type: 'request' })[] = [];
  #load = new ClientLoad();
  /** The gets and puts that have no reply yet. */
  readonly #underWay = new Set<number>();
  #reads = new Map<number, Read>();
  #wakeAt = Number.POSITIVE_INFINITY;
  readonly #keysAtOnce: number;
  /** Counts openings of the disk. Parts of an earlier opening are void. */
  #openings = 0;

  constructor(options: NodeOptions, plan: HostPlan, create: CreateCore, random: SeededRandom, events: HostEvents) {
    this.id = options.self;
    this.#keysAtOnce = plan.keysAtOnce;
    this.#isAlwaysBusy = plan.isBusy === true;
    this.#isBulk = plan.isBulk === true;
    this.#options = options;
    this.#create = create;
    this.#random = random;
    this.#events = events;
    this.clock = new HostClock(() => events.now());
    this.disk = new Disk(random, plan.diskLatency, {
      now: () => events.now(),
      after: (delay, run) => events.at(events.now() + delay, run),
      committed: (batch) => events.committed(this, batch),
    });
  }

  get zone(): string {
    return this.#options.zone;
  }

  /** Whether the node is a member only if the ring has no other ([MEM-26]). */
  get onlyVisits(): boolean {
    return this.#options.join === 'visit';
  }

  /** Whether the process exists. */
  get lives(): boolean {
    return this.state === 'up' || this.state === 'paused';
  }

  /** The running core; undefined if the host is down. */
  get core(): Core | undefined {
    return this.#core;
  }

  /** Milliseconds by this host's own clock. */
  get localNow(): number {
    return this.clock.now;
  }

  /** Messages and answers that wait for the end of a write, and inputs that wait for the host. */
  get waiting(): number {
    return this.#backlog.length + this.#reads.size + this.#waitingSends.size + Number(this.#core?.awaitsRound ?? 0);
  }

  /** Mean ms from an input to its step, for a slow processor. 0: at once. */
  set stepMs(ms: number) {
    this.#stepMs = ms;
    if (ms === 0 && this.state === 'up') this.#drain();
  }

  /** How fast the clock runs; 1 is true. Timers run by this clock. */
  set clockRate(rate: number) {
    this.clock.rate = rate;
    const wakeAt = this.#wakeAt;
    this.#wakeAt = Number.POSITIVE_INFINITY;
    this.#scheduleWake(wakeAt);
  }

  /** Opens the disk and starts a new process. Returns what the disk has. */
  start(): Opened {
    this.incarnation += 1;
    this.state = 'up';
    this.clock.start(this.#random.int(0, 100_000));
    this.#core = this.#create({ ...this.#options, seed: this.#random.int(0, 0x7fff_ffff) });
    const opened = this.#open();
    this.feed(this.#inParts(opened));
    return opened;
  }

  /** Ends the process. The caller decides what becomes of the disk. */
  stop(state: 'down' | 'gone'): void {
    this.incarnation += 1;
    this.state = state;
    this.joined = false;
    this.leaving = false;
    this.lateness = 0;
    this.timerGrid = 0;
    this.#stepMs = 0;
    this.clock.rate = 1;
    this.clock.stopped = false;
    this.dial = new Set();
    this.isSparse = false;
    this.isMember = false;
    this.#core = undefined;
    this.#backlog = [];
    this.#draining = false;
    this.#waitingSends.clear();
    this.#load = new ClientLoad();
    this.#underWay.clear();
    this.#bulk = [];
    this.#reads = new Map();
    this.#wakeAt = Number.POSITIVE_INFINITY;
  }

  pause(): void {
    if (this.state === 'up') this.state = 'paused';
  }

  resume(): void {
    if (this.state !== 'paused') return;
    this.state = 'up';
    this.clock.stopped = false;
    this.#drain();
  }

  sleep(): void {
    this.pause();
    this.clock.stopped = true;
  }

  /**
   * Ends the sleep after so many ms of wall time. The node's own clock ran on, or stood still. Timers that are due fire
   * at once.
   */
  wake(slept: number, ranOn = true): void {
    if (this.state !== 'paused') return;
    this.clock.wallOffset += slept;
    if (ranOn) this.clock.leap(slept);
    // The core sees the new time before it gets the messages that waited.
    this.#backlog.unshift(() => this.#step({ type: 'wake', wall: this.clock.wall }));
    this.resume();
  }

  /** Takes one step of the core, at once or after the pause. */
  feed(input: Input): void {
    if (input.type === 'message') this.#load.interrupted();
    this.#whenUp(() => this.#step(input));
  }

  request(id: number, request: ClientRequest): void {
    if (this.#isBulk && isBatchable(request)) return this.#requestInBulk(id, request);
    const mayWait =
      isBatchable(request) && (this.#isAlwaysBusy || this.#load.asked(this.localNow, this.#underWay.size));
    if (isBatchable(request)) this.#underWay.add(id);
    this.feed({ type: 'request', id, request, ...(mayWait && { mayWait }) });
  }

  #requestInBulk(id: number, request: ClientRequest): void {
    if (this.#bulk.push({ type: 'request', id, request, isBulk: true }) > 1) return;
    const turn = this.#later(() => {
      const inputs = this.#bulk.splice(0);
      for (const input of inputs) this.#step({ ...input, isFollowed: input !== inputs.at(-1) });
      this.#step({ type: 'wake' });
    });
    this.#events.at(this.#events.now() + bulkMs, turn);
  }

  /** Ends the wait for a round, as a page does before it closes its links ([ROUND-7]). */
  flush(): void {
    if (this.state === 'up' && this.#core?.awaitsRound) this.#step({ type: 'ending' });
  }

  /**
   * Takes the database from the running process, with some, all or none of its data lost. The database opens again at
   * once, or after `awayMs` in which every attempt fails.
   */
  loseDisk(loss: 'closed' | 'vanished' | 'wiped', awayMs = 0): void {
    // Parts of the lost database are void.
    this.#openings += 1;
    const writes = this.#waitingSends.writes();
    if (loss === 'wiped') this.disk.wipe();
    else this.disk.crash();
    if (loss === 'vanished') this.disk.vanish();
    for (const id of writes) this.#whenUp(() => this.#ended(id, false, true));
    const reopen = this.#later(() => {
      // All requests to the lost database end before the next one is open.
      for (const id of this.#waitingSends.writes()) this.#ended(id, false, true);
      this.#step(this.#inParts(this.#open()));
      for (const read of [...this.#reads.values()]) this.#read(read);
    });
    this.#events.at(this.#events.now() + awayMs + this.#random.int(0, 500), reopen);
  }

  #whenUp(run: () => void): void {
    if (!this.lives) return;
    if (this.state === 'up' && this.#stepMs === 0 && this.#backlog.length === 0) {
      run();
      return;
    }
    this.#backlog.push(run);
    if (this.state === 'up') this.#drain();
  }

  /** Handles the waiting inputs in order: all at once, or one at a time if the processor is slow. */
  #drain(): void {
    const { incarnation } = this;
    while (this.state === 'up' && this.#stepMs === 0 && this.incarnation === incarnation) {
      const run = this.#backlog.shift();
      if (run === undefined) return;
      run();
    }
    if (this.#draining || this.state !== 'up' || this.incarnation !== incarnation) return;
    this.#draining = true;
    this.#events.at(this.#events.now() + this.#random.around(this.#stepMs), () => {
      if (this.incarnation !== incarnation) return;
      this.#draining = false;
      if (this.state !== 'up') return;
      this.#backlog.shift()?.();
      if (this.#backlog.length > 0 && this.incarnation === incarnation) this.#drain();
    });
  }

  /** A driver leaves out unsound records ([STO-14]). A core must not write any. */
  #open(): Opened {
    const opened = this.disk.open();
    const isSound = soundHistory(opened.history).unsound === 0;
    const [lost] = opened.entries.find(([, entry]) => !isDeepEqual(soundEntry(entry), entry)) ?? [];
    if (!isSound || lost !== undefined) throw new Error(`${lost ?? 'the history'} would be left out at opening`);
    return opened;
  }

  /** Some stored entries come with the opening, the others in later inputs ([STO-7]). */
  #inParts(opened: Opened): Input {
    this.#openings += 1;
    const more = this.#keysAtOnce > 0 && opened.entries.length > this.#keysAtOnce;
    if (!more) return { type: 'opened', opened };
    const entries = this.disk.entriesAfter('', this.#keysAtOnce);
    this.#readOn(entries);
    return { type: 'opened', opened: { ...opened, entries }, more };
  }

  #readOn(before: StoredEntries): void {
    const openings = this.#openings;
    const read = this.#later(() => {
      if (openings !== this.#openings) return;
      const entries = this.disk.entriesAfter(before.at(-1)?.[0] ?? '', this.#keysAtOnce);
      const more = entries.length === this.#keysAtOnce;
      this.#step({ type: 'entries', entries, more });
      if (more) this.#readOn(entries);
    });
    this.#events.at(this.#events.now() + this.#random.around(this.disk.latency), read);
  }

  /** For callbacks of the disk and of timers, which may outlive the process. */
  #later(run: () => void): () => void {
    const incarnation = this.incarnation;
    return () => {
      if (incarnation === this.incarnation) this.#whenUp(run);
    };
  }

  #step(input: Input): void {
    if (this.#core === undefined) return;
    const ready = this.#core.step(this.localNow, input);
    // Observers see the step before any node gets an answer from it.
    this.#events.stepped(this, input, ready);
    this.#perform(ready);
    this.#scheduleWake(ready.wakeAt);
    this.#load.stepped(this.localNow);
  }

  #perform(ready: Ready): void {
    const sends = this.#waitingSends.take(ready);
    if (ready.writes) this.#write(ready.writes);
    for (const read of ready.reads) this.#read(read);
    for (const send of sends) this.#send(send);
    if (ready.dial !== undefined) {
      this.dial = new Set(ready.dial);
      const { isMember = false, hangUp = [] } = ready.links ?? {};
      const hasJoined = (isMember && !this.isMember) || (this.isSparse && !ready.links?.isSparse);
      this.isMember = isMember;
      this.isSparse = ready.links?.isSparse === true;
      this.#events.dialled(this, hangUp, hasJoined);
    }
    for (const { id, reply } of ready.replies) {
      if (this.#underWay.delete(id)) this.#load.replied();
      this.#events.replied(this, id, reply);
    }
  }

  #write(batch: WriteBatch): void {
    const incarnation = this.incarnation;
    this.disk.write(batch, (ok) => {
      if (incarnation !== this.incarnation) return;
      this.#load.interrupted();
      this.#whenUp(() => this.#ended(batch.id, ok));
    });
  }

  /** If a loss interrupts the read, it is repeated on the next database. */
  #read(read: Read): void {
    this.#reads.set(read.id, read);
    const incarnation = this.incarnation;
    this.disk.read(read, (found) => {
      if (incarnation === this.incarnation) this.#whenUp(() => this.#answer(read.id, found));
    });
  }

  #send(send: Send): void {
    if (send.to !== this.id) this.#events.send(this.id, send.to, send.message, send.isBulk ? 'bulk' : 'control');
    else {
      const deliver = this.#later(() => this.#step({ type: 'message', from: this.id, message: send.message }));
      this.#events.at(this.#events.now(), deliver);
    }
  }

  /** The core hears first that a write has ended. Then the messages that waited for it leave. */
  #ended(id: number, ok: boolean, isClosed = false): void {
    if (!this.#waitingSends.isUnderWay(id)) return;
    this.#step(ok ? { type: 'written', id } : { type: 'write-failed', id, isClosed });
    for (const ack of this.#waitingSends.release(id, ok)) this.#send(ack);
  }

  #answer(id: number, found: Found): void {
    if (this.#reads.delete(id)) this.#step({ type: 'read', id, found });
  }

  #scheduleWake(wakeAt: number): void {
    if (wakeAt === this.#wakeAt || wakeAt === Number.POSITIVE_INFINITY) return;
    this.#wakeAt = wakeAt;
    this.#setTimer(wakeAt, () => {
      if (this.#wakeAt !== wakeAt) return;
      this.#wakeAt = Number.POSITIVE_INFINITY;
      this.#step({ type: 'wake', wall: this.clock.wall });
    });
  }

  /** `at`: by this host's clock. */
  #setTimer(at: number, run: () => void): void {
    const late = this.lateness === 0 ? 0 : this.#random.int(0, this.lateness);
    // A deadline in the past is due one millisecond later, so that a core cannot stop the clock.
    const due = Math.max(this.clock.worldTimeOf(at), this.#events.now() + 1) + late;
    const time = this.timerGrid === 0 ? due : Math.ceil(due / this.timerGrid) * this.timerGrid;
    this.#events.at(time, this.#later(run));
  }
}
