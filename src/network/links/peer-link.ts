/**
 * The link between this node and one peer ([NET-1]). It sets up a connection, and a new one whenever that one ends.
 *
 * The node with the smaller id is the *initiator*: it numbers the attempts and sends each offer. The other node is the
 * *responder*. So two nodes that dial each other at once make one connection. An *ask* is a signal without data, which means
 * "I am here, and want a link". It costs far less than a connection, so it comes first while the peer may be gone ([MEM-27]).
 *
 *                   ┌── initiator, and the peer is known to be alive ───┐
 *                   │                                                   ▼
 *   ┌──────┐ wanted │   ┌────────┐ initiator: the peer asks       ┌────────────┐ channel open  ┌──────┐
 *   │ idle ├────────┴──►│ asking ├───────────────────────────────►│ connecting ├──────────────►│ open │
 *   └──────┘            └───┬────┘ responder: an offer comes      └─────┬──────┘               └──┬───┘
 *      ▲                    │ timeout                                   │ timeout, failure        │ closed, goodbye,
 *      └──── backoff ───────┴───────────────────────────────────────────┴─────────────────────────┘ new instance
 *
 * An ask or an offer also leads to `connecting` from `idle`. Before `connecting`, an initiator is `queued` while its node sets
 * up too many other connections (dial-queue.ts).
 *
 * A link to the keeper needs no signals. The tab is `calling` while it opens a WebSocket, and both ends then `adopt` it ([LINK-1]).
 *
 * The invariant: there is at most one connection, open or in the making, and `up` and `down` are reported in strict alternation.
 */
import type { KnownLink, Lane, LinkState } from '../../api/ports.ts';
import type { NodeId } from '../../core/ids.ts';
import { decodeGreeting } from '../../wire/greeting.ts';
import type { PeerName, Signal } from '../../wire/signaling/protocol.ts';
import type { CloseReason, Connection, ConnectionEvents } from './connection.ts';
import { LinkAttempts } from './link-attempts.ts';
import { freezing, isPayload, ping } from './link-payloads.ts';
import { type Connecting, isDirect, type LinkHost, type Path, type PeerLinkState, timings } from './link-state.ts';
import { LivenessProbe } from './liveness-probe.ts';
import { parseSteps } from './negotiation-steps.ts';
import { PeerInstances } from './peer-instances.ts';

const idle: PeerLinkState = { kind: 'idle' };
const queued: PeerLinkState = { kind: 'queued' };
/** An attempt's number that is further ahead of the known one is forged: no peer makes this many attempts unnoticed. */
const attemptsAheadMax = 1_000_000;

