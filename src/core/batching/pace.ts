/**
 * Measures how strained a busy node's machine is, by the latency of its rounds' commits. The strain decides how long the node pauses between
 * rounds ([ROUND-5]), and how far its background work yields to clients (P§6.5, [OVR-6]). So a machine with time to spare hardly waits, and an
 * overloaded one makes fewer frames and commits. The latency of the rounds' answers decides how long the node waits for owners ([ROUND-6]).
 */

/** The pause of a saturated machine, in ms. It grows with the peers, since a round costs a frame for each. */
const PAUSE = { leastMs: 20, perPeerMs: 10, mostMs: 90 };
/** How long the messages of a round wait for its commit, in ms. If it takes longer, its acks need frames of their own. */
export const COMMIT_MS = 150;
/** The longest that one node holds anything back, in ms: the longest pause, and then a commit. */
const NODE_WAIT_MS = 2 * COMMIT_MS;
/** The longest that rounds add to a request, in ms: the coordinator waits, and then the owner. */
export const ROUND_TRIP_WAIT_MS = 2 * NODE_WAIT_MS;

/** From commits of this many ms on, the machine counts as saturated. */
const SATURATED_MS = 10;

/** In calls per ms. At this rate a node makes its full pause, however quick its commits are: shorter rounds would leave no CPU time for stalls. */
const FULL_RATE = 0.15;

/** The moving average of the commit time. */
const AVERAGE = {
  /** The share of the last commit. */
  weight: 1 / 8,
  /** An older average is ignored, since a load of only gets makes no commits to measure. The machine then counts as saturated. */
  validMs: 1000,
};

/** An owner is late after this multiple of the slowest recent answer to a round. Such an answer counts half as much after each `halfLifeMs`. */
const SLOWEST = { factor: 2, halfLifeMs: 2000 };

/** In ms: how long the node counts as busy after a round. It outlasts the stalls of an overloaded tab, which take over a second. */
const BUSY_MS = 3000;

/** On a saturated machine, a background job yields this many turns for each that it takes. */
const YIELDED_MAX = 5;

/** From 0 to 1. A linear rise would make the pause too long for an idle machine, or too short for a saturated one. */
const strainOf = (commitMs: number): number => Math.min(1, commitMs / SATURATED_MS) ** 2;

/** The rule for anti-entropy, the scrub and compaction: how many turns a job yields to busy clients after each of its own. */
export const turnsToYield = (commitMs: number): number => Math.round(YIELDED_MAX * strainOf(commitMs));

export class Pace {
  /** When the pause after the last round ends. */
  nextAt = Number.NEGATIVE_INFINITY;
  busyUntil = Number.NEGATIVE_INFINITY;
  #average = { ms: 0, at: Number.NEGATIVE_INFINITY };
  /** The time of a commit, as of the last round. */
  #commitMs = 0;
  /** This node's calls per ms, as a moving average. */
  #rate = { perMs: 0, at: Number.NEGATIVE_INFINITY };
  #slowest = { ms: 0, at: 0 };
  /** For each background job, the turns that it has skipped in a row. */
  readonly #skipped = new Map<string, number>();

  /** `commitMs`: undefined if the round had nothing to commit. `calls`: those of this node in the round. */
  roundEnded(now: number, commitMs: number | undefined, peers: number, calls = 0): void {
    const ms = Math.min(COMMIT_MS, commitMs ?? 0);
    if (commitMs !== undefined) {
      const before = this.#averageMs(now) ?? ms;
      this.#average = { ms: before + AVERAGE.weight * (ms - before), at: now };
    }
    this.#commitMs = this.#averageMs(now) ?? SATURATED_MS;
    const fullMs = Math.min(PAUSE.mostMs, PAUSE.leastMs + PAUSE.perPeerMs * peers);
    const kept = Math.exp((this.#rate.at - now) / AVERAGE.validMs);
    this.#rate = { perMs: this.#rate.perMs * kept + calls / AVERAGE.validMs, at: now };
    const share = Math.max(strainOf(this.#commitMs), Math.min(1, this.#rate.perMs / FULL_RATE) ** 2);
    this.nextAt = now + Math.max(Math.round(fullMs * share), ms);
    this.busyUntil = now + BUSY_MS;
  }

  /** An owner has answered a round that was sent at `sentAt`. */
  answered(now: number, sentAt: number): void {
    if (now - sentAt > this.#slowestMs(now)) this.#slowest = { ms: now - sentAt, at: now };
  }

  /** How long a busy node waits for an owner's answer. In an overload all answers are slow, and requests that go alone would add to it. */
  patienceMs(now: number): number {
    return Math.max(ROUND_TRIP_WAIT_MS, SLOWEST.factor * this.#slowestMs(now));
  }

  #slowestMs(now: number): number {
    return this.#slowest.ms * 2 ** ((this.#slowest.at - now) / SLOWEST.halfLifeMs);
  }

  /** The timer of a background job has fired. Returns whether the job takes this turn. */
  takesTurn(job: string, now: number): boolean {
    const skipped = this.#skipped.get(job) ?? 0;
    const takes = now >= this.busyUntil || skipped >= turnsToYield(this.#commitMs);
    this.#skipped.set(job, takes ? 0 : skipped + 1);
    return takes;
  }

  #averageMs(now: number): number | undefined {
    return now - this.#average.at <= AVERAGE.validMs ? this.#average.ms : undefined;
  }
}
