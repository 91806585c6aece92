/**
 * Drives one node: gathers inputs, steps, and performs each Ready as `core/ready.ts` demands. The
 * invariant: a message with `after` leaves only once storage has completed that write. Nothing else waits.
 */

import { ClosedError } from '../api/errors.ts';
import { type Ports, reachesRoom, type Stored, type TransportHandlers, type TransportPort } from '../api/ports.ts';
import { abortable } from '../async/abortable.ts';
import { nextTask } from '../async/next-task.ts';
import { onAbort, throwIfAborted } from '../async/on-abort.ts';
import { ClientLoad, isBatchable, isLongPut } from '../core/batching/client-load.ts';
import { bytesOfRequest } from '../core/batching/request-bytes.ts';
import type { ClientReply, ClientRequest, WatchPrefixRequest } from '../core/client-requests.ts';
import { keeperZone } from '../core/dynamo/ring/kept.ts';
import type { Dot, NodeId } from '../core/ids.ts';
import type { Message } from '../core/message.ts';
import type { Alarm, AlarmCode } from '../core/monitoring/alarms.ts';
import type { RingNode } from '../core/node.ts';
import { validSummary } from '../core/notes/keeper-note.ts';
import type { Input, Notice, OwnPresence, Ready, Send } from '../core/ready.ts';
import { WaitingSends } from '../core/step/waiting-sends.ts';
import type { WriteBatch } from '../core/storage.ts';
import { decode, encode, isSendable } from '../wire/codec.ts';
import { laneOf } from '../wire/lanes.ts';
import { protocol } from '../wire/version.ts';
import { DriverAlarms } from './alarms.ts';
import { Cuts } from './cuts.ts';
import { Deadlines } from './deadlines.ts';
import { DriverDisk } from './disk.ts';
import { Greetings } from './greetings.ts';
import type { NodeClaim, StoreHost } from './host.ts';
import { InputQueue } from './input-queue.ts';
import type { LateStart } from './late-start.ts';
import { LatencyHistogram } from './latency.ts';
import { MessageFaults } from './message-faults.ts';
import { OverloadDetector } from './overload-detector.ts';
import { type Asked, PendingRequests } from './pending-requests.ts';
import type { PrefixReader } from './prefix-reading.ts';
import { Quota } from './quota.ts';
import { Traces } from './traces.ts';

export interface DriverEvents extends Pick<TransportHandlers, 'payload'> {
  notice(notice: Notice): void;
  /** A link, or signaling, has another state. */
  linksChanged(): void;
  alarm(alarm: Alarm): void;
  committed?(batch: WriteBatch): void;
  /** The database was deleted while it was open, and was made again ([STO-6]). */
  cleared(): void;
  /** The driver has closed itself: the node broke an invariant, or another tab has taken or evicted it. An alarm says which. */
  halted(reason: ClosedError): void;
}

type DriverHost = Pick<StoreHost, 'claim' | 'bucket' | 'node' | 'fresh' | 'damage' | 'cutNotices'> & {
  readonly ports: Omit<Ports, 'random'>;
};

/** In ms, between two looks of `until`. */
const lookMs = 20;

