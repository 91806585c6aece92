/**
 * The browser's TransportPort: WebRTC links, introduced by a signaling server, by this browser or by other links.
 * It has one Pair for every peer that was ever dialled or met, and keeps a link to each that is dialled, or met in the room.
 */

import type { KnownLink, Lane, TransportHandlers, TransportPort } from '../../api/ports.ts';
import type { NodeId } from '../../core/ids.ts';
import { createSecret } from '../../secret/keys.ts';
import { type Gate, openGate } from '../../secret/open-gate.ts';
import { successionOf } from '../../secret/rotation.ts';
import type { PeerName, Signal } from '../../signaling/protocol.ts';
import { addressOf, type Place } from '../identity/namespace.ts';
import { SignalingClient, type SignalingEvents } from '../signaling/client.ts';
import { Introductions } from '../signaling/signal-router.ts';
import { TabChannel } from '../signaling/tab-channel.ts';
import { type Contacts, FirstContact } from './bootstrap.ts';
import { type Natives, webRtcLinks } from './connection.ts';
import { Connectivity, type IceOptions } from './connectivity.ts';
import { mayStart, resumeWaiting } from './dial-queue.ts';
import { goodbye, hangingUp, healing } from './link-payloads.ts';
import type { DirectPath, PairWorld, Path } from './link-state.ts';
import { Pair } from './peer-link.ts';
import { Presence } from './presence.ts';
import type { SecretTransport } from './rotating-transport.ts';

export interface WebRtcOptions extends IceOptions, Pick<Place, 'room'> {
  /** Given in a room with a secret. */
  readonly gateOf?: (self: NodeId) => Gate;
  /** ws:// or wss:// */
  readonly signaling?: string | URL;
  /** The node's own token, which it shows the introducer again after a reload ([SIG-4]); made up if there is none. */
  readonly token?: (() => string | undefined) | undefined;
  /** Called with a secret that replaces this room's ([SEC-3]). */
  readonly replaced?: (successor: string) => void;
  /** The natives of a host that is no browser. */
  readonly natives?: Natives | undefined;
}

/** Peers that are remembered, with strangers that came and went. */
const pairsMax = 256;

/**
 * In ms. If a node in a crowd has no link, it asks the introducer for other names so often. A newcomer waits longer:
 * while hundreds arrive, links are slow, and new names end the tries that are under way.
 */
const askAgainMs = { known: 8000, newcomer: 20_000 };

interface Running {
  readonly gate: Gate;
  readonly handlers: TransportHandlers;
  /** The interface of all pairs to the others. */
  readonly world: PairWorld;
}

export class WebRtcTransport implements SecretTransport {
  readonly #options: WebRtcOptions;
  readonly #pairs = new Map<NodeId, Pair>();
  readonly #rejected = new Map<string, number>();
  readonly #contact = new FirstContact(() => this.#contacts());
  readonly #leaving = new AbortController();
  #dialled: ReadonlySet<NodeId> = new Set();
  /** Peers that were healed while there was no link by which to tell them. */
  readonly #untold = new Set<NodeId>();
  readonly #present = new Presence();
  #asking: ReturnType<typeof setInterval> | undefined;
  #isMember = false;
  #tabs: TabChannel | undefined;
  readonly #connectivity: Connectivity;
  readonly #madeUpToken = createSecret();
  #running: Running | undefined;
  /** Undefined while the page is away. */
  #signaling: SignalingClient | undefined;

  constructor(options: WebRtcOptions) {
    this.#options = options;
    this.#connectivity = new Connectivity(options, () => this.#running?.handlers.changed());
    this.#signaling = this.#call();
  }

