/**
 * The TransportPort of tabs and kept nodes: links to the peers of a room. docs/design/network.md follows a link through this folder.
 * This file wires the parts together, and passes the events of each on to the others.
 *
 *   Rendezvous ── who is present ──► Roster ──► LinkTable ◄── `dial`: the members that the core needs
 *       ▲                                           │
 *       └───── signals ──► SignalExchange ◄──► a PeerLink per peer ──► Connection
 *
 * A connection is a data channel (./webrtc), a WebSocket to the keeper (./socket), or in a room without a server a
 * BroadcastChannel (links/channel-connection.ts).
 */
import type { StoreOptions } from '../api/api.ts';
import { linkReplaced } from '../api/link-replaced.ts';
import type { KeeperLink, KnownLink, Lane, TransportHandlers, TransportPort } from '../api/ports.ts';
import type { NodeId } from '../core/ids.ts';
import type { KeeperRequests } from '../room/revocation/keeper-requests.ts';
import { fromTold, toTold } from '../room/revocation/lineage.ts';
import type { RevocableTransport } from '../room/revocation/revoking-transport.ts';
import { newSecretPayload } from '../room/revocation/rotation.ts';
import { type Gate, openGate } from '../room/secret/open-gate.ts';
import type { PeerName } from '../wire/signaling/protocol.ts';
import { Bootstrap, type Contacts } from './bootstrap.ts';
import { channelConnections } from './links/channel-connection.ts';
import type { MakeConnection } from './links/connection.ts';
import { mayStart, resumeQueued } from './links/dial-queue.ts';
import { LinkCuts } from './links/link-cuts.ts';
import { lineagePayload, revokedPayload } from './links/link-payloads.ts';
import type { DirectPath, LinkHost } from './links/link-state.ts';
import { LinkTable } from './links/link-table.ts';
import type { PeerLink } from './links/peer-link.ts';
import { Roster } from './links/roster.ts';
import { followPage } from './page-events.ts';
import { Rendezvous, type RendezvousOptions } from './rendezvous.ts';
import { SignalExchange } from './signal-exchange.ts';
import { KeeperDialer } from './socket/keeper-dialer.ts';
import { connectionsOf } from './webrtc/connection.ts';
import { Connectivity, type IceOptions } from './webrtc/connectivity.ts';
import { WithoutWebRtc } from './without-webrtc.ts';

export interface TransportOptions extends IceOptions, RendezvousOptions, Pick<StoreOptions<unknown>, 'keep'> {
  /** Given in a room with a secret. */
  readonly gateOf?: (self: NodeId) => Gate;
  /** Called with a secret that replaces this room's ([SEC-3]). */
  readonly replaced?: (successor: string) => void;
}

interface Running {
  readonly gate: Gate;
  readonly handlers: TransportHandlers;
  readonly signals: SignalExchange;
}

/** In ms. The time that a link to the keeper gets on a slow connection ([KEEP-16]). */
const connectingMs = 4000;

export class LinkTransport implements RevocableTransport {
  readonly #options: TransportOptions;
  readonly #roster = new Roster();
  readonly #links = new LinkTable(this.#roster);
  readonly #cuts = new LinkCuts(this.#links);
  readonly #rendezvous: Rendezvous;
  readonly #dialer: KeeperDialer;
  readonly #bootstrap = new Bootstrap(() => this.#contacts());
  readonly #connectivity: Connectivity;
  /** Undefined if the host has WebRTC, or makes its own connections. */
  readonly #withoutWebRtc: WithoutWebRtc | undefined;
  /** How often malformed input was dropped, by reason. */
  readonly #rejected = new Map<string, number>();
  readonly #stopped = new AbortController();
  /** Undefined before `start`. */
  #running: Running | undefined;
  /** Whether the roster has the signaling server's list. */
  #isWelcomed = false;
  /** By `performance.now()`. */
  #connectingUntil = 0;

  // 1. The tab joins the room.

