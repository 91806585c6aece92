/**
 * All links of a tab share one connection. Each link keeps its own queue short, but large values on ten links fill the connection's buffer,
 * where no urgent message can overtake them. So background transfers of large values go to one peer at a time, in *turns*. They also wait
 * while the application's lists catch up with a new peer ([NET-22]). Transfers to or from a kept node are exempt.
 *
 * The invariant: neither a slow peer nor a list holds the others up for longer than a turn.
 * Shortcut: a phone has synced a photo after 6.7 s instead of 12.6 s.
 * Scenarios: sim/scenarios/meetings.test.ts.
 */

import type { Needs } from '../capabilities/needs.ts';
import type { NodeId } from '../ids.ts';
import { limits } from '../limits.ts';
import { SHORT_BYTES } from '../message-contents.ts';

const ANY = Number.POSITIVE_INFINITY;

/** In ms: the length of a turn. After it, the next peer that waits takes over. */
const TURN_MS = 10_000;

interface Parts {
  readonly env: Needs<'placement'>;
  readonly pacing: { isSending(peer: NodeId): boolean };
  readonly watches: { readonly isMeeting: boolean };
}

interface Turn {
  readonly peer: NodeId;
  readonly since: number;
  /** The transfers that have begun and not ended. */
  transfers: number;
}

export class Uplink {
  readonly #parts: Parts;
  #turn: Turn | undefined;
  /** The last tick at which no watch was comparing with a new source. */
  #calmAt: number | undefined;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  /**
   * The size limit for a background copy to the peer at this moment. There is none to or from a kept node, which has a good connection and
   * passes values on.
   */
  longestFor(peer: NodeId): number {
    const { env, watches } = this.#parts;
    if (peer === env.self || env.placement.isKept(env.self) || env.placement.isKept(peer)) return ANY;
    if (watches.isMeeting && env.now < (this.#calmAt ?? env.now) + TURN_MS) return SHORT_BYTES;
    const turn = this.#runningTurn;
    return turn === undefined || turn.peer === peer || env.now >= turn.since + TURN_MS ? ANY : limits.frameBytes;
  }

  isFreeFor(peer: NodeId): boolean {
    return this.longestFor(peer) === ANY;
  }

  /** A transfer of long values begins. Returns the function to call when they have been sent, or will not be. */
  begin(peer: NodeId): () => void {
    const running = this.#runningTurn;
    const turn = running?.peer === peer ? running : { peer, since: this.#parts.env.now, transfers: 0 };
    this.#turn = turn;
    turn.transfers += 1;
    return () => {
      turn.transfers -= 1;
    };
  }

  get #runningTurn(): Turn | undefined {
    const turn = this.#turn;
    return turn && (turn.transfers > 0 || this.#parts.pacing.isSending(turn.peer)) ? turn : undefined;
  }

  tick(): void {
    const { env, watches } = this.#parts;
    if (this.#calmAt === undefined || !watches.isMeeting) this.#calmAt = env.now;
  }
}