export class Driver {
  readonly #closer = new AbortController();
  /** Aborts when the driver begins to close. Its reason is the error of all requests from then on. */
  readonly closed: AbortSignal = this.#closer.signal;
  readonly deadlines: Deadlines;
  readonly quota: Quota;
  readonly cuts: Cuts;
  readonly traces = new Traces();
  readonly latencies = { get: new LatencyHistogram(), put: new LatencyHistogram() };
  readonly requests = new PendingRequests(() => this.deadlines.now(), this.closed);
  readonly #transport: TransportPort;
  readonly #disk: DriverDisk;
  readonly #greetings: Greetings;
  readonly #alarms: DriverAlarms;
  readonly #faults: MessageFaults;
  readonly #overload: OverloadDetector;
  readonly #events: DriverEvents;
  readonly #claim: NodeClaim | undefined;
  /** The id of a new node, if the host has named it. */
  readonly #newNode: NodeId | undefined;
  readonly #inputs: InputQueue;
  readonly #waitingSends = new WaitingSends();
  readonly #load = new ClientLoad();
  /** The last message: it is encoded once for all its receivers. */
  #encoded: { readonly message: Message; readonly bytes: Uint8Array } | undefined;
  #node: Pick<RingNode, 'step'> | undefined;
  #env: Pick<RingNode['env'], 'holds' | 'ring' | 'zone'> | undefined;
  #awaitsRound: () => boolean = () => false;
  #self: NodeId = '';
  #unlinked: readonly NodeId[] = [];
  /** Whether the core takes the signaling server to have answered since the start ([PUT-15]). */
  #isIntroduced = true;
  #isCrowd = false;
  /** The inputs `opened` that wait in the queue. Until the core has taken them, its writes are meant for a lost database. */
  #unseenOpenings = 0;
  #isBulkEnding = false;
  /** When the transport was started. */
  #startedAt = 0;
  /** Counts the calls of `introducedWithin` and `until`, each of which has its own deadline. */
  #waits = 0;
  #resolveReached: (peers: readonly NodeId[]) => void = () => undefined;
  /** Resolves with the peers that lack a direct link, when relays reach all members among them ([MEM-27]). */
  readonly #reached = new Promise<readonly NodeId[]>((resolve) => {
    this.#resolveReached = resolve;
  });
  #lateStart: LateStart | undefined;
  #closing: Promise<void> | undefined;

  constructor({ ports, claim, bucket, node, fresh, damage, cutNotices }: DriverHost, events: DriverEvents) {
    this.#newNode = fresh ? node : undefined;
    this.#claim = claim;
    this.#transport = ports.transport;
    this.#events = events;
    this.cuts = new Cuts(ports.transport, () => this.#env?.ring.members, cutNotices);
    this.deadlines = new Deadlines(ports.clock);
    this.#alarms = new DriverAlarms(this.deadlines, (alarm) => {
      if (alarm.code === 'storage-full') this.quota.refresh();
      events.alarm(alarm);
    });
    this.quota = new Quota(bucket, this.deadlines, this.#alarms, this.closed);
    this.#faults = new MessageFaults(this.#alarms);
    this.#overload = new OverloadDetector(this.deadlines, this.#alarms);
    this.#inputs = new InputQueue(this.deadlines, {
      step: (input) => this.#step(input),
      turnEnded: () => this.#load.stepped(this.deadlines.now()),
      failed: (error) => this.#crash(error),
    });
    this.#disk = new DriverDisk(ports.storage, this.deadlines, this.#alarms, {
      opened: (stored) => {
        this.startNow();
        this.#opened(stored);
      },
      entries: (entries, more, completes) =>
        this.#inputs.feed({ type: 'entries', entries, more, ...(completes !== undefined && { completes }) }),
      ended: (write, complete, isClosed) => {
        this.#load.interrupted();
        this.#inputs.completed(write, complete, isClosed);
      },
      read: (id, found) => this.#inputs.feed({ type: 'read', id, found }),
      committed: (batch) => events.committed?.(batch),
      cleared: () => events.cleared(),
      isKeeper: () => this.#env?.zone === keeperZone,
      damage,
    });
    this.#greetings = new Greetings(protocol, this.deadlines, this.#alarms, {
      send: (peer, greeting) => this.#transport.send(peer, greeting, 'control'),
      up: (peer) => this.#inputs.feed({ type: 'peer-up', peer }),
      down: (peer, saidGoodbye) => this.#inputs.feed({ type: 'peer-down', peer, saidGoodbye }),
    });
  }

  /** Opens storage, which names the node. Inputs wait until `start`. Rejects with StorageFailure. */
  async open(): Promise<Stored> {
    const opening = this.#disk.open();
    // A new node has no data that peers could ask for, so it makes its links while its storage opens.
    if (this.#newNode !== undefined) this.#startTransport(this.#newNode);
    const stored = await opening;
    this.closed.throwIfAborted();
    this.#opened(stored);
    this.#watchClaim();
    return stored;
  }

  /** Lets lists show before the node starts ([STO-40]). `lateStart` calls `start`. */
  postpone(lateStart: LateStart, stored: Stored): void {
    this.#lateStart = lateStart;
    this.#disk.showBefore(lateStart, stored);
    this.#expectIntroduction();
  }

  /** Resolves when a postponed node has started. Undefined if there is none. */
  get starting(): Promise<void> | undefined {
    return this.#lateStart?.isPending ? this.#lateStart.ended : undefined;
  }

  startNow(): void {
    this.#lateStart?.now();
  }

  /** Starts the transport and the node's turns. A postponed node takes its first turn within this call. */
  start(
    self: NodeId,
    node: Pick<RingNode, 'step'> & Partial<Pick<RingNode, 'env' | 'state' | 'window' | 'awaitsRound'>>,
  ): void {
    if (this.#inputs.isClosed || this.closed.aborted) {
      // A closed store still has a view. Another tab may have the node by now, so no effect of this step is carried out.
      const opened = this.#inputs.first;
      if (opened) node.step(this.deadlines.now(), opened);
      return;
    }
    this.#self = self;
    this.#env = node.env;
    this.#awaitsRound = () => node.awaitsRound === true;
    if (node.window) this.requests.window = node.window;
    this.#node = this.traces.around(self, node);
    this.quota.refresh();
    this.#inputs.begin();
    if (this.#newNode === undefined) this.#startTransport(self);
    this.#expectIntroduction();
    if (this.#lateStart) this.#inputs.run();
  }

  #expectIntroduction(): void {
    if (reachesRoom(this.#transport)) return;
    this.#isIntroduced = false;
    this.#inputs.feed({ type: 'unlinked', peers: this.#unlinked, isUnknown: true });
  }

  #startTransport(self: NodeId): void {
    this.#startedAt = this.deadlines.now();
    this.cuts.start(self);
    this.#transport.start(self, {
      up: (peer) => {
        this.cuts.update();
        this.#greetings.up(peer);
      },
      down: (peer, saidGoodbye) => {
        this.#faults.down(peer);
        this.#greetings.down(peer, saidGoodbye);
      },
      asleep: (peer, isAsleep) => this.#inputs.feed({ type: isAsleep ? 'peer-asleep' : 'peer-awake', peer }),
      message: (peer, bytes) => this.#receive(peer, bytes),
      payload: (peer, bytes) => this.#inputs.isPaused || this.#events.payload?.(peer, bytes) !== false,
      greeting: () => this.#greetings.first(),
      changed: () => this.#linksChanged(),
      ending: () => this.#flush(),
    });
  }

  #opened({ rest, ...opened }: Stored): void {
    this.#unseenOpenings += 1;
    this.#inputs.feed({ type: 'opened', opened, more: rest !== undefined });
    if (rest && validSummary(opened)) this.#disk.defer(rest);
    else if (rest) void this.#disk.readRest(rest, opened.alive?.holds !== undefined);
  }

  /**
   * Resolves with the peers in the room, once it is known which of them this node can talk with ([NET-5]).
   * Rejects with SignalingError ([SIG-3]), and with ClosedError at `close`, since no peer may be there to answer.
   */
  async introduced(): Promise<readonly NodeId[]> {
    const present = await abortable(Promise.race([this.#transport.introduced(), this.#reached]), this.closed);
    await abortable(this.#greetings.settled(), this.closed);
    return present;
  }

  /** Waits for `introduced`, but only until `ms` after the node's start. Rejects with ClosedError, or the signal's reason. */
  async introducedWithin(ms: number, signal?: AbortSignal): Promise<void> {
    const until = this.#startedAt + ms;
    if (this.deadlines.now() >= until) return;
    const name = `introduction ${this.#waits++}`;
    const over = new Promise<void>((resolve) => {
      this.deadlines.set(name, until, resolve);
      // If the signaling server refuses this tab, an alarm says so, and the node works with the links that it has.
      const end = (): void => resolve();
      this.introduced().then(end, end);
    });
    await abortable(over, signal, this.closed).finally(() => this.deadlines.clear(name));
  }

  /** Resolves when `isSo` holds, or after `ms`. Rejects with ClosedError. */
  async until(isSo: () => boolean, ms: number): Promise<void> {
    const name = `until ${this.#waits++}`;
    const end = this.deadlines.now() + ms;
    while (!isSo() && this.deadlines.now() < end) {
      const pause = new Promise<void>((resolve) => this.deadlines.set(name, this.deadlines.now() + lookMs, resolve));
      await abortable(pause, this.closed);
    }
  }

  /**
   * Passes a client's request to the core, and resolves with its reply.
   * Rejects with OverloadedError, StorageError, ClosedError, or the signal's reason.
   * `isBulk`: the request is one of many, as in an import. Single requests pass it ([OVR-1]), and it waits for no pause ([ROUND-4]).
   * `named` is called when the write of a put has its dot.
   */
  request(
    request: ClientRequest,
    signal?: AbortSignal,
    isBulk = false,
    named?: (dot: Dot) => void,
  ): Promise<ClientReply> {
    let unfollow: (() => void) | undefined;
    const reply = new Promise<ClientReply>((resolve, reject) => {
      throwIfAborted(signal);
      const [id = 0] = this.requestTogether([{ request, named, resolve, reject }], isBulk, signal !== undefined);
      if (signal === undefined) return;
      unfollow = onAbort([signal], (reason) => {
        // If the signal ends with the store, `close` has the right error for each request.
        if (this.closed.aborted) return;
        reject(reason);
        this.#inputs.abort(id);
      });
    });
    return unfollow ? reply.finally(unfollow) : reply;
  }

  /** As `request`, for requests whose puts of held keys share one commit. Returns their ids. Throws if they are refused, which they are as a whole. */
  requestTogether(all: readonly Asked[], isBulk: boolean, mayAbort = false): number[] {
    this.startNow();
    // A transport need not call `changed` when its signaling server answers for the first time.
    if (!this.#isIntroduced) this.#reportUnlinked();
    const { requests } = this;
    requests.check(all.reduce((sum, { request }) => sum + bytesOfRequest(request), 0));
    const isShort = !isBulk && all.every(({ request }) => isBatchable(request) && !isLongPut(request));
    const mayWait =
      isShort && this.#load.asked(this.deadlines.now(), requests.size, requests.size >= requests.window.limit);
    const ids = all.map((asked, at) => {
      const id = requests.add(asked, isBulk);
      this.#inputs.feed({
        type: 'request',
        id,
        request: asked.request,
        mayWait,
        mayAbort,
        isBulk,
        isFollowed: at < all.length - 1,
      });
      return id;
    });
    if (isBulk) this.#endBulkSoon(requests.size === all.length);
    return ids;
  }

  /** Until the promise has settled, no request asks other nodes. Puts still reach this node's disk at once ([PUT-18]). */
  pauseRequests(until: Promise<unknown>): void {
    const resume = (): void => this.#inputs.feed({ type: 'pause', isPaused: false });
    this.#inputs.feed({ type: 'pause', isPaused: true });
    until.then(resume, resume);
  }

  /**
   * The core gathers requests in bulk until another input comes. A store that is idle begins them at once. A busy one waits for the
   * end of the task, since a source that is asynchronous gives one entry in each microtask.
   */
  #endBulkSoon(isIdle: boolean): void {
    if (this.#isBulkEnding) return;
    this.#isBulkEnding = true;
    void (isIdle ? Promise.resolve() : nextTask()).then(() => {
      this.#isBulkEnding = false;
      this.#inputs.feed({ type: 'wake' });
    });
  }

  /** Calls `reply` with each state of the key, until the returned function is called or the driver closes. Throws OverloadedError, ClosedError. */
  watch(key: string, reply: (reply: ClientReply) => void): () => void {
    return this.#subscribe({ kind: 'watch', key }, reply);
  }

  /** The same for the changes of all keys of a prefix. If the node has yet to load a held prefix, `reader` gets its keys first. */
  watchPrefix(
    watch: Omit<WatchPrefixRequest, 'kind'>,
    reply: (reply: ClientReply) => void,
    reader: PrefixReader,
  ): () => void {
    if (watch.hold) this.#disk.readFirst(watch.prefix, reader);
    else this.startNow();
    return this.#subscribe({ kind: 'watch-prefix', ...watch }, reply);
  }

  #subscribe(request: ClientRequest, reply: (reply: ClientReply) => void): () => void {
    const watch = this.requests.watch(reply);
    this.#inputs.feed({ type: 'request', id: watch, request });
    return () => {
      if (this.requests.unwatch(watch))
        this.#inputs.feed({ type: 'request', id: watch, request: { kind: 'unwatch', watch } });
    };
  }

  /** The client has opened presence, set its state, or closed it ([PRES-1]). */
  presence(own: OwnPresence | undefined): void {
    this.#inputs.feed({ type: 'presence', own });
  }

  /** The page was hidden, or is shown again ([MEM-4]). */
  hidden(hidden: boolean): void {
    if (hidden) this.startNow();
    this.quota.hidden(hidden);
    this.#inputs.feed({ type: 'hidden', hidden });
  }

  /** [faults] The node takes no step for `ms`, as in a tab that its browser has frozen: messages and requests wait. */
  pause(ms: number): void {
    if (this.#inputs.isClosed) return;
    this.#flush();
    this.#inputs.pause();
    this.#alarms.raise('paused', paused);
    this.deadlines.set('pause', this.deadlines.now() + ms, () => {
      this.#alarms.clear('paused');
      this.#inputs.resume();
      this.#events.linksChanged();
    });
  }

  /** [faults] Ends as if the tab had died, without a goodbye. `close` does the rest. */
  die(): void {
    this.#inputs.close();
    this.#transport.stop(true);
  }

  get isCommitting(): boolean {
    return this.#disk.isCommitting;
  }

  dismissLoss(): Promise<void> {
    return this.#disk.dismissLoss();
  }

  readonly alarms = (): readonly Alarm[] => this.#alarms.list();

  /** Lets the node write what it has put off, right before `close`. */
  lastStep(): void {
    this.#inputs.stepNow({ type: 'wake', isLast: true });
  }

  /** Settles all promises and ends all links at once. Writes that the disk has already got are still completed. */
  close(reason: ClosedError): Promise<void> {
    this.#closing ??= this.#close(reason);
    return this.#closing;
  }

  async #close(reason: ClosedError): Promise<void> {
    this.#closer.abort(reason);
    this.#flush();
    this.#inputs.close();
    this.requests.close(reason);
    this.#transport.stop();
    this.#waitingSends.clear();
    this.startNow();
    this.deadlines.stop();
    await this.#disk.close();
  }

  /** Deletes the database; after `close`. */
  destroy(): Promise<void> {
    return this.#disk.destroy();
  }

  /** Raises the claim's alarms. If another tab takes the node, this one stops ([ID-4]). */
  #watchClaim(): void {
    this.#alarms.update(this.#claim?.alarms ?? {});
    void this.#claim?.lost.then(() => this.halt('taken', taken, new ClosedError(taken)));
  }

  #linksChanged(): void {
    this.cuts.update();
    this.#alarms.update(this.#transport.troubles?.() ?? {});
    const isCrowd = this.#transport.isCrowd?.() ?? false;
    if (isCrowd !== this.#isCrowd) this.#inputs.feed({ type: 'crowd', isCrowd });
    this.#isCrowd = isCrowd;
    this.#reportUnlinked();
    this.#events.linksChanged();
  }

  /** Tells the core what has changed in the signaling server's list of the room. */
  #reportUnlinked(): void {
    const peers = this.#transport.unlinked?.() ?? [];
    // The signaling server of a replaced link lists only those who were left behind ([KEEP-20]).
    const isReplaced = this.alarms().some(({ code }) => code === 'link-replaced');
    const isIntroduced = !isReplaced && (this.#isIntroduced || reachesRoom(this.#transport));
    if (isIntroduced === this.#isIntroduced && peers.join() === this.#unlinked.join()) return;
    this.#unlinked = peers;
    this.#isIntroduced = isIntroduced;
    this.#inputs.feed({ type: 'unlinked', peers, isUnknown: !isIntroduced });
  }

  /** Returns false if the message was malformed, which counts against the link. */
  #receive(peer: NodeId, bytes: Uint8Array): boolean {
    if (!this.#greetings.isForCore(peer, bytes)) return true;
    this.#load.interrupted();
    let unsound = 0;
    const message = decode(bytes, (events) => {
      unsound = events;
    });
    if (message.type === 'rejected') return false;
    if (message.type === 'history' || unsound > 0) this.#faults.history(peer, unsound);
    // Of a relayed message, the transport sees only the relay.
    if (message.type === 'relay' && this.cuts.drops(message.from, 'receive')) return true;
    this.#inputs.feed({ type: 'message', from: peer, message });
    return true;
  }

  /** Runs one step of the core, and carries out its result. Returns the time of the core's next deadline. */
  #step(input: Input): number {
    if (this.#node === undefined) throw new Error('there is a node before its turns begin');
    const now = this.deadlines.now();
    if (input.type === 'opened') this.#unseenOpenings -= 1;
    const ready = this.#node.step(now, input);
    this.#overload.stepped(now, input, ready);
    this.#perform(ready);
    if (input.type === 'written' || input.type === 'write-failed') {
      // The messages that waited for this write leave if it is complete, and are dropped if it has failed.
      for (const ack of this.#waitingSends.release(input.id, input.type === 'written')) this.#send(ack);
    }
    return ready.wakeAt;
  }

  #perform(ready: Ready): void {
    // Messages leave before this node's write begins: another owner needs a round trip besides its commit, so it starts first.
    for (const send of this.#waitingSends.take(ready)) this.#send(send);
    if (ready.writes) this.#write(ready.writes);
    for (const read of ready.reads) this.#disk.read(read);
    if (ready.dial !== undefined) this.#transport.dial(ready.dial, ready.links);
    // A reply makes the request unknown, so its name comes first.
    for (const notice of ready.notices) if (notice.kind === 'named') this.requests.named(notice.request, notice.dot);
    for (const { id, reply } of ready.replies) this.#reply(id, reply);
    for (const notice of ready.notices) {
      if (notice.kind === 'membership') this.cuts.update();
      if (notice.kind === 'members-reached') this.#resolveReached(this.#unlinked);
      else if (notice.kind === 'needs-entries') void this.#disk.readDeferred(notice.prefix);
      else this.#events.notice(notice);
    }
  }

  #write(batch: WriteBatch): void {
    // The next database must not get a write for the lost one: its entries are read already, so the core would not know of it ([STO-2]).
    if (this.#unseenOpenings > 0) this.#inputs.completed(batch.id, false, true);
    else this.#disk.write(batch);
  }

  /** The node may not run again. */
  #flush(): void {
    if (this.#awaitsRound()) this.#inputs.stepNow({ type: 'ending' });
  }

  #send(send: Send): void {
    const { to } = send;
    const message = this.#withoutCutTabs(send.message);
    if (to === this.#self) {
      this.#inputs.feed({ type: 'message', from: to, message });
      return;
    }
    if (this.#inputs.isClosed || !this.#greetings.talksWith(to)) return;
    if (message.type === 'relay' && this.cuts.drops(message.to, 'send')) return;
    if (this.#encoded?.message !== message) {
      const bytes = encode(message);
      if (!isSendable(message, bytes)) return this.#faults.unsendable(message.type);
      this.#encoded = { message, bytes };
    }
    const { bytes } = this.#encoded;
    this.#transport.send(to, bytes, laneOf(send, bytes.length));
    if (this.traces.isRead) this.traces.sent(this.deadlines.now(), to, message);
  }

  #withoutCutTabs(message: Send['message']): Send['message'] {
    if (message.type !== 'store' || message.also === undefined) return message;
    return { ...message, also: message.also.filter((node) => !this.cuts.drops(node, 'send')) };
  }

  #reply(id: number, reply: ClientReply): void {
    const since = this.requests.settle(id, reply);
    if (since === undefined || (reply.kind !== 'get' && reply.kind !== 'put')) return;
    const ms = this.deadlines.now() - since;
    this.#load.replied();
    this.latencies[reply.kind].record(ms);
    // By Little's law, the share of a request's time in the window is the share of the requests that wait there.
    this.#overload.answered(ms, (ms * this.requests.window.waiting) / (this.requests.size + 1));
  }

  /** A node that broke an invariant may be half changed. Its data is safe: the next opening starts from storage. */
  #crash(error: unknown): void {
    const message = error instanceof Error ? error.message : String(error);
    const reason = new ClosedError(`the node stopped itself: ${message}`, { cause: error });
    this.halt('crashed', `this node stopped itself (${message}): open the store again`, reason);
  }

  /** Stops at once: the node must not send another message. */
  halt(code: AlarmCode, message: string, reason: ClosedError): void {
    if (this.#inputs.isClosed) return;
    this.#inputs.close();
    this.#alarms.raise(code, message);
    this.close(reason).catch(() => undefined);
    this.#events.halted(reason);
  }
}

const taken =
  'another tab of this browser has taken over this node, so it has stopped here: reload this page to join as another node';

const paused =
  'another tab has briefly paused this one, to see how the others cope without it: your changes wait until it resumes';
