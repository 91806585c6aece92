/**
 * An import or `getMany` makes thousands of requests, and a message for each would be slow. This file gathers such gets and puts into
 * *multi-gets* and *multi-puts*, which multi-get.ts and multi-put.ts send ([PAGE-1]). If there are too few, they go one by one.
 * The invariant: a request waits here only until the node gets an input that is not a bulk request.
 * Shortcut: `putMany` of 5,000 keys takes 1.0 to 1.1 s of CPU time instead of 1.6 to 2.6 s.
 * Scenarios: sim/scenarios/pages.test.ts.
 */

import type { ClientRequest, GetRequest, PutRequest } from '../client-requests.ts';
import type { Limits } from '../limits.ts';
import type { Input } from '../ready.ts';
import type { Handlers } from '../step/handlers.ts';

/** A request, and the id under which its client waits for the reply. */
export interface Asked<R> {
  readonly client: number;
  readonly request: R;
}

/** Takes requests of one kind: many of them, or a single one. */
interface Coordinators<R> {
  readonly multi: { request(asked: readonly Asked<R>[]): void };
  readonly singles: { request(client: number, request: R): void };
}

export class Bulk {
  readonly #limits: Limits;
  readonly #ofPuts: Coordinators<PutRequest>;
  readonly #ofGets: Coordinators<GetRequest>;
  readonly #puts: Asked<PutRequest>[] = [];
  readonly #gets: Asked<GetRequest>[] = [];
  /** The size of the keys and values in `#puts`. */
  #bytes = 0;

  constructor(limits: Limits, ofPuts: Coordinators<PutRequest>, ofGets: Coordinators<GetRequest>) {
    this.#limits = limits;
    this.#ofPuts = ofPuts;
    this.#ofGets = ofGets;
  }

  register(on: Handlers): void {
    on.requests.intercept(['get', 'put'], (request, { id, isBulk }) => isBulk === true && this.gather(id, request));
  }

  /**
   * Adds the request to the next multi-get or multi-put. Returns false if it cannot go in one. A put with a given `dot` repeats an
   * existing write, as the import of an exported key does, and has other rules ([VER-6]).
   */
  gather(client: number, request: ClientRequest): boolean {
    const { pageKeys, pageBytes, answerBytes } = this.#limits;
    if (request.kind === 'get') this.#gets.push({ client, request });
    else if (request.kind === 'put' && request.dot === undefined && request.value.length <= answerBytes) {
      const bytes = request.key.length + request.value.length;
      if (this.#bytes + bytes > pageBytes) this.flush();
      this.#puts.push({ client, request });
      this.#bytes += bytes;
    } else return false;
    if (this.#puts.length + this.#gets.length >= pageKeys) this.flush();
    return true;
  }

  inputArrives(input: Input): void {
    if (input.type !== 'request' || !input.isBulk) this.flush();
  }

  /** Begins the requests that wait. */
  flush(): void {
    this.#bytes = 0;
    if (this.#puts.length > 0) this.#begin(this.#puts.splice(0), this.#ofPuts);
    if (this.#gets.length > 0) this.#begin(this.#gets.splice(0), this.#ofGets);
  }

  #begin<R>(asked: readonly Asked<R>[], { multi, singles }: Coordinators<R>): void {
    if (asked.length >= this.#limits.leastPageKeys) multi.request(asked);
    else for (const { client, request } of asked) singles.request(client, request);
  }
}
