/** Names a file that is not the export of a room, by its first line. */

/** The file has no line of a room. The message says what it looks like. Nothing was imported. */
export class OtherFileError extends SyntaxError {
  override readonly name = 'OtherFileError';
  readonly code = 'other-file';
}

/** The first pattern that matches counts. A byte that is no UTF-8 has become U+FFFD. The room's menu has its own texts for the kinds. */
const kinds: readonly (readonly [beginning: RegExp, kind: string, words: string])[] = [
  [
    /^SQLite format 3/,
    'database',
    'an SQLite database; if it is that of a kept node, start "tabring keep" with it and export the room',
  ],
  [/^PK\p{Cc}/u, 'archive', 'a ZIP archive or an office document; if the export is inside, unpack it'],
  [/^\p{Cc}\uFFFD\p{Cc}|\0ustar/u, 'archive', 'a gzip or tar file; unpack it'],
  [/^%PDF/, 'binary', 'a PDF document'],
  [/^\{\\rtf/, 'rich-text', 'rich text; save it as plain text'],
  [/^\0*[[{]\0/, 'encoding', 'UTF-16 without a byte order mark, or UTF-32; save it as UTF-8'],
  [/^\uFFFD|^GIF8|(?![\t\n])\p{Cc}/u, 'binary', 'binary data; if it is an archive, unpack it'],
  [/^\s*</, 'page', 'HTML or XML; if it is a page that shows the export, download the file itself'],
  [/^\s*[[{]/, 'json', 'JSON of another kind'],
  [/^[^\s,;]+([,;\t][^,;\t]*)+$/, 'table', 'a table, such as CSV'],
];

function kindOf(line: string): { readonly kind: string; readonly words: string } {
  // The mark of tar is at byte 257.
  const beginning = line.slice(0, 270);
  const [, kind = 'text', words = 'other text'] = kinds.find(([pattern]) => pattern.test(beginning)) ?? [];
  return { kind, words };
}

/** `kind` is no public field. */
export function otherFileError(firstLine: string): OtherFileError {
  const { kind, words } = kindOf(firstLine);
  const message = `this is not a room export, which has lines like {"key":"a","value":1}: it looks like ${words}`;
  return Object.assign(new OtherFileError(message), { kind });
}

/** An archive without compression has the lines of its export, and the first one is joined to its header. */
export function archiveProblem(line: string): SyntaxError | undefined {
  const { kind, words } = kindOf(line);
  return kind === 'archive' ? new SyntaxError(`it looks like a part of ${words}`) : undefined;
}
