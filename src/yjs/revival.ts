/**
 * Inserts copies of the content that a backup shows and a document has deleted ([BACK-4]). Yjs cannot take a deletion back, and its
 * UndoManager would not know the copies of an earlier restore. The invariant: content is copied only if the document shows neither its
 * original nor a copy.
 */
import { compareIDs, createID, type Doc, getItemCleanEnd, getState, type ID, Item, type Transaction } from 'yjs';
import type { Lineage, Row } from './lineage.ts';
import { itemsOf, type Type, textsIn, typeIn } from './shown-content.ts';

/** Characters. A shorter passage may be among the later additions by chance. */
const passageLength = 20;

/** One character, element or mark of a list. */
interface Place {
  readonly id: ID;
  /** Its position in the list, which counts deleted content too. */
  readonly index: number;
  readonly isShown: boolean;
  readonly type: Type | undefined;
}

/** Adjacent content of one item of the backup. `place`: where the document has its last clock, or had it. */
interface Piece {
  readonly item: Item;
  readonly offset: number;
  readonly original: ID;
  length: number;
  place: Place | undefined;
}

/** Leaves the item as it is. */
function contentOf({ item, offset, length }: Omit<Piece, 'place'>): Item['content'] {
  if (length === item.length) return item.content;
  const content = offset > 0 ? item.content.copy().splice(offset) : item.content.copy();
  if (content.getLength() > length) content.splice(length);
  return content;
}

function continues(piece: Piece, original: ID, place: Place | undefined): boolean {
  if (original.client !== piece.original.client || original.clock !== piece.original.clock + piece.length) return false;
  if (!place || !piece.place) return place === piece.place;
  return place.isShown === piece.place.isShown && place.index === piece.place.index + 1;
}

/** The pieces that the list lacks. An editor's undo, or cut and paste, makes copies without a lineage: such a passage is not lacking. */
function lackingOf(pieces: readonly Piece[], present: Type): Set<Piece> {
  if (pieces.every(({ place }) => place?.isShown)) return new Set();
  const texts = [...itemsOf(present)].flatMap((item) =>
    item.countable && !item.deleted ? textsIn(item) : Array<string>(item.length).fill(''),
  );
  const passages: Piece[][] = [[]];
  for (const piece of pieces.filter(({ item }) => item.countable)) {
    if (piece.place?.isShown) {
      texts.fill('', piece.place.index + 1 - piece.length, piece.place.index + 1);
      passages.push([]);
    } else passages.at(-1)?.push(piece);
  }
  let additions = texts.join('');
  const isLacking = (passage: readonly Piece[]): boolean => {
    const text = passage.flatMap((piece) => textsIn({ content: contentOf(piece) })).join('');
    const isThere = text.length < passageLength ? additions === text : additions.includes(text);
    if (isThere) additions = additions.replace(text, '');
    return !isThere;
  };
  return new Set(passages.filter(isLacking).flat());
}

export class Revival {
  readonly rows: Row[] = [];
  wasDeleted = false;
  wasChanged = false;
  readonly #transaction: Transaction;
  readonly #lineage: Lineage;
  readonly #keepChanges: boolean;

  /** The transaction's document has all updates of the backup. */
  constructor(transaction: Transaction, lineage: Lineage, keepChanges: boolean) {
    this.#transaction = transaction;
    this.#lineage = lineage;
    this.#keepChanges = keepChanges;
  }

  revive(backup: Doc): this {
    for (const name of [...backup.share.keys()].sort()) this.#type(backup.get(name), this.#transaction.doc.get(name));
    return this;
  }

  #type(saved: Type | undefined, present: Type | undefined): void {
    if (!saved || !present) return;
    this.#list(saved, present);
    for (const key of [...saved._map.keys()].sort()) {
      const item = saved._map.get(key);
      if (item && !item.deleted) this.#entry(item, present, present._map.get(key) ?? null);
    }
  }

  #list(saved: Type, present: Type): void {
    const pieces = this.#piecesOf(saved, this.#placesIn(present));
    const lacking = lackingOf(pieces, present);
    this.wasDeleted ||= lacking.size > 0;
    // Yjs deletes needless formatting marks by itself, so marks come back only together with content.
    const comesBack = (piece: Piece): boolean => (piece.item.countable ? lacking.has(piece) : lacking.size > 0);
    let after: ID | undefined;
    for (const piece of pieces) {
      after = piece.place?.id ?? after;
      if (piece.place?.isShown) this.#type(typeIn(piece.item), piece.place.type);
      else if (comesBack(piece)) {
        const left = after ? getItemCleanEnd(this.#transaction, this.#transaction.doc.store, after) : null;
        after = this.#copy(piece, present, left, left ? left.right : present._start);
      }
    }
  }

  /** By the client and clock of its original, the place that shows each content, or else the last one that did. */
  #placesIn(type: Type): Map<number, Place[]> {
    const places = new Map<number, Place[]>();
    let index = 0;
    for (const item of itemsOf(type)) {
      for (let offset = 0; offset < item.length; offset++, index++) {
        const { client, clock } = this.#lineage.originalOf(item.id, offset);
        const ofClient = places.get(client) ?? [];
        places.set(client, ofClient);
        const id = createID(item.id.client, item.id.clock + offset);
        if (!ofClient[clock]?.isShown) ofClient[clock] = { id, index, isShown: !item.deleted, type: typeIn(item) };
      }
    }
    return places;
  }

  #piecesOf(saved: Type, places: ReadonlyMap<number, readonly Place[]>): Piece[] {
    const pieces: Piece[] = [];
    for (const item of itemsOf(saved)) {
      if (item.deleted) continue;
      for (let offset = 0; offset < item.length; offset++) {
        const original = this.#lineage.originalOf(item.id, offset);
        const [last, place] = [pieces.at(-1), places.get(original.client)?.[original.clock]];
        if (last?.item === item && continues(last, original, place)) {
          last.length += 1;
          last.place = place;
        } else {
          pieces.push({ item, offset, original, length: 1, place });
        }
      }
    }
    return pieces;
  }

  /** `now`: the last value of the item's key in the document. */
  #entry(item: Item, parent: Type, now: Item | null): void {
    const original = this.#lineage.originalOf(item.lastId);
    const copy = () => this.#copy({ item, offset: item.length - 1, length: 1, original }, parent, now, null);
    if (now === null || now.deleted) {
      this.wasDeleted = true;
      copy();
      return;
    }
    const [saved, present] = [typeIn(item), typeIn(now)];
    // If the application has made the key's text or list anew, the old content joins the new.
    if (saved && saved.constructor === present?.constructor) this.#type(saved, present);
    else if (!compareIDs(original, this.#lineage.originalOf(now.lastId))) {
      if (!saved && !present && textsIn(item).at(-1) === textsIn(now).at(-1)) return;
      this.wasChanged = true;
      if (!this.#keepChanges) copy();
    }
  }

  /** Returns the last id of the copy. */
  #copy(piece: Omit<Piece, 'place'>, parent: Type, left: Item | null, right: Item | null): ID {
    const { clientID, store } = this.#transaction.doc;
    const { item, length, original } = piece;
    const content = contentOf(piece).copy();
    const id = createID(clientID, getState(store, clientID));
    const copy = new Item(id, left, left?.lastId ?? null, right, right?.id ?? null, parent, item.parentSub, content);
    copy.integrate(this.#transaction, 0);
    this.rows.push([clientID, id.clock, original.client, original.clock, length]);
    this.#type(typeIn(item), typeIn(copy));
    return copy.lastId;
  }
}
