/** The rows of one table. They come from a collection of the page, or from a watch of their prefix. */

import { type Fields, isRecord } from '../../../src/collection/json.ts';
import type { KeyChange, PrefixChanges, Store } from '../../../src/index.ts';
import type { OpenCollection } from '../../../src/store/extensions/open-collection.ts';
import { faultPortOf } from '../../../src/store/internals.ts';
import { mergedItem } from '../../words/value-text.ts';
import { type MergedItem, mergedItemOf } from './field-history.ts';

export interface Row {
  /** For a document, the prefix of its keys. */
  readonly key: string;
  readonly id: string;
  /** The same object until the row changes. */
  readonly fields: Fields;
  /** Why the application does not see the row. */
  readonly problem?: string;
  /** Set for a deletion that is not synced yet. */
  readonly isDeleted?: true;
}

export interface Source {
  readonly prefix: string;
  readonly status: PrefixChanges<unknown>['status'];
  readonly collection?: OpenCollection;
  /** Why the rows no longer follow the store. */
  readonly failure?: unknown;
  /** The same array until a row changes. */
  rows(): readonly Row[];
  /** The row with its metadata, if it is an item of a collection. */
  itemOf(row: Row): MergedItem | undefined;
}

/** Reads the application's own list, so it sends no request, and has what the application has. */
export class CollectionSource implements Source {
  readonly prefix: string;
  readonly collection: OpenCollection;
  #last: { readonly items: object; readonly invalid: object; readonly rows: readonly Row[] } | undefined;

  constructor(collection: OpenCollection) {
    this.prefix = collection.prefix;
    this.collection = collection;
  }

  get status(): Source['status'] {
    return this.collection.snapshot().status;
  }

  rows(): readonly Row[] {
    const { prefix, collection } = this;
    const [{ items }, invalid] = [collection.snapshot(), collection.invalid()];
    if (this.#last?.items === items && this.#last.invalid === invalid) return this.#last.rows;
    const rows = [
      ...Array.from(invalid, ([id, { fields = {}, message }]) => ({ key: prefix + id, id, fields, problem: message })),
      ...[...items]
        .filter(([id]) => !invalid.has(id))
        .map(([id, item]) => ({ key: prefix + id, id, fields: isRecord(item) ? item : { value: item } })),
    ];
    this.#last = { items, invalid, rows };
    return rows;
  }

  itemOf({ id }: Row): MergedItem | undefined {
    return mergedItemOf(this.collection.siblings(id));
  }
}

export type StoredKeys = ReadonlyMap<string, KeyChange<Uint8Array>>;

export interface RowReader {
  /** The key of the row to which a stored key belongs. */
  rowKeyOf(key: string): string;
  /** Loads the code that `read` needs for these keys. */
  prepare?(rowKey: string, stored: StoredKeys): Promise<void> | undefined;
  /** Undefined if the keys are nothing that an application sees. */
  read(rowKey: string, stored: StoredKeys): Row | undefined;
}

const decoder = new TextDecoder();

/** Follows a prefix while its table is shown. It makes the node hold no further keys. */
export class WatchedSource implements Source {
  readonly prefix: string;
  status: Source['status'] = 'loading';
  failure: unknown;
  readonly #reader: RowReader;
  /** By the key of their row. */
  readonly #stored = new Map<string, Map<string, KeyChange<Uint8Array>>>();
  /** Rows are read when they are asked for, since a document may change with each letter. */
  readonly #changed = new Set<string>();
  readonly #byKey = new Map<string, Row>();
  #rows: readonly Row[] = [];

  constructor(prefix: string, reader: RowReader) {
    this.prefix = prefix;
    this.#reader = reader;
  }

  /** Never rejects. */
  async follow(store: Store<unknown>, signal: AbortSignal, statusChanged: () => void): Promise<void> {
    try {
      const hold = faultPortOf(store).holds(this.prefix);
      for await (const { changes, status } of store.bytes.watchPrefix(this.prefix, { hold, signal })) {
        for (const [key, change] of changes) this.#take(key, change);
        if (this.#reader.prepare) await this.#prepare();
        if (status === this.status) continue;
        this.status = status;
        statusChanged();
      }
    } catch (error) {
      if (!signal.aborted) this.failure = error;
    }
  }

  async #prepare(): Promise<void> {
    for (const key of [...this.#changed]) {
      await this.#reader.prepare?.(key, this.#stored.get(key) ?? new Map());
      // The row may have been read meanwhile.
      this.#changed.add(key);
    }
  }

  #take(key: string, change: KeyChange<Uint8Array>): void {
    const rowKey = this.#reader.rowKeyOf(key);
    const keys = this.#stored.get(rowKey) ?? new Map();
    if (change.values.length > 0 || change.error) keys.set(key, change);
    else keys.delete(key);
    if (keys.size > 0) this.#stored.set(rowKey, keys);
    else this.#stored.delete(rowKey);
    this.#changed.add(rowKey);
  }

  rows(): readonly Row[] {
    if (this.#changed.size === 0) return this.#rows;
    for (const key of this.#changed) {
      const stored = this.#stored.get(key);
      const row = stored && this.#reader.read(key, stored);
      if (row) this.#byKey.set(key, row);
      else this.#byKey.delete(key);
    }
    this.#changed.clear();
    this.#rows = [...this.#byKey.values()].sort((a, b) => (a.key < b.key ? -1 : 1));
    return this.#rows;
  }

  itemOf({ key }: Row): MergedItem | undefined {
    const values = this.#stored.get(key)?.get(key)?.values ?? [];
    return mergedItem(values) && mergedItemOf(values.map((value) => decoder.decode(value)));
  }
}
