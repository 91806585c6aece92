/**
 * The entry point of the core: one Dynamo node as a state machine without I/O, so that a tab, a server and the simulator run the same code. A
 * driver calls `step` with one input, and carries out the effects that it returns (ready.ts).
 *
 * This file only dispatches: most inputs go to the one part of the node that handles them, and most events that concern several parts go to
 * wiring/reactions.ts. A few go to several parts from here, such as the input `peer-up`, the request `unwatch` and the message `page`. The
 * failure detector, pacing and the prefix subscriptions also see each message that a link brings.
 */

import { mayWait } from './batching/batcher.ts';
import type { Needs } from './capabilities/needs.ts';
import type { ClientRequest } from './client-requests.ts';
import type { NodeOptions } from './config.ts';
import { outcomeOfStored } from './devices/unsynced/stored-outcome.ts';
import { check } from './dynamo/coordinator/checks.ts';
import type { Pace } from './dynamo/coordinator/put.ts';
import { keeperZone } from './dynamo/ring/kept.ts';
import type { KeyState } from './dynamo/version/state.ts';
import type { NodeId, Partition } from './ids.ts';
import type { Message, MessageOf, PutOutcome, Relayed } from './message.ts';
import { postponeCall } from './pacing/late-calls.ts';
import type { Input, Ready, Send } from './ready.ts';
import { type Answer, isAnswer } from './step/calls.ts';
import type { Timer } from './step/timers.ts';
import type { Entry } from './storage.ts';
import {
  type CoreView,
  type Explanation,
  explanationOf,
  type Held,
  heldBy,
  type SyncView,
  syncViewOf,
  viewOf,
} from './view.ts';
import { compose, type Subsystems } from './wiring/compose.ts';
import { Reactions } from './wiring/reactions.ts';

/**
 * In ms. A step that is later than this counts as a stall; a node that is only busy is late by less. After a stall, deadlines are extended,
 * but each moves at least this much closer per step, so that every request ends.
 */
const LATE_MS = 50;

/** A page whose timers are throttled takes one step a second. Its deadlines then move twice as far, so that a request ends within a minute. */
const progressMs = (stalledMs: number): number => (stalledMs < 1000 - LATE_MS ? LATE_MS : 2 * LATE_MS);

const noEffects = { writes: undefined, reads: [], sends: [], replies: [], notices: [], dial: undefined } as const;

export class RingNode {
  readonly #parts: Subsystems;
  readonly #reactions: Reactions;

  /** `parts`: a test may pass them in order to inspect them. */
  constructor(options: NodeOptions, parts = compose(options)) {
    this.#parts = parts;
    this.#reactions = new Reactions(parts);
  }

  // The step

  /** Takes one input at absolute time `now` (ms, never going back). Returns what to do. */
  step(now: number, input: Input): Ready {
    const { env, pacing } = this.#parts;
    const { out, timers } = env;
    const stalledMs = now - env.now;
    // The steps of a bulk leave due timers to the last of them. A timer's lateness up to the previous step has been counted.
    const lateMs = now - Math.max(timers.next, env.now);
    env.now = now;
    env.slices.refill();
    if (lateMs > LATE_MS) this.#reactions.late(Math.min(lateMs + LATE_MS, stalledMs - progressMs(stalledMs)));
    if (stalledMs > env.times.stalledAfter) this.#reactions.stalled(stalledMs);
    // Other nodes may have gone on without this one.
    if (stalledMs > env.times.suspectAfter) this.#reactions.mayBeBehind();
    if (input.type !== 'request' || !input.isBulk) this.#parts.bulk.flush();
    if (mayWait(input)) this.#parts.busy.extend(now);
    this.#input(input);
    if (input.type === 'request' && input.isFollowed) return { ...noEffects, wakeAt: timers.next };
    for (let timer = timers.due(now); timer; timer = timers.due(now)) this.#timer(timer);
    // Messages of the node to itself.
    for (let said = out.next(); said; said = out.next()) this.#message(env.self, said);
    this.#parts.confirmations.stepped();
    this.#parts.antiEntropyAnswers.stepped();
    this.#parts.freshness.stepped();
    this.#parts.outgoing.stepped();
    if (input.type === 'wake' && input.isLast) this.#reactions.closing();
    const taken = out.take(timers.next);
    return {
      ...taken,
      sends: pacing.dispatch(taken.sends, mayWait(input)).map((send) => this.#routed(send)),
    };
  }

  #routed(send: Send): Send {
    const { detector, relay } = this.#parts;
    detector.sent(send.to, send.message);
    this.#parts.subscriptions.sent(send.to, send.message);
    const routed = relay.isUsed ? relay.route(send) : send;
    if (routed !== send) detector.sent(routed.to, routed.message);
    return routed;
  }

