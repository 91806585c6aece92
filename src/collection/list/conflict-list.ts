/** The conflicts of a collection's items ([COLL-46]). The invariant: each result stays the same object until it changes. */
import { frozen, isSameJson } from '../json.ts';

/** A value that does not show. `isOwn`: whether this device has written it. */
export interface Loser {
  readonly value: unknown;
  readonly isOwn: boolean;
}

/** By field, latest first. No list is empty. */
export type Losers = ReadonlyMap<string, readonly Loser[]>;
export type Conflicts = Readonly<Record<string, readonly unknown[]>>;

const none: Conflicts = Object.freeze({});

export class ConflictList {
  readonly #byId = new Map<string, { readonly losers: Losers; readonly values: Conflicts }>();
  #ids: readonly string[] | undefined;

  /** Sorted. It is a new array after each change of a conflict. */
  ids(): readonly string[] {
    this.#ids ??= Object.freeze([...this.#byId.keys()].sort());
    return this.#ids;
  }

  losersOf(id: string): Losers {
    return this.#byId.get(id)?.losers ?? new Map();
  }

  valuesOf(id: string): Conflicts {
    return this.#byId.get(id)?.values ?? none;
  }

  /** Returns whether the item has or had conflicts. */
  update(id: string, losers: Losers): boolean {
    if (losers.size === 0 && !this.#byId.has(id)) return false;
    if (isSameJson([...losers], [...this.losersOf(id)])) return true;
    const values = Array.from(losers, ([field, all]) => [field, all.map(({ value }) => value)]);
    if (losers.size === 0) this.#byId.delete(id);
    else this.#byId.set(id, { losers, values: frozen(Object.fromEntries(values)) });
    this.#ids = undefined;
    return true;
  }
}
