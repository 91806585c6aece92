/** Throws unless the two have the same JSON. */
export function check(what: string, is: unknown, was: unknown): void {
  if (JSON.stringify(is) === JSON.stringify(was)) return;
  throw new Error(`${what} is ${JSON.stringify(is)}, and was ${JSON.stringify(was)}`);
}