  #input(input: Input): void {
    const { detector, directLinks } = this.#parts;
    switch (input.type) {
      case 'opened':
        this.#parts.env.disk.isClosed = false;
        return this.#reactions.opened(input.opened, input.more === true);
      case 'entries':
        return this.#reactions.entries(input.entries, input.more, input.completes);
      case 'message':
        return this.#heard(input.from, input.message);
      case 'request':
        return this.#request(input.id, input.request, input);
      case 'written':
        return this.#reactions.writeEnded(input.id, true);
      case 'write-failed':
        this.#parts.env.disk.isClosed = input.isClosed === true;
        return this.#reactions.writeEnded(input.id, false);
      case 'read':
        return this.#parts.env.disk.found(input.id, input.found);
      case 'peer-up':
        this.#parts.hubRole.arriving(input.peer);
        directLinks.up(input.peer);
        detector.up(input.peer);
        this.#parts.pacing.lost(input.peer);
        return this.#reactions.peerUsable(input.peer);
      case 'peer-down':
        return this.#reactions.directLinkDown(input.peer, input.saidGoodbye === true);
      case 'peer-asleep':
        return this.#reactions.keeperSleeps(input.peer);
      case 'peer-awake':
        return this.#reactions.keeperWoke(input.peer);
      case 'unlinked':
        return this.#reactions.listed(input.peers, input.isUnknown !== true);
      case 'crowd':
        return this.#reactions.announced(input.isCrowd);
      case 'presence':
        return this.#parts.presence.setOwn(input.own);
      case 'hidden':
        return this.#reactions.visibilityChanged(input.hidden);
      case 'wake':
        if (input.isLast) this.#reactions.mayEnd();
        return this.#reactions.wallIs(input.wall);
      default:
        input satisfies never;
    }
  }

  #request(id: number, request: ClientRequest, pace: Pace): void {
    const { gets, heldPuts, inspections, listings, watches, membership } = this.#parts;
    // Each watch begins with a get. That get alone is no reason to open direct links to the key's owners.
    if (request.kind === 'put' || (request.kind === 'get' && !watches.has(request.key)))
      this.#parts.groupLinks.used(request.key);
    switch (request.kind) {
      case 'get':
        if (request.search || !this.#parts.env.storing.hasOwners(request.key))
          return this.#parts.searches.request(id, request);
        if (pace.isBulk && this.#parts.bulk.gather(id, request)) return;
        return gets.request(id, request, pace.mayWait);
      case 'put':
        return heldPuts.request(id, request, pace);
      case 'save':
        return heldPuts.save(id, request.client, request.put);
      case 'inspect':
        return inspections.request(id, request);
      case 'keys':
        return listings.request(id, request);
      case 'watch':
        return watches.watch(id, request.key);
      case 'watch-prefix':
        this.#parts.freshness.mayHaveChanged();
        return this.#parts.prefixClients.watch(id, request);
      case 'hold':
        return this.#parts.holds.hold(id, request);
      case 'release':
        return this.#parts.holds.release(id, request.prefix);
      case 'unwatch':
        this.#parts.prefixClients.unwatch(request.watch);
        return watches.unwatch(request.watch);
      case 'join':
        return this.#reactions.join(id, request.time);
      case 'leave':
        return this.#reactions.leave(id);
      case 'remove':
        membership.asked(id, [{ kind: 'remove', node: request.node }]);
        return this.#reactions.ringMayHaveChanged();
      case 'inherit':
        return this.#parts.loader.whenAllKnown(() => this.#parts.inheritance.request(id, request));
      case 'inherited':
        membership.inherited(id, request.node, request.history);
        return this.#reactions.inherited();
      case 'unsynced':
        return this.#parts.loader.whenAllKnown(() => this.#parts.confirmations.ofOtherTab(id, request.states));
      case 'keeper-lost':
        return this.#reactions.keeperLost(id, request.isWanted);
      case 'witnesses-lost':
        return this.#reactions.witnessesLost(id);
      case 'copied':
        return this.#reactions.copied(id, request.zone);
      case 'configure':
        membership.configure(id, request.config);
        return this.#reactions.ringMayHaveChanged();
      default:
        request satisfies never;
    }
  }

  /** A message has come by a link, direct or relayed. */
  #heard(from: NodeId, message: Message): void {
    this.#parts.pacing.heard(from, message);
    this.#parts.subscriptions.heard(from, message);
    const wasSilent = this.#parts.silence.isSilent(from);
    if (this.#parts.detector.heard(from, message)) this.#reactions.peerUsable(from);
    else if (wasSilent && !this.#parts.silence.isSilent(from)) this.#reactions.silenceChanged();
    this.#message(from, message);
  }

  #message(from: NodeId, message: Message): void {
    if (message.type === 'store' && message.also && this.#parts.group.isHub)
      this.#parts.relayRole.spread(from, message);
    if (isAnswer(message)) this.#answer(from, message);
    else if (message.type === 'relay') this.#relayed(from, message);
    else if (message.type === 'relay-request') this.#parts.relayRole.requested(from, message.nodes);
    else if (message.type === 'relay-offer') this.#reactions.routesAnnounced(from, message);
    else if (message.type === 'group') this.#reactions.tabsListed(from, message);
    else if (message.type === 'hub-lost') this.#parts.listedPeers.hubLost(from, message.node);
    else if (!this.#parts.topics.takes(from, message)) this.#asked(from, message);
  }

  #relayed(peer: NodeId, { to, from, message }: MessageOf<'relay'>): void {
    const { detector, relay, relayRole } = this.#parts;
    if (to !== undefined) return relayRole.forward(peer, to, message);
    if (from === undefined || !relay.accepts(peer, from, message)) return;
    // If the sender's link is not this relayed one, the message says nothing about that link.
    if (detector.via(from) !== undefined) return this.#heard(from, message);
    if (isAnswer(message)) detector.silence.answered(from, 0);
    this.#message(from, message);
  }

  #asked(from: NodeId, message: Exclude<Relayed, Answer>): void {
    const { env, replica, loader, answers, watches, antiEntropyAnswers, antiEntropy, listings } = this.#parts;
    switch (message.type) {
      case 'store':
      case 'fetch':
      case 'load':
      case 'watch': {
        const take = (): void => {
          answers.receive(from, message);
          // Anti-entropy may have asked for it.
          if (message.type === 'store' && message.reason === 'sync') antiEntropy.received(from, message.key);
        };
        return replica.isOpen ? take() : loader.whenKnown(message.key, take);
      }
      case 'offer':
        return loader.whenKnown(message.key, () =>
          this.#parts.offers.receive(from, message, (store) => this.#asked(from, store)),
        );
      case 'store-page':
      case 'fetch-page': {
        const take = (): void => this.#parts.pageAnswers.receive(from, message);
        if (replica.summary === undefined) return take();
        return loader.whenEachKnown('keys' in message ? message.keys : message.states.map(({ key }) => key), take);
      }
      case 'changed':
        return watches.receive(from, message);
      case 'prefix-watch':
      case 'prefix-confirm':
      case 'prefix-fetch':
        return this.#parts.subscriptions.receive(from, message);
      case 'prefix-changed':
      case 'prefix-fetched':
      case 'prefix-refused':
        return this.#parts.prefixWatches.receive(from, message);
      case 'compare':
        this.#reactions.roomHasRun(message.uptime);
        if (replica.summary && antiEntropyAnswers.needsTrees(message))
          return loader.whenAllKnown(() => antiEntropyAnswers.receive(from, message));
        return antiEntropyAnswers.receive(from, message);
      case 'list':
        // With a prefix, a client asks for all keys, which a node knows only when it has read its disk ([KEY-8]).
        if (message.prefix !== undefined)
          return loader.whenPrefixKnown(message.prefix, () => antiEntropyAnswers.receive(from, message));
        return antiEntropyAnswers.receive(from, message);
      case 'want':
        return message.keys.length > 0 ? antiEntropyAnswers.receive(from, message) : this.#reactions.peerHasSpace(from);
      case 'descend':
      case 'synced':
        return antiEntropyAnswers.receive(from, message);
      case 'compared':
        if (message.uptime !== undefined) this.#reactions.roomHasRun(message.uptime);
        return antiEntropy.receive(from, message);
      case 'listed':
        return (env.calls.purpose(message.id) === 'list' ? listings : antiEntropy).receive(from, message);
      case 'leaves':
        return antiEntropy.receive(from, message);
      case 'presence':
        return this.#parts.presence.receive(from, message);
      case 'pull':
        return this.#pulled(from, message);
      case 'page':
        return this.#parts.pulls.receive(from, message);
      case 'unsynced':
      case 'confirmed':
        return this.#parts.confirmations.receive(from, message);
      case 'reaped':
      case 'reaped-ack':
        return this.#parts.reapedAntiEntropy.receive(from, message);
      default:
        return this.#askedOfMembers(from, message);
    }
  }

  #pulled(from: NodeId, pull: MessageOf<'pull'>): void {
    const { replica, loader, pullAnswers } = this.#parts;
    if (replica.summary) loader.whenAllKnown(() => pullAnswers.receive(from, pull));
    else pullAnswers.receive(from, pull);
  }

  #askedOfMembers(
    from: NodeId,
    message: MessageOf<
      'status' | 'history' | 'news' | 'ping' | 'pong' | 'probe' | 'probed' | 'absence' | 'absence-vote'
    >,
  ): void {
    const { membership, detector, outVoting } = this.#parts;
    switch (message.type) {
      case 'status':
        if (this.#parts.group.isQuiet(from)) return;
        this.#reactions.timeSaid(from, message);
        membership.receive(from, message);
        this.#reactions.status(from, message);
        return this.#reactions.historyMayHaveChanged();
      case 'history':
      case 'news':
        membership.receive(from, message);
        return this.#reactions.historyMayHaveChanged();
      case 'absence':
      case 'absence-vote':
        return outVoting.receive(from, message);
      default:
        return detector.receive(from, message);
    }
  }

  /** An answer goes to the part that asked. If the call has ended, the answer is dropped. */
  #answer(from: NodeId, answer: Answer): void {
    const { env, callers, refusing } = this.#parts;
    // A keeper takes edits while it refuses files.
    if (answer.type === 'stored' && !env.placement.isKept(from)) refusing.resume(from);
    env.calls.answered(answer.id, from);
    const purpose = env.calls.purpose(answer.id);
    if (purpose) callers[purpose].answered(from, answer);
  }

  #timer(timer: Timer): void {
    if ('id' in timer && postponeCall(this.#parts, timer)) return;
    const { env, detector, membership, watches, hints, scrub, gateways } = this.#parts;
    const { puts: put, gets: get, inspections: inspect, listings: list, loads: load } = this.#parts;
    const { putPages, getPages, searches: search } = this.#parts;
    const waiting = {
      put,
      get,
      'put-page': putPages,
      'get-page': getPages,
      inspect,
      search,
      list,
      load,
      event: membership,
    };
    const again = (ms: number): void => env.timers.repeat(env.now, ms, timer);
    switch (timer.kind) {
      case 'ping':
        // A visitor that has all its gateways and no call has nothing to judge ([CROWD-7]).
        again(env.calls.size === 0 && gateways.areAllUsable ? env.times.gossip : env.times.ping);
        return this.#reactions.tick();
      case 'gossip':
        again(env.times.gossip);
        return membership.gossip();
      case 'probe':
        return detector.probeEnded(timer.peer);
      case 'silence':
        return this.#reactions.peersSilent(detector.silence.judge());
      case 'join':
        return this.#reactions.tryJoin();
      case 'check':
        return check(env, timer, waiting[timer.of]);
      case 'hedge':
        return waiting[timer.of].hedge(timer.id);
      case 'end':
        return waiting[timer.of].end(timer.id);
      case 'lease':
        return watches.tick();
      case 'presence':
        return this.#parts.presence.round();
      case 'prefix':
        return this.#parts.prefixWatches.resume();
      case 'pull':
        return this.#parts.pulls.tick();
      case 'hints':
        again(env.times.hintScan);
        return hints.scan();
      case 'anti-entropy':
        again(env.times.syncInterval);
        return this.#reactions.antiEntropyDue();
      case 'alive':
        again(env.clocks.mayCloseSoon ? this.#parts.uptime.notePause(env.now, env.times.alive) : env.times.alive);
        return this.#reactions.noteAlive();
      case 'scrub':
        return env.timers.at(scrub.tick(), timer);
      // The end of each step does this work.
      case 'unsynced':
        return;
      case 'slice':
        return env.slices.due();
      default:
        timer satisfies never;
    }
  }

  // For observers

  /** The ring and its times, as this node knows them. */
  get env(): Needs<'reach' | 'holds' | 'crowd'> {
    return this.#parts.env;
  }

  /** Whether some entries of the storage are not loaded yet ([STO-7]). */
  get isReading(): boolean {
    return this.#parts.env.inventory.isReading;
  }

  /** Whether the link to the keeper may be on its way ([KEEP-16]). `isConnecting`: the transport says so. */
  expectsKeeper(isConnecting: boolean): boolean {
    const { env, group, devices, directLinks } = this.#parts;
    // A tab that has founded its own ring learns one round trip after the link that the keeper is a member.
    const isNewKeeper = (peer: NodeId): boolean =>
      devices.zoneOf(peer) === keeperZone &&
      !group.isKeeper(peer) &&
      directLinks.has(peer) &&
      directLinks.age(peer) < env.times.requestTimeout;
    return (
      group.expectsHub || (isConnecting && group.lacksHub) || (!group.isOn && env.reach.linked().some(isNewKeeper))
    );
  }

  /** Whether the held prefixes are still being compared with the peers. */
  get isCatchingUp(): boolean {
    return this.#parts.holds.isCatchingUp;
  }

  /** Whether the disk knows of all keys that have become synced ([SYNC-2]). */
  get hasNotedSynced(): boolean {
    return this.#parts.unsynced.isNoted;
  }

  /** The number of keys, also deleted ones, that this node has as a replica or as hints. */
  get entries(): number {
    const { forest, hints } = this.#parts.replica;
    return forest.partitions().reduce((sum, partition) => sum + forest.allKeys(partition).length, hints.size);
  }

  get isCopiedElsewhere(): boolean {
    return this.#parts.handOff.isCopiedElsewhere;
  }

  get isAllKept(): boolean {
    return !this.isReading && this.#parts.unsynced.isAllKept(this.#parts.writer.actor);
  }

  outcomeOfStored(key: string, isDiskRefusing: boolean): PutOutcome {
    const isSynced = !this.isReading && !this.#parts.unsynced.keys.has(key);
    return outcomeOfStored(this.#parts, key, { isSynced, isDiskRefusing });
  }

  /** Whether an entry of this node's disk will count as unsynced once it is loaded. */
  isUnsyncedOnDisk(entry: Pick<Entry, 'serial'>): boolean {
    return this.#parts.unsynced.isUnsyncedOnDisk(entry);
  }

  /** Whether the node has to write its note to disk once more before it closes. */
  get needsLastStep(): boolean {
    return !this.hasNotedSynced || !this.#parts.freshness.isNoted || this.#parts.runs.isRunning;
  }

  /** Whether the client has asked to hold exactly this prefix. */
  isAskedToHold(prefix: string): boolean {
    return this.#parts.holds.isAsked(prefix);
  }

  /** Whether this node has once loaded all keys of the prefix, and has kept them since ([HOLD-21]). */
  hasCopyOf(prefix: string): boolean {
    return this.#parts.holds.hasCopyOf(prefix);
  }

  /** Whether this node has the bytes of this chunk. */
  hasChunk(key: string): boolean {
    return this.state(key).live.length > 0;
  }

  /** The chunks whose bytes this node has. */
  chunks(): string[] {
    return [...this.#parts.replica.index.chunks].filter((key) => this.hasChunk(key));
  }

  /** The unsynced keys of a file that the witness with most of it still lacks. */
  unsentOf(file: string): string[] {
    return this.#parts.unsynced.files.unsent(file);
  }

  view(): CoreView {
    return viewOf(this.#parts);
  }

  /** The alarms of `view`, without the cost of building the whole view: a store reads them every second. */
  get alarms(): CoreView['alarms'] {
    return this.#parts.alarms.raised;
  }

  /** The number of keys, as in `view`. */
  get keys(): number {
    return this.#parts.replica.size;
  }

  syncView(): SyncView {
    return syncViewOf(this.#parts);
  }

  explain(key: string): Explanation {
    return explanationOf(this.#parts, key);
  }

  held(): Iterable<Held> {
    return heldBy(this.#parts);
  }

  hintedKeys(): Iterable<string> {
    return this.#parts.replica.hints.keys();
  }

  /** How many keys this node keeps for each absent owner ([HINT-1]). */
  hintsByOwner(): { for: NodeId; held: number }[] {
    const { hints } = this.#parts.replica;
    return hints.owners().map((owner) => ({ for: owner, held: hints.of(owner).size }));
  }

  /** The state of a key, in whatever role this node has it. For checkers. */
  state(key: string): KeyState {
    return this.#parts.replica.state(key);
  }

  /** Merkle root of a partition, '' if it is empty. For checkers. */
  root(partition: Partition): string {
    return this.#parts.replica.root(partition);
  }
}
