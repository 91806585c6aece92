/** Random numbers for one purpose within a history. Each purpose has its own, so removing a step changes no choice of another. */
import { uniformInt } from 'pure-rand/distribution/uniformInt';
import { xoroshiro128plus } from 'pure-rand/generator/xoroshiro128plus';
import { md5Of } from '../../core/basics/utf8.ts';

export class Chance {
  readonly #generator;

  constructor(seed: number, purpose: string) {
    // The generator's first numbers are similar for similar seeds.
    const hash = md5Of(`${seed} ${purpose}`).reduce((all, byte) => (all << 8) | byte, 0);
    this.#generator = xoroshiro128plus(hash);
    this.#generator.jump();
  }

  /** A whole number of 32 bits. */
  next(): number {
    return this.#generator.next() >>> 0;
  }

  /** A whole number from `min` to `max`, both included. */
  between(min: number, max: number): number {
    return uniformInt(this.#generator, min, max);
  }

  /** `choices` is not empty. */
  pick<E>(choices: readonly E[]): E {
    return choices[this.between(0, choices.length - 1)] as E;
  }
}
