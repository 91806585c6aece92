/** Inserts copies of another document's content, since Yjs cannot undo a deletion. */
import { createID, getState, Item, type Transaction } from 'yjs';
import { entriesOf, listOf, type Type, typeIn } from './shown-content.ts';

export class Copier {
  readonly #transaction: Transaction;
  readonly #listClient: number;
  readonly #valueClient: number;

  /** `valueClient` writes the values of maps, and `listClient` all else. */
  constructor(transaction: Transaction, listClient: number, valueClient: number) {
    this.#transaction = transaction;
    this.#listClient = listClient;
    this.#valueClient = valueClient;
  }

  /** Inserts `content`, which is all or a part of the item `of`, with everything that is nested in it. */
  copy(of: Item, content: Item['content'], parent: Type, left: Item | null): Item {
    const key = of.parentSub;
    const right = key === null ? (left ? left.right : parent._start) : null;
    const client = key === null ? this.#listClient : this.#valueClient;
    const id = createID(client, getState(this.#transaction.doc.store, client));
    const item = new Item(id, left, left?.lastId ?? null, right, right?.id ?? null, parent, key, content);
    item.integrate(this.#transaction, 0);
    const [inSaved, inCopy] = [typeIn(of), typeIn(item)];
    if (inSaved && inCopy) this.#fill(inSaved, inCopy);
    return item;
  }

  #fill(saved: Type, empty: Type): void {
    let left: Item | null = null;
    for (const item of listOf(saved)) left = this.copy(item, item.content.copy(), empty, left);
    for (const [, item] of entriesOf(saved)) this.copy(item, item.content.copy(), empty, null);
  }
}
