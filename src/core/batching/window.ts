/**
 * Bounds the requests for which this node is asking other nodes ([OVR-1]). The others wait here, in one of three lanes:
 *
 *   single   a user's edit, or any other request that comes alone
 *   urgent   bulk work for which a single request of its key waits
 *   bulk     the rest of imports and other bulk work
 *
 * The lanes take turns, so a user's edit never waits behind an import, and no import starves.
 *
 * The window paces only messages. A put that waits here is on this node's disk already, if that is a place for it (commit-first.ts).
 * The invariant: the requests of a key begin in order: they all wait in one lane (lane.ts).
 * Scenarios: sim/scenarios/window.test.ts.
 */

import type { Needs } from '../capabilities/needs.ts';
import type { ClientReply, ClientRequest } from '../client-requests.ts';
import type { Asking, Handlers } from '../step/handlers.ts';
import { ConcurrencyLimit } from './concurrency-limit.ts';
import { BulkLane, Lane } from './lane.ts';
import { bytesOfRequest, requestBytesMax } from './request-bytes.ts';

interface Waiting {
  readonly request: ClientRequest;
  readonly asking: Asking;
  readonly bytes: number;
}

interface UnderWay {
  readonly request: ClientRequest;
  readonly bytes: number;
  readonly since: number;
  readonly mayWait: boolean;
}

export class Window {
  readonly #env: Needs<'out'>;
  readonly #limit = new ConcurrencyLimit();
  readonly #singles = new Lane<Waiting>();
  readonly #urgent = new Lane<Waiting>();
  readonly #bulk = new BulkLane<Waiting>();
  /** In the order of their turns: the lane that had the last turn is at the end. */
  readonly #lanes = [this.#singles, this.#urgent, this.#bulk];
  readonly #underWay = new Map<number, UnderWay>();
  /** For each key, the number of its requests that wait or are under way. */
  readonly #keys = new Map<string, number>();
  /** For each key, its requests that wait, in order. */
  readonly #waitingOf = new Map<string, Set<Waiting>>();
  #bytes = 0;
  #waitingBytes = 0;
  #isPaused = false;
  #passOn: (request: ClientRequest, asking: Asking) => void = () => undefined;

  constructor(env: Needs<'out'>) {
    this.#env = env;
  }

  register(on: Handlers): void {
    const take = (request: ClientRequest, asking: Asking): boolean => {
      if (request.kind === 'get' && request.search === 'here') return false;
      this.request(request, asking);
      return true;
    };
    on.requests.intercept<ClientRequest['kind']>(['get', 'put', 'keys', 'inspect'], take);
    this.#passOn = (request, asking) => on.requests.dispatch(request, asking, take);
    on.inputs.handle('abort', ({ ids }) => {
      for (const id of ids) this.#abort(id);
    });
    on.inputs.handle('pause', ({ isPaused }) => {
      this.#isPaused = isPaused;
    });
  }

  /** How many requests may be under way. */
  get limit(): number {
    return this.#limit.value;
  }

  get waiting(): number {
    return this.#singles.size + this.#urgent.size + this.#bulk.size;
  }

  get waitingBytes(): number {
    return this.#waitingBytes;
  }

  /** Whether the request would have to wait. */
  isFullFor(request: ClientRequest): boolean {
    return this.waiting > 0 || !this.#hasRoom(bytesOfRequest(request));
  }

  hasKey(key: string): boolean {
    return this.#keys.has(key);
  }

  has(id: number): boolean {
    return this.#laneOf(id) !== undefined;
  }

  /** Whether the request waits, and has had no effect so far. */
  isUntouched(id: number): boolean {
    const waiting = this.#laneOf(id)?.get(id);
    return waiting !== undefined && !('write' in waiting.request);
  }

