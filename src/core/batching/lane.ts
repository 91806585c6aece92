/**
 * One queue of the window (window.ts). Its requests leave in the order of their ids, which is the order in which the client has made them.
 * So a put that enters late, since it has waited for its key ([PUT-19]), does not lose its place.
 */

import { placeIn } from '../basics/sorted.ts';

export class Lane<T> {
  readonly #waiting = new Map<number, T>();
  /** Ascending. It may still have the ids of requests that have left. All before `#start` are such. */
  #ids: number[] = [];
  #start = 0;

  get size(): number {
    return this.#waiting.size;
  }

  get(id: number): T | undefined {
    return this.#waiting.get(id);
  }

  has(id: number): boolean {
    return this.#waiting.has(id);
  }

  add(id: number, request: T): void {
    this.#waiting.set(id, request);
    const place = placeIn(this.#ids, (other) => other < id);
    this.#ids.splice(place, 0, id);
    this.#start = Math.min(this.#start, place);
  }

  delete(id: number): boolean {
    const wasThere = this.#waiting.delete(id);
    if (this.#ids.length > 2 * this.size) {
      this.#ids = this.#ids.filter((other) => this.has(other));
      this.#start = 0;
    }
    return wasThere;
  }

  first(): T | undefined {
    for (let id = this.#ids[this.#start]; id !== undefined; id = this.#ids[++this.#start])
      if (this.has(id)) return this.get(id);
    return undefined;
  }
}
