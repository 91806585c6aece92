/**
 * A pause between rounds (rounds.ts) saves CPU time under load, but would only add latency on an idle node. This file decides whether a node's clients keep
 * it so busy that their requests may wait for the next round ([ROUND-4]). The browser's driver and the simulator's use it.
 *
 * Waiting pays only if further requests come meanwhile. A high rate does not show that: a client that awaits each reply makes a thousand
 * requests a second, and would make ten if each waited. So a request counts only if it overlaps another one, and is not a *follow-up*, a
 * client's reaction to a reply. The invariant: a request that finds no other one under way never waits.
 */
import type { ClientRequest } from '../client-requests.ts';
import { sizeOfValues } from './request-bytes.ts';

/** In requests per ms. At a lower rate, a wait would seldom gather a second request. */
const LEAST_RATE = 0.015;
/** The node is busy when its leaky bucket (`#level`) has this many requests, which takes a rate above `LEAST_RATE`. */
const BUSY_LEVEL = 6;
/** The level rises no further, so that a node is idle again within a second after its load. */
const MOST_LEVEL = 18;

/** In ms. While requests are under way, a pause drains the level for at most this long: the page has most likely stalled under its load. */
const STALL_MS = 100;

/** In ms. A burst that begins later than this after a reply is not a follow-up of that reply. */
const FOLLOW_UP_MS = 20;

/**
 * A burst is a series of requests, such as those of one `Promise.all`. They share frames and commits without waiting. A burst ends with a
 * pause in which the node has taken steps. A pause without steps only means that the page got no CPU time.
 */
const BURST = {
  pauseMs: 2,
  /**
   * Only this many requests of a burst count as load. It is more than one, because a busy tab runs its timers late, and then makes a few requests at
   * once.
   */
  counted: 3,
  /** A burst of this length is bulk work, which a wait would only slow down. It does not count, and its rest does not wait. */
  longest: 40,
};

/** Only gets and puts may wait. Other requests are rare, or are batches themselves. */
export const isBatchable = ({ kind }: Pick<ClientRequest, 'kind'>): boolean => kind === 'get' || kind === 'put';

/** A long put fills frames and a commit by itself. A wait would only slow down the chunks of a file, and the edits beside them. */
export const isLongPut = (request: ClientRequest): boolean => request.kind === 'put' && sizeOfValues(request) > 65_536;

export class ClientLoad {
  /** A leaky bucket: each request that counts adds one, and it drains at the least rate. */
  #level = 0;
  #askedAt = Number.NEGATIVE_INFINITY;
  #burstLength = 0;
  #hasStepped = false;
  #hasReplied = false;
  /** When the node ended the last steps that had a reply. */
  #repliedAt = Number.NEGATIVE_INFINITY;
  /** The number of replies that may still cause a request. */
  #followUps = 0;

  /**
   * A client makes a request while `underWay` others have no reply yet. Returns whether the request may wait.
   * `hasBacklog`: requests wait for the window. The node's stalls then make requests look like follow-ups and long bursts, so those count too.
   */
  asked(now: number, underWay: number, hasBacklog = false): boolean {
    const pauseMs = now - this.#askedAt;
    this.#askedAt = now;
    const drainedMs = underWay > 0 ? Math.min(pauseMs, STALL_MS) : pauseMs;
    this.#level = Math.max(0, this.#level - drainedMs * LEAST_RATE);
    if (this.#hasStepped && pauseMs >= BURST.pauseMs) this.#burstLength = 0;
    if (this.#hasStepped && now - this.#repliedAt > FOLLOW_UP_MS) this.#followUps = 0;
    this.#hasStepped = false;

    const isFollowUp = this.#followUps > 0;
    if (isFollowUp) this.#followUps -= 1;
    if (underWay === 0) return false;
    if (hasBacklog || !isFollowUp) this.#count(hasBacklog);
    return this.#level >= BUSY_LEVEL && (hasBacklog || this.#burstLength <= BURST.longest);
  }

  /** A client gets a reply. */
  replied(): void {
    this.#hasReplied = true;
    this.#followUps += 1;
  }

  /** The node has taken the steps for all inputs that it had. Only now can its clients react to their replies. */
  stepped(now: number): void {
    if (this.#hasReplied) this.#repliedAt = now;
    this.#hasReplied = false;
    this.#hasStepped = true;
  }

  /** A peer's message has come, or a write has ended. Clients react to a reply before that, so later requests are no follow-ups. */
  interrupted(): void {
    this.#followUps = 0;
  }

  #count(hasBacklog: boolean): void {
    this.#burstLength += 1;
    if (this.#burstLength <= BURST.counted) this.#level = Math.min(MOST_LEVEL, this.#level + 1);
    if (!hasBacklog && this.#burstLength === BURST.longest) this.#level = Math.max(0, this.#level - BURST.counted);
  }
}
