/**
 * The client of the signaling server ([SIG-1]): one WebSocket, which reconnects until `stop`. A heartbeat finds a dead socket. If
 * connecting fails, the client finds out whether the server is away or refuses this tab ([SIG-3]).
 *
 * The invariant: every period of being `open` begins with `welcome`, and no peer is reported outside of such a period.
 *
 * A proxy may spread rooms over several servers, and moves a room when a server fails or is back ([SIG-6]). So the client
 * makes a new socket every minute, and leaves the old one when the new one is welcomed. If a socket closes and the next one
 * is welcomed at the first try, the state stays `open`. A signaling server whose rooms never move names a longer time ([EDGE-3]).
 */
import type { SignalingError } from '../../api/errors.ts';
import { NoSignalingServer } from '../../api/no-signaling-server.ts';
import type { ServerTrouble } from '../../api/server-trouble.ts';
import { onUserActivity } from '../../async/user-activity.ts';
import { backoff } from '../../core/basics/backoff.ts';
import { loginRetryDelay, versionRetryDelay } from '../../core/basics/retry-policy.ts';
import { KeeperRequests } from '../../room/revocation/keeper-requests.ts';
import { serverClock } from '../../room/revocation/server-clock.ts';
import type { ClientMessage } from '../../wire/signaling/client-messages.ts';
import { otherVersionOf } from '../../wire/signaling/other-version.ts';
import {
  joinAgain,
  type PeerName,
  parseServerMessage,
  type Signal,
  serverStops,
} from '../../wire/signaling/protocol.ts';
import { TokenBucket } from '../../wire/signaling/token-bucket.ts';
import { protocol } from '../../wire/version.ts';
import { stepsMax } from '../links/negotiation-steps.ts';
import { onForbidden } from './content-security-policy.ts';
import { Heartbeat } from './heartbeat.ts';
import { diagnose, type Failure, failureOfClose } from './refusal.ts';
import type { ServerAddress } from './server-address.ts';

/** Another use for a socket, which the server may choose instead of signaling ([LINK-1]). */
export interface OtherUse {
  readonly protocols: string[];
  /** The socket is open. Returns whether the server has chosen the other use. */
  takes(socket: WebSocket): boolean;
}

export interface SignalingEvents {
  /** Asked for the first socket, for the first after each `redial`, and for each try while the server refuses sockets. */
  otherUse?(): OtherUse | undefined;
  /** Whether the tab has a working socket link to its keeper. */
  isLinked?(): boolean;
  /** `iceServers`: whatever the server has sent. `isSample`: the room has more peers than the server names ([SIG-13]). */
  welcome(peers: readonly PeerName[], iceServers: unknown, isSample: boolean): void;
  joined(peer: PeerName): void;
  left(peer: PeerName): void;
  signal(from: PeerName, payload: Signal): void;
  /** The state or the trouble has changed. After `stop`, the state is `closed`. */
  changed(): void;
  rejected(reason: string): void;
}

/** The joining node. `token`: by this, the signaling server recognizes a node that comes back ([SIG-4]). */
type Joining = Omit<Extract<ClientMessage, { type: 'join' }>, 'type' | 'protocol' | 'isMember'>;