  constructor(options: TransportOptions) {
    this.#options = options;
    this.#connectivity = new Connectivity(options, () => this.#running?.handlers.changed());
    if (options.natives === undefined && !globalThis.RTCPeerConnection)
      this.#withoutWebRtc = new WithoutWebRtc(this.#roster, () => this.keeper()?.state, Boolean(options.keep));
    this.#dialer = new KeeperDialer(options, this.#links, () => this.#rendezvous.address);
    this.#rendezvous = new Rendezvous(options, this.#roster, {
      otherUse: () => this.#dialer.callOnSignaling(),
      isLinked: () => this.#links.all.some((link) => link.isKeeper && link.hasWorkingSocket),
      welcome: (peers, iceServers, isSample) => this.#welcomed(peers, iceServers, isSample),
      joined: (peer, path) => this.#peerJoined(peer, path),
      left: (peer, path) => this.#peerLeft(peer, path),
      signal: (from, signal, path) =>
        this.#running ? this.#running.signals.receive(from, signal, path) : this.#reject('signal'),
      signalingChanged: () => this.#signalingChanged(),
      retired: () => this.#retired(),
      tabsAnswered: () => this.#bootstrap.changed(),
      rejected: (reason) => this.#reject(reason),
    });
    // The socket opens while the store finds its node.
    this.#rendezvous.connect();
  }

  start(self: NodeId, handlers: TransportHandlers): void {
    if (this.#running !== undefined) throw new Error('a transport is started once');
    if (this.#stopped.signal.aborted) return;
    const gate = (this.#options.gateOf ?? openGate)(self);
    const signals = new SignalExchange({
      gate,
      links: this.#links,
      roster: this.#roster,
      rendezvous: this.#rendezvous,
      connectivity: this.#connectivity,
      replaced: (successor) => this.#options.replaced?.(successor),
      revoked: (text) => {
        // A room without a secret has none to revoke.
        if (this.#options.gateOf) this.#rendezvous.retire(text === undefined ? undefined : { node: self, text });
      },
      lineage: (heard) => this.#options.lineage?.heard(fromTold(heard)),
      other: (from, payload) => handlers.payload?.(from, payload) !== false,
      rejected: (reason) => this.#reject(reason),
    });
    this.#running = { gate, handlers, signals };
    this.#links.start(this.#linkHostOf(this.#running));
    this.#startSocketLinks(this.#running);
    const leave = (suspended: readonly PeerLink[]): void => {
      handlers.ending?.();
      this.#leaveRoom(false, suspended);
    };
    followPage(this.#stopped.signal, {
      left: () => leave([]),
      frozen: () => {
        // Only the server could make a link to another device again, and it may be gone by then ([NET-24]).
        const toOtherDevices = this.#links.all.filter(
          (link) => link.isOpen && !link.isKeeper && !this.#roster.browser.has(link.peer),
        );
        if (this.hasKeeperLink) leave(toOtherDevices);
      },
      restored: () => {
        if (!this.#rendezvous.isInRoom) this.#joinRoom(gate.self);
      },
      online: () => {
        this.#dialer.redial();
        for (const link of this.#links.all) link.check();
        this.#rendezvous.signalingClient?.redial();
        this.#connectingUntil = performance.now() + connectingMs;
      },
      woke: () => {
        for (const link of this.#links.all) link.check();
        this.#rendezvous.signalingClient?.wake();
      },
    });
    this.#joinRoom(gate.self);
  }

  #startSocketLinks({ gate, handlers }: Running): void {
    this.#dialer.start({
      expectsKeeper: Boolean(this.#options.keep),
      gate,
      token: () => this.#rendezvous.token,
      linked: (isAlone) => {
        if (isAlone) this.#bootstrap.finish();
      },
      rejected: (reason) => this.#reject(reason),
    });
    this.#options.natives?.listen?.(this.#options.room, {
      gate,
      stopped: this.#stopped.signal,
      greeting: handlers.greeting?.(),
      isAlone: () => !this.#roster.isSample && this.#contacts().peers.length === 0,
      linkTo: (peer) => (this.#rendezvous.isInRoom ? this.#links.linkTo(peer) : undefined),
    });
  }

  #joinRoom(self: PeerName): void {
    this.#rendezvous.joinRoom(self, this.#links.isMember);
    this.#chooseLinks();
    this.#rendezvous.joinTabs(self);
    for (const link of this.#links.all) link.greetAgain();
    if (!this.#rendezvous.signalingClient?.isAway) this.#connectingUntil = performance.now() + connectingMs;
  }

  // 2. The signaling server and the tabs of this browser say who is present.

  #welcomed(peers: readonly PeerName[], iceServers: unknown, isSample: boolean): void {
    this.#isWelcomed = true;
    this.#roster.isSample = isSample;
    this.#connectivity.takeServers(iceServers);
    // This may be another server, which some peers have yet to join ([SIG-6]).
    for (const id of this.#roster.room.keys()) {
      if (!peers.some((peer) => peer.id === id)) this.#peerLeft(id, 'room');
    }
    for (const peer of peers) this.#peerJoined(peer, 'room');
    const refusal = this.#withoutWebRtc?.refusal;
    if (refusal !== undefined) this.#bootstrap.refuse(refusal);
    this.#reportChange();
    this.#bootstrap.changed();
  }

  #peerJoined(peer: PeerName, path: DirectPath): void {
    if (!this.#running?.gate.mayBeIn(peer)) return this.#reject('presence');
    const link = this.#links.linkTo(peer.id);
    if (link === undefined) return;
    this.#roster[path].set(peer.id, peer.instance);
    // The keeper's own nodes have no sockets to call each other by.
    if (path === 'room') link.isKeeper = peer.takesSockets === true && this.#options.natives?.listen === undefined;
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
    // A socket link has probably ended with the socket of signaling. No other link needs the signaling server.
    if (this.#isWelcomed) for (const link of this.#links.all) if (link.isKeeper && link.isOpen) link.check();
    this.#isWelcomed = false;
    this.#roster.room.clear();
    this.#chooseLinks();
    const { trouble, refused = false, isAway = false } = this.#rendezvous.signalingClient ?? {};
    if (refused && trouble !== undefined) this.#bootstrap.refuse(trouble);
    if (isAway || trouble !== undefined) this.#connectingUntil = 0;
    if (isAway) this.#bootstrap.changed();
    this.#reportChange();
  }

  // 3. The transport chooses the links that it wants.

  dial(...[peers, about]: Parameters<TransportPort['dial']>): void {
    if (this.#running === undefined || this.#stopped.signal.aborted) return;
    const { isMember, hangUp } = about ?? { isMember: this.#links.isMember, hangUp: [] };
    this.#links.dial(this.#rendezvous.isRetired ? [] : peers, { ...about, isMember });
    this.#rendezvous.signalingClient?.setMember(isMember);
    for (const peer of hangUp) this.#links.hangUp(peer);
    this.#chooseLinks();
    this.#bootstrap.changed();
  }

  #chooseLinks(): void {
    if (this.#rendezvous.isInRoom) this.#links.choose();
  }

  // 4. Links open and close.

  #linkHostOf({ gate, handlers, signals }: Running): LinkHost {
    return {
      self: gate.self,
      makeConnection: this.#connections(gate),
      paths: (to, failures) => signals.paths(to, failures),
      post: (to, signal, paths) => signals.post(to, signal, paths),
      call: (peer) => this.#dialer.call(peer),
      mayStart: (link) => mayStart(this.#links.all, link),
      hasRelay: (peer) => this.hasKeeperLink || this.#links.relayed.has(peer),
      isMember: (peer) => this.#links.dialled.has(peer),
      up: (peer, afterFailures) => this.#linkUp(peer, afterFailures, handlers),
      down: (peer, saidGoodbye) => this.#linkDown(peer, saidGoodbye, handlers),
      greeting: () => (this.#rendezvous.isInRoom ? handlers.greeting?.() : undefined),
      asleep: (peer, isAsleep) => handlers.asleep?.(peer, isAsleep),
      interrupted: () => this.#linkInterrupted(),
      unanswered: (peer) => {
        // No server reports a tab of this browser that has crashed: its silence is the only sign.
        this.#peerLeft(peer, 'browser');
        this.#rendezvous.lookFor(peer);
      },
      message: (peer, bytes) => !this.#rendezvous.meets(peer, false) || handlers.message(peer, bytes),
      payload: (from, bytes) => signals.router.payload(from, bytes),
      rejected: (reason) => this.#reject(reason),
      changed: () => this.#linkChanged(),
    };
  }

  #connections(gate: Gate): MakeConnection {
    if (!this.#rendezvous.hasServer) return channelConnections;
    if (this.#withoutWebRtc) return this.#withoutWebRtc.connections(gate);
    const { natives } = this.#options;
    return connectionsOf(natives)(() => this.#connectivity.ice(), gate, natives, this.#connectivity.created);
  }

  #linkUp(peer: NodeId, afterFailures: boolean, handlers: TransportHandlers): void {
    if (!this.#rendezvous.meets(peer, true)) return this.#links.get(peer)?.end();
    this.#cuts.linkUp(peer);
    handlers.up(peer);
    this.tellLineage([peer]);
    this.#bootstrap.changed();
    const isFirstLink = this.#links.neighbours().length === 1;
    for (const link of this.#links.all) {
      // A success after failures suggests that a network partition is over, for other failing links as well.
      const mayBeHealed = afterFailures && link.failures > 0;
      // The first link can relay signals to peers that have no direct path.
      const hasNewPath = isFirstLink && this.#running?.signals.directPaths(link.peer).length === 0;
      if (mayBeHealed || hasNewPath) link.retryNow();
    }
  }

  #linkDown(peer: NodeId, saidGoodbye: boolean, handlers: TransportHandlers): void {
    if (saidGoodbye) this.#peerLeft(peer, 'browser');
    else if (!this.#links.get(peer)?.isHungUp) this.#rendezvous.signalingClient?.hurry();
    // A keeper that sleeps is not listed, so the link would call it only once. A join wakes it.
    if (this.#links.get(peer)?.isKeeper && !saidGoodbye && !this.#roster.room.has(peer))
      queueMicrotask(() => this.#rendezvous.signalingClient?.renew());
    // The keeper may have relayed to peers whose links wait long for their next attempt.
    if (this.#links.get(peer)?.isKeeper)
      for (const other of this.unlinked()) if (other !== peer) this.#links.get(other)?.retryNow();
    if (!this.#stopped.signal.aborted) handlers.down(peer, saidGoodbye);
  }

  /**
   * If this node's address has changed, its socket to the signaling server is dead too, and the heartbeat would need seconds to
   * find that out. A new socket costs little, and its welcome makes the interrupted links ask again ([NET-8]).
   */
  #linkInterrupted(): void {
    this.#rendezvous.signalingClient?.hurry();
    this.#rendezvous.signalingClient?.renew();
  }

  #linkChanged(): void {
    if (this.#stopped.signal.aborted) return;
    // Later, because the link is in the middle of its change.
    queueMicrotask(() => {
      // A newcomer in a crowd tries other peers if some do not answer, until it has enough links.
      if (this.#roster.isCrowd) this.#chooseLinks();
      resumeQueued(this.#links.all);
    });
    this.#reportChange();
  }

  /** The present peers, or the open links, have changed. */
  #reportChange(): void {
    if (this.#stopped.signal.aborted) return;
    // A peer that was cut off on purpose says nothing about the network.
    const expected = this.#roster.all.filter((peer) => this.#links.get(peer)?.status !== 'cut');
    this.#connectivity.update(expected.length, this.#links.neighbours().length);
    this.#askAgainIfAlone();
    this.#running?.handlers.changed();
  }

  /** All members that this node knows may be gone ([CROWD-6]), or out of its reach ([CROWD-13]). */
  #askAgainIfAlone(): void {
    const isAlone = this.#roster.isSample && this.#links.neighbours().length === 0;
    if (isAlone && !this.#stopped.signal.aborted)
      this.#rendezvous.keepAsking(this.#links.dialled.size > 0 ? 'known' : 'newcomer');
    else this.#rendezvous.stopAsking();
  }

  introduced(): Promise<readonly NodeId[]> {
    return this.#bootstrap.introduced;
  }

  /**
   * A node that began without links to the present members would ask empty stand-ins for the owners' data. So it waits for
   * those links. Until it has been told who the members are, every present peer may be one, whatever its disk says.
   */
  #contacts(): Contacts {
    const knowsMembers = this.#links.knowsMembers;
    // With a hub, the core says when it reaches the others.
    const missing = this.#links.isSparse
      ? this.#roster.all.filter((peer) => !this.#links.get(peer)?.isOpen)
      : this.unlinked().filter((peer) => !knowsMembers || this.#links.dialled.has(peer));
    const linked = this.#links.all.filter((link) => link.isOpen).map((link) => link.peer);
    return {
      isKnown: this.#rendezvous.isRosterKnown,
      missing: missing.filter((peer) => this.#withoutWebRtc?.mayReach(peer) ?? true).length,
      links: this.#links.neighbours().length,
      peers: [...new Set([...this.#roster.all, ...linked])],
    };
  }

  send(peer: NodeId, message: Uint8Array, lane: Lane): void {
    this.#links.get(peer)?.send(message, lane);
  }

  sendPayload(peer: NodeId, payload: Uint8Array): void {
    // No relay carries payloads, so the next one needs a link.
    this.#links.need([peer]);
    this.#chooseLinks();
    this.#links.get(peer)?.sendPayload(payload);
  }

  linkGroup(): boolean {
    if (!this.#links.isSparse) return true;
    const peers = [...new Set([...this.#links.routes.keys(), ...this.#roster.room.keys()])];
    this.#links.need(peers);
    this.#chooseLinks();
    return peers.every((peer) => this.#links.get(peer)?.isOpen);
  }

  announceSecret(secret: string): void {
    for (const link of this.#links.all) link.sendPayload(newSecretPayload(secret));
  }

  keeper(): KeeperLink | undefined {
    const keeper = this.#rendezvous.keeper();
    // The keeper's link may open before the server's welcome.
    const mayHaveSnapshots = this.keeperRequests?.keepsSnapshots || keeper?.state === 'unknown';
    return keeper && mayHaveSnapshots ? { ...keeper, nodeWithDays: () => this.#linkedKeeper() } : keeper;
  }

  #linkedKeeper(): NodeId | undefined {
    if (this.#stopped.signal.aborted || this.#rendezvous.isRetired) return undefined;

    return this.#links.neighbours().find(({ isKeeper }) => isKeeper)?.peer;
  }

  get keeperRequests(): KeeperRequests | undefined {
    return this.#rendezvous.signalingClient?.keeper;
  }

  tellLineage(peers = this.#links.all.map(({ peer }) => peer)): void {
    const lineage = this.#options.lineage?.known();
    if (lineage?.earlier?.length)
      for (const peer of peers) this.#links.get(peer)?.sendPayload(lineagePayload(toTold(lineage)));
  }

  get contactNotes(): TransportOptions['contactNotes'] {
    return this.#options.contactNotes;
  }

  get hasKeeperLink(): boolean {
    return this.#links.all.some((link) => link.isKeeper && link.isOpen);
  }

  announceRevocation(voucherFor: (peer: NodeId) => string): void {
    this.#options.contactNotes?.retire();
    for (const link of this.#links.all) link.sendPayload(revokedPayload(voucherFor(link.peer)));
  }

  checkRetired(): boolean {
    return this.#rendezvous.checkRetired();
  }

  // 5. The tab leaves the room.

  #retired(): void {
    this.#dialer.cancel();
    this.#roster.room.clear();
    this.#roster.isSample = false;
    this.dial([]);
    for (const link of this.#links.all) if (!this.#roster.browser.has(link.peer)) link.end();
    this.#reportChange();
  }

  stop(isDeath = false): void {
    if (this.#stopped.signal.aborted) return;
    this.#stopped.abort();
    this.#bootstrap.stop();
    this.#connectivity.stop();
    this.#rendezvous.stopAsking();
    this.#leaveRoom(isDeath);
  }

  #leaveRoom(isDeath: boolean, suspended: readonly PeerLink[] = []): void {
    this.#dialer.cancel();
    this.#rendezvous.leaveTabs();
    this.#links.endAll(isDeath, suspended);
    this.#rendezvous.leaveRoom();
  }

  // Injected faults.

  cut(peers: readonly NodeId[], direction: 'both' | 'send' | 'receive'): void {
    if (!this.#stopped.signal.aborted) this.#cuts.cut(peers, direction);
  }

  heal(...healed: Parameters<TransportPort['heal']>): void {
    this.#cuts.heal(...healed);
  }

  // Getters for the driver and the view.

  links(): readonly KnownLink[] {
    return this.#links.all.map((link) => ({
      peer: link.peer,
      state: link.status,
      cut: link.cutDirection,
      ...(link.isKeeper && { isKeeper: true }),
    }));
  }

  signaling(): ReturnType<TransportPort['signaling']> {
    return this.#rendezvous.state;
  }

  unlinked(): readonly NodeId[] {
    return this.#links.unlinked();
  }

  isCrowd(): boolean {
    return this.#roster.isSample;
  }

  server(): ReturnType<NonNullable<TransportPort['server']>> {
    const { signalingClient, address } = this.#rendezvous;
    const mayBeKept = ['unknown', 'kept'].includes(this.keeper()?.state ?? '') && !this.#rendezvous.isRetired;
    const isConnecting = mayBeKept && performance.now() < this.#connectingUntil;
    return { trouble: signalingClient?.serverTrouble, movedTo: address?.movedTo, isConnecting };
  }

  troubles(): ReturnType<NonNullable<TransportPort['troubles']>> {
    const { signalingClient, isRetired } = this.#rendezvous;
    const replaced = isRetired ? linkReplaced : undefined;
    return {
      signaling: signalingClient?.trouble?.message,
      'no-links': this.#withoutWebRtc?.alarm ?? this.#connectivity.alarm,
      'link-replaced': replaced,
    };
  }

  rejected(): Readonly<Record<string, number>> {
    return Object.fromEntries(this.#rejected);
  }

  #reject(reason: string): void {
    this.#rejected.set(reason, (this.#rejected.get(reason) ?? 0) + 1);
  }
}
