/**
 * The lines of a file that people may have saved again: in UTF-8 or, with a byte order mark, in UTF-16, and with any line ends.
 * The file is read piece by piece, so it may be longer than memory.
 */

/** A file that `importRoom` can read: text or bytes, whole or in pieces. */
export type FileSource =
  string | Blob | ReadableStream<Uint8Array> | Iterable<string | Uint8Array> | AsyncIterable<string | Uint8Array>;

/** Characters: more than a key with all of its siblings can take. */
export const lineMax = 134_217_728;

async function* streamed(stream: ReadableStream<Uint8Array>): AsyncGenerator<Uint8Array> {
  // Not all browsers can iterate a stream.
  const reader = stream.getReader();
  try {
    for (let next = await reader.read(); !next.done; next = await reader.read()) yield next.value;
  } finally {
    await reader.cancel().catch(() => undefined);
  }
}

function chunksOf(source: FileSource): Iterable<string | Uint8Array> | AsyncIterable<string | Uint8Array> {
  if (typeof source === 'string') return [source];
  if ('getReader' in source) return streamed(source);
  return 'stream' in source ? streamed(source.stream()) : source;
}

/** Bytes that are no text become U+FFFD. So only their own line is refused, as in a file that is cut within a character. */
function decoderFor([first, second]: Uint8Array): TextDecoder {
  const isMarked = (one: number, other: number): boolean => first === one && second === other;
  return new TextDecoder(isMarked(0xff, 0xfe) ? 'utf-16le' : isMarked(0xfe, 0xff) ? 'utf-16be' : 'utf-8');
}

async function* textsOf(source: FileSource): AsyncGenerator<string> {
  let head = new Uint8Array();
  let decoder: TextDecoder | undefined;
  for await (const chunk of chunksOf(source)) {
    if (typeof chunk === 'string') {
      yield chunk;
      continue;
    }
    const bytes = head.length > 0 ? new Uint8Array([...head, ...chunk]) : chunk;
    head = new Uint8Array();
    if (decoder === undefined && bytes.length < 2) {
      // A byte order mark has two bytes.
      head = new Uint8Array(bytes);
      continue;
    }
    decoder ??= decoderFor(bytes);
    yield decoder.decode(bytes, { stream: true });
  }
  yield (decoder ?? new TextDecoder()).decode(head);
}

/** Lines without their ends; undefined for a line that is longer than any key can be. */
export async function* linesOf(source: FileSource): AsyncGenerator<string | undefined> {
  let line: string | undefined = '';
  // The end of a line may be two characters, and come in two pieces.
  let end = '';
  for await (const text of textsOf(source)) {
    const all: string = end + text;
    end = all.endsWith('\r') ? '\r' : '';
    const [rest = '', ...others] = all.slice(0, all.length - end.length).split(/\r\n|\r|\n/);
    if (line !== undefined) line = line.length + rest.length > lineMax ? undefined : line + rest;
    for (const next of others) {
      yield line;
      line = next;
    }
  }
  yield line;
}
