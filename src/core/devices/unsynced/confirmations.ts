/**
 * Finds out whether this device's writes have reached a *witness*: another device, or the keeper in a room that has one ([SYNC-4]). A put's acks
 * confirm most writes. But a write made offline travels later, by hinted handoff, anti-entropy or a prefix watch, and its writer may get no ack.
 * So the node asks its peers about each key that is still unsynced, and sends the keys that they lack.
 *
 *   `unsynced` ─► a witness          names the writes that are on its disk, and asks for the keys that it owns and lacks
 *              ─► another tab here   names the writes that it knows to be synced, and counts the others as well ([SYNC-5])
 *
 * The invariant: `confirmed` states a fact, so it may be lost, late or repeated.
 * Scenarios: sim/scenarios/unsynced.test.ts.
 */

import { backoff } from '../../basics/backoff.ts';
import type { Needs } from '../../capabilities/needs.ts';
import type { DynamoParts } from '../../dynamo/parts.ts';
import type { EntryLoader } from '../../dynamo/replica/entry-loader.ts';
import type { Replica } from '../../dynamo/replica/replica.ts';
import { includes, joinSeen } from '../../dynamo/version/seen.ts';
import { nothing, sizeOf } from '../../dynamo/version/state.ts';
import type { ReapedSet } from '../../forgetting/reaped-set.ts';
import type { Dot, NodeId } from '../../ids.ts';
import type { MessageOf, SeenKey, WantedKey } from '../../message.ts';
import { SHORT_BYTES } from '../../message-contents.ts';
import type { Handlers } from '../../step/handlers.ts';
import type { Devices } from './devices.ts';
import type { FileUploads } from './file-uploads.ts';
import type { Unsynced } from './unsynced.ts';

/** In ms: the *grace*, for which a new unsynced key waits before peers are asked. Most puts have their acks by then, and need no question. */
const GRACE_MS = 100;
/** In ms. Each unsynced key adds 1 ms to the grace, up to this. Otherwise busy tabs would send more frames about their puts than for them. */
const LONGEST_GRACE_MS = 1000;
/** In ms, between two sweeps over all keys while a witness lacks some. Each key adds `perKey`. */
const PAUSE = { least: 200, most: 2000, perKey: 0.2 };
/** With more unsynced keys than this, a new witness is asked before any is sent, since it may have them already. */
const FEW_KEYS = 256;
/** If a question names at most this many keys, the witness requests them even while a bulk transfer would bring them. */
const FEW_EDITS = 32;
/** A sweep also asks about up to this many long values that are still being sent. A faster device may have brought them to the witness. */
const KEYS_UNDER_WAY = 16;
/** The owners of a key have this many sweeps to come within reach. After that, a fallback node gets the key. */
const SWEEPS_FOR_OWNERS = 4;

interface Parts {
  readonly env: Needs<'out' | 'timers' | 'placement' | 'reach' | 'crowd' | 'storing' | 'rest'>;
  readonly replica: Replica<ReapedSet>;
  readonly loader: Pick<EntryLoader, 'whenEachKnown'>;
  readonly devices: Devices;
  readonly unsynced: Unsynced;
  readonly uploads: FileUploads;
  /** Until when the node's clients keep it busy ([ROUND-4]). */
  readonly pace: { readonly busyUntil: number };
  /** Whether a put of the key by this node has no reply yet. */
  isWriting(key: string): boolean;
  /** Whether a put of this held key has no reply yet. Such a key is unsynced from its local commit on, but the put's acks mostly confirm it. */
  isWritingHeld(key: string): boolean;
  /** Sends the key's state to an owner. Its ack confirms the key. */
  refill(owner: NodeId, key: string, known: readonly Dot[]): void;
  /** Whether such a refill has not ended yet. */
  isRefilling(owner: NodeId, key: string): boolean;
  readonly refusing: { isPaused(peer: NodeId): boolean; restart(peer: NodeId): void };
  /** Whether this node is copying the key's partition or its held prefix in pages ([AE-7], [AE-11]). */
  comesInPages(key: string): boolean;
}

