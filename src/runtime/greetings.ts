/**
 * Finds out with which peers this node can talk ([NET-5]). Each side of a link greets first. For the
 * core, a link is up once the peer's greeting has come, and is of a build that this one can talk with.
 *
 *   up ─► greeting ─┬─(its greeting: a protocol that fits)───────────► talks    the core is told: up
 *                   ├─(its greeting: one that does not fit)──────────► foreign  an alarm names the peer, and what to do
 *                   └─(anything else: a build without greetings)────► foreign  the alarm comes if it does not greet back
 *   down, from anywhere: forgotten; after `talks` the core is told
 *
 * A greeting that comes late, or again, decides again. The invariant: the core exchanges messages
 * only with peers in `talks`, and hears of each in strict alternation that it is `up` and `down`.
 */
import type { NodeId } from '../core/ids.ts';
import { canTalk, isOlder, isTooOldFor, type Protocols } from '../core/messages/protocol.ts';
import { decodeGreeting, encodeGreeting, greetsNobody } from '../wire/greeting.ts';
import type { DriverAlarms } from './alarms.ts';
import type { Deadlines } from './deadlines.ts';

export interface GreetingHandlers {
  send(peer: NodeId, greeting: Uint8Array): void;
  up(peer: NodeId): void;
  down(peer: NodeId, saidGoodbye: boolean): void;
}

/** `greeted`: the peer's greeting has come. `times`: how many were sent to it since the link came up, or since its first other message. */
type Peer =
  | { readonly kind: 'greeting'; readonly greeted: false; readonly times: number }
  | { readonly kind: 'talks'; readonly greeted: true; readonly protocols: Protocols }
  | { readonly kind: 'foreign'; readonly greeted: boolean; readonly protocols: Protocols; readonly times: number };

/** Milliseconds until a peer that has not greeted is greeted again: a network partition may have dropped either greeting. */
const againMs = 2000;
/** The most greetings to a build that knows none. It counts each as malformed, and closes the link after 20. */
const timesForeign = 6;
/** A joining node stops waiting for a silent peer after this many greetings. */
const timesSilent = 2;
/** The most peers that an alarm names. */
const named = 5;

export class Greetings {
  readonly #own: Protocols;
  readonly #deadlines: Deadlines;
  readonly #alarms: DriverAlarms;
  readonly #handlers: GreetingHandlers;
  readonly #peers = new Map<NodeId, Peer>();
  #waiting: (() => void)[] = [];

  constructor(own: Protocols, deadlines: Deadlines, alarms: DriverAlarms, handlers: GreetingHandlers) {
    this.#own = own;
    this.#deadlines = deadlines;
    this.#alarms = alarms;
    this.#handlers = handlers;
  }