export class PeerLink {
  readonly peer: NodeId;
  readonly #host: LinkHost;
  readonly #isInitiator: boolean;
  readonly #attempts = new LinkAttempts();
  readonly #instances = new PeerInstances();
  readonly #probe = new LivenessProbe(
    () => this.sendPayload(ping),
    () => this.#yieldToChallenger(),
  );
  #state: PeerLinkState = idle;
  /** The backoff while idle; the timeout while asking or connecting. */
  #timer: ReturnType<typeof setTimeout> | undefined;
  #isWanted = false;
  /** Whether no packets pass on the connection that was opened last. */
  #isInterrupted = false;
  /** Whether a page at one end has frozen. The open connection then counts as down, and is that page's way back without a server ([NET-24]). */
  #isSuspended = false;
  /** Whether one end has hung up. The peer's mere presence is then no reason for a link ([NET-12]). */
  isHungUp = false;
  /** Whether the peer is a node of the server's keeper that takes socket links. */
  isKeeper = false;
  /** The direction in which an injected fault drops messages. */
  #cut: KnownLink['cut'];
  /** The number of the latest attempt. A connection always belongs to it. */
  #attempt = 0;
  /** Where signals go: the path on which the peer was last heard, or the paths to try. */
  #paths: readonly Path[] = [];

  constructor(peer: NodeId, host: LinkHost) {
    this.peer = peer;
    this.#host = host;
    this.#isInitiator = host.self.id < peer;
  }

  // 1. The link is wanted, and this end takes the first step.

  /** Whether to make the link, and to make it again whenever it ends. An open link stays open either way. */
  want(isWanted: boolean): void {
    if (isWanted === this.#isWanted) return;
    this.#isWanted = isWanted;
    if (isWanted) this.retryNow();
    else if (this.#state === idle) clearTimeout(this.#timer);
    else if (this.#state === queued) this.#enter(idle);
  }

  /** The signaling server lists this instance of the peer, or the instance has announced itself in this browser (`isHeard`). */
  introduced(instance: string, isHeard = false): void {
    // Each new socket to the signaling server lists the peers again.
    if (instance === this.instance && this.#isRelayEnough) return;
    if (!this.admits(instance)) return;
    this.#instances.isHeard ||= isHeard;
    this.retryNow();
  }

  /** Skips the backoff, because something has changed. An ask or attempt under way goes on, unless it is unlikely to succeed. */
  retryNow(): void {
    this.#attempts.resetBackoff();
    if (this.isOpen && this.#isInterrupted) return this.#askToReplace();
    const isStalled = this.#state.kind === 'connecting' && this.#attempts.isStalled;
    const asksThroughRelays = this.#state.kind === 'asking' && !this.#paths.some(isDirect);
    if (isStalled || asksThroughRelays) this.#close();
    if (this.#state !== idle) return;
    if (this.#peersHeadStartMs === 0) this.#dial();
    else this.#dialIn(this.#peersHeadStartMs);
  }

  /**
   * How long this end waits before it dials, since one end is enough to begin. An initiator begins at once if it has heard
   * from the peer, and a responder if it has not.
   */
  get #peersHeadStartMs(): number {
    const { isHeard } = this.#instances;
    const goesFirst = this.#isInitiator ? isHeard : !isHeard;
    return goesFirst || this.isKeeper ? 0 : timings.askDelay;
  }

  #dialIn(delayMs: number): void {
    clearTimeout(this.#timer);
    if (this.#isWanted) this.#timer = setTimeout(() => this.#dial(), delayMs);
  }

  /** The first step: an offer if this end is the initiator and knows that the peer is alive, otherwise an ask. */
  #dial(): void {
    if (!this.#isWanted || this.#state !== idle) return;
    this.#paths = this.#host.paths(this.peer, this.failures);
    if (this.#isCallDue(this.#paths)) return this.#call();
    if (this.isKeeper || this.#paths.length === 0) return this.#fail();
    const isAlive = this.#instances.isHeard && this.failures === 0 && this.#paths.some(isDirect);
    if (this.#isInitiator && isAlive) this.#initiate();
    else this.#ask();
  }

  #ask(): void {
    this.#enter({ kind: 'asking' }, timings.ask);
    // A peer that has not answered may have been reloaded, so the ask is then for any instance.
    const toInstance = this.failures > 0 ? '' : this.instance;
    this.#host.post(this.peer, { toInstance, attempt: String(this.#attempt), data: '' }, this.#paths);
  }

  // 2. Signals of the peer arrive: an ask, an offer, an answer, candidates.

  /** Takes a signal of the peer, which came on this path. */
  receive(from: PeerName, signal: Signal, path: Path): void {
    const isForThisPage = signal.toInstance === '' || signal.toInstance === this.#host.self.instance;
    if (!isForThisPage) return;
    const attempt = Number(signal.attempt);
    if (!Number.isSafeInteger(attempt) || attempt < 0) return this.#host.rejected('signal');
    if (!this.#admit(from.instance)) return;
    this.#instances.isHeard = true;
    if (attempt > this.#attempt + attemptsAheadMax) return this.#host.rejected('signal');

    if (this.#state === idle && this.#isCallDue([path])) this.#call();
    if (this.isKeeper || this.#hasSocket) return;
    if (signal.data === '') this.#receiveAsk(attempt, path);
    else if (attempt === this.#attempt) this.#receiveSteps(signal.data, path);
    else if (attempt > this.#attempt && !this.#isInitiator) this.#receiveOffer(attempt, signal.data, path);
  }

  /** An initiator answers an ask with an offer, a responder with an ask of its own. `knownAttempt`: the latest attempt that the peer knows of. */
  #receiveAsk(knownAttempt: number, path: Path): void {
    const state = this.#state;
    if (state.kind === 'queued') return;
    if ('connection' in state) {
      if (knownAttempt < this.#attempt) {
        // The ask is older than this connection, or the peer has missed the offer.
        if (state.kind === 'connecting') this.#resendOffer(state, path);
        return;
      }
      // The peer knows this connection, and asks all the same: its end is gone.
      this.#close();
    }
    this.#paths = [path];
    if (!this.#isInitiator) return this.#ask();
    // The responder takes only offers above the number that it knows, even if a relay has forged that number.
    this.#attempt = Math.max(this.#attempt, knownAttempt);
    const isBackingOff = state.kind === 'idle' && this.#isWanted && this.isStranger;
    if (this.#attempts.mayAccept(isBackingOff)) this.#initiate();
  }

  #resendOffer({ sent }: Connecting, path: Path): void {
    if (!this.#isInitiator || this.#attempts.attemptAgeMs < timings.crossing) return;
    this.#paths = [path];
    for (const signal of sent) this.#host.post(this.peer, { ...signal, toInstance: this.instance }, [path]);
  }

  /** The initiator has begun a new attempt, which replaces any connection at this end. */
  #receiveOffer(attempt: number, data: string, path: Path): void {
    const steps = parseSteps(data);
    if (steps === undefined) return this.#host.rejected('signal');
    if (steps[0]?.type !== 'offer' || !this.#attempts.mayAccept(false)) return;
    this.#close();
    this.#attempt = attempt;
    this.#paths = [path];
    this.#connect().signal(steps);
  }

  /** The answer, or candidates, of the current attempt. */
  #receiveSteps(data: string, path: Path): void {
    const state = this.#state;
    if (!('connection' in state)) return;
    const steps = parseSteps(data);
    if (steps === undefined) return this.#host.rejected('signal');
    this.#paths = [path];
    if (state.kind === 'connecting' && steps.some(({ type }) => type === 'answer')) {
      // However late the answer is, the connection gets its time to open from here on.
      this.#attempts.negotiated();
      this.#enter(state, this.#attempts.openTimeoutMs);
    }
    state.connection.signal(steps);
  }

  // 3. A connection is set up, and opens.

  /** Begins a new attempt. The connection then makes the offer. */
  #initiate(): void {
    if (!this.#host.mayStart(this)) return this.#enter(queued);
    this.#attempt++;
    this.#connect();
  }

  /** Begins the attempt of a queued link, if it may begin now. */
  resume(): void {
    if (this.#state === queued) this.#initiate();
  }

  /** The events of a connection count only while it is the link's. */
  #eventsOf(connection: () => Connection): ConnectionEvents {
    const isCurrent = (): boolean => 'connection' in this.#state && this.#state.connection === connection();
    return {
      signal: (step) => {
        if (isCurrent()) this.#sendStep(step);
      },
      open: () => {
        if (isCurrent()) this.#opened(connection(), false);
      },
      asleep: (isAsleep) => {
        if (isCurrent()) this.#host.asleep?.(this.peer, isAsleep);
      },
      interrupted: (isInterrupted) => {
        if (isCurrent()) this.#interrupted(isInterrupted);
      },
      message: (bytes) => {
        if (!isCurrent()) return false;
        this.#probe.reset();
        if (this.#isSuspended) this.#heardWhileSuspended(bytes);
        return this.#isSuspended || this.#host.message(this.peer, bytes);
      },
      payload: (bytes) => {
        if (!isCurrent()) return false;
        this.#probe.reset();
        if (!isPayload(freezing, bytes)) return this.#host.payload(this, bytes);
        this.#suspend();
        return true;
      },
      rejected: (reason) => this.#host.rejected(reason),
      closed: (reason) => {
        if (isCurrent()) this.#lost(reason);
      },
    };
  }

  #connect(): Connection {
    this.#attempts.started();
    const events = this.#eventsOf(() => connection);
    const connection: Connection = this.#host.makeConnection(this.#isInitiator, events, {
      id: this.peer,
      instance: this.instance,
    });
    const connecting: Connecting = { kind: 'connecting', connection, sent: [] };
    if (this.#isInitiator) {
      this.#enter(connecting, this.#attempts.negotiationTimeoutMs);
    } else {
      // The initiator decides when to try again. The responder's longer timeout only makes sure that the attempt ends.
      this.#attempts.negotiated();
      this.#enter(connecting, 3 * this.#attempts.openTimeoutMs);
    }
    return connection;
  }

  /** Sends the connection's offer, its answer, or one of its candidates. */
  #sendStep(step: unknown): void {
    const signal = { toInstance: this.instance, attempt: String(this.#attempt), data: JSON.stringify([step]) };
    const state = this.#state;
    if (state.kind === 'connecting') {
      state.sent.push(signal);
      // The peer can answer only once the offer is out, so the timeout starts again.
      const isOffer = this.#isInitiator && state.sent.length === 1;
      if (isOffer) this.#enter(state, this.#attempts.negotiationTimeoutMs);
    }
    this.#host.post(this.peer, signal, this.#paths);
  }

  #opened(connection: Connection, isSocket: boolean): void {
    const afterFailures = this.#attempts.isRetry;
    this.#attempts.succeeded();
    this.#isInterrupted = false;
    this.#enter({ kind: 'open', connection, isSocket });
    connection.cut(this.#cut);
    this.#host.up(this.peer, afterFailures);
  }

  // With the keeper, a socket takes the place of steps 2 and 3.

  /** After a failure, the tab calls only a keeper that the server lists: signaling finds out when the server is back. */
  #isCallDue(paths: readonly Path[]): boolean {
    return this.isKeeper && (this.failures === 0 || paths.includes('room'));
  }

  #call(): void {
    this.#enter({ kind: 'calling' });
    this.#host.call(this.peer);
  }

  /** Takes a socket of this instance in place of any other connection. `greeting`: a message that came with the handshake. */
  adopt(instance: string, connect: (events: ConnectionEvents) => Connection, greeting?: Uint8Array): void {
    if (this.#state !== idle) this.#close();
    if (instance !== this.instance) this.#switchInstance(instance);
    // The keeper's end then asks for the next link, and makes no offer by itself.
    this.#instances.isHeard = false;
    this.#attempts.started();
    const connection: Connection = connect(this.#eventsOf(() => connection));
    this.#opened(connection, true);
    if (greeting !== undefined && this.#cut === undefined) this.#host.message(this.peer, greeting);
  }

  /** Unless the call has brought a socket, or the old one works again, the keeper is out of reach. */
  callEnded(): void {
    if (this.#state.kind === 'calling' || (this.#hasSocket && this.#isInterrupted)) this.#fail();
  }

  // 4. The link is open.

  send(message: Uint8Array, lane: Lane): void {
    if (this.#state.kind === 'open') this.#state.connection.send(message, lane);
  }

  sendPayload(payload: Uint8Array): void {
    if (this.#state.kind === 'open') this.#state.connection.sendPayload(payload);
  }

  /** This page freezes. */
  freeze(): void {
    this.sendPayload(freezing);
    this.#suspend();
  }

  #suspend(): void {
    if (this.#isSuspended || !this.isOpen) return;
    this.#isSuspended = true;
    this.#host.down(this.peer, true);
    this.#host.changed();
  }

  /** Asks the peer to end the suspension. It answers a greeting with its own. */
  greetAgain(): void {
    const greeting = this.#isSuspended && this.#host.greeting?.();
    if (greeting) this.send(greeting, 'control');
  }

  #heardWhileSuspended(message: Uint8Array): void {
    if (decodeGreeting(message) === undefined) return this.greetAgain();
    if (this.#host.greeting?.() === undefined) return;
    this.#isSuspended = false;
    this.#host.up(this.peer, false);
    this.#host.changed();
  }

  /** The page has woken, or the network has changed ([NET-20]). */
  check(): void {
    if (this.#state.kind === 'open') this.#state.connection.check?.();
    else if (this.#attempts.wasLinked || this.#instances.isHeard) this.retryNow();
  }

  #interrupted(isInterrupted: boolean): void {
    // The browser repeats the state whenever its gathering changes.
    if (isInterrupted === this.#isInterrupted) return;
    this.#isInterrupted = isInterrupted;
    if (!isInterrupted) return;
    // First, since a browser connects one WebSocket at a time.
    this.#askToReplace();
    this.#host.interrupted();
  }

  /**
   * One end may have a new address, which this connection never learns ([NET-8]). If the peer gets this ask, it begins a
   * new attempt. Until then the connection stays, since it may recover, and no other can be made without signals.
   */
  #askToReplace(): void {
    if (this.#hasSocket) return this.#host.call(this.peer);
    const ask = { toInstance: this.instance, attempt: String(this.#attempt), data: '' };
    this.#host.post(this.peer, ask, this.#host.paths(this.peer, this.failures));
  }

  /** Injects a fault: drops messages in this direction. The link is kept, or made, so that a heal reaches the other end. */
  cut(direction: KnownLink['cut']): void {
    if (direction === this.#cut) return;
    this.#cut = direction;
    if (this.#state.kind === 'open') this.#state.connection.cut(direction);
    // The cut may have dropped a greeting.
    this.greetAgain();
    this.#host.changed();
  }

  // 5. The link or the attempt ends, and the backoff begins.

  /** The peer, or this node, has said goodbye. */
  end(): void {
    this.#close(true);
  }

  /** One end has no use for the link. If the peer is a member that this node dials, the link is made again. */
  hangUp(): void {
    this.isHungUp = !this.#host.isMember(this.peer);
    if (this.isHungUp) this.want(false);
    this.#close();
  }

  /** The connection has ended by itself. */
  #lost(reason: CloseReason): void {
    // A peer that sends malformed data, reads nothing or refuses this tab is not worth hurrying for.
    if (reason === 'malformed' || reason === 'overflow' || reason === 'refused') this.#attempts.maximizeBackoff();
    else if (!this.isOpen) this.#attempts.failed();
    // A page that wakes finds the socket that its system, or the server, has closed meanwhile.
    const isCallDue = this.isKeeper && this.isOpen && this.#attempts.attemptAgeMs > timings.steady;
    this.#close();
    if (isCallDue) this.#dial();
  }

  /** The ask or the attempt has timed out, or there is no path to the peer. */
  #fail(): void {
    if (this.#state.kind === 'asking' || this.#state === idle) this.#host.unanswered(this.peer);
    this.#attempts.failed();
    this.#close();
  }

  /** Goes back to `idle`, and closes the connection if there is one. A wanted link dials again after the backoff. */
  #close(saidGoodbye = false): void {
    const before = this.#state;
    const wasUp = this.isOpen && !this.#isSuspended;
    this.#isSuspended = false;
    this.#enter(idle);
    const backoffMs = this.#isRelayEnough
      ? this.#attempts.relayedBackoffMs()
      : this.#attempts.backoffMs(this.isStranger);
    this.#dialIn(backoffMs + this.#peersHeadStartMs);
    if ('connection' in before) before.connection.close();
    if (wasUp) this.#host.down(this.peer, saidGoodbye);
  }

  /** Ends the long backoff that a relay has allowed. */
  relayLost(): void {
    if (this.#attempts.isFutile) this.retryNow();
  }

  /** Each attempt costs a phone hundreds of packets ([NET-21]). */
  get #isRelayEnough(): boolean {
    return this.#attempts.isFutile && this.#host.hasRelay(this.peer);
  }

  /** Every change of state passes here. Entering the same state again only restarts its timeout. */
  #enter(state: PeerLinkState, timeoutMs?: number): void {
    // A challenger waits only while the link is open, so that link is ending now.
    const { challenger } = this.#probe;
    if (challenger !== undefined) this.#switchInstance(challenger);
    this.#probe.reset();
    clearTimeout(this.#timer);
    if (state !== this.#state) {
      this.#state = state;
      this.#host.changed();
    }
    if (timeoutMs !== undefined) this.#timer = setTimeout(() => this.#fail(), timeoutMs);
  }

  // The peer is reloaded: a new instance takes the place of the old one ([SIG-4]).

  /** As `#admit`, for an instance that is known to be there now. It may be back from the back/forward cache. */
  admits(instance: string): boolean {
    if (!this.isOpen) this.#instances.readmit(instance);
    return this.#admit(instance);
  }

  /** Returns whether this instance speaks for the peer. A new one does at once, unless the old one has an open link. */
  #admit(instance: string): boolean {
    if (instance === this.instance) return true;
    if (!this.#instances.mayBecomeCurrent(instance)) return false;
    if (this.isOpen) {
      if (!this.#outlastsInstance) this.#probe.challenge(instance);
      return false;
    }
    // An attempt with an old instance is void. If no instance was known, the attempt under way goes on with this one.
    const hasReplaced = this.#switchInstance(instance);
    if (hasReplaced) this.#close();
    return true;
  }

  /** The signaling server has lost sight of the peer, which may have crashed. A ping now spares its next instance the wait for one. */
  leftRoom(): void {
    if (!this.#outlastsInstance) this.#probe.ping();
  }

  /** The keeper's node leaves the room when it sleeps, and wakes as another instance, behind the same socket ([SLEEP-1]). */
  get #outlastsInstance(): boolean {
    return this.isKeeper && this.#hasSocket;
  }

  /** The old instance has not answered the ping. */
  #yieldToChallenger(): void {
    this.#close();
    // The challenger's signals were ignored so far, so this end begins at once.
    this.#dial();
  }

  /** Returns whether the instance has replaced another. */
  #switchInstance(instance: string): boolean {
    if (!this.#instances.switchTo(instance)) return false;
    // A new instance of the initiator numbers its attempts from the beginning.
    if (!this.#isInitiator) this.#attempt = 0;
    this.#attempts.resetBackoff();
    return true;
  }

  // Getters for the transport and the dial queue.

  /** The state as the public API shows it. */
  get status(): LinkState {
    if (this.#cut !== undefined) return 'cut';
    if (this.#state.kind === 'open' && !this.#isSuspended) return 'open';
    return this.#state.kind === 'idle' ? 'closed' : 'connecting';
  }

  get isOpen(): boolean {
    return this.#state.kind === 'open';
  }

  get #hasSocket(): boolean {
    return this.#state.kind === 'open' && this.#state.isSocket;
  }

  get hasWorkingSocket(): boolean {
    return this.#hasSocket && !this.#isInterrupted;
  }

  get isWanted(): boolean {
    return this.#isWanted;
  }

  /** Whether this node is setting up a connection as its initiator. */
  get isInitiating(): boolean {
    return this.#isInitiator && this.#state.kind === 'connecting';
  }

  /** Whether the peer is no member, and was never linked. */
  get isStranger(): boolean {
    return !this.#attempts.wasLinked && !this.#host.isMember(this.peer);
  }

  /** The direction in which the open link is cut. */
  get cutDirection(): KnownLink['cut'] {
    return this.isOpen ? this.#cut : undefined;
  }

  get failures(): number {
    return this.#attempts.failures;
  }

  /** The peer's current instance; empty while none is known. */
  get instance(): string {
    return this.#instances.current;
  }
}
