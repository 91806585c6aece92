/**
 * The browser's TransportPort: WebRTC links to the peers of a room. docs/ARCHITECTURE.md follows a link through this folder.
 *
 *   introducer (SignalingClient) ──┐ who is present, signals
 *   this browser (TabChannel) ─────┼────────────────────────► WebRtcTransport ──► a PeerLink per peer ──► Connection
 *   linked peers (SignalRouter) ───┘                                ▲
 *                                                    the core ──────┘ `dial`: the members that it needs
 *
 * The transport decides which links are wanted: those to peers that the core dials, and those to peers that are present
 * (roster.ts). Each PeerLink then makes its link by itself.
 *
 * A room without a server has no introducer, and its connections are BroadcastChannels (channel-connection.ts).
 */
import { NoSignalingServer } from '../../api/no-signaling-server.ts';
import type { KeeperLink, KnownLink, Lane, TransportHandlers, TransportPort } from '../../api/ports.ts';
import type { NodeId } from '../../core/ids.ts';
import { createSecret } from '../../secret/keys.ts';
import { type Gate, openGate } from '../../secret/open-gate.ts';
import { newSecretPayload } from '../../secret/rotation.ts';
import type { KeepRequest, PeerName, Signal } from '../../signaling/protocol.ts';
import { addressOf, type Namespace, serverNameOf } from '../identity/namespace.ts';
import { SignalingClient, type SignalingEvents } from '../signaling/client.ts';
import { SignalRouter } from '../signaling/signal-router.ts';
import { TabChannel } from '../signaling/tab-channel.ts';
import { Bootstrap, type Contacts } from './bootstrap.ts';
import { channelConnections } from './channel-connection.ts';
import { type Natives, webRtcConnections } from './connection.ts';
import { Connectivity, type IceOptions } from './connectivity.ts';
import { mayStart, resumeQueued } from './dial-queue.ts';
import { goodbye, hangingUp, healing } from './link-payloads.ts';
import type { DirectPath, LinkHost, Path } from './link-state.ts';
import { PeerLink } from './peer-link.ts';
import { Roster } from './roster.ts';
import type { SecretTransport } from './rotating-transport.ts';

export interface WebRtcOptions extends IceOptions, Pick<Namespace, 'room'> {
  /** Given in a room with a secret. */
  readonly gateOf?: (self: NodeId) => Gate;
  /** ws:// or wss://, or false for a room without a server. */
  readonly signaling?: string | URL | false;
  /** The node's own token, which it shows the introducer again after a reload ([SIG-4]); made up if there is none. */
  readonly token?: (() => string | undefined) | undefined;
  /** Called with a secret that replaces this room's ([SEC-3]). */
  readonly replaced?: (successor: string) => void;
  /** The room as the application has named it, for a keeper ([KEEP-4]). */
  readonly named?: Omit<KeepRequest, 'token'>;
  /** WebRTC and WebSocket of a host that is no browser. */
  readonly natives?: Natives | undefined;
}

/** From this number of links on, closed ones that are not wanted are forgotten. */
const linksMax = 256;

/**
 * How often a node in a crowd that has no link asks the introducer for other peers, in ms. A newcomer waits longer:
 * while hundreds arrive, links are slow, and a new list ends the attempts that are under way.
 */
const askAgainMs = { known: 8000, newcomer: 20_000 };

interface Running {
  readonly gate: Gate;
  readonly handlers: TransportHandlers;
  readonly linkHost: LinkHost;
}

export class WebRtcTransport implements SecretTransport {
  readonly #options: WebRtcOptions;
  readonly #links = new Map<NodeId, PeerLink>();
  readonly #roster = new Roster();
  readonly #bootstrap = new Bootstrap(() => this.#contacts());
  readonly #connectivity: Connectivity;
  /** How often malformed input was dropped, by reason. */
  readonly #rejected = new Map<string, number>();
  readonly #stopped = new AbortController();
  readonly #madeUpToken = createSecret();
  /** Peers whose cut was healed while there was no link over which to tell them. */
  readonly #pendingHeals = new Set<NodeId>();
  /** The peers to which the core wants links. */
  #dialled: ReadonlySet<NodeId> = new Set();
  #isMember = false;
  #askAgainTimer: ReturnType<typeof setInterval> | undefined;
  /** Undefined before `start`. */
  #running: Running | undefined;
  /** False after `stop`, and after `pagehide` until the page is shown again. */
  #isInRoom = true;
  /** Undefined in a room without a server. Both are undefined while this tab is not in the room. */
  #signaling: SignalingClient | undefined;
  #tabs: TabChannel | undefined;