  /** The greeting with which each link begins. */
  first(): Uint8Array {
    return encodeGreeting({ ...this.#own, heard: false });
  }

  /** The link to this peer is up. */
  up(peer: NodeId): void {
    this.#enter(peer, { kind: 'greeting', greeted: false, times: 1 });
    this.#greet(peer, false);
    this.#repeatLater();
  }

  down(peer: NodeId, saidGoodbye = false): void {
    this.#enter(peer, undefined, saidGoodbye);
  }

  /** Takes a message of a peer. Returns true if it is for the core. */
  isForCore(peer: NodeId, bytes: Uint8Array): boolean {
    const known = this.#peers.get(peer);
    if (known === undefined) return false;
    const greeting = decodeGreeting(bytes);
    if (greeting !== undefined) {
      // This node's greeting may be lost. The answer goes first, or the peer would drop the core's first messages.
      if (!greeting.heard) this.#greet(peer, true);
      const kind = canTalk(this.#own, greeting) ? 'talks' : 'foreign';
      this.#enter(peer, { kind, greeted: true, protocols: greeting, times: 0 });
      return false;
    }
    if (known.kind === 'greeting') {
      // A network partition may have dropped the peer's greeting. Such a peer answers this one; a build without greetings does not.
      this.#enter(peer, { kind: 'foreign', greeted: false, protocols: greetsNobody, times: 1 });
      this.#greet(peer, false);
      this.#repeatLater();
    }
    return known.kind === 'talks';
  }

  talksWith(peer: NodeId): boolean {
    return this.#peers.get(peer)?.kind === 'talks';
  }

  /** Whether two peers could talk with each other. They never greet each other if this node relays between them ([RELAY-2]). */
  mayRelay(from: NodeId, to: NodeId): boolean {
    const sender = this.#peers.get(from);
    const receiver = this.#peers.get(to);
    return sender?.kind === 'talks' && receiver?.kind === 'talks' && canTalk(sender.protocols, receiver.protocols);
  }

  /** Whether the peer may send messages that this build does not know. */
  isNewer(peer: NodeId): boolean {
    const known = this.#peers.get(peer);
    return known?.kind === 'talks' && isOlder(this.#own, known.protocols);
  }

  /** The peer's protocol, if it is older than this build's: the peer does not know all messages. */
  olderProtocol(peer: NodeId): { readonly protocol: number } | undefined {
    const known = this.#peers.get(peer);
    if (known?.kind !== 'talks' || !isOlder(known.protocols, this.#own)) return undefined;
    return { protocol: known.protocols.protocol };
  }

  /** Resolves when each linked peer has greeted, or stays silent. */
  settled(): Promise<void> {
    return new Promise((resolve) => {
      this.#waiting.push(resolve);
      this.#answerWaiting();
    });
  }

  #greet(peer: NodeId, heard: boolean): void {
    this.#handlers.send(peer, encodeGreeting({ ...this.#own, heard }));
  }

  #enter(peer: NodeId, state: Peer | undefined, saidGoodbye = false): void {
    const before = this.#peers.get(peer)?.kind;
    if (state === undefined) this.#peers.delete(peer);
    else this.#peers.set(peer, state);
    if (before === 'talks' && state?.kind !== 'talks') this.#handlers.down(peer, saidGoodbye);
    if (before !== 'talks' && state?.kind === 'talks') this.#handlers.up(peer);
    if (before === 'foreign' || state?.kind === 'foreign') this.#tell();
    this.#answerWaiting();
  }

  #repeatLater(): void {
    this.#deadlines.set('greetings', this.#deadlines.now() + againMs, () => this.#repeat());
  }

  #repeat(): void {
    for (const [peer, state] of this.#peers) {
      if (state.greeted || (state.kind === 'foreign' && state.times >= timesForeign)) continue;
      this.#enter(peer, { ...state, times: state.times + 1 });
      this.#greet(peer, false);
      this.#repeatLater();
    }
  }

  #answerWaiting(): void {
    const isAwaited = (peer: Peer): boolean => peer.kind === 'greeting' && peer.times <= timesSilent;
    if (this.#waiting.length === 0 || [...this.#peers.values()].some(isAwaited)) return;
    for (const answer of this.#waiting.splice(0)) answer();
  }

  #tell(): void {
    const foreign = [...this.#peers].flatMap(([peer, state]) =>
      state.kind === 'foreign' && (state.greeted || state.times > 1) ? [{ peer, ...state }] : [],
    );
    const isTooOld = ({ protocols }: { protocols: Protocols }): boolean => isTooOldFor(protocols, this.#own);
    const message = messageOf(
      foreign.filter(isTooOld).map(({ peer }) => peer),
      foreign.filter((other) => !isTooOld(other)).map(({ peer }) => peer),
    );
    this.#alarms.update({ 'other-version': message });
  }
}

function messageOf(older: readonly NodeId[], newer: readonly NodeId[]): string | undefined {
  if (older.length + newer.length === 0) return undefined;
  const parts: string[] = [];
  if (older.length > 0) {
    const [has, those] = older.length === 1 ? ['Tab has', 'that tab'] : ['Tabs have', 'those tabs'];
    parts.push(`${has.replace(' ', ` ${namesOf(older)} `)} an older version of this page: reload ${those}.`);
  }
  if (newer.length > 0) {
    const tabs = newer.length === 1 ? 'tab' : 'tabs';
    parts.push(`This tab has an older version of this page than ${tabs} ${namesOf(newer)}: reload this tab.`);
  }
  return `${parts.join(' ')} Until then these tabs work apart, and what each saves is kept.`;
}

function namesOf(ids: readonly NodeId[]): string {
  const rest = ids.length - named;
  return `${ids.slice(0, named).join(', ')}${rest > 0 ? ` and ${rest} more` : ''}`;
}
