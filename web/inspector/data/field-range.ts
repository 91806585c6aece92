/** Finds a field in the text of an item, however the user has formatted it. */

/** The start and end of the field's value in the valid JSON of an object; undefined if there is no such field. */
export function rangeOfField(json: string, name: PropertyKey | undefined): [start: number, end: number] | undefined {
  const tokens = [...json.matchAll(/"(?:[^"\\]|\\.)*"|[{}[\]:,]|[\w.+-]+/g)];
  let depth = 0;
  let start: number | undefined;
  for (const [at, { 0: token, index }] of tokens.entries()) {
    if (token === '{' || token === '[') depth += 1;
    if (token === '}' || token === ']') depth -= 1;
    if (depth !== 1) continue;
    if (start !== undefined) return [start, index + token.length];
    if (token === ':' && JSON.parse(tokens[at - 1]?.[0] ?? '') === name) start = tokens[at + 1]?.index;
  }
  return undefined;
}
