/**
 * The keys of a latency figure, each with the context of its last request, so that every put replaces the version
 * before it. Invariant: a key has at most one request under way, so versions never diverge.
 */

import type { GetOutcome } from '../../../src/core/client-requests.ts';
import { type KeyContext, nothing } from '../../../src/core/dynamo/version/state.ts';
import type { PutOutcome } from '../../../src/core/message.ts';
import type { SeededRandom } from '../../world/random.ts';

export interface Key {
  readonly name: string;
  context: KeyContext;
  busy: boolean;
}

export class Keys {
  readonly #keys: readonly Key[];

  constructor(count: number) {
    this.#keys = Array.from({ length: count }, (_, index) => ({
      name: `key${index}`,
      context: nothing,
      busy: false,
    }));
  }

  get all(): readonly Key[] {
    return this.#keys;
  }

  /** A key without a request, marked as used; undefined if all are busy. */
  take(random: SeededRandom): Key | undefined {
    for (let attempt = 0; attempt < 20; attempt++) {
      const key = random.pick(this.#keys);
      if (key === undefined || key.busy) continue;
      key.busy = true;
      return key;
    }
    return undefined;
  }

  /** Keeps the context of the get for the put that follows. */
  got(key: Key, { context }: GetOutcome): void {
    key.context = context;
  }

  written(key: Key, outcome: PutOutcome): void {
    if (outcome.ok) key.context = outcome.context;
    key.busy = false;
  }
}