  // 1. The tab joins the room.

  constructor(options: WebRtcOptions) {
    this.#options = options;
    this.#connectivity = new Connectivity(options, () => this.#running?.handlers.changed());
    // The socket opens while the store finds its node.
    this.#signaling = this.#connectToIntroducer();
  }

  start(self: NodeId, handlers: TransportHandlers): void {
    if (this.#running !== undefined) throw new Error('a transport is started once');
    if (this.#stopped.signal.aborted) return;
    const gate = (this.#options.gateOf ?? openGate)(self);
    this.#running = { gate, handlers, linkHost: this.#linkHostOf(gate, handlers) };
    this.#followPage(gate.self);
    this.#joinRoom(gate.self);
  }

  #followPage(self: PeerName): void {
    // `capture` also catches the events of the document. A host without a page has no events.
    const on = (type: string, listener: (event: Partial<PageTransitionEvent>) => void): void =>
      globalThis.addEventListener?.(type, listener, { signal: this.#stopped.signal, capture: true });
    on('pagehide', () => {
      this.#running?.handlers.ending?.();
      this.#leaveRoom();
    });
    on('pageshow', ({ persisted }) => {
      if (persisted) this.#joinRoom(self);
    });
    on('online', () => this.#signaling?.redial());
    // The page may have been frozen until now.
    on('visibilitychange', () => this.#signaling?.check());
    on('resume', () => this.#signaling?.check());
  }

  #joinRoom(self: PeerName): void {
    const { room, token, signaling = '', natives } = this.#options;
    this.#isInRoom = true;
    this.#signaling ??= this.#connectToIntroducer();
    this.#signaling?.setMember(this.#isMember);
    this.#signaling?.join({ room, ...self, token: token?.() ?? this.#madeUpToken, ...(natives && { isKept: true }) });
    this.#chooseLinks();
    // A host that is no browser has no other tabs, and no user who would go on alone: it waits for the introducer.
    if (natives !== undefined) return;
    this.#tabs ??= new TabChannel(JSON.stringify(['tabring', serverNameOf(signaling), room]), self, {
      joined: (peer) => {
        if (this.#roster.browser.get(peer.id) !== peer.instance) this.#peerJoined(peer, 'browser');
      },
      signal: (from, signal) => this.#receiveSignal(from, signal, 'browser'),
      answered: () => this.#bootstrap.changed(),
      rejected: (reason) => this.#reject(reason),
    });
  }

  #connectToIntroducer(): SignalingClient | undefined {
    const { signaling = '', room, natives } = this.#options;
    if (signaling === false) return undefined;
    const events: SignalingEvents = {
      welcome: (peers, iceServers, isSample) => this.#welcomed(peers, iceServers, isSample),
      joined: (peer) => this.#peerJoined(peer, 'room'),
      left: ({ id, instance }) => {
        if (this.#roster.room.get(id) === instance) this.#peerLeft(id, 'room');
      },
      signal: (from, signal) => this.#receiveSignal(from, signal, 'room'),
      changed: () => this.#signalingChanged(),
      rejected: (reason) => this.#reject(reason),
    };
    return new SignalingClient(addressOf({ signaling, room }), events, natives);
  }

  // 2. The introducer and the tabs of this browser say who is present.

  #welcomed(peers: readonly PeerName[], iceServers: unknown, isSample: boolean): void {
    this.#roster.isSample = isSample;
    this.#connectivity.offer(iceServers);
    // This may be another server, which some peers have yet to join ([SIG-6]).
    for (const id of this.#roster.room.keys()) {
      if (!peers.some((peer) => peer.id === id)) this.#peerLeft(id, 'room');
    }
    for (const peer of peers) this.#peerJoined(peer, 'room');
    this.#reportChange();
    this.#bootstrap.changed();
  }

  #peerJoined(peer: PeerName, path: DirectPath): void {
    if (!this.#running?.gate.mayBeIn(peer)) return this.#reject('presence');
    const link = this.#linkTo(peer.id);
    if (link === undefined) return;
    this.#roster[path].set(peer.id, peer.instance);
    link.introduced(peer.instance, path === 'browser');
    this.#chooseLinks();
    this.#reportChange();
  }

  #peerLeft(peer: NodeId, path: DirectPath): void {
    if (!this.#roster[path].delete(peer)) return;
    this.#links.get(peer)?.leftRoom();
    this.#chooseLinks();
    this.#reportChange();
    this.#bootstrap.changed();
  }

  #signalingChanged(): void {
    // The loss of the introducer harms no link. Only the list of peers in the room is unknown after it.
    this.#roster.room.clear();
    this.#chooseLinks();
    const { trouble, refused = false, isAway = false } = this.#signaling ?? {};
    if (refused && trouble !== undefined) this.#bootstrap.refuse(trouble);
    if (isAway) this.#bootstrap.changed();
    this.#reportChange();
  }

  // 3. The transport chooses the links that it wants.

  dial(...[peers, about]: Parameters<TransportPort['dial']>): void {
    const running = this.#running;
    if (running === undefined || this.#stopped.signal.aborted) return;
    const { isMember, hangUp } = about ?? { isMember: this.#isMember, hangUp: [] };
    this.#dialled = new Set(peers.filter((peer) => peer !== running.gate.self.id));
    for (const peer of this.#dialled) this.#linkTo(peer);
    // A new member links all present peers again: some may be members of another ring.
    const isNewMember = isMember && !this.#isMember;
    for (const link of this.#links.values()) {
      if (isNewMember || this.#dialled.has(link.peer)) link.isHungUp = false;
    }
    this.#isMember = isMember;
    this.#signaling?.setMember(isMember);
    for (const peer of hangUp) {
      if (!this.#dialled.has(peer)) this.#hangUp(peer);
    }
    this.#chooseLinks();
    this.#bootstrap.changed();
  }

  #hangUp(peer: NodeId): void {
    const link = this.#linkTo(peer);
    // If the link was hung up before, an attempt under way is the peer's own wish, and goes on.
    if (link === undefined || (link.isHungUp && !link.isOpen)) return;
    link.sendPayload(hangingUp);
    link.hangUp();
  }

  #chooseLinks(): void {
    if (!this.#isInRoom) return;
    const present = this.#roster.toLink({
      self: this.#running?.gate.self.id ?? '',
      isMember: this.#isMember,
      isAlone: this.#neighbours().length === 0,
      knowsMembers: this.#knowsMembers,
      link: (peer) => this.#links.get(peer),
    });
    for (const link of this.#links.values()) link.want(this.#dialled.has(link.peer) || present.has(link.peer));
  }

  /** Whether a linked peer has told this node who the members are. */
  get #knowsMembers(): boolean {
    return this.#dialled.size > 0 && this.#neighbours().length > 0;
  }

  /** The link to this peer, which is created at its first mention. Undefined for this node itself, and before `start`. */
  #linkTo(peer: NodeId): PeerLink | undefined {
    const known = this.#links.get(peer);
    if (known !== undefined) return known;
    const running = this.#running;
    if (running === undefined || peer === running.gate.self.id) return undefined;
    for (const [id, old] of this.#links) {
      if (this.#links.size >= linksMax && !old.isWanted && old.status === 'closed') this.#links.delete(id);
    }
    const link = new PeerLink(peer, running.linkHost);
    this.#links.set(peer, link);
    return link;
  }

  // 4. The two ends of a link exchange signals.

  #linkHostOf(gate: Gate, handlers: TransportHandlers): LinkHost {
    const router = new SignalRouter({
      neighbours: () => this.#neighbours(),
      relays: () => this.#relays(),
      direct: (peer) => this.#directPaths(peer),
      send: (path, to, signal) => (path === 'room' ? this.#signaling : this.#tabs)?.send(to, signal),
      receive: (from, signal, path) => this.#receiveSignal(from, signal, path),
      replaced: (successor) => this.#options.replaced?.(successor),
      other: (from, payload) => handlers.payload?.(from, payload) !== false,
    });
    return {
      self: gate.self,
      makeConnection: this.#hasServer
        ? webRtcConnections(() => this.#connectivity.ice(), gate, this.#options.natives)
        : channelConnections,
      paths: (to, failures) => router.paths(to, failures),
      post: (to, signal, paths) => {
        this.#connectivity.sent(signal.data);
        router.post(to, gate.seal(to, signal), paths);
      },
      mayStart: (link) => mayStart([...this.#links.values()], link),
      isMember: (peer) => this.#dialled.has(peer),
      up: (peer, afterFailures) => this.#linkUp(peer, afterFailures, handlers),
      down: (peer, saidGoodbye) => this.#linkDown(peer, saidGoodbye, handlers),
      interrupted: () => this.#linkInterrupted(),
      // No server reports a tab of this browser that has crashed: its silence is the only sign.
      unanswered: (peer) => this.#peerLeft(peer, 'browser'),
      message: (peer, bytes) => handlers.message(peer, bytes),
      payload: (from, bytes) => router.payload(from, bytes),
      rejected: (reason) => this.#reject(reason),
      changed: () => this.#linkChanged(),
    };
  }

  /** The quickest first. In a crowd, the introducer also passes signals to peers that it has not listed. */
  #directPaths(peer: NodeId): readonly DirectPath[] {
    const paths = this.#roster.pathsTo(peer);
    const mayBeUnlisted = this.#roster.isSample && this.#dialled.has(peer) && this.signaling() === 'open';
    if (mayBeUnlisted && !paths.includes('room')) paths.push('room');
    return paths;
  }

  /** The links that are open, and not cut. */
  #neighbours(): readonly PeerLink[] {
    return [...this.#links.values()].filter((link) => link.status === 'open');
  }

  /** The neighbours that can best relay a signal. In a crowd, these are the members: visitors have few links. */
  #relays(): readonly PeerLink[] {
    const neighbours = this.#neighbours();
    const dialled = neighbours.filter(({ peer }) => this.#dialled.has(peer));
    return this.#roster.isCrowd && dialled.length > 0 ? dialled : neighbours;
  }

  #receiveSignal(from: PeerName, sealed: Signal, path: Path): void {
    if (!this.#isInRoom) return;
    const signals = this.#running?.gate.open(from, sealed);
    if (signals === undefined) return this.#reject('signal');
    for (const signal of signals) {
      this.#connectivity.heard(signal.data);
      this.#linkTo(from.id)?.receive(from, signal, path);
    }
  }

  // 5. Links open and close.

  #linkUp(peer: NodeId, afterFailures: boolean, handlers: TransportHandlers): void {
    if (this.#pendingHeals.delete(peer)) this.sendPayload(peer, healing);
    handlers.up(peer);
    this.#bootstrap.changed();
    const isFirstLink = this.#neighbours().length === 1;
    for (const link of this.#links.values()) {
      // A success after failures suggests that a network partition is over, for other failing links as well.
      const mayBeHealed = afterFailures && link.failures > 0;
      // The first link can relay signals to peers that have no direct path.
      const hasNewPath = isFirstLink && this.#directPaths(link.peer).length === 0;
      if (mayBeHealed || hasNewPath) link.retryNow();
    }
  }

  #linkDown(peer: NodeId, saidGoodbye: boolean, handlers: TransportHandlers): void {
    if (saidGoodbye) this.#peerLeft(peer, 'browser');
    else if (!this.#links.get(peer)?.isHungUp) this.#signaling?.hurry();
    if (!this.#stopped.signal.aborted) handlers.down(peer, saidGoodbye);
  }

  /**
   * If this node's address has changed, its socket to the introducer is dead too, and the heartbeat would need seconds to
   * find that out. A new socket costs little, and its welcome makes the interrupted links ask again ([NET-13]).
   */
  #linkInterrupted(): void {
    this.#signaling?.hurry();
    this.#signaling?.renew();
  }

  #linkChanged(): void {
    if (this.#stopped.signal.aborted) return;
    // Later, because the link is in the middle of its change.
    queueMicrotask(() => {
      // A newcomer in a crowd tries other peers if some do not answer, until it has enough links.
      if (this.#roster.isCrowd) this.#chooseLinks();
      resumeQueued([...this.#links.values()]);
    });
    this.#reportChange();
  }

  /** The present peers, or the open links, have changed. */
  #reportChange(): void {
    if (this.#stopped.signal.aborted) return;
    // A peer that was cut off on purpose says nothing about the network.
    const expected = this.#roster.all.filter((peer) => this.#links.get(peer)?.status !== 'cut');
    this.#connectivity.update(expected.length, this.#neighbours().length);
    this.#askAgainIfAlone();
    this.#running?.handlers.changed();
  }

  /** All members that this node knows may be gone ([CROWD-8]), or out of its reach ([CROWD-12]). */
  #askAgainIfAlone(): void {
    const isAlone = this.#roster.isSample && this.#neighbours().length === 0;
    if (isAlone && !this.#stopped.signal.aborted) {
      const ms = this.#dialled.size > 0 ? askAgainMs.known : askAgainMs.newcomer;
      this.#askAgainTimer ??= setInterval(() => this.#signaling?.renew(), ms);
    } else {
      clearInterval(this.#askAgainTimer);
      this.#askAgainTimer = undefined;
    }
  }

  introduced(): Promise<readonly NodeId[]> {
    return this.#bootstrap.introduced;
  }

  /**
   * A node that began without links to the present members would ask empty stand-ins for the owners' data. So it waits for
   * those links. Until it has been told who the members are, every present peer may be one, whatever its disk says.
   */
  #contacts(): Contacts {
    const knowsMembers = this.#knowsMembers;
    const missing = this.unlinked().filter((peer) => !knowsMembers || this.#dialled.has(peer));
    // While the introducer is away, only the tabs of this browser can be met.
    const isOnItsOwn = !this.#hasServer || this.#signaling?.isAway;
    const isKnown = this.signaling() === 'open' || Boolean(isOnItsOwn && this.#tabs?.isAnswered);
    const linked = [...this.#links.values()].filter((link) => link.isOpen).map((link) => link.peer);
    return {
      isKnown,
      missing: missing.length,
      links: this.#neighbours().length,
      peers: [...new Set([...this.#roster.all, ...linked])],
    };
  }

  send(peer: NodeId, message: Uint8Array, lane: Lane): void {
    this.#links.get(peer)?.send(message, lane);
  }

  sendPayload(peer: NodeId, payload: Uint8Array): void {
    this.#links.get(peer)?.sendPayload(payload);
  }

  announceSecret(secret: string): void {
    for (const link of this.#links.values()) link.sendPayload(newSecretPayload(secret));
  }

  keeper(): KeeperLink | undefined {
    const { named } = this.#options;
    const client = this.#signaling;
    if (named === undefined || !this.#hasServer || client?.trouble instanceof NoSignalingServer) return undefined;
    return {
      state: client?.keeper.state ?? 'unknown',
      ask: async (token) => client?.keeper.ask({ ...named, token }),
    };
  }

  // 6. The tab leaves the room.

  stop(isDeath = false): void {
    if (this.#stopped.signal.aborted) return;
    this.#stopped.abort();
    this.#bootstrap.stop();
    this.#connectivity.stop();
    clearInterval(this.#askAgainTimer);
    this.#leaveRoom(isDeath);
  }

  /** Says goodbye, so that no peer has to wait for a timeout ([NET-2]). `isDeath`: an injected crash, which says nothing. */
  #leaveRoom(isDeath = false): void {
    this.#tabs?.stop();
    this.#tabs = undefined;
    this.#roster.browser.clear();
    for (const link of this.#links.values()) {
      link.want(false);
      if (!isDeath) link.sendPayload(goodbye);
      link.end();
    }
    const signaling = this.#signaling;
    this.#signaling = undefined;
    this.#isInRoom = false;
    signaling?.stop();
  }

  // Injected faults.

  cut(peers: readonly NodeId[], direction: 'both' | 'send' | 'receive'): void {
    if (this.#stopped.signal.aborted) return;
    for (const peer of peers) {
      this.#pendingHeals.delete(peer);
      this.#linkTo(peer)?.cut(direction);
    }
  }

  heal(peers: readonly NodeId[] = [...this.#links.keys()]): void {
    for (const peer of peers) {
      const link = this.#links.get(peer);
      link?.cut(undefined);
      if (link?.isOpen) link.sendPayload(healing);
      else this.#pendingHeals.add(peer);
    }
  }

  // Getters for the driver and the view.

  links(): readonly KnownLink[] {
    return [...this.#links.values()].map((link) => ({ peer: link.peer, state: link.status, cut: link.cutDirection }));
  }

  get #hasServer(): boolean {
    return this.#options.signaling !== false;
  }

  signaling(): ReturnType<TransportPort['signaling']> {
    if (!this.#hasServer && this.#isInRoom) return 'off';
    return this.#signaling?.state ?? 'closed';
  }

  unlinked(): readonly NodeId[] {
    return this.#roster.all.filter((peer) => {
      const link = this.#links.get(peer);
      return link?.isWanted && !link.isOpen;
    });
  }

  isCrowd(): boolean {
    return this.#roster.isSample;
  }

  troubles(): { readonly signaling: string | undefined; readonly 'no-links': string | undefined } {
    return { signaling: this.#signaling?.trouble?.message, 'no-links': this.#connectivity.alarm };
  }

  rejected(): Readonly<Record<string, number>> {
    return Object.fromEntries(this.#rejected);
  }

  #reject(reason: string): void {
    this.#rejected.set(reason, (this.#rejected.get(reason) ?? 0) + 1);
  }
}
