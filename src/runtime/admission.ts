/**
 * Decides which requests may begin ([OVR-1]). A bounded number, with bounded bytes, is under way. The others wait in
 * the order in which they came, up to a bound of bytes. The invariant: while a request waits, no later one begins,
 * unless that has entered as urgent.
 */
import { OverloadedError } from '../api/errors.ts';

export interface AdmissionBounds {
  /** For requests under way. One request may begin however large it is. */
  readonly requests: () => number;
  readonly bytes: number;
  /** For requests that wait. */
  readonly waitingBytes: number;
}

/** The requests under way, and those that wait. */
export interface Load {
  readonly underWay: number;
  readonly waiting: number;
  readonly waitingBytes: number;
}

/** The request has not begun: too much waits before it. */
export class NoRoomError extends OverloadedError {
  get isNoRoom(): true {
    return true;
  }
}

/** Also true for the error of another copy of the package: the inspector imports files with its own. */
export const isNoRoomError = (error: unknown): boolean => error instanceof Error && 'isNoRoom' in error;

interface Waiting {
  readonly bytes: number;
  /** Whether the request is under way from then on, until `leave`. */
  readonly stays: boolean;
  begin(): void;
}

export class Admission {
  readonly #bounds: AdmissionBounds;
  /** A Set keeps the order of insertion, and can drop any item. */
  readonly #waiting = new Set<Waiting>();
  /** Those of them that begin first. */
  readonly #urgent = new Set<Waiting>();
  #waitingBytes = 0;
  #underWay = 0;
  #bytes = 0;
  #isPaused = false;

  constructor(bounds: AdmissionBounds) {
    this.#bounds = bounds;
  }

  get load(): Load {
    return { underWay: this.#underWay, waiting: this.#waiting.size, waitingBytes: this.#waitingBytes };
  }

  /** Whether a new request would have to wait. */
  get isBusy(): boolean {
    return this.#waiting.size > 0 || !this.#hasRoom(0);
  }

  /** Throws NoRoomError if a request of this many bytes would have to wait, and there is no room for that. */
  check(bytes: number): void {
    if (this.#waiting.size === 0 && this.#hasRoom(bytes)) return;
    if (this.#waitingBytes + bytes <= this.#bounds.waitingBytes) return;
    const { waiting, waitingBytes } = this.load;
    throw new NoRoomError(
      `${waiting} requests of this store (${waitingBytes} bytes) are already queued: wait for some of them, or use putMany`,
    );
  }

  /** Calls `begin`, at once or in its turn. Returns a function that drops the request; it returns false if the request has begun. */
  enter(bytes: number, begin: () => void, isUrgent = false): () => boolean {
    const request = { bytes, stays: true, begin };
    if (isUrgent) this.#urgent.add(request);
    return this.#enter(request);
  }

  /** Calls `begin` in its turn, when a request could begin. */
  room(begin: () => void): () => boolean {
    return this.#enter({ bytes: 0, stays: false, begin });
  }

  /** A request of this many bytes has ended. */
  leave(bytes: number): void {
    this.#underWay -= 1;
    this.#bytes -= bytes;
    this.#next();
  }

  /** No request begins until the promise has settled. */
  pauseUntil(end: Promise<unknown>): void {
    const resume = (): void => {
      this.#isPaused = false;
      this.#next();
    };
    this.#isPaused = true;
    end.then(resume, resume);
  }

  /** Drops the requests that wait, and forgets those under way. */
  close(): void {
    this.#waiting.clear();
    this.#urgent.clear();
    this.#waitingBytes = 0;
    this.#underWay = 0;
  }

  #enter(request: Waiting): () => boolean {
    this.#waiting.add(request);
    this.#waitingBytes += request.bytes;
    this.#next();
    return () => {
      const waited = this.#remove(request);
      // A large request may have blocked smaller ones, which can begin now. They begin in a microtask,
      // because the abort that drops this request may be about to drop them as well.
      if (waited) queueMicrotask(() => this.#next());
      return waited;
    };
  }

  #next(): void {
    for (const request of this.#inOrder()) {
      if (!this.#hasRoom(request.bytes)) return;
      this.#remove(request);
      if (request.stays) {
        this.#underWay += 1;
        this.#bytes += request.bytes;
      }
      request.begin();
    }
  }

  *#inOrder(): Iterable<Waiting> {
    yield* this.#urgent;
    yield* this.#waiting;
  }

  #remove(request: Waiting): boolean {
    this.#urgent.delete(request);
    if (!this.#waiting.delete(request)) return false;
    this.#waitingBytes -= request.bytes;
    return true;
  }

  #hasRoom(bytes: number): boolean {
    if (this.#isPaused) return false;
    if (this.#underWay === 0) return true;
    return this.#underWay < this.#bounds.requests() && this.#bytes + bytes <= this.#bounds.bytes;
  }
}
