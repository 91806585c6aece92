/**
 * The quick half of the failure detector: tells the requests of this node which peers are worth waiting for (P§4.8.3, [MEM-36]). A suspicion
 * (detector.ts) moves data, so it takes seconds. These verdicts only decide whom a request waits for, so they take a fraction of a second.
 *
 *   prompt ──an answer is overdue: ping──► late ──no message for the limit──► silent ──► suspect (detector.ts)
 *      ▲                                    │ the ping is overdue too: pings all other members, to see who is there
 *      └───────────── any answer ───────────┴───────────────────────────────────┘
 *
 * A late peer is asked last. A silent one is still asked, but a request waits for it only as long as an answer usually takes.
 * The invariant: slow is not silent. The limit grows with the time that answers take, and any message of the peer starts it again.
 * Scenarios: sim/scenarios/silent-peers.test.ts.
 */

import type { NodeId } from '../../ids.ts';
import type { Needs } from '../capabilities/needs.ts';

type Env = Needs<'out' | 'timers' | 'placement' | 'reach' | 'routes' | 'pacing'>;

/** The least limit is the longer of these multiples of `suspectAfter` and `hedgeAfter`: 600 ms by default, so that a request ends within a second. */
const LEAST = { suspicions: 1 / 3, hedges: 1.5 };
/** The limit is at least this multiple of the peer's round trip, and of the longest recent wait for any answer. Such a wait counts half as much after each `halfLifeMs`. */
const SLOWEST = { factor: 2.5, halfLifeMs: 1000 };
/** An answer is overdue after this share of the limit, plus a round trip. */
const OVERDUE = 1 / 6;

interface Links {
  ping(node: NodeId): void;
  /** Whether any linked peer has a round-trip time. */
  areMeasured(): boolean;
  /** Whether long messages fill the link to the node. */
  isBusy(node: NodeId): boolean;
}

interface LatePeer {
  /** When it was pinged. */
  since: number;
  /** Since when no message has come from it; not before `since`. */
  quietSince: number;
  isSilent: boolean;
  /** Whether this node has noticed the delay by itself, and so has to tell its peers of the verdict. */
  readonly isOwnFinding: boolean;
}

export class Silence {
  readonly #env: Env;
  readonly #links: Links;
  readonly #late = new Map<NodeId, LatePeer>();
  readonly #answeredAt = new Map<NodeId, number>();
  #slowest = { ms: 0, at: 0 };
  /** When all members were last pinged. */
  #pingedAllAt = Number.NEGATIVE_INFINITY;
  /** When the next timer fires. */
  #timerAt = Number.POSITIVE_INFINITY;

  constructor(env: Env, links: Links) {
    this.#env = env;
    this.#links = links;
  }

  /** Also true of a silent peer. A peer that was pinged only as a precaution first has the usual time to answer. */
  isLate(node: NodeId): boolean {
    const peer = this.#late.get(node);
    return peer !== undefined && (peer.isOwnFinding || this.#env.now - peer.since >= this.usualMs(node));
  }

  isSilent(node: NodeId): boolean {
    return this.#late.get(node)?.isSilent === true;
  }

  get isAnySilent(): boolean {
    return [...this.#late.values()].some(({ isSilent }) => isSilent);
  }

  /** Whether the peer has been silent for as long as it takes to suspect a visible tab. */
  isLongSilent(node: NodeId): boolean {
    const peer = this.#late.get(node);
    return peer?.isSilent === true && this.#env.now - peer.since >= this.#env.times.suspectAfter;
  }

  /** After how many ms an answer of the peer is overdue. */
  usualMs(node: NodeId): number {
    return this.#limitMs * OVERDUE + this.#roundTripMs(node);
  }

  /** Until a first ping has its answer, the connection may be slow. */
  #roundTripMs(node: NodeId): number {
    const { reach, times } = this.#env;
    return Math.max(reach.roundTripTo(node), this.#links.areMeasured() ? 0 : times.hedgeAfter);
  }

  get #leastLimitMs(): number {
    const { suspectAfter, hedgeAfter } = this.#env.times;
    return Math.max(suspectAfter * LEAST.suspicions, hedgeAfter * LEAST.hedges);
  }

  get #limitMs(): number {
    return Math.max(this.#leastLimitMs, SLOWEST.factor * this.#slowestMs);
  }

  get #slowestMs(): number {
    return this.#slowest.ms * 2 ** ((this.#slowest.at - this.#env.now) / SLOWEST.halfLifeMs);
  }

  /** The peer has missed its time. `pingedAt`: set if a ping is under way already. */
  missed(node: NodeId, pingedAt?: number): void {
    this.#begin(node, true, pingedAt);
  }

