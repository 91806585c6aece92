/**
 * Encodes some ranges of a document's clocks as an update. Unlike a merge of updates, it joins adjacent keystrokes and leaves out deleted
 * content. Yjs itself encodes only from a clock to the end.
 */
import { ContentDeleted, createID, type Doc, findIndexSS, GC, getState, Item, Skip, UpdateEncoderV2 } from 'yjs';
import { type Extent, type Range, rangesOf, unionOf } from './extent.ts';

/** A struct without its first `offset` clocks. */
type Piece = readonly [struct: Item | GC | Skip, offset: number];

/**
 * An update with the changes of `extent`, and with the deletions of the content that it leaves out. Undefined if the document lacks some
 * of the insertions, as when they wait for earlier ones.
 *
 * With `freesDeleted`, it also leaves out the deleted content that the document keeps for an undo.
 */
export function excerptOf(doc: Doc, extent: Extent, { freesDeleted = false } = {}): Uint8Array | undefined {
  const insertions = rangesOf(extent, '+');
  if (insertions.some(([client, ranges]) => ranges.some(([, to]) => to > getState(doc.store, client)))) return;
  const encoder = new UpdateEncoderV2();
  const freed: Record<string, Range[]> = {};
  writeNumber(encoder, insertions.length);
  for (const [client, ranges] of insertions) {
    const pieces = Array.from(piecesOf(doc, client, ranges), (piece) =>
      freesDeleted && doc.gc ? emptiedIfDeleted(piece) : piece,
    );
    writeNumber(encoder, pieces.length);
    encoder.writeClient(client);
    writeNumber(encoder, ranges[0]?.[0] ?? 0);
    for (const [struct, offset] of pieces) struct.write(encoder, offset);
    freed[`-${client}`] = pieces
      .filter(isFreed)
      .map(([{ id, length }, offset]) => [id.clock + offset, id.clock + length]);
  }
  writeDeletions(encoder, unionOf([extent, freed]));
  return encoder.toUint8Array();
}

function* piecesOf(doc: Doc, client: number, ranges: readonly Range[]): Generator<Piece> {
  const structs = doc.store.clients.get(client) ?? [];
  let end: number | undefined;
  for (const [from, to] of ranges) {
    if (end !== undefined) yield [new Skip(createID(client, end), from - end), 0];
    for (const struct of structs.slice(findIndexSS(structs, from), findIndexSS(structs, to - 1) + 1))
      yield [shortened(struct, to - struct.id.clock), Math.max(0, from - struct.id.clock)];
    end = to;
  }
}

/** Leaves the document's struct as it is. */
function shortened(struct: Item | GC, length: number): Item | GC {
  if (struct.length <= length) return struct;
  // The items of another copy of Yjs have another class.
  if (!('content' in struct)) return new GC(struct.id, length);
  const { id, origin, rightOrigin, parent, parentSub } = struct;
  const content = struct.content.copy();
  content.splice(length);
  const item = new Item(id, null, origin, null, rightOrigin, parent, parentSub, content);
  if (struct.deleted) item.markDeleted();
  return item;
}

function emptiedIfDeleted([struct, offset]: Piece): Piece {
  if (!(struct instanceof Item && struct.deleted)) return [struct, offset];
  const { id, origin, rightOrigin, parent, parentSub, length } = struct;
  return [new Item(id, null, origin, null, rightOrigin, parent, parentSub, new ContentDeleted(length)), offset];
}

export const hasContent = (struct: Piece[0]): boolean =>
  struct instanceof Item && !(struct.content instanceof ContentDeleted);

const isFreed = ([struct]: Piece): boolean =>
  struct instanceof GC || (struct instanceof Item && struct.content instanceof ContentDeleted);

function writeDeletions(encoder: UpdateEncoderV2, extent: Extent): void {
  const deletions = rangesOf(extent, '-');
  writeNumber(encoder, deletions.length);
  for (const [client, ranges] of deletions) {
    writeNumber(encoder, client);
    writeNumber(encoder, ranges.length);
    for (const [from, to] of ranges) {
      encoder.writeDsClock(from);
      encoder.writeDsLen(to - from);
    }
  }
}

/** The encoder has no method for a plain number, but writes the first clock of a series as one. */
function writeNumber(encoder: UpdateEncoderV2, value: number): void {
  encoder.resetDsCurVal();
  encoder.writeDsClock(value);
  encoder.resetDsCurVal();
}
