/**
 * The failure detector (P§4.8.3): tells this node which peers are likely to answer, so that requests avoid the others ([MEM-3], [MEM-4]). It
 * judges by round trips of pings and requests, by closed links and by silence. A suspect is probed through other nodes before it counts as
 * unreachable. As in the paper, the verdicts change no placement. Requests do not wait for a suspicion: silence.ts gives them quicker verdicts.
 *
 *   up ──silence or closed link──► suspect ──no other node reaches it either──► unreachable
 *    ▲                                │ another node reaches it: stays suspect
 *    └───────── a round trip ─────────┴───────────────────────────────────────┘
 *
 * One exchange proves both directions: a ping says how long the answer to the previous one took. So the pinged node has a round trip, too, and
 * need not ping. Each peer is pinged in its *turn*, and the more links a node has, the rarer the turns are. A peer is judged only while it owes
 * an answer, to a ping or to a request.
 */

import { backoff } from '../../basics/backoff.ts';
import type { NodeId } from '../../ids.ts';
import { answersInRound, asksInRound, type Message, type MessageOf, type MessageType } from '../../message.ts';
import type { Handlers } from '../../step/handlers.ts';
import type { Needs } from '../capabilities/needs.ts';
import { RoundTrip } from './round-trip.ts';
import { Silence } from './silence.ts';

type Env = Needs<'out' | 'timers' | 'calls' | 'random' | 'placement' | 'reach' | 'routes' | 'pacing'>;

type Verdict = 'up' | 'suspect' | 'unreachable';

interface Peer {
  linked: boolean;
  /** The member that carries the link; undefined if the link is direct. */
  via: NodeId | undefined;
  verdict: Verdict;
  /** When a message last came from it. */
  heardAt: number | undefined;
  /** When a message last came from the peer, or another node last said that it reaches the peer. */
  heardOfAt: number | undefined;
  readonly roundTrip: RoundTrip;
  /** When other nodes were last asked about it. */
  probedAt: number;
  /** How often other nodes were asked since it is unreachable. */
  probes: number;
  /** Since when it owes an answer; undefined if it owes none. */
  owesSince: number | undefined;
  /** When this node answered the peer's last ping. The peer's next ping reports the round-trip time, which proves that the answer arrived. */
  pongedAt: number;
  /** When it is pinged again, if it owes nothing. */
  turnAt: number;
  /** The pings without an answer, oldest first. */
  pings: readonly Ping[];
  /** The round-trip time of this node's last ping, until the next ping reports it to the peer. */
  untoldMs: number | undefined;
}

interface Ping {
  readonly seq: number;
  readonly sentAt: number;
}

/** The ticks (half seconds) between two pings of a peer: 2 with 4 links, 5 with 15. So an idle node sends few messages a second. */
const TURN = {
  perLink: 1 / 3,
  least: 2,
  most: 32,
  /** Between a tab and its hub. Pings can be rare, since a WebSocket reports when it closes, and each request tests it. */
  ofHub: 20,
};
/** In ticks. Of two peers, the one with the smaller id pings this long before its turn, so that the other need not. */
const LEAD = 0.5;
/** In ticks. The peer with the larger id pings this long after its turn, if no ping has come. */
const GRACE = 0.25;

/** When a node gets this many links, it pings at once: gossip-budget.ts needs a round-trip time before the next tick ([MEM-35]). */
const MANY_LINKS = 6;
/** How many other nodes are asked whether they reach a suspect. */
const PROBES = 3;
/** The time between probes of an unreachable member doubles at most this many times: from 1.8 s to a minute. */
const MOST_DOUBLINGS = 5;

/** Requests that one of the PROOFS answers, if the node is there. */
const ASKS: ReadonlySet<MessageType> = new Set(['store', 'offer', 'fetch', 'load', 'compare']);

/** Messages that only come in answer to one of this node's: they prove that the link works both ways. */
const PROOFS: ReadonlySet<MessageType> = new Set([
  'stored',
  'refused',
  'lacking',
  'fetched',
  'loaded',
  'pong',
  'compared',
  'leaves',
  'listed',
  'page',
]);

/** Looks inside a relayed message: the node that passes a request on owes its answer, and the answer proves the link to that node. */
const unwrapped = (message: Message): Message => (message.type === 'relay' ? message.message : message);