  /** A request's answer is overdue. The peer gets a ping and counts as late, unless it has just answered another request. */
  pingOverdue(node: NodeId): void {
    if (!this.#hasJustAnswered(node)) this.#begin(node, true);
  }

  /** Another node gets no answer from the peer. */
  reported(node: NodeId): void {
    if (!this.#hasJustAnswered(node)) this.#begin(node, false);
  }

  #hasJustAnswered(node: NodeId): boolean {
    return this.#env.now - (this.#answeredAt.get(node) ?? Number.NEGATIVE_INFINITY) < this.#limitMs * OVERDUE;
  }

  #begin(node: NodeId, isOwnFinding: boolean, pingedAt?: number): void {
    const { now, self, reach } = this.#env;
    if (node === self || this.#late.has(node) || !reach.isUsable(node)) return;
    const since = pingedAt ?? now;
    this.#late.set(node, { since, quietSince: since, isSilent: false, isOwnFinding });
    if (pingedAt === undefined) this.#links.ping(node);
    this.#judgeLater();
  }

  /** A message of the peer has come, which need not be an answer. */
  heard(node: NodeId): void {
    const peer = this.#late.get(node);
    if (peer) peer.quietSince = this.#env.now;
  }

  /** The peer has answered, after owing an answer for `waitedMs`. */
  answered(node: NodeId, waitedMs: number): void {
    const { now } = this.#env;
    // The first answer after a pause or a cut may be minutes late. It must not hide the next fault for long.
    const ms = Math.min(waitedMs, this.#leastLimitMs);
    if (ms > this.#slowestMs) this.#slowest = { ms, at: now };
    this.#answeredAt.set(node, now);
    this.#late.delete(node);
  }

  /** The timer has fired. Returns the peers that are silent from now on. */
  judge(): NodeId[] {
    const { now } = this.#env;
    if (now >= this.#timerAt) this.#timerAt = Number.POSITIVE_INFINITY;
    const undecided = this.#undecided();
    if (undecided.some(([node, peer]) => now >= this.#pingAllAt(node, peer))) this.#pingMembers();
    const silent = undecided.filter(([node, peer]) => now >= this.#silentAt(node, peer) && !this.#mayBeDelayed(node));
    for (const [, peer] of silent) peer.isSilent = true;
    const [finding] = silent.find(([, { isOwnFinding }]) => isOwnFinding) ?? [];
    if (finding !== undefined) this.#tellPeers(finding);
    this.#judgeLater();
    return silent.map(([node]) => node);
  }

  /** A kept node is never silent: a server is seldom gone, but may have to wake, and reads must see what it has stored ([KEEP-14]). */
  #undecided(): [NodeId, LatePeer][] {
    return [...this.#late].filter(([node, { isSilent }]) => !isSilent && !this.#env.placement.isKept(node));
  }

  /** One ping of all members serves all peers that were late by then. */
  #pingAllAt(node: NodeId, { since }: LatePeer): number {
    return since > this.#pingedAllAt ? since + this.usualMs(node) : Number.POSITIVE_INFINITY;
  }

  /**
   * In two cases a peer has as long as a visible tab until a suspicion. If its messages arrive but answer nothing, it may be overloaded. And
   * in a ring of two, each stall of the other member would cost the quorum.
   */
  #silentAt(node: NodeId, { since, quietSince }: LatePeer): number {
    const { times, ring } = this.#env;
    const roundTripMs = this.#roundTripMs(node);
    const longMs = Math.max(times.suspectAfter, this.#limitMs);
    // The peer has had one round trip before the ping.
    const quietAt = ring.members.size > 2 ? quietSince + this.#limitMs - roundTripMs : Number.POSITIVE_INFINITY;
    return Math.max(Math.min(quietAt, since + longMs), since + SLOWEST.factor * roundTripMs);
  }

  /** Whether the ping may be waiting behind long messages ([NET-14]), or at the keeper. */
  #mayBeDelayed(node: NodeId): boolean {
    const { routes, reach } = this.#env;
    const hub = reach.isDirect(node) ? undefined : routes.group.hub;
    return this.#links.isBusy(node) || (hub !== undefined && (this.isLate(hub) || this.#links.isBusy(hub)));
  }

  /** Finds the other silent members now, so that a request does not try them one after the other. */
  #pingMembers(): void {
    const { now, ring, pacing } = this.#env;
    this.#pingedAllAt = now;
    for (const node of ring.members.keys()) if (!pacing.idle.isAsleep(node)) this.reported(node);
  }

  /** An idle tab would notice the fault only after seconds. One name is enough, since each peer then pings all members itself. */
  #tellPeers(target: NodeId): void {
    const { out, reach, routes } = this.#env;
    if (routes.group.isOn) return;
    for (const peer of reach.peers())
      if (reach.isUsable(peer) && !this.isLate(peer)) out.send(peer, { type: 'probe', target });
  }

  /** The timer fires no sooner than needed: in a page whose timers are throttled, each early one makes all deadlines wait ([REQ-3]). */
  #judgeLater(): void {
    const { now, timers, times } = this.#env;
    const undecided = this.#undecided();
    if (undecided.length === 0) return;
    const deadlines = undecided.flatMap(([node, peer]) => [this.#pingAllAt(node, peer), this.#silentAt(node, peer)]);
    // A raised limit shrinks, and so brings these deadlines closer. A link may also stop being busy.
    const latest = now + (this.#limitMs > this.#leastLimitMs ? this.#leastLimitMs * OVERDUE : times.ping);
    const at = Math.min(latest, ...deadlines.filter((deadline) => deadline > now));
    if (at >= this.#timerAt) return;
    this.#timerAt = at;
    timers.at(at, { kind: 'silence' });
  }

  /** The peer is suspected, or its link has ended or is new. */
  forget(node: NodeId): void {
    this.#late.delete(node);
    this.#answeredAt.delete(node);
  }

  /** This node ran `ms` late. That time does not count as silence of its peers. */
  postpone(ms: number): void {
    this.#pingedAllAt += ms;
    this.#timerAt += ms;
    for (const peer of this.#late.values()) {
      peer.since += ms;
      peer.quietSince += ms;
    }
  }

  clear(): void {
    this.#late.clear();
  }
}
