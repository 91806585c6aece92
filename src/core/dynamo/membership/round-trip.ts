/**
 * The smoothed round-trip time of one peer, for the failure detector ([MEM-3]). A peer that was paused answers all its pings late at once. If
 * those answers counted, the peer would seem slow for long, and requests would wait for it ([MEM-36]). So the first late pong after a pause is
 * no sample. The pongs of a congested link are samples: they are late, too, but other messages keep coming meanwhile.
 */

/** Weight of the newest round trip in the smoothed one. */
const SMOOTHING = 0.2;
/** In ms: the shortest pause of a peer that is kept out of its round-trip time. */
const PAUSE_MS = 200;

export class RoundTrip {
  /** Undefined before the first sample. */
  ms: number | undefined;
  /** The peer's last time without any message for over `PAUSE_MS`. */
  #quiet = { from: 0, until: Number.NEGATIVE_INFINITY };
  /** Whether its last pong came after a pause. */
  #wasPaused = false;

  sample(ms: number): void {
    this.ms = this.ms === undefined ? ms : this.ms + (ms - this.ms) * SMOOTHING;
  }

  /** A message came at `now`, and the one before it at `lastAt`. `pings`: those without an answer. */
  heard(lastAt: number, now: number, pings: readonly { readonly sentAt: number }[]): void {
    const { from, until } = this.#quiet;
    // A peer that resumes may halt again while it works through its backlog, before it gets to the pings.
    const isInBacklog = pings.some(({ sentAt }) => sentAt < until && sentAt >= from);
    if (!isInBacklog && now - lastAt > PAUSE_MS) this.#quiet = { from: lastAt, until: now };
  }

  /**
   * Takes a pong, and returns whether it is a sample. It is not if it is far later than usual, and the peer sent nothing at all when it was due.
   * If the next pong is like that too, the link has become slow.
   */
  ponged(sentAt: number, now: number): boolean {
    const dueAt = sentAt + (this.ms ?? Number.POSITIVE_INFINITY);
    const wasPaused = this.#wasPaused;
    this.#wasPaused = now > dueAt + PAUSE_MS && this.#quiet.from <= dueAt && this.#quiet.until > dueAt;
    return wasPaused || !this.#wasPaused;
  }
}
