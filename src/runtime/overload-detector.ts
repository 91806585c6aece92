/**
 * Finds out whether requests are answered in time, and what delays them if not: too
 * many at once, this tab's processor, its disk, another tab, or all of them. The invariant: the
 * alarm is raised when two half minutes in a row were slow, and ends with the first that is not.
 */
import { isSlowDisk } from '../api/slow-disk.ts';
import { ROUND_TRIP_WAIT_MS } from '../core/batching/pace.ts';
import type { NodeId } from '../core/ids.ts';
import type { MessageType } from '../core/message.ts';
import { idsOf } from '../core/message-contents.ts';
import type { Input, Ready } from '../core/ready.ts';
import type { DriverAlarms } from './alarms.ts';
import type { Deadlines } from './deadlines.ts';

/** Milliseconds in which a request should be answered: the founding figure of Dynamo (P§2.2). One of 100 may take longer. */
const slowMs = 300;
const halfMinute = 30_000;
/** Fewer requests say little. */
const leastRequests = 100;
/** In ms. A processor that is not busy is never this late on average, and a healthy disk or tab never takes this long. */
const busyMs = 50;

/** The messages whose answers show how fast a peer is. */
const timedTypes: ReadonlySet<MessageType> = new Set(['store', 'fetch', 'round']);

interface Took {
  count: number;
  ms: number;
}

export class OverloadDetector {
  readonly #deadlines: Deadlines;
  readonly #alarms: DriverAlarms;
  #isMeasuring = false;
  #wasSlow = false;
  #requests = 0;
  #slow = 0;
  /** How long slow requests took, and how much of that they waited for their turn ([OVR-1]). */
  #slowMs = 0;
  #waitedMs = 0;
  #wakeAt = Number.POSITIVE_INFINITY;
  /** When each write, read or call under way began. The time for which it may wait for a round does not count ([ROUND-6]). */
  readonly #began = new Map<string, number>();
  /** How long each part took to answer, and by how much the processor was late. */
  readonly #took = new Map<'processor' | 'writes' | 'reads' | NodeId, Took>();

  constructor(deadlines: Deadlines, alarms: DriverAlarms) {
    this.#deadlines = deadlines;
    this.#alarms = alarms;
  }

  /** A request of this store took `ms`, and has waited for its turn for `waitedMs` of them. */
  answered(ms: number, waitedMs: number): void {
    this.#requests += 1;
    if (ms > slowMs) {
      this.#slow += 1;
      this.#slowMs += ms;
      this.#waitedMs += waitedMs;
    }
    if (!this.#isMeasuring) this.#beginPeriod();
  }

  /** Takes the input and the result of a step. It measures only after a slow half minute, since this runs at each step. */
  stepped(now: number, input: Input, { sends, writes, reads, wakeAt }: Ready): void {
    if (!this.#wasSlow) return;
    if (input.type === 'wake') this.#add('processor', Math.max(0, now - this.#wakeAt));
    if (input.type === 'written') this.#ended(`write ${input.id}`, 'writes', now);
    if (input.type === 'read') this.#ended(`read ${input.id}`, 'reads', now);
    if (input.type === 'message')
      for (const id of idsOf(input.message)) this.#ended(`${input.from} ${id}`, input.from, now);
    if (writes) this.#began.set(`write ${writes.id}`, now);
    for (const { id } of reads) this.#began.set(`read ${id}`, now);
    for (const { to, message } of sends) {
      const began = 'mayWait' in message ? now + ROUND_TRIP_WAIT_MS : now;
      if (timedTypes.has(message.type)) for (const id of idsOf(message)) this.#began.set(`${to} ${id}`, began);
    }
    this.#wakeAt = wakeAt;
  }

  #ended(name: string, part: string, now: number): void {
    const began = this.#began.get(name);
    if (began !== undefined) this.#add(part, Math.max(0, now - began));
    this.#began.delete(name);
  }

  #add(part: string, ms: number): void {
    const { count, ms: before } = this.#took.get(part) ?? { count: 0, ms: 0 };
    this.#took.set(part, { count: count + 1, ms: before + ms });
  }

  #beginPeriod(): void {
    this.#isMeasuring = true;
    this.#deadlines.set('overload', this.#deadlines.now() + halfMinute, () => this.#endPeriod());
  }

  #endPeriod(): void {
    const isSlow = this.#requests >= leastRequests && this.#slow > this.#requests / 100;
    this.#report(isSlow);
    this.#wasSlow = isSlow;
    this.#requests = 0;
    this.#slow = 0;
    this.#slowMs = 0;
    this.#waitedMs = 0;
    this.#wakeAt = Number.POSITIVE_INFINITY;
    this.#began.clear();
    this.#took.clear();
    // Until the next request there is nothing to measure, unless an alarm may have to end.
    this.#isMeasuring = false;
    if (isSlow) this.#beginPeriod();
  }

  #report(isSlow: boolean): void {
    // The alarm of a stalled disk ends when that disk responds.
    if (this.#alarms.list().some(isSlowDisk)) return;
    if (!isSlow) this.#alarms.clear('slow');
    else if (this.#wasSlow) this.#alarms.raise('slow', `${tooSlow} ${this.#cause()}`);
  }

  #cause(): string {
    const {
      processor = 0,
      writes = 0,
      reads = 0,
      ...peers
    } = Object.fromEntries([...this.#took].map(([part, { count, ms }]) => [part, ms / count]));
    const [[slowest, ms] = ['', 0], [, next] = ['', 0]] = Object.entries(peers).sort(([, a], [, b]) => b - a);
    const disk = Math.max(writes, reads);
    if (processor > busyMs) return 'this tab’s CPU is busy: close other tabs and programs, or send fewer requests.';
    // If each request is quick once it has begun, their number is the cause.
    if (this.#waitedMs > this.#slowMs / 2 && Math.max(disk, ms) <= busyMs)
      return 'this tab sends so many requests at once that most of them are queued: send fewer at a time, as putMany does.';
    // The times of other tabs include their disks.
    if (disk > ms / 2) return 'this device’s disk is slow: close other programs that use it.';
    if (ms > 2 * next) return `${slowest} responds slowly: close its tab, or other tabs on its device.`;
    return 'all other nodes respond slowly: the network is slow, or they are overloaded.';
  }
}

const tooSlow = `More than 1 in 100 requests takes longer than ${slowMs} ms, mainly because`;