/** In ms. A signaling server that has not welcomed this tab by then is as good as gone. */
const welcomeMs = 8000;
/** In ms. A socket that takes longer to open may open yet, but the tab does not wait for it. */
const openMs = 4000;
/** In ms. How long a socket may take to answer after the page has woken. */
const wakeMs = 1000;
const retryMs = { least: 200, most: 5000 };
/** After a link was lost, the delay between tries is at most this share of the time since then, but not below `hurriedMs`. */
const hurriedShare = 1 / 30;
const hurriedMs = 500;
/** After a link was lost, a socket that does not open is given up after this many of these delays. */
const hurriedOpening = 4;
/** In ms. So long after the server has stopped, the delay is at most `hurriedMs`: until its tabs are back, a new one finds their room empty ([SIG-46]). */
const restartMs = 10_000;
/** `WebSocket.OPEN`: extensions put another WebSocket in place of the browser's, and may forget its constants. */
export const openState = 1;
/** In ms. A tab that was opened while the server of its room was away finds the others after this time at the latest. */
const renewMs = 60_000;
/** The same while the tab has its link to the keeper. */
const renewAtKeeperMs = 600_000;
/** In ms. The longest time that a signaling server can name instead: credentials for TURN last a day. */
const renewMaxMs = 12 * 3_600_000;
/** Below the limit of the server (20 a second after a burst of 60). */
const burst = 50;
const perSecond = 16;
/** In ms. After this long in the room, earlier failures do not count. */
const steadyMs = 5000;
/** Signals that may wait for the rate limit. */
const waitingMax = 512;
/** In ms. A server that asks for a new join may have dropped the signals of this long before. Peers ignore one that comes twice. */
const doubtedMs = 2000;
/** Waiting signals of one attempt are merged up to this length. */
const mergedBytes = 32_768;
/** A refusal may pass, as when a tab of a full room closes. It is final only after this number of refusals, over this many ms. */
const refusalsMin = 3;
const refusedMs = 6000;
/** In ms. The least delay while the server's hook refuses the tab: each try may cost the application two queries ([RETRY-4]). */
const hookRetryMs = 6000;
/** A host counts as having no signaling server after this number of answers in a row. One may come just as a server is back. */
const missingMin = 2;

type Outgoing = Extract<ClientMessage, { type: 'signal' }>;

export class SignalingClient {
  readonly #address: ServerAddress;
  readonly #events: SignalingEvents;
  readonly #natives: Pick<typeof globalThis, 'WebSocket'>;
  readonly #bucket = new TokenBucket(perSecond, burst, performance.now());
  #state: 'open' | 'connecting' | 'closed' = 'connecting';
  /** The socket that was welcomed. */
  #socket: WebSocket | undefined;
  /** The socket that is being made. */
  #next: WebSocket | undefined;
  /** Set while the next socket waits for its address. */
  #addressing: AbortController | undefined;
  #joining: Joining | undefined;
  #isMember = false;
  /** The value of `isMember` in the last join. */
  #joinedAsMember = false;
  /** After how many ms the signaling server wants a new socket. */
  #renewalMs = renewMs;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #drainTimer: ReturnType<typeof setTimeout> | undefined;
  #wakeTimer: ReturnType<typeof setTimeout> | undefined;
  #waiting: Outgoing[] = [];
  /** The signals of the last `doubtedMs`. */
  #recent: { readonly at: number; readonly message: Outgoing }[] = [];
  /** Set from `joinAgain` until the next socket is welcomed, or has failed: the signals for that socket ([EDGE-25]). */
  #toRepeat: Outgoing[] | undefined;
  #failures = 0;
  #welcomedAt = 0;
  /** When a link was lost. */
  #linkLostAt = Number.NEGATIVE_INFINITY;
  #serverStoppedAt = Number.NEGATIVE_INFINITY;
  /** Why the signaling server refuses this tab, or the browser blocks it. Undefined while it is merely away. */
  #trouble: SignalingError | undefined;
  #serverTrouble: ServerTrouble | undefined;
  #refusals = { count: 0, since: 0 };
  #userActedAt = 0;
  #isAway = false;
  /** Whether the page itself forbids the server: waiting is no use. */
  #isForbidden = false;
  readonly #stopped = new AbortController();
  readonly #heartbeat = new Heartbeat({ ask: () => this.#sendAtOnce({ type: 'ping' }), lost: () => this.redial() });
  readonly keeper = new KeeperRequests((message) => this.#sendAtOnce(message));

  constructor(
    address: ServerAddress,
    events: SignalingEvents,
    natives: Pick<typeof globalThis, 'WebSocket'> = globalThis,
  ) {
    this.#natives = natives;
    this.#address = address;
    this.#events = events;
    onForbidden(
      () => address.given,
      this.#stopped.signal,
      (directive) => this.#lost({ kind: 'policy', directive }),
    );
    onUserActivity(this.#stopped.signal, () => this.#userActed());
    this.#connect(events.otherUse?.());
  }

  #userActed(): void {
    const waitsLong = this.#refusedDelayMs > retryMs.most && !this.#isOtherVersion;
    this.#userActedAt = performance.now();
    if (waitsLong) this.check();
  }

  get #isOtherVersion(): boolean {
    return this.#serverTrouble === 'older' || this.#serverTrouble === 'newer';
  }