const asks = (message: Message): boolean => (message.type === 'round' ? asksInRound(message) : ASKS.has(message.type));

const proves = (message: Message): boolean =>
  message.type === 'round' ? answersInRound(message) : PROOFS.has(message.type);

/** Reasons to give a peer more time to answer, as other parts of the node know them. */
interface Conditions {
  isHidden(node: NodeId): boolean;
  /** Whether long messages fill the link. */
  isBusy(node: NodeId): boolean;
}

export class Detector {
  readonly silence: Silence;
  readonly #env: Env;
  readonly #conditions: Conditions;
  readonly #peers = new Map<NodeId, Peer>();
  #linked: readonly NodeId[] | undefined;
  #seq = 0;
  /** When any peer has last answered. */
  #answeredAt = Number.NEGATIVE_INFINITY;

  constructor(env: Env, conditions: Conditions) {
    this.#env = env;
    this.#conditions = conditions;
    this.silence = new Silence(env, {
      ping: (node) => this.#pingLate(node),
      areMeasured: () => this.linked().some((node) => this.roundTrip(node) !== undefined),
      isBusy: (node) => conditions.isBusy(env.reach.nextHop(node) ?? node),
    });
  }

  register(on: Handlers): void {
    on.messages.handle(['ping', 'pong', 'probe', 'probed'], (message, from) => this.receive(from, message));
    on.timers.handle('probe', ({ peer }) => this.probeEnded(peer));
  }

