/**
 * The lines of a file that people may have saved again: with a byte order mark, in UTF-16, with the line ends of any system.
 * The file is read piece by piece, so it may be longer than memory.
 */

/** A file that `importRoom` can read: text or bytes, whole or in pieces. */
export type FileSource =
  | string
  | Blob
  | ReadableStream<Uint8Array>
  | Iterable<string | Uint8Array>
  | AsyncIterable<string | Uint8Array>;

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

/** By its byte order mark, or by the place of the zero in the first character, which is a brace or a bracket. */
function encodingOf([first, second]: Uint8Array): string {
  if ((first === 0xff && second === 0xfe) || second === 0) return 'utf-16le';
  return (first === 0xfe && second === 0xff) || first === 0 ? 'utf-16be' : 'utf-8';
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
      // One byte is not enough.
      head = new Uint8Array(bytes);
      continue;
    }
    decoder ??= new TextDecoder(encodingOf(bytes));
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
