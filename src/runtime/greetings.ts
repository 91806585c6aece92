/**
 * Finds out with which peers this node can talk ([NET-5]). Each side of a link greets first. For the
 * core, a link is up once the peer's greeting has come, and names this node's protocol.
 *
 *   up ─► greeting ─┬─(the same protocol)─► talks    the core is told: up
 *                   └─(another one)───────► foreign  an alarm names the peer, and the tab to reload
 *   down, from anywhere: forgotten; after `talks` the core is told
 *
 * A greeting that comes late, or again, decides again. The invariant: the core exchanges messages
 * only with peers in `talks`, and hears of each in strict alternation that it is `up` and `down`.
 */
import type { NodeId } from '../core/ids.ts';
import { decodeGreeting, encodeGreeting } from '../wire/greeting.ts';
import type { DriverAlarms } from './alarms.ts';
import type { Deadlines } from './deadlines.ts';

export interface GreetingHandlers {
  send(peer: NodeId, greeting: Uint8Array): void;
  up(peer: NodeId): void;
  down(peer: NodeId, saidGoodbye: boolean): void;
}

type Peer =
  /** `times`: how many greetings it was sent at intervals. `hasSpoken`: another message of it has come, so its greeting was lost. */
  | { readonly kind: 'greeting'; readonly times: number; readonly hasSpoken?: true }
  | { readonly kind: 'talks' }
  | { readonly kind: 'foreign'; readonly isOlder: boolean };

/** Milliseconds until a peer that has not greeted is greeted again: a network partition may have dropped either greeting. */
const againMs = 2000;
/** A joining node stops waiting for a silent peer after this many greetings. */
const timesSilent = 2;
/** The most peers that an alarm names. */
const named = 5;

export class Greetings {
  readonly #own: number;
  readonly #deadlines: Deadlines;
  readonly #alarms: DriverAlarms;
  readonly #handlers: GreetingHandlers;
  readonly #peers = new Map<NodeId, Peer>();
  #waiting: (() => void)[] = [];

  /** `own`: this node's protocol. */
  constructor(own: number, deadlines: Deadlines, alarms: DriverAlarms, handlers: GreetingHandlers) {
    this.#own = own;
    this.#deadlines = deadlines;
    this.#alarms = alarms;
    this.#handlers = handlers;
  }

  /** The greeting with which each link begins. */
  first(): Uint8Array {
    return encodeGreeting({ protocol: this.#own, heard: false });
  }

  /** The link to this peer is up. */
  up(peer: NodeId): void {
    this.#enter(peer, { kind: 'greeting', times: 1 });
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
      const { protocol } = greeting;
      this.#enter(
        peer,
        protocol === this.#own ? { kind: 'talks' } : { kind: 'foreign', isOlder: protocol < this.#own },
      );
      return false;
    }
    if (known.kind === 'greeting' && !known.hasSpoken) {
      this.#enter(peer, { ...known, hasSpoken: true });
      this.#greet(peer, false);
    }
    return known.kind === 'talks';
  }

  talksWith(peer: NodeId): boolean {
    return this.#peers.get(peer)?.kind === 'talks';
  }

  /** Resolves when each linked peer has greeted, or stays silent. */
  settled(): Promise<void> {
    return new Promise((resolve) => {
      this.#waiting.push(resolve);
      this.#answerWaiting();
    });
  }

  #greet(peer: NodeId, heard: boolean): void {
    this.#handlers.send(peer, encodeGreeting({ protocol: this.#own, heard }));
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
      if (state.kind !== 'greeting') continue;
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
    const foreign = (isOlder: boolean): NodeId[] =>
      [...this.#peers].flatMap(([peer, state]) =>
        state.kind === 'foreign' && state.isOlder === isOlder ? [peer] : [],
      );
    this.#alarms.update({ 'other-version': messageOf(foreign(true), foreign(false)) });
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
  return `${parts.join(' ')} Until then these tabs do not sync with each other, but each keeps its changes.`;
}

function namesOf(ids: readonly NodeId[]): string {
  const rest = ids.length - named;
  return `${ids.slice(0, named).join(', ')}${rest > 0 ? ` and ${rest} more` : ''}`;
}