  /** This ping is in addition to the peer's turn, and does not count towards a suspicion. */
  #pingLate(node: NodeId): void {
    const { out, calls } = this.#env;
    const peer = this.#peers.get(node);
    // A gateway passes on only requests ([CROWD-3]), so a visitor in a crowd pings the other members with the cheapest one.
    if (!peer?.linked) out.send(node, { type: 'fetch', id: calls.nextId(), key: 'ping', brief: true });
    // In an overload, pings are slow too, and more of them would add to it.
    else if (peer.pings.length === 0) this.#sendPing(node, peer);
  }

  #peer(node: NodeId): Peer {
    const known = this.#peers.get(node);
    if (known) return known;
    const peer: Peer = {
      linked: false,
      via: undefined,
      verdict: 'unreachable',
      heardAt: undefined,
      heardOfAt: undefined,
      roundTrip: new RoundTrip(),
      probedAt: Number.NEGATIVE_INFINITY,
      probes: 0,
      owesSince: undefined,
      pongedAt: Number.NEGATIVE_INFINITY,
      turnAt: Number.NEGATIVE_INFINITY,
      pings: [],
      untoldMs: undefined,
    };
    this.#peers.set(node, peer);
    return peer;
  }

  /** Whether a request sent now will likely be answered. */
  usable(node: NodeId): boolean {
    const peer = this.#peers.get(node);
    return peer?.linked === true && peer.verdict === 'up';
  }

  isLinked(node: NodeId): boolean {
    return this.#peers.get(node)?.linked === true;
  }

  usableDirectly(node: NodeId): boolean {
    return this.usable(node) && this.via(node) === undefined;
  }

  /** The relay of the link to this peer; undefined if the link is direct, or there is none. */
  via(node: NodeId): NodeId | undefined {
    return this.#peers.get(node)?.via;
  }

  get size(): number {
    return this.#peers.size;
  }

  verdict(node: NodeId): Verdict {
    return this.#peers.get(node)?.verdict ?? 'unreachable';
  }

  heardAt(node: NodeId): number | undefined {
    return this.#peers.get(node)?.heardAt;
  }

  heardOfAt(node: NodeId): number | undefined {
    return this.#peers.get(node)?.heardOfAt;
  }

  /** For how many ms the peer has owed an answer. */
  silentMs(node: NodeId): number {
    const { now } = this.#env;
    return now - (this.#peers.get(node)?.owesSince ?? now);
  }

  roundTrip(node: NodeId): number | undefined {
    return this.#peers.get(node)?.roundTrip.ms;
  }

  /** The linked peers, suspected or not. */
  linked(): readonly NodeId[] {
    this.#linked ??= [...this.#peers].filter(([, peer]) => peer.linked).map(([node]) => node);
    return this.#linked;
  }

  linkUp(node: NodeId): void {
    const peer = this.#peer(node);
    peer.linked = true;
    peer.via = undefined;
    this.#linked = undefined;
    peer.verdict = 'up';
    peer.owesSince = undefined;
    peer.turnAt = this.#env.now;
    peer.pings = [];
    peer.untoldMs = undefined;
    this.silence.forget(node);
    if (this.linked().length === MANY_LINKS) this.check(node);
  }

  /** The hub lists the peer among the tabs that it reaches. That counts as a round trip ([GROUP-2]). */
  listed(node: NodeId, hub: NodeId): void {
    const { now } = this.#env;
    this.linkUp(node);
    Object.assign(this.#peer(node), { via: hub, heardAt: now, heardOfAt: now });
  }

  /** The hub no longer lists the peer. This node takes the hub's verdict, and does not probe. */
  unlisted(node: NodeId): void {
    this.#peer(node).verdict = 'unreachable';
    this.peerDown(node);
  }

  /**
   * The link to the peer goes through the relay `via` from now on, or directly. The verdict stays: a relay's announcement does not prove that
   * the route works, so a new link is used only after a round trip.
   */
  routed(node: NodeId, via: NodeId | undefined): void {
    const peer = this.#peer(node);
    peer.linked = true;
    peer.via = via;
    this.#linked = undefined;
    // The peer's outstanding answers may have been lost on the old route.
    peer.owesSince = undefined;
    this.#ping(node, peer, this.#patience(node, peer));
  }

  /**
   * The peer has chosen the relay `via`, and this node follows. It sends no ping: the peer may be following this node at the same moment, and
   * each ping would cause the next ([RELAY-12]). If an answer was lost on the old route, a later tick pings.
   */
  followed(node: NodeId, via: NodeId): void {
    const peer = this.#peer(node);
    peer.via = via;
    if (peer.owesSince !== undefined) peer.owesSince = this.#env.now;
  }

  peerDown(node: NodeId): void {
    const peer = this.#peer(node);
    peer.linked = false;
    peer.via = undefined;
    this.#linked = undefined;
    if (peer.verdict === 'up') this.#suspect(node, peer);
  }

  /** The server has answered for the keeper, which is closed while the room is idle. The keeper counts as heard, but still owes its answers. */
  sleeps(node: NodeId): void {
    const peer = this.#peer(node);
    peer.heardAt = this.#env.now;
    peer.heardOfAt = this.#env.now;
  }

  /** A message came. Returns whether it proves that an unusable peer is usable again. */
  heard(node: NodeId, message: Message): boolean {
    const { now, self } = this.#env;
    // A node also sends messages to itself, such as the ack of its own commit.
    if (node === self) return false;
    const peer = this.#peer(node);
    peer.roundTrip.heard(peer.heardAt ?? now, now, peer.pings);
    peer.heardAt = now;
    peer.heardOfAt = now;
    // A message from a peer that is not up suggests that the link works again, so the next tick pings the peer.
    if (peer.verdict !== 'up') peer.turnAt = now;
    const provenAt = this.#provenAt(peer, message);
    this.silence.heard(node);
    if (provenAt === undefined) return false;
    this.#answeredAt = Math.max(this.#answeredAt, provenAt);
    // A busy link's rounds replace its pings. Only a ping measures the round trip, so the first one is still sent.
    if (message.type === 'round' && peer.roundTrip.ms !== undefined) this.#putOffPing(node, peer);
    // The proof covers only the time up to `provenAt`. A request that was sent after that still needs its answer.
    if (peer.owesSince === undefined || peer.owesSince <= provenAt) {
      this.silence.answered(node, now - (peer.owesSince ?? now));
      peer.owesSince = undefined;
    }
    if (!peer.linked || peer.verdict === 'up') return false;
    peer.verdict = 'up';
    return true;
  }

  /** The time at which the link has worked both ways, if the message proves that. */
  #provenAt(peer: Peer, message: Message): number | undefined {
    // A ping that reports a round trip proves that this node's last pong has arrived.
    if (message.type === 'ping' && message.rttMs !== undefined) return peer.pongedAt;
    return proves(unwrapped(message)) ? this.#env.now : undefined;
  }

  /** A message goes to the peer, which may have to answer it. */
  sent(node: NodeId, message: Message): void {
    // A relay owes the answer to a relayed ping, too. So it is suspected no later than the peers behind it.
    const isRelayedPing = message.type === 'relay' && message.to !== undefined && message.message.type === 'ping';
    const peer = isRelayedPing || asks(unwrapped(message)) ? this.#peers.get(node) : undefined;
    if (peer?.verdict === 'up') peer.owesSince ??= this.#env.now;
  }

  receive(from: NodeId, message: MessageOf<'ping' | 'pong' | 'probe' | 'probed'>): void {
    const { out, self } = this.#env;
    switch (message.type) {
      case 'ping':
        if (message.rttMs !== undefined) this.#measured(from, message.rttMs);
        if (!message.isMarker && message.announces === undefined) this.#peer(from).pongedAt = this.#env.now;
        return out.send(from, { type: 'pong', seq: message.seq });
      case 'pong':
        return this.#pong(from, message.seq);
      case 'probe': {
        const { target } = message;
        if (this.usable(target) && (this.#env.routes.group.isHub || this.#env.pacing.idle.defers(target)))
          this.check(target);
        this.silence.reported(target);
        return out.send(from, { type: 'probed', target, alive: target === self || this.usable(target) });
      }
      case 'probed':
        return this.#probed(message.target, message.alive);
      default:
        message satisfies never;
    }
  }

  #pong(node: NodeId, seq: number): void {
    const peer = this.#peer(node);
    const ping = peer.pings.find((sent) => sent.seq === seq);
    if (ping === undefined) return;
    if (!peer.roundTrip.ponged(ping.sentAt, this.#env.now)) {
      // Only a new ping tells whether the peer was paused, or the link has become slow.
      peer.pings = [];
      return this.check(node);
    }
    peer.pings = peer.pings.filter((sent) => sent.seq > seq);
    peer.untoldMs = Math.max(0, this.#env.now - ping.sentAt);
    this.#measured(node, peer.untoldMs);
  }

  /** A ping was answered, one of this node's or of the peer's. */
  #measured(node: NodeId, rttMs: number): void {
    const peer = this.#peer(node);
    peer.roundTrip.sample(rttMs);
    this.#putOffPing(node, peer);
  }

  #putOffPing(node: NodeId, peer: Peer): void {
    const { now, self, times } = this.#env;
    peer.turnAt = now + (this.#turnTicks(node) + (self < node ? -LEAD : GRACE)) * times.ping;
  }

  /**
   * The ticks between two pings of this peer. Between a member and its visitors in a crowd (a large room), the interval has no upper bound, so that
   * more visitors do not mean more pings for the member ([CROWD-7]). Two hidden tabs ping each other less often, since no user waits for their
   * verdicts ([MEM-4]).
   */
  #turnTicks(node: NodeId): number {
    const { self, times } = this.#env;
    const { crowd, group } = this.#env.routes;
    const ticks = (links: number): number => Math.max(TURN.least, Math.ceil(links * TURN.perLink));
    if ((group.isHub ? group.includes(node) : group.hub === node) && this.usable(node)) return TURN.ofHub;
    if (crowd.isOwnVisitor(node)) return ticks(crowd.linksOf(self));
    if (crowd.isVisitor) return ticks(this.usable(node) ? crowd.linksOf(node) : 0);
    const isUnseen = this.#conditions.isHidden(self) && this.#conditions.isHidden(node) && this.usable(node);
    return Math.min(TURN.most, ticks(this.#env.reach.peers().length) * (isUnseen ? times.hiddenFactor : 1));
  }

  /** Pings the peer now. On an idle link pings are rare, so the verdict may be old. */
  check(node: NodeId): void {
    const peer = this.#peer(node);
    this.#ping(node, peer, this.#patience(node, peer));
  }

  /** Another node has lost the peer: it is pinged at once, and has only one tick to answer. */
  doubt(node: NodeId): void {
    const { now, times } = this.#env;
    const peer = this.#peer(node);
    const patience = this.#patience(node, peer);
    this.#ping(node, peer, patience);
    peer.owesSince = Math.min(peer.owesSince ?? now, now - patience + times.ping);
  }

  /** Pings the linked peers whose turn it is, and those that are late. Judges the late ones, and returns the new suspects. */
  tick(): NodeId[] {
    const { now, ring, times } = this.#env;
    const suspects: NodeId[] = [];
    const aloneMs = now - this.#aloneSince;
    for (const [node, peer] of this.#peers) {
      // A node that is no member and has no link is forgotten.
      if (!peer.linked && !ring.members.has(node) && !ring.out.has(node)) this.#peers.delete(node);
      else if (this.#isProbeDue(node, peer)) this.#probe(node, peer);
      if (!peer.linked) continue;
      const silentMs = now - (peer.owesSince ?? now);
      const patience = this.#patience(node, peer);
      const isAsked = silentMs >= times.ping;
      if (isAsked) this.#overdue(node, peer);
      const isVouchedFor = peer.verdict === 'up' && this.#env.routes.group.isQuiet(node);
      if (isVouchedFor) peer.heardAt = peer.heardOfAt = now;
      // If no peer answers, this node may be cut off, and pings all peers to find out. It waits longer if the ping would wake the sleeping keeper.
      const mayBeAlone = aloneMs >= (this.#env.pacing.idle.isAsleep(node) ? times.suspectAfter : times.ping);
      if (isAsked || (!isVouchedFor && (this.#hasTurn(node, peer) || mayBeAlone))) this.#ping(node, peer, patience);
      // If all peers fell silent together, this node is cut off: each owes its answer from that moment ([MEM-3]).
      if (isAsked && aloneMs > times.suspectAfter) peer.owesSince = Math.min(peer.owesSince ?? now, now - aloneMs);
      if (now - (peer.owesSince ?? now) <= patience) continue;
      this.#suspect(node, peer);
      suspects.push(node);
    }
    return suspects;
  }

  /** A member owes an answer that no request may be waiting for. In a group, the hub finds the silent tabs for all others. */
  #overdue(node: NodeId, { pings, owesSince = 0 }: Peer): void {
    const { ring, routes } = this.#env;
    const ping = pings.find(({ sentAt }) => sentAt >= owesSince);
    if (ping && ring.members.has(node) && !routes.group.isOn) this.silence.missed(node, ping.sentAt);
  }

  #hasTurn(node: NodeId, { turnAt }: Peer): boolean {
    return (
      this.#env.now >= turnAt && (!this.#env.pacing.idle.defers(node) || this.#env.pacing.idle.mesh.isNeighbour(node))
    );
  }

  /** How many ms the peer may owe an answer. If its answers mostly take long, it gets more time, up to twice as much. */
  #patience(node: NodeId, { roundTrip }: Peer): number {
    const rttMs = roundTrip.ms ?? 0;
    const { suspectAfter, hiddenFactor, requestTimeout } = this.#env.times;
    const { isHidden, isBusy } = this.#conditions;
    // On a saturated link, pings queue behind long messages, and one lost packet stalls the link for seconds ([NET-14]).
    const stallMs = isBusy(node) ? requestTimeout : 0;
    return (suspectAfter + Math.min(rttMs, suspectAfter)) * (isHidden(node) ? hiddenFactor : 1) + stallMs;
  }

  /**
   * The time of the oldest request after which no peer has answered anything. Infinity if there is none, or only one
   * peer is up.
   */
  get #aloneSince(): number {
    const peers = [...this.#peers.values()].filter(({ linked, verdict }) => linked && verdict === 'up');
    const unanswered = peers.flatMap(({ owesSince }) => owesSince ?? []).filter((at) => at > this.#answeredAt);
    return peers.length > 1 ? Math.min(...unanswered) : Number.POSITIVE_INFINITY;
  }

  /** A suspect is asked about again and again, an unreachable member ever less often: other nodes may reach it by now. */
  #isProbeDue(node: NodeId, { verdict, probedAt, probes }: Peer): boolean {
    const { now, ring, times, pacing } = this.#env;
    if (verdict === 'up' || (verdict === 'unreachable' && !ring.members.has(node))) return false;
    // The hub announces a member that is back, so its tabs need not probe.
    if (verdict === 'unreachable' && this.#env.routes.group.isOn) return false;
    return now - probedAt > backoff({ least: times.suspectAfter }, probes) && !pacing.idle.defersAll;
  }

  #ping(node: NodeId, peer: Peer, patience: number): void {
    const { now, times } = this.#env;
    peer.pings = peer.pings.filter(({ sentAt }) => now - sentAt <= patience);
    this.#sendPing(node, peer);
    peer.turnAt = now + this.#turnTicks(node) * times.ping;
    if (peer.verdict === 'up') peer.owesSince ??= now;
  }

  #sendPing(node: NodeId, peer: Peer): void {
    const { now, out } = this.#env;
    const seq = ++this.#seq;
    peer.pings = [...peer.pings, { seq, sentAt: now }];
    out.send(node, { type: 'ping', seq, ...(peer.untoldMs !== undefined && { rttMs: peer.untoldMs }) });
    peer.untoldMs = undefined;
  }

  #suspect(node: NodeId, peer: Peer): void {
    peer.verdict = 'suspect';
    peer.owesSince = undefined;
    peer.probes = 0;
    this.#env.out.mark('suspect');
    this.#env.out.notice({ kind: 'membership' });
    this.#probe(node, peer);
  }

  #probe(node: NodeId, peer: Peer): void {
    const { now, out, timers, random } = this.#env;
    const { crowd } = this.#env.routes;
    peer.probedAt = now;
    if (peer.verdict === 'unreachable') peer.probes = Math.min(peer.probes + 1, MOST_DOUBLINGS);
    // In a crowd, only members ask, and only about each other.
    const asked = crowd.isVisitor || crowd.isOwnVisitor(node) ? [] : this.#env.reach.peers();
    // A probe would wake the sleeping keeper for nothing: if the absent member had come back, the keeper would be awake.
    const knowsNoMore = (other: NodeId): boolean =>
      peer.verdict === 'unreachable' && this.#env.pacing.idle.isAsleep(other);
    const others = asked.filter((other) => other !== node && this.usable(other) && !knowsNoMore(other));
    // In an idle room without a keeper, each node pings only two neighbours. So all peers get the probe, or they would not notice the silence
    // ([NET-23]).
    const alertsAll = peer.linked && others.some((other) => this.#env.pacing.idle.mesh.isLazy(other));
    for (const other of alertsAll ? others : random.pick(others, PROBES))
      out.send(other, { type: 'probe', target: node });
    timers.at(now + this.#env.times.probeTimeout, { kind: 'probe', peer: node });
  }

  /** Another node has answered about `target`, which it may reach though this node does not. */
  #probed(target: NodeId, alive: boolean): void {
    const peer = this.#peers.get(target);
    if (!alive || peer === undefined || peer.verdict === 'up') return;
    peer.heardOfAt = this.#env.now;
    peer.probes = 0;
    if (peer.verdict === 'unreachable') peer.verdict = 'suspect';
  }

  /** The probes have had their time: if no node has news of the suspect, it is unreachable. */
  probeEnded(node: NodeId): void {
    const peer = this.#peers.get(node);
    if (peer === undefined || peer.verdict !== 'suspect') return;
    // A peer whose link works only towards this node still pings once in each turn. A message within the last turn therefore keeps it a suspect.
    const { now, times } = this.#env;
    const lastTurn = peer.linked ? now - (this.#turnTicks(node) + 1) * times.ping : now;
    if (peer.heardOfAt !== undefined && peer.heardOfAt > Math.min(peer.probedAt, lastTurn)) return;
    peer.verdict = 'unreachable';
    this.#env.out.notice({ kind: 'membership' });
  }

  /** This node ran `ms` late. That time does not count as silence of its peers. */
  postpone(ms: number): void {
    this.silence.postpone(ms);
    for (const peer of this.#peers.values()) {
      if (peer.owesSince !== undefined) peer.owesSince += ms;
      peer.pings = peer.pings.map(({ seq, sentAt }) => ({ seq, sentAt: sentAt + ms }));
    }
  }

  /** This node itself was stalled: the silence of peers proves nothing ([MEM-16]). */
  stalled(): void {
    this.silence.clear();
    for (const peer of this.#peers.values()) {
      peer.owesSince = undefined;
      peer.pings = [];
      if (peer.linked) peer.verdict = 'up';
    }
  }
}
