/** Keeps the histories that have changed last. Invariant: reading many keys pushes out no history that has several versions. */
import type { KeyHistory } from '../../src/history/key-history.ts';

/** In bytes of memory, roughly. */
const limits = { changed: 32_000_000, single: 8_000_000 };
const keyWeight = 500;

/** The least recently set history comes first. */
class Shelf {
  readonly histories = new Map<string, { readonly history: KeyHistory; readonly weight: number }>();
  readonly #limit: number;
  #weight = 0;

  constructor(limit: number) {
    this.#limit = limit;
  }

  add(key: string, history: KeyHistory): void {
    const weight = keyWeight + history.weight;
    this.histories.set(key, { history, weight });
    this.#weight += weight;
    if (this.#weight <= this.#limit) return;
    // A tenth goes at once, since a Map takes long to find its first key after many deletions.
    for (const oldest of this.histories.keys()) {
      if (this.#weight <= 0.9 * this.#limit) break;
      this.delete(oldest);
    }
  }

  delete(key: string): void {
    this.#weight -= this.histories.get(key)?.weight ?? 0;
    this.histories.delete(key);
  }
}

export class RecentHistories {
  readonly #changed = new Shelf(limits.changed);
  readonly #single = new Shelf(limits.single);

  get(key: string): KeyHistory | undefined {
    return (this.#changed.histories.get(key) ?? this.#single.histories.get(key))?.history;
  }

  set(key: string, history: KeyHistory): void {
    this.#changed.delete(key);
    this.#single.delete(key);
    (history.versions.length > 1 ? this.#changed : this.#single).add(key, history);
  }

  /** The keys with several versions, the latest first. */
  changed(): string[] {
    return [...this.#changed.histories.keys()].reverse();
  }
}
