/** The ids of a collection that have unsynced writes ([SYNC-10]). The set is copied only after it has changed. */
import type { UnsyncedKeys } from '../sync/unsynced-keys.ts';
import { minVersionId } from './markers.ts';

export class UnsyncedIds {
  readonly #keys: UnsyncedKeys | undefined;
  readonly #prefix: string;
  readonly #ids = new Set<string>();
  #copy: ReadonlySet<string> | undefined;
  readonly stop: () => void;

  /** `keys`: undefined for a test double of a store. */
  constructor(keys: UnsyncedKeys | undefined, prefix: string, changed: () => void) {
    this.#keys = keys;
    this.#prefix = prefix;
    for (const key of keys?.keys() ?? []) this.#take(key, true);
    this.stop =
      keys?.listen((key, isUnsynced) => {
        if (this.#take(key, isUnsynced)) changed();
      }) ?? (() => undefined);
  }

  /** The same object until it changes. */
  snapshot(): ReadonlySet<string> {
    this.#copy ??= new Set(this.#ids);
    return this.#copy;
  }

  /** An edit begins or ends. It counts from its call, though its put may wait. */
  count(id: unknown, change: 1 | -1): void {
    if (typeof id === 'string') this.#keys?.count(this.#prefix + id, change);
  }

  #take(key: string, isUnsynced: boolean): boolean {
    const id = key.slice(this.#prefix.length);
    if (!key.startsWith(this.#prefix) || id === minVersionId) return false;
    if (isUnsynced) this.#ids.add(id);
    else this.#ids.delete(id);
    this.#copy = undefined;
    return true;
  }
}
