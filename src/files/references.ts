/** Finds the files that no value of the room names ([BLOB-13]). The invariant: it says so if it could not read every value. */
import { allFiles, isChunk } from '../core/file-keys.ts';
import type { KeyChange } from '../index.ts';
import { allDocuments, Documents, documentTools } from '../store/extensions/document-tools.ts';
import { attachmentsOf } from '../store/internals.ts';
import { isError } from './errors.ts';
import { inOrder, type Transfer } from './transfer.ts';

/** A third of an id's random digits counts as a reference, since the updates of a document may have an id in pieces. */
const pieceLength = 8;

export class ReferenceSearch {
  /** The ids that no value has named so far. */
  readonly unnamed: Set<string>;
  /** The keys of the chunks within reach. It is filled only if files stay unnamed. */
  readonly chunks = new Set<string>();
  isComplete = true;
  readonly #transfer: Transfer;
  readonly #idsByPiece = new Map<string, string[]>();

  constructor(transfer: Transfer, ids: readonly string[]) {
    this.#transfer = transfer;
    this.unnamed = new Set(ids);
    for (const id of ids)
      for (const piece of id.slice(id.lastIndexOf('.') + 1).match(new RegExp(`.{${pieceLength}}`, 'g')) ?? [])
        this.#idsByPiece.set(piece, [...(this.#idsByPiece.get(piece) ?? []), id]);
  }

  /** The prefixes are on this tab's disk. If they name all files, as they mostly do, no other key is read. */
  async run(prefixes: readonly string[]): Promise<void> {
    for (const prefix of prefixes) await this.#readHeld(prefix);
    if (this.unnamed.size === 0) return;
    const { store, signal } = this.#transfer;
    const listing = store.keys({ signal });
    const others: string[] = [];
    for await (const key of listing) {
      if (isChunk(key)) this.chunks.add(key);
      else if (![allFiles, ...prefixes].some((prefix) => key.startsWith(prefix))) others.push(key);
    }
    this.isComplete &&= listing.coverage === 1;
    const plain = others.filter((key) => !key.startsWith(allDocuments));
    if (plain.length < others.length) await this.#readHeld(allDocuments);
    for await (const _ of inOrder(plain, (key) => this.#readKey(key))) if (this.unnamed.size === 0) return;
    // An item may have come meanwhile.
    for (const prefix of prefixes) await this.#readHeld(prefix);
    this.#readOpenCollections();
  }

  /** A watch shows only what is saved, and the puts of a bulk edit may still be on their way to the disk. */
  #readOpenCollections(): void {
    for (const collection of attachmentsOf(this.#transfer.store).collections() ?? []) {
      for (const id of collection.snapshot().items.keys()) this.#search([id, ...collection.siblings(id)].join(' '));
    }
  }

  /** It reads the stored bytes. So it also finds the ids in siblings, and in fields that this version does not know. */
  async #readHeld(prefix: string): Promise<void> {
    const documents = new Documents();
    for (const [key, { values, error }] of await keysOf(this.#transfer, prefix)) {
      if (error) this.isComplete = false;
      if (values.length > 0) this.#search(documents.take(key, values) ? key : textOf(key, values));
    }
    for (const [name, stored] of documents) {
      await documentTools()?.prepare(name, stored);
      this.#search(documentTools()?.contentOf(name, stored) ?? textOf(name, [...stored.values()].flat()));
    }
  }

  async #readKey(key: string): Promise<void> {
    const { port, signal } = this.#transfer;
    try {
      const { values, found } = await port.search(key, 'everywhere', signal);
      this.#search(textOf(key, values));
      if (found === 'never') this.isComplete = false;
      if (this.isComplete && !values.every(isText)) {
        this.isComplete = false;
        console.warn(
          `No unused files are freed, because the value of ${JSON.stringify(key)} is not text and may hide references. If it hides none, pass its prefix to freeUnusedFiles.`,
        );
      }
    } catch (error) {
      if (!isError(error, 'DecodeError') && !isError(error, 'SiblingsTooLargeError')) throw error;
      this.isComplete = false;
    }
  }

  #search(text: string): void {
    for (const [digits] of text.matchAll(/[0-9a-f]+/g))
      for (let at = 0; at + pieceLength <= digits.length; at++)
        for (const id of this.#idsByPiece.get(digits.slice(at, at + pieceLength)) ?? []) this.unnamed.delete(id);
  }
}

const textOf = (key: string, values: readonly Uint8Array[]): string =>
  [key, ...values.map((value) => new TextDecoder().decode(value))].join(' ');

function isText(value: Uint8Array): boolean {
  try {
    return !new TextDecoder('utf-8', { fatal: true }).decode(value).includes('\0');
  } catch {
    return false;
  }
}

export async function keysOf({ store, signal }: Transfer, prefix: string): Promise<Map<string, KeyChange<Uint8Array>>> {
  const keys = new Map<string, KeyChange<Uint8Array>>();
  for await (const { changes, status } of store.bytes.watchPrefix(prefix, { hold: true, signal })) {
    for (const [key, change] of changes) keys.set(key, change);
    if (status !== 'loading') return keys;
  }
  throw signal.reason ?? store.closed.reason;
}
