/**
 * Group commit and message batching for a busy node ([BATCH-2]). Each disk commit and each network frame costs a browser far more than its
 * content. So the batcher holds back the writes and messages of requests that may wait, and releases them together in cycles. The browser's
 * driver and the simulator's pass all writes and messages through it.
 *
 *   pause ──► the writes go to the disk ──they have ended, or timed out──► the messages leave ──► pause
 *
 * The messages follow the commit, so that they share their frames with its acks. The busier the machine, the longer its commits take,
 * and the longer the pause. So a machine with time to spare hardly waits, and an overloaded one makes fewer frames and commits.
 * Background work begins no cycle, but joins one that is due anyway.
 * The invariants: writes keep their order, and so do the messages to each peer. If the driver's timer is on time, nothing waits
 * longer than `NODE_WAIT_MS`.
 */
import type { NodeId } from '../ids.ts';
import type { Message, MessageType } from '../message.ts';
import type { Input, Ready, Send } from '../ready.ts';
import type { WriteBatch } from '../storage.ts';

/** The pause of a saturated machine, in ms. Only a commit that took longer is followed by a longer one. */
export const PAUSE_MS = 60;
/** The moving average of the commit time, in ms. */
const AVERAGE = {
  /** The share of the last commit. */
  weight: 1 / 8,
  /** From this average on, the machine counts as saturated. */
  saturatedMs: 15,
  /** An average that is older than this is ignored, since a load of only gets makes no commits to measure. The machine then counts as saturated. */
  validMs: 1000,
};
/** How long the messages of a cycle wait for its commit, in ms. If it takes longer, its acks need frames of their own. */
const COMMIT_MS = 150;
/** The longest that one node holds anything back, in ms: the longest pause, and then a commit. */
export const NODE_WAIT_MS = 2 * COMMIT_MS;
/** The longest that batching adds to a round trip, in ms: the coordinator waits, and then the owner. */
export const ROUND_TRIP_WAIT_MS = 2 * NODE_WAIT_MS;

/** Anti-entropy's hashes, and the sync state's questions and answers. No request waits for them. */
const BACKGCYCLE: ReadonlySet<MessageType> = new Set([
  'compare',
  'compared',
  'descend',
  'leaves',
  'synced',
  'unsynced',
  'confirmed',
]);

/** The writes that a driver gives to its disk now, and the messages that it sends now. */
export interface Released {
  readonly writes: readonly WriteBatch[];
  readonly sends: readonly Send[];
}

const nothing: Released = { writes: [], sends: [] };

export class Batcher {
  #writes: WriteBatch[] = [];
  readonly #sends = new Map<NodeId, Send[]>();
  /** When the pause or the wait for the commit is over. */
  #until = Number.NEGATIVE_INFINITY;
  /** The last write of this cycle, while the messages wait for it. Undefined in a pause. */
  #committing: { readonly id: number; readonly since: number } | undefined;
  #average = { ms: 0, at: Number.NEGATIVE_INFINITY };

  /** When `due` has something to release. It may be in the past, and is Infinity if nothing waits. */
  get dueAt(): number {
    return this.#hasCycle ? this.#until : Number.POSITIVE_INFINITY;
  }

