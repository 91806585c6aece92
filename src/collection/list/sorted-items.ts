/**
 * Items in the order of their ids, in short arrays that never change once a version has them. So a change, and a version of the whole list, cost little however
 * long the list is. An application gets a real `Map`, since only that survives `structuredClone`.
 */
import { compareTexts } from '../json.ts';

/** Builds its map at the first call, and then returns the same one. */
export type LazyMap<T> = () => ReadonlyMap<string, T>;

export function lazyMap<T>(build: () => ReadonlyMap<string, T>): LazyMap<T> {
  let map: ReadonlyMap<string, T> | undefined;
  return () => {
    map ??= build();
    return map;
  };
}

type Entry<T> = readonly [id: string, item: T];
type Chunk<T> = Entry<T>[];

const chunkMax = 128;

export class SortedItems<T> {
  /** None is empty. */
  readonly #chunks: Chunk<T>[] = [];
  #version: LazyMap<T> | undefined;
  /** The chunks that no version has. Only these may change. */
  readonly #unshared = new Set<Chunk<T>>();

  get(id: string): T | undefined {
    const { chunk, at, isFound } = this.#find(id);
    return isFound ? chunk[at]?.[1] : undefined;
  }

  set(id: string, item: T): void {
    const { index, at, isFound } = this.#find(id);
    const chunk = this.#changeable(index);
    if (at === chunk.length) chunk.push([id, item]);
    else chunk.splice(at, isFound ? 1 : 0, [id, item]);
    if (chunk.length > chunkMax) this.#chunks.splice(index + 1, 0, chunk.splice(chunkMax / 2));
  }

  delete(id: string): void {
    const { index, at, isFound } = this.#find(id);
    if (!isFound) return;
    const chunk = this.#changeable(index);
    chunk.splice(at, 1);
    if (chunk.length > 0) return;
    this.#chunks.splice(index, 1);
    this.#unshared.delete(chunk);
  }

  /** The items as they are now. It is the same function until an item changes. */
  version(): LazyMap<T> {
    this.#unshared.clear();
    this.#version ??= versionOf([...this.#chunks]);
    return this.#version;
  }

  /** Where the id is, or belongs. */
  #find(id: string) {
    const chunks = this.#chunks;
    const index = firstFrom(id, chunks.length - 1, (each) => chunks[each]?.at(-1));
    const chunk = chunks[index] ?? [];
    const at = firstFrom(id, chunk.length, (each) => chunk[each]);
    return { index, chunk, at, isFound: chunk[at]?.[0] === id };
  }

  /** Ends the present version, and copies the chunk if a version may have it. */
  #changeable(index: number): Chunk<T> {
    this.#version = undefined;
    const chunk = this.#chunks[index] ?? [];
    if (this.#unshared.has(chunk)) return chunk;
    const copy = chunk.slice();
    this.#chunks[index] = copy;
    this.#unshared.add(copy);
    return copy;
  }
}

const versionOf = <T>(chunks: readonly Chunk<T>[]): LazyMap<T> =>
  lazyMap(() => {
    const map = new Map<string, T>();
    for (const chunk of chunks) for (const entry of chunk) map.set(entry[0], entry[1]);
    return map;
  });

/** A binary search: the first place below `end` whose entry has this id or a later one, or else `end`. */
function firstFrom(id: string, end: number, entryAt: (place: number) => Entry<unknown> | undefined): number {
  // A list loads in the order of its ids, and new ids sort last.
  if (end > 0 && compareTexts(entryAt(end - 1)?.[0] ?? id, id) < 0) return end;
  let [low, high] = [0, end];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (compareTexts(entryAt(middle)?.[0] ?? id, id) < 0) low = middle + 1;
    else high = middle;
  }
  return low;
}