  /** The least delay after a refusal that only a login or the operator can end ([RETRY-4]). */
  get #refusedDelayMs(): number {
    const { count, since } = this.#refusals;
    const mayPass = count === 0 || this.#serverTrouble === 'down' || this.#trouble?.reason === 'taken';
    return mayPass ? 0 : loginRetryDelay(performance.now() - Math.max(since, this.#userActedAt));
  }

  /** Names the joining node, once it is known. The first socket, which takes a few round trips, is on its way before that. */
  join(joining = this.#joining): void {
    this.#joining = joining;
    if (joining === undefined) return;
    this.#joinedAsMember = this.#isMember;
    const linked = this.#events.isLinked?.() && { isLinked: true };
    transmit(this.#next, { type: 'join', protocol, ...joining, ...linked, isMember: this.#isMember });
  }

  /** Tells the signaling server whether the node is a member of its ring. */
  setMember(isMember: boolean): void {
    if (isMember === this.#isMember) return;
    this.#isMember = isMember;
    if (this.#state === 'open') this.#sendAtOnce({ type: 'ping', isMember });
  }

  get trouble(): SignalingError | undefined {
    return this.#trouble;
  }

  get serverTrouble(): ServerTrouble | undefined {
    return this.#serverTrouble;
  }

  /** Whether no server answers there, as far as is known: a welcome may never come. */
  get isAway(): boolean {
    return this.#isAway;
  }

  /** Whether the signaling server has refused this tab so often that waiting is no use. The client tries again all the same. */
  get refused(): boolean {
    const { count, since } = this.#refusals;
    if (this.#isForbidden || this.#isOtherVersion) return true;
    if (this.#trouble instanceof NoSignalingServer) return count >= missingMin;
    return count >= refusalsMin && performance.now() - since >= refusedMs;
  }

  /** Whether another page is in the room as this node. A single refusal may be due to a page that is just closing. */
  get isTaken(): boolean {
    return this.#trouble?.reason === 'taken' && this.#refusals.count > 1;
  }

  get state(): 'open' | 'connecting' | 'closed' {
    return this.#state;
  }

  /** Drops the signal while the server is away: a peer that waits for an answer asks again. */
  send(to: string, payload: Signal): void {
    if (this.#state !== 'open') return;
    const message: Outgoing = { type: 'signal', to, payload };
    if (this.#toRepeat) return void this.#toRepeat.push(message);
    this.#recent = [...this.#stillRecent, { at: performance.now(), message }];
    if (this.#waiting.length === 0 && this.#bucket.take(performance.now())) return transmit(this.#socket, message);
    // Signals that wait for an earlier attempt with the same peer are useless.
    this.#waiting = this.#waiting.filter((other) => other.to !== to || other.payload.attempt === payload.attempt);
    const at = this.#waiting.findLastIndex((other) => isOneAttempt(other, message));
    const other = this.#waiting[at];
    const merged = other && merge(other, message);
    if (merged) this.#waiting[at] = merged;
    else if (this.#waiting.length < waitingMax) this.#waiting.push(message);
    this.#drainTimer ??= setTimeout(() => this.#drainWaiting(), this.#bucket.wait(performance.now()));
  }

  get #stillRecent() {
    return this.#recent.filter(({ at }) => performance.now() - at < doubtedMs);
  }

  /** The network has changed: an open socket is likely dead, and a new one is being tried on the old network. */
  redial(): void {
    if (this.#state === 'closed') return;
    this.#failures = 0;
    this.#closeSockets(this.#state === 'open');
    this.#setState('connecting');
    this.#connect(this.#events.otherUse?.());
  }

  /** A link was lost, and may need the signaling server to be made again: the client tries more often for a while. */
  hurry(): void {
    this.#linkLostAt = performance.now();
    if (!this.#address.isRefusedByHook && !this.#isOtherVersion) this.check();
  }

  /** Asks at once whether the socket is alive. If there is none, the next try is made now. */
  check(): void {
    if ((this.#socket ?? this.#next ?? this.#addressing) === undefined) this.redial();
    else this.#heartbeat.askNow();
  }

  /** The page has woken. Unless the socket answers soon, another one is made beside it ([NET-20]). */
  wake(): void {
    this.check();
    clearTimeout(this.#wakeTimer);
    this.#wakeTimer = setTimeout(() => {
      if (this.#heartbeat.isAsking) this.renew();
    }, wakeMs);
  }

  stop(): void {
    this.#stopped.abort();
    this.#closeSockets();
    this.#setState('closed');
  }

  /** Infinite while no link was lost. */
  get #hurriedDelayMs(): number {
    return Math.max(hurriedMs, hurriedShare * (performance.now() - this.#linkLostAt));
  }

  #connect(otherUse?: OtherUse): void {
    clearTimeout(this.#timer);
    this.#next = undefined;
    this.#addressing = new AbortController();
    this.#address.next(this.#addressing.signal, (url) => {
      this.#addressing = undefined;
      if (url === undefined) this.#lost({ kind: 'unopened' });
      else this.#dial(url, otherUse);
    });
  }

  #dial(url: URL, otherUse?: OtherUse): void {
    let socket: WebSocket;
    try {
      socket = new this.#natives.WebSocket(url, otherUse?.protocols);
    } catch (error) {
      this.#lost({ kind: 'forbidden', text: error instanceof Error ? error.message : String(error) });
      return;
    }
    let opened = false;
    this.#next = socket;
    const hurriedOpenMs = hurriedOpening * this.#hurriedDelayMs;
    this.#timer = setTimeout(
      () => {
        if (!opened && hurriedOpenMs < openMs) return this.#lost({ kind: 'unopened' });
        if (!opened && this.#state === 'connecting') {
          this.#isAway = true;
          this.#events.changed();
        }
        this.#timer = setTimeout(() => this.#lost({ kind: opened ? 'silent' : 'unopened' }), welcomeMs - openMs);
      },
      Math.min(openMs, hurriedOpenMs),
    );
    socket.addEventListener('open', () => {
      opened = true;
      this.#isAway = false;
      if (socket !== this.#next) return;
      if (otherUse?.takes(socket)) this.#connect();
      else this.join();
    });
    socket.addEventListener('message', ({ data }) => {
      if (socket === this.#next || socket === this.#socket) this.#receive(data, socket);
    });
    socket.addEventListener('close', ({ code, reason }) => {
      const isPresent = socket === this.#socket;
      if (isPresent && reason === joinAgain) this.#toRepeat = this.#stillRecent.map(({ message }) => message);
      // The server closes the old socket when the new one has joined.
      if (isPresent && this.#next) this.#socket = undefined;
      // A proxy may drop the subprotocol from the answer, and the browser then fails the socket.
      else if (socket === this.#next && otherUse && !opened) this.#connect();
      else if (isPresent || socket === this.#next)
        this.#lost(opened ? failureOfClose(code, reason) : { kind: 'unopened' });
    });
  }

  #receive(data: unknown, socket: WebSocket): void {
    const message = typeof data === 'string' ? parseServerMessage(data) : undefined;
    if (message === undefined) {
      const server = socket === this.#next && typeof data === 'string' ? otherVersionOf('welcome', data) : undefined;
      return server ? this.#lost({ kind: 'version', server }) : this.#events.rejected('signaling');
    }
    if (message.type === 'welcome') {
      this.#renewalMs = Math.min(renewMaxMs, Math.max(renewMs, message.renewalMs ?? 0));
      // The server welcomes a client again when its room becomes a crowd.
      if (socket !== this.#socket) this.#adopt(socket);
      serverClock.told(message.now);
      this.keeper.welcomed(message.keeper);
      this.#events.welcome(message.peers, message.iceServers, message.isPart === true);
    } else if (socket !== this.#socket) this.#events.rejected('signaling');
    else if (message.type === 'joined') this.#events.joined(message.peer);
    else if (message.type === 'left') this.#events.left(message.peer);
    else if (message.type === 'signal') this.#events.signal(message.from, message.payload);
    else if (message.type === 'pong') this.#heartbeat.answered();
    else if (message.type === 'ping') this.#sendAtOnce({ type: 'pong' });
    else if (message.type === 'keep-answer') {
      this.keeper.answered(message.id, message);
      if (this.keeper.isReplaced) this.#events.changed();
    } else message satisfies never;
  }

  #adopt(socket: WebSocket): void {
    this.#socket?.close();
    this.keeper.lost(true);
    this.#socket = socket;
    this.#next = undefined;
    this.#renewLater();
    this.#welcomedAt = performance.now();
    this.#refusals.count = 0;
    this.#address.isRefusedByHook = false;
    this.#isForbidden = false;
    this.#trouble = undefined;
    this.#serverTrouble = undefined;
    this.#heartbeat.start();
    if (this.#isMember !== this.#joinedAsMember) this.#sendAtOnce({ type: 'ping', isMember: this.#isMember });
    if (this.#state !== 'open') this.#setState('open');
    const signals = this.#toRepeat ?? [];
    this.#toRepeat = undefined;
    for (const { to, payload } of signals) this.send(to, payload);
  }

  #renewLater(): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => (this.#mayStay ? this.#renewLater() : this.renew()), withJitter(this.#renewalMs));
  }

  /** A room stays with its keeper, and a new socket costs that server more than a minute of the room's sleep ([SLEEP-3]). */
  get #mayStay(): boolean {
    const isAtKeeper = this.keeper.state === 'kept' && this.#events.isLinked?.() === true;
    return isAtKeeper && performance.now() - this.#welcomedAt < renewAtKeeperMs;
  }

  /** Joins again by a new socket, whose welcome names the peers again. */
  renew(): void {
    if (this.#socket === undefined || (this.#next ?? this.#addressing) !== undefined) return;
    this.#failures = 0;
    this.#connect();
  }

  /** The message counts for the rate, and does not wait for it. */
  #sendAtOnce(message: ClientMessage): void {
    this.#bucket.take(performance.now());
    transmit(this.#socket, message);
  }

  #drainWaiting(): void {
    this.#drainTimer = undefined;
    while (this.#waiting.length > 0 && this.#bucket.take(performance.now())) {
      // Signals that set up a link come before those that only ask whether a peer is there ([MEM-27]).
      const at = this.#waiting.findIndex(({ payload }) => payload.data !== '');
      for (const message of this.#waiting.splice(Math.max(0, at), 1)) transmit(this.#socket, message);
    }
    if (this.#waiting.length > 0)
      this.#drainTimer = setTimeout(() => this.#drainWaiting(), this.#bucket.wait(performance.now()));
  }

  #lost(failure: Failure): void {
    if (this.#socket && this.#next) {
      this.#next.close();
      this.#next = undefined;
      return this.#renewLater();
    }
    const welcomed = this.#socket !== undefined;
    // Only a connection that has lasted resets the backoff: a server may close each socket right after its welcome.
    if (welcomed && performance.now() - this.#welcomedAt > steadyMs) this.#failures = 0;
    const isFirst = welcomed && this.#failures === 0;
    this.#closeSockets(isFirst);
    if (isFirst && failure.kind === 'closed' && failure.text === serverStops) this.#serverStoppedAt = performance.now();
    const mostMs = performance.now() - this.#serverStoppedAt < restartMs ? hurriedMs : this.#hurriedDelayMs;
    const usualMs = Math.min(mostMs, backoff(retryMs, this.#failures));
    const leastMs = this.#address.isRefusedByHook && this.#refusals.count > 0 ? hookRetryMs : 0;
    const delay =
      failure.kind === 'version'
        ? withJitter(versionRetryDelay(this.#isOtherVersion ? this.#refusals.count : 0))
        : Math.max(leastMs, withJitter(Math.max(usualMs, this.#refusedDelayMs)));
    this.#failures = Math.min(this.#failures + 1, 10);
    this.#timer = setTimeout(() => this.#retry(), delay);
    if (!isFirst) this.#setState('connecting');
    // A tab that has not named its node yet was not refused.
    const isOfJoining = failure.kind === 'closed' || failure.kind === 'silent';
    if (!welcomed && (this.#joining || !isOfJoining)) void this.#diagnose(failure);
  }

  /** A server without a place for signaling may still make one for the link of a kept room ([KEEP-21]). */
  #retry(): void {
    const mayBeFull = this.#trouble?.reason === 'refused' && !(this.#trouble instanceof NoSignalingServer);
    const isShutOut = this.#isForbidden || this.#address.isRefusedByHook || this.#isOtherVersion;
    this.#connect(mayBeFull && !isShutOut ? this.#events.otherUse?.() : undefined);
  }

  async #diagnose(failure: Failure): Promise<void> {
    const failures = this.#failures;
    // A policy lasts as long as its page, and each socket that it forbids fails in some other way as well.
    if (this.#isForbidden) return;
    const { trouble, isRefusal, server } = await diagnose(failure, this.#address);
    if (this.#state !== 'connecting') return;
    // The first failures prove nothing: a restarting server answers HTTP before it accepts sockets.
    if (isRefusal && failure.kind === 'unopened' && failures < 2) return;
    this.#trouble = trouble;
    if (server === undefined || failures >= 2 || failure.kind === 'policy' || failure.kind === 'version')
      this.#serverTrouble = server;
    this.#isAway = !isRefusal;
    this.#isForbidden = failure.kind === 'policy';
    if (!isRefusal) this.#refusals.count = 0;
    else if (this.#refusals.count++ === 0) this.#refusals.since = performance.now();
    this.#events.changed();
  }

  #setState(state: 'open' | 'connecting' | 'closed'): void {
    this.#state = state;
    if (state !== 'open') this.#toRepeat = undefined;
    this.#events.changed();
  }

  #closeSockets(isRejoining = false): void {
    this.#addressing?.abort();
    this.#addressing = undefined;
    clearTimeout(this.#timer);
    clearTimeout(this.#wakeTimer);
    clearTimeout(this.#drainTimer);
    this.#drainTimer = undefined;
    this.#waiting = [];
    this.#heartbeat.stop();
    this.keeper.lost(isRejoining);
    this.#socket?.close();
    this.#next?.close();
    this.#socket = undefined;
    this.#next = undefined;
  }
}

function transmit(socket: WebSocket | undefined, message: ClientMessage): void {
  if (socket?.readyState === openState) socket.send(JSON.stringify(message));
}

/** Tabs that have lost one server at the same moment must not all come to the next one at once. */
const withJitter = (ms: number): number => ms * (0.75 + 0.25 * Math.random());

function isOneAttempt(a: Outgoing, b: Outgoing): boolean {
  return (
    a.to === b.to &&
    a.payload.attempt === b.payload.attempt &&
    a.payload.toInstance === b.payload.toInstance &&
    a.payload.data !== '' &&
    b.payload.data !== ''
  );
}

/** Merges the steps of one attempt, if they are not too much for the other side. Both data are lists in JSON. */
function merge(a: Outgoing, b: Outgoing): Outgoing | undefined {
  if (a.payload.data.length + b.payload.data.length >= mergedBytes) return undefined;
  const steps: unknown[] = [...JSON.parse(a.payload.data), ...JSON.parse(b.payload.data)];
  return steps.length > stepsMax ? undefined : { ...a, payload: { ...a.payload, data: JSON.stringify(steps) } };
}