  request(request: ClientRequest, asking: Asking): void {
    const bytes = bytesOfRequest(request);
    this.#count(request, 1);
    if (this.waiting === 0 && this.#hasRoom(bytes)) return this.#begin(request, asking, bytes);
    this.#add({ request, asking, bytes });
    if (!asking.isBulk) this.urge(keyOf(request));
  }

  /** Moves the key's requests from the lane of bulk work to the urgent one. */
  urge(key: string): void {
    for (const waiting of this.#waitingOf.get(key) ?? []) {
      if (!this.#bulk.delete(waiting.asking.id)) return;
      this.#urgent.set(waiting.asking.id, waiting);
    }
  }

  /** Begins the requests for which there is room. Returns whether there were any. */
  admit(): boolean {
    const before = this.waiting;
    for (let next = this.#next(); next && this.#hasRoom(next.bytes); next = this.#next()) {
      const { request, asking, bytes } = next;
      const served = this.#lanes.findIndex((lane) => lane.has(asking.id));
      this.#lanes.push(...this.#lanes.splice(served, 1));
      this.#remove(next);
      this.#begin(request, { ...asking, isFollowed: true }, bytes);
    }
    return this.waiting < before;
  }

  replied(id: number, reply: ClientReply): void {
    const ended = this.#underWay.get(id);
    if (ended === undefined) return;
    const isFull = this.waiting > 0 || this.#underWay.size >= this.limit;
    this.#underWay.delete(id);
    this.#bytes -= ended.bytes;
    this.#count(ended.request, -1);
    if (measuresLoad(reply)) this.#limit.answered(ended.since, this.#env.now, isFull, ended.mayWait);
  }

  #next(): Waiting | undefined {
    return this.#lanes.find(({ size }) => size > 0)?.first();
  }

  #laneOf(id: number): Lane<Waiting> | undefined {
    return this.#lanes.find((lane) => lane.has(id));
  }

  #begin(request: ClientRequest, asking: Asking, bytes: number): void {
    this.#underWay.set(asking.id, { request, bytes, since: this.#env.now, mayWait: asking.mayWait === true });
    this.#bytes += bytes;
    this.#passOn(request, asking);
  }

  /** A put that this node has committed goes on, since its owners must get it anyway. */
  #abort(id: number): void {
    const waiting = this.#laneOf(id)?.get(id);
    if (waiting === undefined || !this.isUntouched(id)) return;
    this.#remove(waiting);
    this.#count(waiting.request, -1);
    this.#env.out.reply(id, { kind: 'done' });
  }

  #count(request: ClientRequest, change: 1 | -1): void {
    if (!('key' in request)) return;
    const count = (this.#keys.get(request.key) ?? 0) + change;
    if (count > 0) this.#keys.set(request.key, count);
    else this.#keys.delete(request.key);
  }

  #add(waiting: Waiting): void {
    const { request, asking, bytes } = waiting;
    const ofKey = this.#waitingOf.get(keyOf(request)) ?? new Set();
    const [first = waiting] = ofKey;
    const lane = this.#laneOf(first.asking.id) ?? (asking.isBulk ? this.#bulk : this.#singles);
    this.#waitingOf.set(keyOf(request), ofKey.add(waiting));
    lane.set(asking.id, waiting);
    this.#waitingBytes += bytes;
  }

  #remove(waiting: Waiting): void {
    const { request, asking, bytes } = waiting;
    const ofKey = this.#waitingOf.get(keyOf(request));
    ofKey?.delete(waiting);
    if (ofKey?.size === 0) this.#waitingOf.delete(keyOf(request));
    this.#laneOf(asking.id)?.delete(asking.id);
    this.#waitingBytes -= bytes;
  }

  /** One request may begin however large it is. */
  #hasRoom(bytes: number): boolean {
    if (this.#isPaused) return false;
    const { size } = this.#underWay;
    return size === 0 || (size < this.limit && this.#bytes + bytes <= requestBytesMax);
  }
}

/** Listings count as requests of the empty key, which no client can use. */
const keyOf = (request: ClientRequest): string => ('key' in request ? request.key : '');

/**
 * Whether the time of this reply shows how much the ring can do. A missed quorum counts as well,
 * since requests end so when all nodes are too late. A refusal is quick, however much is under way.
 */
const measuresLoad = (reply: ClientReply): boolean =>
  reply.kind === 'get' ||
  (reply.kind === 'put' && (reply.outcome.ok || reply.outcome.error === 'quorum' || reply.outcome.error === 'unknown'));
