/**
 * Cuts a file into the texts of its records. A whole record ends at its closing brace, whatever its layout. The braces of a
 * damaged record say nothing, so it ends where its indentation does.
 */
import { jsonString } from './json.ts';
import { type FileSource, lineMax, linesOf } from './lines.ts';
import { Nesting } from './nesting.ts';

export interface RecordText {
  readonly line: number;
  /** Undefined if it is longer than any key can be. */
  readonly text: string | undefined;
}

/** A line, or the rest of one. */
interface Piece extends RecordText {
  /** Of the whole line. */
  readonly indent: number;
  /** Where the text begins in its line. */
  readonly column: number;
}

/** What people put around records: the brackets and commas of an array, comments, the fence of a code block, and cmd's Ctrl+Z. */
const around = /^[\s[\],]*$|^\s*(#|\/\/|```|\cZ\s*$)/;
const beforeRecord = /^[\s[\],]*(?=\{)/;
/** If anything else follows, such as another member, the brace has closed the record too early. */
const afterRecord = new RegExp(String.raw`^\s*($|[\]{]|,(?!\s*${jsonString}\s*:))`);
/** An element of an array that is no record. */
const scalar = new RegExp(String.raw`^\s*,\s*(${jsonString}|[\w.+-]+)(?=\s*[,\]])`);

/** Files that were joined have one before each part. Within a text, U+FEFF is data. */
const byteOrderMark = /^\uFEFF+/;

export async function* recordTextsOf(source: FileSource): AsyncGenerator<RecordText> {
  const pieces = new Pieces(source);
  try {
    for (let piece = await pieces.next(); piece !== undefined; piece = await pieces.next()) {
      if (piece.text === undefined) yield piece;
      else if (!around.test(piece.text)) yield { line: piece.line, text: await readRecord(piece, pieces) };
    }
  } finally {
    await pieces.close();
  }
}

async function readRecord(piece: Piece, pieces: Pieces): Promise<string> {
  const { text = '' } = piece;
  const [before] = beforeRecord.exec(text) ?? [];
  if (before !== undefined) {
    const first = restOf(piece, before.length);
    return (await readWhole(first, pieces)) ?? readDamaged(first, pieces);
  }
  const [taken = text, element = text] = (piece.column > 0 && scalar.exec(text)) || [];
  pieces.putBack(restOf(piece, taken.length));
  return element;
}

/** If the record is damaged, returns undefined, and puts back all pieces after the first. */
async function readWhole(first: Piece, pieces: Pieces): Promise<string | undefined> {
  const nesting = new Nesting();
  const taken: Piece[] = [];
  let record = '';
  for (let piece: Piece | undefined = first; piece !== undefined; piece = await pieces.next()) {
    taken.push(piece);
    if (piece.text === undefined || record.length > lineMax) break;
    const end = nesting.read(piece.text);
    if (typeof end === 'number' && afterRecord.test(piece.text.slice(end))) {
      pieces.putBack(restOf(piece, end));
      return record + piece.text.slice(0, end);
    }
    if (end !== 'open') break;
    record += `${piece.text}\n`;
  }
  for (const piece of taken.slice(1).reverse()) pieces.putBack(piece);
  return undefined;
}

/** Takes the lines that are indented below the first one, and a closing brace. */
async function readDamaged(first: Piece, pieces: Pieces): Promise<string> {
  const texts = [first.text];
  for (let piece = await pieces.next(); piece !== undefined; piece = await pieces.next()) {
    const { text = '', indent } = piece;
    const isNextRecord = /^[\s,]*\{/.test(text) && (texts.length === 1 || indent === first.column);
    if (indent <= first.indent || isNextRecord) {
      const [brace = ''] = /^\s*\}/.exec(text) ?? [];
      pieces.putBack(restOf(piece, brace.length));
      return texts.join('\n') + brace;
    }
    texts.push(text);
  }
  return texts.join('\n');
}

const restOf = (piece: Piece, from: number): Piece => ({
  ...piece,
  text: piece.text?.slice(from),
  column: piece.column + from,
});

/** The lines of a file that are not empty. A reader can put back what it has not used. */
class Pieces {
  readonly #lines: ReturnType<typeof linesOf>;
  /** The next one is last. */
  readonly #unused: Piece[] = [];
  #line = 0;

  constructor(source: FileSource) {
    this.#lines = linesOf(source);
  }

  async next(): Promise<Piece | undefined> {
    if (this.#unused.length > 0) return this.#unused.pop();
    for (let next = await this.#lines.next(); !next.done; next = await this.#lines.next()) {
      this.#line += 1;
      const text = next.value?.replace(byteOrderMark, '');
      const indent = text?.search(/\S/) ?? 0;
      if (indent >= 0) return { line: this.#line, text, indent, column: 0 };
    }
    return undefined;
  }

  putBack(piece: Piece): void {
    this.#unused.push(piece);
  }

  async close(): Promise<void> {
    await this.#lines.return(undefined);
  }
}