  start(self: NodeId, handlers: TransportHandlers): void {
    if (this.#running !== undefined) throw new Error('a transport is started once');
    if (this.#leaving.signal.aborted) return;
    const gate = (this.#options.gateOf ?? openGate)(self);
    this.#running = { gate, handlers, world: this.#worldOf(gate, handlers) };
    // Events of the document pass by here, too. A host without a page has none of them.
    const on = (type: string, call: (event: Partial<PageTransitionEvent>) => void): void =>
      globalThis.addEventListener?.(type, call, { signal: this.#leaving.signal, capture: true });
    on('pagehide', () => this.#away());
    on('pageshow', ({ persisted }) => persisted && this.#join(gate.self));
    on('online', () => this.#signaling?.redial());
    // The page may have stood still until now.
    for (const type of ['visibilitychange', 'resume']) on(type, () => this.#signaling?.check());
    this.#join(gate.self);
  }

  introduced(): Promise<readonly NodeId[]> {
    return this.#contact.introduced;
  }

  dial(...[peers, about]: Parameters<TransportPort['dial']>): void {
    const running = this.#running;
    if (running === undefined || this.#leaving.signal.aborted) return;
    const { isMember, hangUp } = about ?? { isMember: this.#isMember, hangUp: [] };
    this.#dialled = new Set(peers.filter((peer) => peer !== running.gate.self.id));
    for (const peer of this.#dialled) this.#pair(peer);
    // A new member meets all that are there: some may be members of another ring.
    const isNewMember = isMember && !this.#isMember;
    for (const pair of this.#pairs.values()) if (isNewMember || this.#dialled.has(pair.peer)) pair.isApart = false;
    this.#isMember = isMember;
    this.#signaling?.turned(isMember);
    for (const peer of hangUp) if (!this.#dialled.has(peer)) this.#hangUp(peer);
    this.#wantAll();
    this.#contact.changed();
  }

  #hangUp(peer: NodeId): void {
    const pair = this.#pair(peer);
    // The peer may be asking for the link again.
    if (pair === undefined || (pair.isApart && !pair.open)) return;
    pair.sendPayload(hangingUp);
    pair.hangUp();
  }

  send(peer: NodeId, message: Uint8Array, lane: Lane): void {
    this.#pairs.get(peer)?.send(message, lane);
  }

  sendPayload(peer: NodeId, payload: Uint8Array): void {
    this.#pairs.get(peer)?.sendPayload(payload);
  }

  succeedBy(secret: string): void {
    for (const pair of this.#pairs.values()) pair.sendPayload(successionOf(secret));
  }

  links(): readonly KnownLink[] {
    return [...this.#pairs.values()].map(({ peer, link, cutWay }) => ({ peer, state: link, cut: cutWay }));
  }

  signaling(): 'open' | 'connecting' | 'closed' {
    return this.#signaling?.state ?? 'closed';
  }

  unlinked(): readonly NodeId[] {
    return this.#present.all.filter((peer) => {
      const pair = this.#pairs.get(peer);
      return pair?.wanted && !pair.open;
    });
  }

  isCrowd(): boolean {
    return this.#present.isPart;
  }

  troubles(): { readonly signaling: string | undefined; readonly 'no-links': string | undefined } {
    return { signaling: this.#signaling?.trouble?.message, 'no-links': this.#connectivity.alarm };
  }

  cut(peers: readonly NodeId[], direction: 'both' | 'send' | 'receive'): void {
    if (this.#leaving.signal.aborted) return;
    for (const peer of peers) {
      this.#untold.delete(peer);
      this.#pair(peer)?.cut(direction);
    }
  }

  heal(peers: readonly NodeId[] = [...this.#pairs.keys()]): void {
    for (const peer of peers) {
      const pair = this.#pairs.get(peer);
      pair?.cut(undefined);
      if (pair?.open) pair.sendPayload(healing);
      else this.#untold.add(peer);
    }
  }

  rejected(): Readonly<Record<string, number>> {
    return Object.fromEntries(this.#rejected);
  }

  stop(isDeath = false): void {
    if (this.#leaving.signal.aborted) return;
    this.#leaving.abort();
    this.#contact.stop();
    this.#connectivity.stop();
    this.#askAgainIfAlone();
    this.#away(isDeath);
  }

  #join(self: PeerName): void {
    const { room, token, signaling = '', natives } = this.#options;
    this.#signaling ??= this.#call();
    this.#signaling.turned(this.#isMember);
    this.#signaling.join({ room, ...self, token: token?.() ?? this.#madeUpToken });
    this.#wantAll();
    // A host that is no browser has no other tabs, and no user who would go on alone: it waits for the introducer.
    if (natives !== undefined) return;
    const { host, pathname } = new URL(signaling);
    this.#tabs ??= new TabChannel(JSON.stringify(['tabring', host + pathname, room]), self, {
      joined: (peer) => this.#present.browser.get(peer.id) !== peer.instance && this.#joined(peer, 'browser'),
      signal: (from, payload) => this.#receive(from, payload, 'browser'),
      answered: () => this.#contact.changed(),
      rejected: (reason) => this.#reject(reason),
    });
  }

  #call(): SignalingClient {
    const events: SignalingEvents = {
      welcome: (peers, iceServers, isPart) => {
        this.#present.isPart = isPart;
        this.#connectivity.offer(iceServers);
        this.#welcome(peers);
      },
      joined: (peer) => this.#joined(peer, 'room'),
      left: ({ id, instance }) => this.#present.room.get(id) === instance && this.#left(id, 'room'),
      signal: (from, payload) => this.#receive(from, payload, 'room'),
      changed: () => this.#signalingChanged(),
      rejected: (reason) => this.#reject(reason),
    };
    return new SignalingClient(addressOf(this.#options), events, this.#options.natives);
  }

  /** Says goodbye, so that no peer has to find out by waiting ([NET-2]). */
  #away(isDeath = false): void {
    this.#tabs?.stop();
    this.#tabs = undefined;
    this.#present.browser.clear();
    for (const pair of this.#pairs.values()) {
      pair.want(false);
      if (!isDeath) pair.sendPayload(goodbye);
      pair.end();
    }
    const signaling = this.#signaling;
    this.#signaling = undefined;
    signaling?.stop();
  }

  #welcome(peers: readonly PeerName[]): void {
    // This may be another server, which these peers have yet to join ([SIG-6]).
    for (const id of this.#present.room.keys()) if (!peers.some((peer) => peer.id === id)) this.#left(id, 'room');
    for (const peer of peers) this.#joined(peer, 'room');
    this.#presenceChanged();
    this.#contact.changed();
  }

  /** Whether a link has named the members: from then on, this node knows whom it needs. */
  get #isTold(): boolean {
    return this.#dialled.size > 0 && this.#neighbours().length > 0;
  }

  /** The direct ways to a peer, the quickest first. In a crowd, the introducer does not name all to whom it passes signals. */
  #direct(peer: NodeId): readonly DirectPath[] {
    const isUnnamed = this.#present.isPart && this.#dialled.has(peer) && this.signaling() === 'open';
    return [...new Set([...this.#present.ways(peer), ...(isUnnamed ? (['room'] as const) : [])])];
  }

  /**
   * A node that joins without links to members there asks stand-ins, which know nothing, for the data of
   * owners. Until a link has named the members, all peers there may be members, whatever this node knew before.
   */
  #contacts(): Contacts {
    const isTold = this.#isTold;
    const missing = this.unlinked().filter((peer) => !isTold || this.#dialled.has(peer));
    // While the introducer is away, only the tabs of this browser can be met.
    const isKnown = this.signaling() === 'open' || Boolean(this.#signaling?.isAway && this.#tabs?.isAnswered);
    const open = [...this.#pairs.values()].filter((pair) => pair.open).map((pair) => pair.peer);
    const peers = [...new Set([...this.#present.all, ...open])];
    return { isKnown, missing: missing.length, links: this.#neighbours().length, peers };
  }

  #joined(peer: PeerName, way: DirectPath): void {
    if (!this.#running?.gate.mayBeIn(peer)) return this.#reject('presence');
    const pair = this.#pair(peer.id);
    if (pair === undefined) return;
    this.#present[way].set(peer.id, peer.instance);
    pair.met(peer.instance, way === 'browser');
    this.#wantAll();
    this.#presenceChanged();
  }

  #left(peer: NodeId, way: DirectPath): void {
    if (!this.#present[way].delete(peer)) return;
    this.#pairs.get(peer)?.missed();
    this.#wantAll();
    this.#presenceChanged();
    this.#contact.changed();
  }

  #signalingChanged(): void {
    // The loss of the introducer harms no link. Only the list of peers in the room is unknown after it.
    this.#present.room.clear();
    this.#wantAll();
    const { trouble, refused = false, isAway = false } = this.#signaling ?? {};
    if (refused && trouble !== undefined) this.#contact.refuse(trouble);
    if (isAway) this.#contact.changed();
    this.#presenceChanged();
  }

  /** The peers in the room, or the open links, have changed. */
  #presenceChanged(): void {
    if (this.#leaving.signal.aborted) return;
    // A peer that was cut off on purpose says nothing about the network.
    const expected = this.#present.all.filter((peer) => this.#pairs.get(peer)?.link !== 'cut');
    this.#connectivity.update(expected.length, this.#neighbours().length);
    this.#askAgainIfAlone();
    this.#running?.handlers.changed();
  }

  /** All members that this node knows may be gone ([CROWD-8]), or out of its reach ([CROWD-12]). */
  #askAgainIfAlone(): void {
    const isAlone = this.#present.isPart && this.#neighbours().length === 0;
    const ms = this.#dialled.size > 0 ? askAgainMs.known : askAgainMs.newcomer;
    if (isAlone && !this.#leaving.signal.aborted) this.#asking ??= setInterval(() => this.#signaling?.renew(), ms);
    else {
      clearInterval(this.#asking);
      this.#asking = undefined;
    }
  }

  #wantAll(): void {
    if (this.#signaling === undefined) return;
    const met = this.#present.toLink({
      self: this.#running?.gate.self.id ?? '',
      isMember: this.#isMember,
      pair: (peer) => this.#pairs.get(peer),
      isAlone: this.#neighbours().length === 0,
      isTold: this.#isTold,
    });
    for (const pair of this.#pairs.values()) pair.want(this.#dialled.has(pair.peer) || met.has(pair.peer));
  }

  #receive(from: PeerName, signal: Signal, path: Path): void {
    if (this.#signaling === undefined) return;
    const opened = this.#running?.gate.open(from, signal);
    if (opened === undefined) return this.#reject('signal');
    this.#connectivity.heard();
    for (const each of opened) this.#pair(from.id)?.receive(from, each, path);
  }

  #reject(reason: string): void {
    this.#rejected.set(reason, (this.#rejected.get(reason) ?? 0) + 1);
  }

  /** The pair with this peer, made at the first mention; none with this node itself. */
  #pair(peer: NodeId): Pair | undefined {
    const running = this.#running;
    const known = this.#pairs.get(peer);
    if (known !== undefined || running === undefined || peer === running.gate.self.id) return known;
    for (const [id, old] of this.#pairs)
      if (this.#pairs.size >= pairsMax && !old.wanted && old.link === 'closed') this.#pairs.delete(id);
    const pair = new Pair(peer, running.world);
    this.#pairs.set(peer, pair);
    return pair;
  }

  #pairChanged(): void {
    if (this.#leaving.signal.aborted) return;
    queueMicrotask(() => {
      // A newcomer in a crowd tries other peers if some do not answer, until it has enough links.
      if (this.#present.isCrowd) this.#wantAll();
      resumeWaiting([...this.#pairs.values()]);
    });
    this.#presenceChanged();
  }

  /** The first link is a way to all other peers. If a link comes up after tries in vain (`again`), a cut may be over. */
  #up(peer: NodeId, again: boolean, handlers: TransportHandlers): void {
    if (this.#untold.delete(peer)) this.sendPayload(peer, healing);
    handlers.up(peer);
    this.#contact.changed();
    const isFirst = this.#neighbours().length === 1;
    for (const pair of this.#pairs.values())
      if ((again && pair.failures > 0) || (isFirst && this.#direct(pair.peer).length === 0)) pair.kick();
  }

  #neighbours(): readonly Pair[] {
    return [...this.#pairs.values()].filter((pair) => pair.link === 'open');
  }

  /** In a crowd, most neighbours of a member have few links. */
  #relays(): readonly Pair[] {
    const neighbours = this.#neighbours();
    const dialled = neighbours.filter(({ peer }) => this.#dialled.has(peer));
    return this.#present.isCrowd && dialled.length > 0 ? dialled : neighbours;
  }

  #worldOf(gate: Gate, handlers: TransportHandlers): PairWorld {
    const introductions = new Introductions({
      neighbours: () => this.#neighbours(),
      relays: () => this.#relays(),
      direct: (peer) => this.#direct(peer),
      send: (way, to, signal) => (way === 'room' ? this.#signaling : this.#tabs)?.send(to, signal),
      receive: (from, signal, path) => this.#receive(from, signal, path),
      replaced: (successor) => this.#options.replaced?.(successor),
      other: (from, payload) => handlers.payload?.(from, payload) !== false,
    });
    return {
      self: gate.self,
      makeLink: webRtcLinks(() => this.#connectivity.ice(), gate, this.#options.natives),
      paths: (to, failures) => introductions.paths(to, failures),
      post: (to, signal, paths) => introductions.post(to, gate.seal(to, signal), paths),
      mayStart: (asking) => mayStart([...this.#pairs.values()], asking),
      isMember: (peer) => this.#dialled.has(peer),
      up: (peer, again) => this.#up(peer, again, handlers),
      down: (peer, saidGoodbye) => {
        if (saidGoodbye) this.#left(peer, 'browser');
        else if (!this.#pairs.get(peer)?.isApart) this.#signaling?.hurry();
        if (!this.#leaving.signal.aborted) handlers.down(peer, saidGoodbye);
      },
      unanswered: (peer) => this.#left(peer, 'browser'),
      message: (peer, bytes) => handlers.message(peer, bytes),
      payload: (pair, bytes) => introductions.payload(pair, bytes),
      rejected: (reason) => this.#reject(reason),
      changed: () => this.#pairChanged(),
    };
  }
}
