/** The queues of the window (window.ts). They have their requests by id. */

import { placeIn } from '../basics/sorted.ts';

/** Its requests leave in the order in which they have entered. */
export class Lane<T> extends Map<number, T> {
  first(): T | undefined {
    return this.values().next().value;
  }
}

/**
 * Its requests leave in the order of their ids, which is the order in which the client has made them. So a put that enters late, since it has
 * waited for its key ([PUT-19]), does not wait for a whole later import.
 */
export class BulkLane<T> extends Lane<T> {
  /** Ascending. It may still have the ids of requests that have left. All before `#start` are such. */
  #ids: number[] = [];
  #start = 0;

  override set(id: number, request: T): this {
    if (this.#ids.length > 2 * this.size) {
      this.#ids = this.#ids.filter((other) => this.has(other));
      this.#start = 0;
    }
    const place = placeIn(this.#ids, (other) => other < id);
    this.#ids.splice(place, 0, id);
    this.#start = Math.min(this.#start, place);
    return super.set(id, request);
  }

  override first(): T | undefined {
    for (let id = this.#ids[this.#start]; id !== undefined; id = this.#ids[++this.#start])
      if (this.has(id)) return this.get(id);
    return undefined;
  }
}
