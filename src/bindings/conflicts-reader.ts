/**
 * The function `conflicts` of `useCollection`. React Compiler and `useMemo` call a function again only if it is another one. So it is
 * replaced when one of its answers is outdated, and only then ([BIND-13]).
 */
import { isSame } from './same.ts';

export class ConflictsReader<Answer> {
  readonly #ask: (id: string) => Answer;
  /** The first answer of the present function for each id. */
  readonly #answers = new Map<string, Answer>();
  #read = this.#newFunction();

  constructor(ask: (id: string) => Answer) {
    this.#ask = ask;
  }

  now(): (id: string) => Answer {
    if ([...this.#answers].every(([id, answer]) => isSame(answer, this.#ask(id)))) return this.#read;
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
