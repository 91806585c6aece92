/** A write call of a store, from its beginning to its end. */

/** A `value` needs nothing that is stored. A `change` needs its item. */
export type CallKind = 'value' | 'change' | 'delete';

/** A source of edits, which makes their puts only when they leave. */
export interface Writer {
  /** Whether the key's next put must wait for an unsaved one. If the page is ending, it waits only if the two cannot merge. */
  isBusy(key: string, isPageEnding: boolean): boolean;
}

export class Call {
  /** Its place among the calls of its store. */
  readonly number: number;
  readonly key: string;
  /** Set for an edit of an item, and undefined for a plain call. */
  readonly writer: Writer | undefined;
  kind: CallKind;
  /** `waiting`: the edit shows, or the plain delete is ready, and it has not left for the node. */
  stage: 'called' | 'waiting' | 'left' | 'ended' = 'called';
  /** The item that this edit creates first if there is none ([COLL-40]). */
  initial: object | undefined;

  constructor(number: number, key: string, kind: CallKind, writer?: Writer) {
    this.number = number;
    this.key = key;
    this.kind = kind;
    this.writer = writer;
  }
}

type WriterAndKey = Pick<Call, 'writer' | 'key'>;

/** A map by writer and key. Two collections with overlapping prefixes edit one key independently. */
export class ByWriterAndKey<T> {
  readonly #writers = new Map<Writer | undefined, Map<string, T>>();

  get({ writer, key }: WriterAndKey): T | undefined {
    return this.#writers.get(writer)?.get(key);
  }

  set({ writer, key }: WriterAndKey, value: T): T {
    this.#writers.set(writer, (this.#writers.get(writer) ?? new Map<string, T>()).set(key, value));
    return value;
  }

  delete({ writer, key }: WriterAndKey): void {
    const keys = this.#writers.get(writer);
    if (keys?.delete(key) && keys.size === 0) this.#writers.delete(writer);
  }

  /** The values of all writers for a key, or for all keys with a prefix. */
  find(key: string, isPrefix: boolean): T[] {
    return [...this.#writers.values()].flatMap((keys) => valuesIn(keys, key, isPrefix));
  }
}

export function valuesIn<T>(keys: ReadonlyMap<string, T>, key: string, isPrefix: boolean): T[] {
  if (isPrefix) return [...keys].flatMap(([other, value]) => (other.startsWith(key) ? [value] : []));
  const value = keys.get(key);
  return value === undefined ? [] : [value];
}
