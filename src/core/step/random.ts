/** The node's own seeded generator, so that a step depends only on its inputs. */
import { xoroshiro128plus } from 'pure-rand/generator/xoroshiro128plus';

export class Random {
  readonly #generator;

  constructor(seed: number) {
    this.#generator = xoroshiro128plus(seed);
  }

  /** A whole number, 0 ≤ x < below ≤ 2³². */
  below(below: number): number {
    // Rejection sampling: numbers from `end` on would make the small results likelier.
    const end = 2 ** 32 - (2 ** 32 % below);
    let drawn = end;
    while (drawn >= end) drawn = this.#generator.next() + 2 ** 31;
    return drawn % below;
  }

  /** Six random characters, for names that must not repeat. */
  name(): string {
    return this.below(2 ** 30)
      .toString(32)
      .padStart(6, '0');
  }

  /** `count` different items in random order, or all of them. */
  pick<T>(items: readonly T[], count: number): T[] {
    const rest = [...items];
    const picked: T[] = [];
    while (picked.length < count && rest.length > 0) picked.push(...rest.splice(this.below(rest.length), 1));
    return picked;
  }
}
