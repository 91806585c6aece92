/** A device with an open editor, on a store that is only a map. */
import { Doc } from 'yjs';
import type { DocumentValues } from '../store/extensions/document-tools.ts';
import { settleRestores } from './concurrent-restores.ts';
import { excerptOf } from './excerpt.ts';
import { type Extent, extentOf, unionOf } from './extent.ts';
import { applyAll, merged } from './merge.ts';
import { plainTextOf } from './plain-text.ts';
import { compareDocument } from './restore-document.ts';
import { logOf } from './stored-document.ts';

type Stored = readonly [key: string, update: Uint8Array];

let clients = 0;

export class Device {
  readonly doc = Object.assign(new Doc(), { clientID: ++clients });
  readonly #keys = new Map<string, Uint8Array[]>();
  readonly #log = logOf('', new Map());
  readonly #unkept: Extent[] = [];

  text = (): string => plainTextOf(this.doc);
  backup = (): DocumentValues => new Map(this.#keys);
  updates = (): Stored[] => [...this.#keys].flatMap(([key, values]) => values.map((value): Stored => [key, value]));
  reopened = (): Device => new Device().take(this.updates());

  take(stored: readonly Stored[]): this {
    if (stored.length === 0) return this;
    for (const [key, update] of stored)
      if (!this.#keys.get(key)?.includes(update)) this.#set(key, [...(this.#keys.get(key) ?? []), update]);
    this.doc.transact((transaction) => {
      applyAll(
        this.doc,
        stored.map(([, update]) => update),
      );
      this.#unkept.push(settleRestores(transaction, [this.#log]) ?? {});
    });
    return this;
  }

  #set(key: string, values: Uint8Array[]): void {
    this.#keys.set(key, values);
    this.#log.take(new Map([[key, { values, dots: [], context: '' }]]));
  }

  meet(other: Device): this {
    other.take(this.updates());
    return this.take(other.updates());
  }

  edit(change: (doc: Doc) => unknown): this {
    const edits: Uint8Array[] = [];
    const note = (update: Uint8Array) => edits.push(update);
    this.doc.on('updateV2', note);
    this.doc.transact(() => change(this.doc));
    this.doc.off('updateV2', note);
    const settled = excerptOf(this.doc, unionOf(this.#unkept.splice(0))) ?? [];
    return this.take([[`${this.doc.clientID}`, merged([settled, edits].flat())]]);
  }

  async restore(backup: DocumentValues): Promise<void> {
    const { state, write } = compareDocument('', backup, this.backup());
    if (state !== 'present') await write({ put: async (...stored: Stored) => this.take([stored]) } as never, 'ada');
  }

  /** Merges each slot, and frees deleted content. */
  compact(): this {
    for (const [key, updates] of this.#keys)
      this.#set(key, [excerptOf(this.doc, unionOf(updates.map(extentOf))) ?? merged(updates)]);
    return this;
  }
}
