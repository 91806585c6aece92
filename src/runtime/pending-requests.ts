/**
 * Client requests that wait or are under way, as promises by id ([OVR-1]). The invariant: each promise settles exactly
 * once: with its reply, its abort, or the close.
 */

import { ClosedError, OverloadedError, StorageError } from '../api/errors.ts';
import { abortable } from '../async/abortable.ts';
import { onAbort, throwIfAborted } from '../async/on-abort.ts';
import type { ClientReply, ClientRequest, PutRequest } from '../core/client-requests.ts';
import type { KeyContext } from '../core/dynamo/version/state.ts';
import type { Dot } from '../core/ids.ts';
import { limits } from '../core/limits.ts';
import { Admission, type Load } from './admission.ts';
import { ConcurrencyLimit } from './concurrency-limit.ts';

/**
 * Bytes of requests that may be under way at once; an aborted one counts until its reply comes.
 * This is half of what a link holds, so that a burst of large values breaks no link ([NET-1]).
 */
export const requestBytesMax = 16_777_216;
/** Bytes of requests that wait, and of updates. */
export const waitingBytesMax = 67_108_864;

/** The commits that may be under way ahead of the ring ([PUT-18]). More would hold up the messages of peers. */
const savesMax = 256;

/** Bytes that a request takes beside its key and value: a promise, a listener, entries in tables. */
const overhead = 512;
/** Bytes that an entry of a context takes in memory. */
const entryBytes = 256;

export const sizeOfRequest = (key: string, value?: Uint8Array): number =>
  overhead + 2 * key.length + (value?.length ?? 0);

/** Each put has a copy of its own, which may be longer than its value. */
const sizeOfContext = ({ seen, live }: KeyContext): number => entryBytes * (seen.length + live.length);

export const sizeOfPut = ({ key, value, context }: PutRequest): number =>
  sizeOfRequest(key, value) + sizeOfContext(context);

/** The id of a request whose reply nobody waits for. */
const unanswered = 0;

interface Manner {
  /** Whether nodes may batch the request ([BATCH-1]). */
  readonly mayWait: boolean;
  readonly isBulk: boolean;
  /** Called when the write of a put has its dot. */
  readonly named?: ((dot: Dot) => void) | undefined;
}

interface Pending extends Omit<Manner, 'isBulk'> {
  readonly kind: ClientRequest['kind'];
  readonly since: number;
  /** Undefined if the request does not count, and never waits. */
  readonly bytes: number | undefined;
  readonly admission: Admission;
  /** Whether the node has begun to commit this put ahead of its turn. */
  isSaved: boolean;
  /** When the node got the request. */
  begunAt: number | undefined;
  readonly resolve: (reply: ClientReply) => void;
  readonly reject: (error: unknown) => void;
}

/** One of several puts of held keys that share a commit. */
export interface JoinedPut extends Pick<Pending, 'named' | 'resolve' | 'reject'> {
  readonly request: PutRequest;
}

/** A request for the node, under the id of its reply. */
export interface Handed {
  readonly id: number;
  readonly request: ClientRequest;
}

