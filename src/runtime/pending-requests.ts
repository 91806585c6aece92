/**
 * The client's requests that have no reply yet, as promises by id. The node gets each at once, and its window decides when it begins ([OVR-1]).
 * This file only bounds their memory. The invariant: each promise settles exactly once: with its reply, its abort, or the close.
 */

import { ClosedError, OverloadedError, StorageError } from '../api/errors.ts';
import { abortable } from '../async/abortable.ts';
import { firstLimit } from '../core/batching/concurrency-limit.ts';
import { bytesOfRequest, requestBytesMax } from '../core/batching/request-bytes.ts';
import type { ClientReply, ClientRequest } from '../core/client-requests.ts';
import type { Dot } from '../core/ids.ts';
import { limits } from '../core/limits.ts';
import type { RingNode } from '../core/node.ts';

/** Bytes of requests that may wait beyond those under way, and of updates. */
export const waitingBytesMax = 67_108_864;

/** The request has not begun: too much waits before it. */
export class NoRoomError extends OverloadedError {
  get isNoRoom(): true {
    return true;
  }
}

/** Also true for the error of another copy of the package: the inspector imports files with its own. */
export const isNoRoomError = (error: unknown): boolean => error instanceof Error && 'isNoRoom' in error;

/** A request, and the functions that hear of it. */
export interface Asked<Request extends ClientRequest = ClientRequest> {
  readonly request: Request;
  /** Called when the write of a put has its dot. */
  readonly named?: ((dot: Dot) => void) | undefined;
  readonly resolve: (reply: ClientReply) => void;
  readonly reject: (error: unknown) => void;
}

interface Pending {
  readonly asked: Asked;
  readonly since: number;
  /** 0 if the request does not count. */
  readonly bytes: number;
  readonly isBulk: boolean;
}

interface Load {
  count: number;
  bytes: number;
}

/** The window of a node that has yet to start. */
const unstarted: RingNode['window'] = { limit: firstLimit, waiting: 0, waitingBytes: 0, isUntouched: () => false };

export class PendingRequests {
  window = unstarted;
  readonly #pending = new Map<number, Pending>();
  readonly #watchers = new Map<number, (reply: ClientReply) => void>();
  readonly #now: () => number;
  readonly #closed: AbortSignal;
  readonly #all: Load = { count: 0, bytes: 0 };
  readonly #bulk: Load = { count: 0, bytes: 0 };
  /** The callers of `room`. */
  readonly #awaitingReply = new Set<() => void>();
  #next = 1;

  constructor(now: () => number, closed: AbortSignal) {
    this.#now = now;
    this.#closed = closed;
  }

  /** The number of requests that are under way or wait. */
  get size(): number {
    return this.#all.count;
  }

  get load(): { readonly underWay: number; readonly waiting: number; readonly waitingBytes: number } {
    const { waiting, waitingBytes } = this.#closed.aborted ? unstarted : this.window;
    // The node has yet to get the requests of this task. Those beyond its limit will wait, and count with the average size.
    const coming = Math.max(0, this.size - waiting - this.window.limit);
    const comingBytes = coming && Math.round((coming * this.#all.bytes) / this.size);
    return {
      underWay: this.size - waiting - coming,
      waiting: waiting + coming,
      waitingBytes: waitingBytes + comingBytes,
    };
  }

  /** Whether the requests in bulk fill the node's window. */
  get isBusy(): boolean {
    return this.#bulk.count >= this.window.limit || this.#bulk.bytes >= requestBytesMax;
  }

  /** Resolves after the next reply that leaves room for a request in bulk. ClosedError, the signal's reason. */
  async room(signal: AbortSignal): Promise<void> {
    let wake = (): void => undefined;
    const room = new Promise<void>((resolve) => {
      wake = resolve;
    });
    if (this.size === 0) wake();
    this.#awaitingReply.add(wake);
    await abortable(room, signal, this.#closed).finally(() => this.#awaitingReply.delete(wake));
  }

  /** Throws ClosedError, or NoRoomError if further requests of this many bytes would take too much memory. */
  check(bytes: number): void {
    this.#closed.throwIfAborted();
    if (bytes === 0 || this.size === 0 || this.#all.bytes + bytes <= requestBytesMax + waitingBytesMax) return;
    throw new NoRoomError(
      `this store has ${this.size} unanswered requests with ${this.#all.bytes} bytes: wait for some of them, or use putMany`,
    );
  }

  /** Returns the id of the request's reply. */
  add(asked: Asked, isBulk: boolean): number {
    const pending = { asked, since: this.#now(), bytes: bytesOfRequest(asked.request), isBulk };
    this.#count(pending, 1);
    this.#pending.set(this.#next, pending);
    return this.#next++;
  }

  #count({ bytes, isBulk }: Pending, sign: 1 | -1): void {
    if (bytes === 0) return;
    for (const load of isBulk ? [this.#all, this.#bulk] : [this.#all]) {
      load.count += sign;
      load.bytes += sign * bytes;
    }
  }

  named(id: number, dot: Dot): void {
    this.#pending.get(id)?.asked.named?.(dot);
  }

  watch(reply: (reply: ClientReply) => void): number {
    this.#closed.throwIfAborted();
    // Watchers do not end by themselves, so a new one cannot wait for that.
    if (this.#watchers.size >= limits.watches)
      throw new OverloadedError(`${limits.watches} watchers are open: end some of them`);
    const id = this.#next++;
    this.#watchers.set(id, reply);
    return id;
  }

  /** Returns whether the watcher was there. */
  unwatch(id: number): boolean {
    return this.#watchers.delete(id);
  }

  /** Returns when the request was made, if this reply was waited for. */
  settle(id: number, reply: ClientReply): number | undefined {
    const pending = this.#pending.get(id);
    if (pending === undefined) return void this.#watchers.get(id)?.(reply);
    this.#pending.delete(id);
    this.#count(pending, -1);
    if (reply.kind === 'failed') pending.asked.reject(failure(reply.error));
    else pending.asked.resolve(reply);
    if (!this.isBusy) for (const wake of this.#awaitingReply) wake();
    return pending.since;
  }

  close(error: ClosedError): void {
    const message = `${error.message}; the write had begun, and may be stored`;
    const unsure = new ClosedError(message, { cause: error, mayHaveApplied: true });
    for (const [id, pending] of this.#pending) {
      const { request, reject } = pending.asked;
      this.#count(pending, -1);
      reject(request.kind === 'put' && !this.window.isUntouched(id) ? unsure : error);
    }
    this.#pending.clear();
  }
}

export function failure(
  error: 'storage' | 'closed' | 'history' | 'holds',
): StorageError | ClosedError | OverloadedError {
  switch (error) {
    case 'storage':
      return new StorageError('no open storage can accept this: see the alarms of view()');
    case 'closed':
      return new ClosedError('this node is not in the ring, or is leaving it');
    case 'holds':
      return new OverloadedError(
        `this tab holds ${limits.askedPrefixes} prefixes: release some, or hold a shorter prefix that covers several`,
      );
    case 'history':
      return new OverloadedError(
        'the membership history is full: it shrinks once all members are reachable, so open the tabs that are ' +
          'away, or remove the nodes that are gone for good',
      );
    default:
      return error satisfies never;
  }
}
