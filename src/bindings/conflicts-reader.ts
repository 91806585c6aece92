/**
 * React Compiler and `useMemo` repeat a call such as `conflicts(id)` only if the function's identity changes, so a stable function would show
 * outdated conflicts. This wrapper of `useCollection`'s `conflicts` remembers its answers, and becomes a new function when one of them is
 * outdated, and only then.
 */
import { isSame } from './same.ts';

export class ConflictsReader<Answer> {
  readonly #ask: (id: string) => Answer;
  readonly #peek: (id: string) => Answer;
  /** The first answer of the present function for each id. */
  readonly #answers = new Map<string, Answer>();
  #read = this.#newFunction();

  /** `peek` gives the same answers as `ask`, and does not count as the application's reading ([COLL-6]). */
  constructor(ask: (id: string) => Answer, peek: (id: string) => Answer) {
    this.#ask = ask;
    this.#peek = peek;
  }

  now(): (id: string) => Answer {
    if ([...this.#answers].every(([id, answer]) => isSame(answer, this.#peek(id)))) return this.#read;
    this.#answers.clear();
    this.#read = this.#newFunction();
    return this.#read;
  }

  #newFunction(): (id: string) => Answer {
    return (id) => {
      const answer = this.#ask(id);
      if (!this.#answers.has(id)) this.#answers.set(id, answer);
      return answer;
    };
  }
}
