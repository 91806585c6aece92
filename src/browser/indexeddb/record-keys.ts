/**
 * The keys of the object store `entries`. A key with a value has its record under `key`, and a deleted key under `[key]`. Arrays sort
 * after all texts, so a list that reads its range meets no deleted key ([STO-7]).
 *
 * The invariant: if both records are there, the one under `key` counts. So a put needs no further request to remove the other.
 */

export type RecordKey = string | [deleted: string];

export const deletedKey = (key: string): RecordKey => [key];

/** Tells which records count, for a reader that meets all texts before the arrays. */
export class KeyOrder {
  readonly #met = new Set<string>();

  /** Undefined if the record is outdated. */
  keyOf(recordKey: RecordKey): string | undefined {
    if (Array.isArray(recordKey)) return this.#met.has(recordKey[0]) ? undefined : recordKey[0];
    this.#met.add(recordKey);
    return recordKey;
  }

  clear(): void {
    this.#met.clear();
  }
}