/** The questions to one peer. A *sweep* asks about all unsynced keys, in *pages* (messages of keys), of which one is under way at a time. */
interface Asking {
  readonly queue: Set<string>;
  /** When the page under way is given up; 0 if there is none. */
  until: number;
  /** When all keys are queued again, and how many sweeps in a row have confirmed none. */
  sweepAt: number;
  sweeps: number;
  /** The page under way. */
  page: readonly SeenKey[];
}

export class Confirmations {
  readonly #parts: Parts;
  readonly #peers = new Map<NodeId, Asking>();
  #askAt = Number.POSITIVE_INFINITY;
  #timerAt = Number.POSITIVE_INFINITY;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  register(on: Handlers, { loader }: Pick<DynamoParts, 'loader'>): void {
    on.messages.handle(['unsynced', 'confirmed'], (message, from) => this.receive(from, message));
    on.requests.handle('unsynced', ({ states }, { id }) => loader.whenAllKnown(() => this.ofOtherTab(id, states)));
    // The timer only causes a step, at whose end `stepped` does the work.
    on.timers.handle('unsynced', () => undefined);
  }

  /** The peer has come within reach, has named its zone, or has gone. It is asked about all keys anew. */
  peerChanged(peer: NodeId): void {
    const { env, unsynced } = this.#parts;
    this.#peers.delete(peer);
    if (unsynced.keys.size > 0) this.#askAt = Math.min(this.#askAt, env.now + GRACE_MS);
    this.#sendFewEdits(peer);
  }

  /** Sends a few small unsynced keys unasked. A question would cost a round trip, and the visit may end before that ([AE-14]). */
  #sendFewEdits(peer: NodeId): void {
    const { env, devices, replica, unsynced } = this.#parts;
    if (unsynced.keys.size > FEW_KEYS || !env.reach.isUsable(peer) || !devices.isWitness(peer)) return;
    let room = env.limits.answerBytes;
    for (const [key, { isDoubted }] of unsynced.keys) {
      const bytes = sizeOf(replica.state(key).live);
      if (isDoubted || bytes > Math.min(room, env.limits.frameBytes)) continue;
      room -= bytes;
      this.#send(peer, key);
    }
  }

  /** Sends the key to the witness, unless a put that is under way brings it there. */
  #send(witness: NodeId, key: string, known: readonly Dot[] = []): void {
    const { env, unsynced, uploads, refill, refusing, isWriting } = this.#parts;
    if (unsynced.stateOf(key).seen.length === 0 || refusing.isPaused(witness) || isWriting(key)) return;
    if (uploads.covers(key)) uploads.send(witness, key, known);
    else if (env.storing.isOwner(witness, key)) refill(witness, key, known);
  }

  /** Sends the keys of files unasked, since a witness requests only the keys that it owns. */
  #sendFiles(witness: NodeId, { page }: Asking): void {
    const { unsynced, uploads, isRefilling } = this.#parts;
    for (const { key } of page)
      if (uploads.covers(key) && unsynced.keys.has(key) && !isRefilling(witness, key)) this.#send(witness, key);
  }

  /**
   * If all owners on other devices stay away, as those of lost phones do, sends the key to a stand-in: the first witness within reach further down
   * the preference list. That node keeps a copy until the owners have it ([XFER-1]).
   */
  #sendToStandIn(witness: NodeId, { page, sweeps }: Asking): void {
    const { env, devices, unsynced, uploads, refill, isRefilling, refusing, isWriting } = this.#parts;
    if (devices.by !== 'devices' || sweeps < SWEEPS_FOR_OWNERS || refusing.isPaused(witness)) return;
    const isAtHand = (node: NodeId): boolean => env.reach.isUsable(node) && devices.isWitness(node);
    for (const { key } of page) {
      if (!unsynced.keys.has(key) || uploads.covers(key) || isWriting(key) || isRefilling(witness, key)) continue;
      const { primaries, fallbacks } = env.placement.preferenceOf(key);
      // With N = 1, this node may be the only owner, and the stand-in would drop its copy at once.
      const isAwaited = primaries.some((owner) => devices.isWitness(owner)) && !primaries.some(isAtHand);
      const isOwed = unsynced.stateOf(key).seen.length > 0;
      if (isAwaited && isOwed && fallbacks.find(isAtHand) === witness) refill(witness, key, []);
    }
  }

  /**
   * Asks the peers regularly, since one may have become a witness by a change of the ring, or reachable through a gateway. Not while new writes
   * wait out their grace.
   */
  tick(): void {
    const { env, unsynced, uploads } = this.#parts;
    uploads.tick();
    if (unsynced.keys.size > 0 && unsynced.news.grown.size === 0) this.#askAt = Math.min(this.#askAt, env.now);
  }

  /** Runs at the end of each step. */
  stepped(): void {
    const { env, unsynced, pace } = this.#parts;
    if (!unsynced.isOn) return;
    const { grown, confirmed } = unsynced.news;
    const graceMs = Math.min(LONGEST_GRACE_MS, GRACE_MS + unsynced.keys.size);
    if (grown.size + confirmed.length > 0) this.#askAt = Math.min(this.#askAt, env.now + graceMs);
    if (env.now >= this.#askAt && this.#mayPutOff()) this.#askAt = pace.busyUntil;
    if (env.now >= this.#askAt) this.#askAll();
    const dueAt = Math.min(this.#askAt, unsynced.note());
    if (env.now >= this.#timerAt) this.#timerAt = Number.POSITIVE_INFINITY;
    if (dueAt >= this.#timerAt) return;
    this.#timerAt = dueAt;
    env.timers.at(dueAt, { kind: 'unsynced' });
  }

  /**
   * Whether the questions can wait until the node is no longer busy. They can if only tabs of this device would be asked, and these already know
   * of some unsynced keys: further keys would only raise their count.
   */
  #mayPutOff(): boolean {
    const { env, devices, unsynced } = this.#parts;
    const { grown, confirmed } = unsynced.news;
    const hasNamedSome = unsynced.keys.size > grown.size;
    if (env.now >= this.#parts.pace.busyUntil || !hasNamedSome || confirmed.length > 0) return false;
    return env.reach.reached().every((peer) => !this.#isAsked(peer) || (devices.isHere(peer) && this.#peers.has(peer)));
  }

  #askAll(): void {
    const { env, devices, unsynced } = this.#parts;
    const { grown, confirmed } = unsynced.news;
    this.#askAt = Number.POSITIVE_INFINITY;
    for (const peer of env.reach.reached()) {
      if (!this.#isAsked(peer)) continue;
      const isTab = devices.isHere(peer);
      for (let at = 0; isTab && at < confirmed.length; at += env.limits.pageKeys)
        this.#answer(peer, confirmed.slice(at, at + env.limits.pageKeys));
      const asking = this.#peers.get(peer) ?? { queue: new Set<string>(), page: [], until: 0, sweepAt: 0, sweeps: 0 };
      this.#peers.set(peer, asking);
      for (const key of grown) this.#tellOf(key, peer, asking);
      this.#ask(peer, asking);
    }
    grown.clear();
    confirmed.length = 0;
  }

  /** The key has a new unsynced write: queues a question to the peer. */
  #tellOf(key: string, peer: NodeId, asking: Asking): void {
    const { devices, unsynced, refusing, isWritingHeld } = this.#parts;
    // If the peer's disk has refused earlier keys, try again at once: a small new edit may fit where a file did not.
    if (!devices.isHere(peer) && !isWritingHeld(key)) refusing.restart(peer);
    if (!devices.isHere(peer) || !unsynced.keys.get(key)?.isHeard) asking.queue.add(key);
  }

  #isAsked(peer: NodeId): boolean {
    const { env, devices } = this.#parts;
    if (!env.reach.isUsable(peer) || !devices.answers(peer)) return false;
    return devices.isHere(peer) || (devices.isWitness(peer) && !env.crowd.isOwnVisitor(peer));
  }

  #ask(peer: NodeId, asking: Asking): void {
    const { env, devices, unsynced, refusing } = this.#parts;
    if (!devices.isHere(peer) && refusing.isPaused(peer)) return;
    if (asking.until > 0 && env.now >= asking.until) this.#giveUpPage(asking);
    if (asking.until === 0 && env.now >= asking.sweepAt) this.#beginSweep(peer, asking);
    if (asking.until === 0) this.#sendPage(peer, asking);
    if (unsynced.keys.size > 0) this.#askAt = Math.min(this.#askAt, asking.until || asking.sweepAt);
  }

  /** A page has had no answer, so its keys are queued again. The peer may be overloaded, and a sweep over all keys would make that worse. */
  #giveUpPage(asking: Asking): void {
    for (const { key } of asking.page) asking.queue.add(key);
    asking.until = 0;
  }

  /** Queues all unsynced keys for the peer. A tab of this device gets only one sweep, since it reports later confirmations unasked. */
  #beginSweep(peer: NodeId, asking: Asking): void {
    const { env, devices, replica, unsynced, isRefilling } = this.#parts;
    const { keys } = unsynced;
    const pauseMs = backoff(PAUSE, asking.sweeps++) + keys.size * PAUSE.perKey;
    asking.sweepAt = devices.isHere(peer) ? Number.POSITIVE_INFINITY : env.now + pauseMs;
    let underWay = 0;
    for (const key of keys.keys()) {
      if (unsynced.files.isAt(peer, key) || this.#isRoutine(peer, key)) continue;
      const isLong = sizeOf(replica.state(key).live) > SHORT_BYTES;
      if (!isRefilling(peer, key) || (isLong && underWay++ < KEYS_UNDER_WAY)) asking.queue.add(key);
    }
  }

  /**
   * Whether the question can wait while the link is idle. It can if this node lacks the writes, and so could not send them to the witness. A tab
   * that has named the writes also reports their arrival.
   */
  #isRoutine(peer: NodeId, key: string): boolean {
    const { env, devices, unsynced } = this.#parts;
    const { seen = [], isHeard } = unsynced.keys.get(key) ?? {};
    const mayWait = !devices.isHere(peer) && (isHeard ? env.rest.defers(peer) : env.rest.isAsleep(peer));
    return mayWait && !includes(unsynced.stateOf(key).seen, seen);
  }

  #sendPage(peer: NodeId, asking: Asking): void {
    const { env, devices, unsynced } = this.#parts;
    const isTab = devices.isHere(peer);
    const states: SeenKey[] = [];
    const copies: SeenKey[] = [];
    for (const key of asking.queue) {
      if (states.length + copies.length === env.limits.pageKeys) break;
      asking.queue.delete(key);
      const known = unsynced.keys.get(key);
      if (known === undefined || (!isTab && this.#parts.isWritingHeld(key))) continue;
      // This node has only copied the key from another tab, where it may be synced already. While that tab is within reach, other tabs are not
      // told, or they would count the key as unsynced too.
      if (isTab && known.copyOf !== undefined && known.copyOf !== peer && env.reach.isUsable(known.copyOf)) continue;
      known.isShared ||= isTab;
      if (known.copyOf === peer) known.askedAsCopy = peer;
      else if (known.askedAsCopy === peer) known.askedAsCopy = undefined;
      (known.copyOf === peer ? copies : states).push({ key, seen: known.seen });
    }
    if (states.length + copies.length === 0) return;
    asking.page = [...states, ...copies];
    asking.until = env.now + env.times.requestTimeout;
    env.out.send(peer, { type: 'unsynced', states, copies });
  }

  receive(from: NodeId, message: MessageOf<'unsynced' | 'confirmed'>): void {
    if (message.type === 'confirmed') return this.#confirmed(from, message);
    const keys = [...message.states, ...message.copies].map(({ key }) => key);
    this.#parts.loader.whenEachKnown(keys, () => this.#asked(from, message));
  }

  #asked(from: NodeId, { states, copies }: MessageOf<'unsynced'>): void {
    const { devices, unsynced } = this.#parts;
    // The answer depends on the peer's zone, except at the keeper. Without an answer, the peer asks again.
    if (unsynced.isOn && !devices.answers(from)) return;
    if (!unsynced.isOn || !devices.isHere(from))
      return this.#answer(from, [...states, ...copies].filter(this.#isStored), this.#wanted(states));
    this.#answer(from, [...this.#adopt(states), ...this.#adopt(copies, true)]);
  }

  ofOtherTab(request: number, states: readonly SeenKey[]): void {
    const { env, unsynced } = this.#parts;
    if (unsynced.isOn) this.#adopt(states);
    env.out.reply(request, { kind: 'done' });
  }

  /** Counts the unsynced keys of another tab of this device. Returns the others, which are synced here. */
  #adopt(states: readonly SeenKey[], areCopies = false): SeenKey[] {
    const { devices, unsynced, isWriting } = this.#parts;
    // Whether this node may call a stored write synced because it does not count it as unsynced. If the keeper is the witness, it may not: the
    // write may have come from another device, and never reached the keeper. It may for a copy that the other tab took from here.
    const mayVouch = areCopies || devices.by === 'devices';
    return states.filter((state) => {
      // Another device may have brought this node's own write, which counts as unsynced only from its receipt on.
      if (mayVouch && !unsynced.keys.has(state.key) && this.#isStored(state) && !isWriting(state.key)) return true;
      // Tabs do not announce keys that they have only copied, so this node must go on announcing its own.
      const isOwnToName = areCopies && (unsynced.keys.has(state.key) || isWriting(state.key));
      const added = unsynced.add(state.key, state.seen, areCopies);
      added.isShared = true;
      if (!isOwnToName) added.isHeard = includes(state.seen, added.seen);
      return false;
    });
  }

  /** Whether this disk has the writes, or knows that they were replaced long ago. */
  readonly #isStored = ({ key, seen }: SeenKey): boolean => {
    const { replica } = this.#parts;
    const stored = replica.storedEntry(key) ?? nothing;
    return (
      includes(stored.seen, seen) ||
      includes(joinSeen(stored.seen, replica.reaped.storedBeside(key, stored, seen)), seen)
    );
  };

  /**
   * The keys that this node owns and lacks. If a question has many keys, those that a running bulk transfer will bring are left out, since that is
   * cheaper. A few edits must not wait for it.
   */
  #wanted(states: readonly SeenKey[]): WantedKey[] {
    const { env, replica, comesInPages } = this.#parts;
    return states.flatMap(({ key, seen }): WantedKey[] => {
      if (includes(replica.state(key).seen, seen) || this.#isStored({ key, seen })) return [];
      if (!env.storing.isOwner(env.self, key) || (states.length > FEW_EDITS && comesInPages(key))) return [];
      return [[key, replica.storedEntry(key)?.live.map(({ dot }) => dot) ?? []]];
    });
  }

  #answer(peer: NodeId, states: readonly SeenKey[], wants: readonly WantedKey[] = []): void {
    const { env, devices, unsynced } = this.#parts;
    const isTab = devices.isHere(peer);
    const grounds = isTab ? devices.grounds : { by: devices.by };
    const at = isTab && unsynced.syncedAt !== undefined && { at: unsynced.syncedAt };
    env.out.send(peer, { type: 'confirmed', states, ...grounds, ...at, ...(wants.length > 0 && { wants }) });
  }

  #confirmed(from: NodeId, { states, at, wants = [], ...grounds }: MessageOf<'confirmed'>): void {
    const { devices, unsynced } = this.#parts;
    const counts = devices.isHere(from) ? devices.accept(grounds) : devices.isWitness(from);
    for (const { key, seen } of counts ? states : []) {
      const known = unsynced.keys.get(key);
      // This node may have asked that tab about the key as a mere copy from it. If the key has since got unsynced writes from elsewhere, that
      // answer proves nothing.
      if (known?.askedAsCopy !== from || known.copyOf === from) unsynced.confirm(key, seen, from);
    }
    for (const [key, known] of wants) if (unsynced.keys.has(key)) this.#send(from, key, known);
    if (counts && at !== undefined) unsynced.syncedAt = Math.max(at, unsynced.syncedAt ?? at);
    unsynced.mayBeInStep();
    const asking = this.#peers.get(from);
    if (asking === undefined) return;
    asking.until = 0;
    if (!devices.isHere(from)) this.#sendFiles(from, asking);
    this.#sendToStandIn(from, asking);
    asking.page = [];
    if (states.length > 0) asking.sweeps = 0;
    this.#ask(from, asking);
  }
}
