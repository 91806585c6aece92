/**
 * The store's edge: each request about keys passes it on its way to the driver, and each reply on its way back. Above it keys have the
 * application's names, and below it their stored ones ([SEAL-6]). A reply whose values name a data key that is still on its way waits here
 * ([SEAL-8]).
 *
 * The invariant: in a room that is not sealed, the edge changes and delays nothing.
 */
import { abortable } from '../../async/abortable.ts';
import type { ClientReply, ClientRequest, GetOutcome, PutRequest } from '../../core/client-requests.ts';
import type { Dot } from '../../core/ids.ts';
import type { Alarm } from '../../core/monitoring/alarms.ts';
import type { Names } from '../../room/sealed/names.ts';
import type { Driver } from '../../runtime/driver.ts';
import type { Asked } from '../../runtime/pending-requests.ts';
import { type HoldPort, isCutBack } from './holds.ts';
import { openedPrefix } from './opened-prefix.ts';
import type { Unreadable } from './unreadable.ts';

type KeyRequest = Extract<ClientRequest, { kind: 'get' | 'put' | 'inspect' }>;

export class Edge implements Pick<Driver, 'watch' | 'watchPrefix'> {
  readonly #driver: Driver;
  readonly #names: Names;
  /** Undefined unless the store can decrypt. */
  readonly #unreadable: Unreadable | undefined;
  readonly #hold: HoldPort;

  constructor(driver: Driver, names: Names, unreadable: Unreadable | undefined, hold: HoldPort) {
    this.#hold = hold;
    this.#driver = driver;
    this.#names = names;
    this.#unreadable = unreadable;
  }

  get deadlines(): Driver['deadlines'] {
    return this.#driver.deadlines;
  }

  /** As `Driver.request`. */
  request(
    request: KeyRequest,
    signal?: AbortSignal,
    isBulk?: boolean,
    named?: (dot: Dot) => void,
  ): Promise<ClientReply> {
    const unreadable = this.#unreadable;
    if (unreadable === undefined) return this.#driver.request(request, signal, isBulk, named);
    const asking = this.#driver.request(this.#stored(request), signal, isBulk, named);
    if (request.kind !== 'get') return asking;
    return asking.then(async (reply) => {
      if (reply.kind !== 'get') return reply;
      const waiting = unreadable.awaitKeys([[request.key, reply.outcome.siblings]]);
      if (waiting) await abortable(waiting, signal, this.#driver.closed);
      const readable = this.#readable(request.key, reply.outcome);
      // A search is for all that a key has, such as each reference to a file.
      return request.search ? reply : { ...reply, outcome: readable };
    });
  }

  requestTogether(puts: readonly Asked<PutRequest>[], isBulk: boolean): void {
    const stored = this.#unreadable && puts.map((put) => ({ ...put, request: this.#storedPut(put.request) }));
    this.#driver.requestTogether(stored ?? puts, isBulk);
  }

  watch(key: string, reply: (reply: ClientReply) => void): () => void {
    const unreadable = this.#unreadable;
    if (unreadable === undefined) return this.#driver.watch(key, reply);
    const replies = unreadable.inOrder();
    const unwatch = this.#driver.watch(this.#names.stored(key), (each) => {
      if (each.kind !== 'watch') return replies.add([], () => reply(each));
      replies.add([[key, each.outcome.siblings]], () => reply({ ...each, outcome: this.#readable(key, each.outcome) }));
    });
    return () => {
      replies.end();
      unwatch();
    };
  }

  watchPrefix(...[watch, reply, reader]: Parameters<Driver['watchPrefix']>): () => void {
    if (this.#unreadable === undefined) return this.#driver.watchPrefix(watch, reply, reader);
    const held = watch.within ?? watch.prefix;
    let lacksMarker = watch.hold && isCutBack(this.#names, held);
    // An earlier request would start a postponed node before the list shows.
    const replied = (each: ClientReply): void => {
      if (lacksMarker && each.kind === 'prefix')
        this.#hold({ kind: 'hold', prefix: held, was: 'watched' }).catch(() => undefined);
      lacksMarker = false;
      reply(each);
    };
    return openedPrefix(this.#driver, this.#names, this.#unreadable, watch, replied, reader);
  }

  /** Whether the key has a version that this store has met and could not read. */
  hasUnreadable(key: string): boolean {
    return this.#unreadable?.has(key) === true;
  }

  /** The core quotes a key by its stored name. */
  plainAlarm(alarm: Alarm): Alarm {
    if (!this.#names.hides('')) return alarm;
    const plain = (quoted: string, stored: string): string => {
      const key = this.#names.plain(stored);
      return key === undefined ? quoted : JSON.stringify(key);
    };
    return { ...alarm, message: alarm.message.replace(/"([\w~/-]+)"/g, plain) };
  }

  #stored(request: KeyRequest): KeyRequest {
    return request.kind === 'put' ? this.#storedPut(request) : { ...request, key: this.#names.stored(request.key) };
  }

  #storedPut(put: PutRequest): PutRequest {
    const context = this.#unreadable?.spare(put.key, put.context) ?? put.context;
    return { ...put, key: this.#names.stored(put.key), context };
  }

  /** No put replaces an unreadable version. So a get leaves it out once the key has a readable one, or the key could never be read again. */
  #readable(key: string, outcome: GetOutcome): GetOutcome {
    const unreadable = this.#unreadable;
    const siblings = unreadable?.met(key, { seen: outcome.context.seen, live: outcome.siblings }) ?? [];
    if (!unreadable || siblings.length === 0 || siblings.length === outcome.siblings.length) return outcome;
    return { ...outcome, siblings, context: unreadable.spare(key, outcome.context) };
  }
}