  get #hasCycle(): boolean {
    return this.size > 0 || this.#committing !== undefined;
  }

  /** The number of writes that wait, and of peers for which messages wait. */
  get size(): number {
    return this.#writes.length + this.#sends.size;
  }

  /**
   * Takes the effects of a step. `sends`: its messages that wait for no write. An urgent write or message also releases the earlier writes, or
   * the earlier messages to its peer, to keep their order.
   */
  take(input: Input, { writes, reads, sends }: Pick<Ready, 'writes' | 'reads' | 'sends'>): Released {
    const isPatient = mayWait(input);
    const hasCycle = this.#hasCycle;
    const isUrgentWrite = writes !== undefined && !isPatient && !(isNote(writes) && this.#writes.length > 0);
    if (writes !== undefined) this.#writes.push(writes);
    // A read must find all earlier writes of its key.
    const mustWrite = isUrgentWrite || reads.some(({ key }) => this.#hasWriteOf(key));
    const leaving: Send[] = [];
    for (const send of sends) {
      const waits = BACKGCYCLE.has(send.message.type) ? hasCycle : isPatient && isOfWaitingRequest(send.message);
      if (waits) this.#gather(send);
      else leaving.push(...this.#takeSendsTo(send.to), send);
    }
    return { writes: mustWrite ? this.takeWrites() : [], sends: leaving };
  }

  /** A write has ended. `acks`: the messages that have waited for it. */
  ended(now: number, write: number, acks: readonly Send[]): Released {
    if (write === this.#committing?.id) return { writes: [], sends: [...this.#endCycle(now), ...acks] };
    return { writes: [], sends: acks.flatMap((ack) => [...this.#takeSendsTo(ack.to), ack]) };
  }

  /** Releases whatever has waited long enough. */
  due(now: number): Released {
    if (now < this.dueAt) return nothing;
    if (this.#committing !== undefined) return { writes: [], sends: this.#endCycle(now) };
    const writes = this.takeWrites();
    const last = writes.at(-1);
    if (last === undefined) return { writes, sends: this.#endCycle(now) };
    this.#committing = { id: last.id, since: now };
    this.#until = now + COMMIT_MS;
    return { writes, sends: [] };
  }

  /** Releases everything, since the node may not run again. */
  flush(): Released {
    return { writes: this.takeWrites(), sends: this.#takeSends() };
  }

  /** Removes the writes that wait. If their database is lost, a driver must fail them before it opens the next one. */
  takeWrites(): readonly WriteBatch[] {
    const writes = this.#writes;
    this.#writes = [];
    return writes;
  }

  #endCycle(now: number): readonly Send[] {
    const commitMs = Math.min(COMMIT_MS, now - (this.#committing?.since ?? now));
    if (this.#committing !== undefined) {
      const before = this.#averageMs(now) ?? commitMs;
      this.#average = { ms: before + AVERAGE.weight * (commitMs - before), at: now };
    }
    this.#committing = undefined;
    this.#until = now + Math.max(this.#pauseMs(now), commitMs);
    return this.#takeSends();
  }

  /**
   * The pause grows with the square of the commit time. A linear one would be too long for an idle machine, or too short for a saturated one.
   */
  #pauseMs(now: number): number {
    const load = (this.#averageMs(now) ?? AVERAGE.saturatedMs) / AVERAGE.saturatedMs;
    return Math.round(PAUSE_MS * Math.min(1, load) ** 2);
  }

  #averageMs(now: number): number | undefined {
    return now - this.#average.at <= AVERAGE.validMs ? this.#average.ms : undefined;
  }

  #hasWriteOf(key: string): boolean {
    return this.#writes.some(({ writes }) => writes.some((write) => write.kind === 'key' && write.key === key));
  }

  #gather(send: Send): void {
    const waiting = this.#sends.get(send.to);
    if (waiting) waiting.push(send);
    else this.#sends.set(send.to, [send]);
  }

  #takeSendsTo(peer: NodeId): readonly Send[] {
    const waiting = this.#sends.get(peer) ?? [];
    this.#sends.delete(peer);
    return waiting;
  }

  #takeSends(): readonly Send[] {
    const waiting = [...this.#sends.values()].flat();
    this.#sends.clear();
    return waiting;
  }
}

/** Whether the input is a request of a busy node: of this one, or of a peer. A relay passes messages on at once. */
export function mayWait(input: Input): boolean {
  if (input.type === 'request') return input.mayWait === true;
  if (input.type !== 'message') return false;
  const { message } = input;
  return isPatientRequest(message) && (message.type !== 'relay' || message.to === undefined);
}

/** Whether the sender lets the receiver wait with this `store` or `fetch`. */
export function isPatientRequest(message: Message): boolean {
  const inner = unwrapped(message);
  return (inner.type === 'store' || inner.type === 'fetch') && inner.mayWait === true;
}

/**
 * Whether the message belongs to a request that may wait. A step for such a request can also fire timers, whose messages, such as pings, must not
 * wait.
 */
const isOfWaitingRequest = (message: Message): boolean =>
  isPatientRequest(message) || unwrapped(message).type === 'fetched';

/**
 * Whether the batch has only the node's *note*, its record of uptime and sync state. While other devices confirm its puts, a node writes that ten
 * times a second ([SYNC-2]). So the note joins the waiting writes, and does not flush them.
 */
const isNote = ({ writes }: WriteBatch): boolean => writes.length === 1 && writes[0]?.kind === 'alive';

const unwrapped = (message: Message): Message => (message.type === 'relay' ? message.message : message);
