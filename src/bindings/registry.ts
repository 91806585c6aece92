/**
 * Components share stores, collections and watchers, so no single component may close one. A registry counts the references (*holds*) to each,
 * and closes it when the last one is released.
 *
 * The invariant: an entry can be found until it is closed. It is closed once, and only while nothing holds it.
 */
import { nextTask } from '../async/next-task.ts';

/** Ends a hold. Only its first call counts. */
export type Release = () => void;

export class Registry<Entry extends { close(): unknown }> {
  readonly #holds = new Map<Entry, Set<Release>>();
  readonly #lingers: boolean;

  /** With `lingers`, an unused entry stays until the end of the task, for a component that is mounted again at once. */
  constructor({ lingers }: { readonly lingers: boolean }) {
    this.#lingers = lingers;
  }

  find(matches: (entry: Entry) => boolean): Entry | undefined {
    return [...this.#holds.keys()].find(matches);
  }

  /** The entry stays until it has been held and released. */
  add(entry: Entry): void {
    this.#holds.set(entry, new Set());
  }

  /** Keeps the entry open. An entry that is closed stays closed. */
  hold(entry: Entry): Release {
    const holds = this.#holds.get(entry);
    const release = (): void => {
      if (!holds?.delete(release) || holds.size > 0) return;
      if (this.#lingers) void nextTask().then(() => this.#closeIfUnused(entry));
      else this.#closeIfUnused(entry);
    };
    holds?.add(release);
    return release;
  }

  #closeIfUnused(entry: Entry): void {
    if (this.#holds.get(entry)?.size !== 0) return;
    this.#holds.delete(entry);
    entry.close();
  }
}
