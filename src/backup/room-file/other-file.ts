/** Names a file that is not the export of a room ([FILE-3]), by its first line. */

/** The file has no line of a room. The message says what it looks like. Nothing was imported. */
export class OtherFileError extends SyntaxError {
  override readonly name = 'OtherFileError';
  readonly code = 'other-file';
}

/** The first pattern that matches counts. A byte that is no UTF-8 has become U+FFFD. */
const kinds: readonly (readonly [beginning: RegExp, kind: string])[] = [
  [
    /^SQLite format 3/,
    'an SQLite database; if it is that of a kept node, start "tabring keep" with it and export the room',
  ],
  [/^PK\p{Cc}/u, 'a ZIP archive or an office document; if the export is inside, unpack it'],
  [/^\p{Cc}\uFFFD\p{Cc}/u, 'a file packed by gzip; unpack it'],
  [/^%PDF/, 'a PDF document'],
  [/^\{\\rtf/, 'rich text; save it as plain text'],
  [/^\uFFFD+(PNG|\p{Cc})|^GIF8|(?![\t\n])\p{Cc}/u, 'binary data'],
  [/^\s*</, 'HTML or XML'],
  [/^\s*[[{]/, 'JSON of another kind'],
  [/^[^\s,;]+([,;\t][^,;\t]*)+$/, 'a table, such as CSV'],
];

export function otherFileError(firstLine: string): OtherFileError {
  const beginning = firstLine.slice(0, 200);
  const [, kind = 'other text'] = kinds.find(([pattern]) => pattern.test(beginning)) ?? [];
  return new OtherFileError(
    `this is no export of a room, which has lines like {"key":"a","value":1}: it looks like ${kind}`,
  );
}
