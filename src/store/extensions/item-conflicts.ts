/** The open collections of a store list their conflicts here, for the badge and the inspector. */
import type { ItemConflict, OpenCollection } from './open-collection.ts';

/** It dispatches `change` when a collection opens or closes, and when the conflicts of one change. */
export class ItemConflicts extends EventTarget {
  readonly #open: ReadonlySet<OpenCollection>;

  constructor(open: ReadonlySet<OpenCollection>) {
    super();
    this.#open = open;
  }

  get collections(): OpenCollection[] {
    return [...this.#open];
  }

  /** One for each field of an item, also if several collections have the item. */
  all(): ItemConflict[] {
    const all = this.collections.flatMap((each) => each.snapshot().conflicted.flatMap(each.conflictsOf));
    const nameOf = ({ collection, id, field }: ItemConflict): string => JSON.stringify([collection.prefix + id, field]);
    return [...new Map(all.map((conflict) => [nameOf(conflict), conflict])).values()];
  }

  changed(): void {
    this.dispatchEvent(new Event('change'));
  }
}
