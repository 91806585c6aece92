/** Finds the end of a JSON object, line by line. It follows only brackets and strings: `JSON.parse` judges the rest. */

/** The index of the quotation mark that ends a string, or -1. A pattern would overflow the stack at millions of escapes. */
function endOfString(text: string, start: number): number {
  for (let at = start + 1; at < text.length; at++) {
    if (text[at] === '"') return at;
    if (text[at] === '\\') at += 1;
  }
  return -1;
}

const isSpace = (character: string): boolean => (character <= ' ' || character > '~') && /\s/.test(character);

/** Of the brackets that are open at the end of a line. It bounds the search through a file whose lines are all cut short. */
const depthMax = 500;

export class Nesting {
  /** The brackets that are due, innermost last. */
  readonly #closers: string[] = [];
  #previous = '';

  /** Returns the index behind the object, if it ends in this text. */
  read(text: string): number | 'open' | 'damaged' {
    for (let at = 0; at < text.length; at++) {
      const found = text.charAt(at);
      if (isSpace(found)) continue;
      if (found === '"') at = endOfString(text, at);
      if (at < 0 || !this.#accept(found)) return 'damaged';
      if (this.#closers.length === 0) return at + 1;
      this.#previous = found;
    }
    return this.#closers.length > depthMax ? 'damaged' : 'open';
  }

  #accept(found: string): boolean {
    if (found === '}' || found === ']') return this.#closers.pop() === found;
    if (found !== '{' && found !== '[') return true;
    const isInArray = this.#closers.at(-1) === ']';
    this.#closers.push(found === '{' ? '}' : ']');
    return isInArray
      ? this.#previous === '[' || this.#previous === ','
      : this.#previous === '' || this.#previous === ':';
  }
}
