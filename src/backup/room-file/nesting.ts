/** Finds the end of a JSON object, line by line. It follows only brackets and strings: `JSON.parse` judges the rest. */
import { jsonString } from './json.ts';

/** A string, or any other character. A quotation mark alone begins a string that its line does not end. */
const token = new RegExp(String.raw`${jsonString}|\S`, 'g');

/** Of the brackets that are open at the end of a line. It bounds the search through a file whose lines are all cut short. */
const depthMax = 500;

export class Nesting {
  /** The brackets that are due, innermost last. */
  readonly #closers: string[] = [];
  #previous = '';

  /** Returns the index behind the object, if it ends in this text. */
  read(text: string): number | 'open' | 'damaged' {
    for (const { 0: found, index } of text.matchAll(token)) {
      if (!this.#accept(found)) return 'damaged';
      if (this.#closers.length === 0) return index + 1;
      this.#previous = found;
    }
    return this.#closers.length > depthMax ? 'damaged' : 'open';
  }

  #accept(found: string): boolean {
    if (found === '}' || found === ']') return this.#closers.pop() === found;
    if (found !== '{' && found !== '[') return found !== '"';
    const beforeValue = this.#closers.at(-1) === ']' ? ['[', ','] : ['', ':'];
    this.#closers.push(found === '{' ? '}' : ']');
    return beforeValue.includes(this.#previous);
  }
}
