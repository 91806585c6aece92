/** The ids of a collection that have unsynced writes. On a device that is alone, these may be all its ids. */
import type { UnsyncedKeys } from '../../store/sync/unsynced-keys.ts';
import { minVersionId } from '../item/markers.ts';
import { type LazyMap, SortedItems } from './sorted-items.ts';

/** Enough for each safe integer. */
const placeDigits = 16;

export class UnsyncedIds {
  readonly #prefix: string;
  /** By their place: a text that sorts in the order in which they became unsynced. */
  readonly #ids = new SortedItems<string>();
  readonly #places = new Map<string, string>();
  #nextPlace = 0;
  #version: (() => ReadonlySet<string>) | undefined;
  readonly stop: () => void;

  constructor(keys: UnsyncedKeys, prefix: string, changed: () => void) {
    this.#prefix = prefix;
    for (const key of keys.keys()) this.#take(key, true);
    this.stop = keys.listen((key, isUnsynced) => {
      if (this.#take(key, isUnsynced)) changed();
    });
  }

  /** The ids as they are now. It is the same function until they change. */
  version(): () => ReadonlySet<string> {
    this.#version ??= lazySetOf(this.#ids.version());
    return this.#version;
  }

  #take(key: string, isUnsynced: boolean): boolean {
    const id = key.slice(this.#prefix.length);
    if (!key.startsWith(this.#prefix) || id === minVersionId) return false;
    const place = this.#places.get(id) ?? String(this.#nextPlace++).padStart(placeDigits, '0');
    if (isUnsynced) {
      this.#places.set(id, place);
      this.#ids.set(place, id);
    } else {
      this.#places.delete(id);
      this.#ids.delete(place);
    }
    this.#version = undefined;
    return true;
  }
}

function lazySetOf(ids: LazyMap<string>): () => ReadonlySet<string> {
  let set: ReadonlySet<string> | undefined;
  return () => {
    set ??= new Set(ids().values());
    return set;
  };
}