export class PendingRequests {
  readonly #pending = new Map<number, Pending>();
  readonly #watchers = new Map<number, (reply: ClientReply) => void>();
  readonly #now: () => number;
  readonly #limit = new ConcurrencyLimit();
  readonly #admission = new Admission({
    requests: () => this.#limit.value,
    bytes: requestBytesMax,
    waitingBytes: waitingBytesMax,
  });
  /** For work that needs only this node's disk, and so must not wait behind a silent connection. */
  readonly #ownDisk = new Admission({
    requests: () => savesMax,
    bytes: requestBytesMax,
    waitingBytes: waitingBytesMax,
  });
  readonly #closed: AbortSignal;
  #next = 1;
  /** The id of the last put that was one of many. */
  #lastBulk = 0;

  constructor(now: () => number, closed: AbortSignal) {
    this.#now = now;
    this.#closed = closed;
  }

  get load(): Load {
    return this.#admission.load;
  }

  /** Whether a request would have to wait. */
  get isBusy(): boolean {
    return this.#admission.isBusy;
  }

  /**
   * `send` hands the request to the node under the given id, at once or in its
   * turn. It is not called if the request is refused, or ends while it waits.
   * `save` commits a put on this node's disk while it waits ([PUT-18]).
   */
  async ask(
    request: ClientRequest,
    send: (id: number) => void,
    signal: AbortSignal | undefined,
    { mayWait, isBulk, named }: Manner,
    save?: (id: number) => Promise<unknown>,
  ): Promise<ClientReply> {
    this.#closed.throwIfAborted();
    throwIfAborted(signal);
    const { kind } = request;
    const bytes = bytesOf(request);
    const admission = needsNoPeer(request) ? this.#ownDisk : this.#admission;
    if (bytes !== undefined) admission.check(bytes);
    const id = this.#next++;
    let giveUp = (): boolean => false;
    let dropSave = (): boolean => false;
    const abort = (reason: unknown): void => {
      // If the signal ends with the store, `close` has the right error for each request.
      if (this.#closed.aborted) return;
      const pending = this.#pending.get(id);
      dropSave();
      if (!pending?.isSaved && giveUp()) this.#pending.delete(id);
      pending?.reject(reason);
    };
    const answer = new Promise<ClientReply>((resolve, reject) => {
      const waiting = { since: this.#now(), isSaved: false, begunAt: undefined };
      this.#pending.set(id, { kind, mayWait, named, bytes, admission, ...waiting, resolve, reject });
    });
    const stop = onAbort([signal], abort);
    const begin = (): void => {
      const pending = this.#pending.get(id);
      if (pending) pending.begunAt = this.#now();
      dropSave();
      send(id);
    };
    if (bytes === undefined) begin();
    else giveUp = admission.enter(bytes, begin);
    if (isBulk && kind === 'put') this.#lastBulk = id;
    const saveAndPass = (commit: NonNullable<typeof save>): Promise<unknown> => {
      const saved = commit(id);
      giveUp = this.#passBulk(isBulk, giveUp, bytes ?? 0, begin);
      return saved;
    };
    if (save) dropSave = this.#saveIfWaiting(id, () => saveAndPass(save));
    try {
      return await answer;
    } finally {
      stop();
    }
  }

  /**
   * Puts of held keys, which this node commits in one write. `commit` gets them all: as puts if their turn has come, and
   * otherwise to be saved meanwhile. `send` gets each of the latter in its turn. Throws if the puts are refused, which they are as a whole.
   */
  askTogether(
    puts: readonly JoinedPut[],
    { mayWait, isBulk }: Manner,
    commit: (requests: readonly Handed[]) => void,
    send: (put: Handed) => void,
  ): void {
    this.#closed.throwIfAborted();
    const admission = this.#admission;
    const total = puts.reduce((sum, { request }) => sum + sizeOfPut(request), 0);
    admission.check(total);
    const since = this.#now();
    let stage: 'entering' | 'waiting' | 'committed' = 'entering';
    let leaveQueue = (): boolean => false;
    const entries = puts.map(({ request, named, resolve, reject }) => {
      const [id, bytes] = [this.#next++, sizeOfPut(request)];
      const pending: Pending = {
        kind: 'put',
        mayWait,
        named,
        bytes,
        admission,
        since,
        isSaved: false,
        begunAt: undefined,
        resolve,
        reject,
      };
      this.#pending.set(id, pending);
      const begin = (): void => {
        pending.begunAt = stage === 'entering' ? since : this.#now();
        if (stage === 'committed') send({ id, request });
        else if (stage === 'waiting') commitAll();
      };
      return { id, request, pending, bytes, begin, giveUp: admission.enter(bytes, begin) };
    });
    const commitAll = (lastSave = unanswered): void => {
      stage = 'committed';
      leaveQueue();
      for (const { pending } of entries) pending.isSaved = true;
      commit(
        entries.map(({ id, request, pending }, at) =>
          pending.begunAt === undefined
            ? {
                id: at === entries.length - 1 ? lastSave : unanswered,
                request: { kind: 'save', client: id, put: request },
              }
            : { id, request },
        ),
      );
      for (const { giveUp, bytes, begin } of entries) this.#passBulk(isBulk, giveUp, bytes, begin);
    };
    if (isBulk) this.#lastBulk = this.#next - 1;
    stage = 'waiting';
    if (entries[0]?.pending.begunAt !== undefined) commitAll();
    else leaveQueue = this.#ownDisk.enter(total, () => commitAll(this.#saveUnderWay(total)));
  }

  /** Returns the id of a save whose reply makes room on the disk. */
  #saveUnderWay(bytes: number): number {
    const ignore = (): void => undefined;
    const begun = { since: this.#now(), begunAt: this.#now(), isSaved: true, resolve: ignore, reject: ignore };
    this.#pending.set(this.#next, { kind: 'save', mayWait: false, bytes, admission: this.#ownDisk, ...begun });
    return this.#next++;
  }

  /**
   * A user's edit must not wait minutes behind an import. Single edits keep their order, so a delete follows the copy of a move.
   * Returns the function that now drops the put.
   */
  #passBulk(isBulk: boolean, giveUp: () => boolean, bytes: number, begin: () => void): () => boolean {
    return !isBulk && this.#isWaiting(this.#lastBulk) && giveUp() ? this.#admission.enter(bytes, begin, true) : giveUp;
  }

  named(id: number, dot: Dot): void {
    this.#pending.get(id)?.named?.(dot);
  }

  #isWaiting(id: number): boolean {
    const pending = this.#pending.get(id);
    return pending !== undefined && pending.begunAt === undefined;
  }

  /** Returns a function that drops the commit, unless it has begun. */
  #saveIfWaiting(id: number, save: () => Promise<unknown>): () => boolean {
    const pending = this.#pending.get(id);
    if (pending?.bytes === undefined || pending.begunAt !== undefined) return () => false;
    const { bytes } = pending;
    const leave = (): void => this.#ownDisk.leave(bytes);
    return this.#ownDisk.enter(bytes, () => {
      pending.isSaved = true;
      save().then(leave, leave);
    });
  }

  /** Lets the requests wait that ask other nodes. A held write still reaches this node's disk at once ([PUT-18]). */
  pauseUntil(end: Promise<unknown>): void {
    this.#admission.pauseUntil(end);
  }

  /** Resolves in the caller's turn, when a request would begin at once. ClosedError, the signal's reason. */
  async room(signal: AbortSignal): Promise<void> {
    let giveUp = (): boolean => false;
    const room = new Promise<void>((resolve) => {
      giveUp = this.#admission.room(resolve);
    });
    await abortable(room, signal, this.#closed).finally(giveUp);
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

  /** Returns the kind of the request, when it was made, and when its turn came, if this reply was waited for. */
  settle(id: number, reply: ClientReply): Pick<Pending, 'kind' | 'since' | 'begunAt'> | undefined {
    const watcher = this.#watchers.get(id);
    if (watcher !== undefined) {
      watcher(reply);
      return undefined;
    }
    const pending = this.#pending.get(id);
    if (pending === undefined) return undefined;
    this.#pending.delete(id);
    const { begunAt, bytes, mayWait, admission } = pending;
    if (begunAt !== undefined && admission === this.#admission && measuresLoad(reply))
      this.#limit.answered(begunAt, this.#now(), this.#admission.load.waiting > 0, mayWait);
    if (bytes !== undefined) admission.leave(bytes);
    if (reply.kind === 'failed') pending.reject(failure(reply.error));
    else pending.resolve(reply);
    return pending;
  }

  close(error: ClosedError): void {
    this.#admission.close();
    this.#ownDisk.close();
    const message = `${error.message}; the write had begun, and may be stored`;
    const unsure = new ClosedError(message, { cause: error, mayHaveApplied: true });
    for (const { kind, begunAt, isSaved, reject } of this.#pending.values())
      reject(kind === 'put' && (begunAt !== undefined || isSaved) ? unsure : error);
    this.#pending.clear();
  }
}

/**
 * Whether the time of this reply shows how much the ring can do. A missed quorum counts as well,
 * since requests end so when all nodes are too late. A refusal is quick, however much is under way.
 */
const measuresLoad = (reply: ClientReply): boolean =>
  reply.kind === 'get' ||
  (reply.kind === 'put' && (reply.outcome.ok || reply.outcome.error === 'quorum' || reply.outcome.error === 'unknown'));

const needsNoPeer = (request: ClientRequest): boolean =>
  request.kind === 'put' ? request.isLocal === true : request.kind === 'get' && request.search === 'here';

/** The size of a request; undefined for those that change the ring, which are few and never wait. */
function bytesOf(request: ClientRequest): number | undefined {
  if (request.kind === 'put') return sizeOfPut(request);
  if (request.kind === 'keys') return sizeOfRequest(request.prefix);
  return request.kind === 'get' || request.kind === 'inspect' ? sizeOfRequest(request.key) : undefined;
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
