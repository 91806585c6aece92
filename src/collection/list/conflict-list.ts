/** The conflicts of a collection's items, and which of them the application has read. Each result stays the same object until it changes. */
import type { Losers } from '../item/field.ts';
import { frozen, isSameJson } from '../json.ts';

export type Conflicts = Readonly<Record<string, readonly unknown[]>>;

interface Known {
  readonly losers: Losers;
  readonly values: Conflicts;
  /** Those of the values that `read` has returned. */
  read?: Conflicts | undefined;
}

const none: Conflicts = Object.freeze({});

export class ConflictList {
  readonly #find: (id: string) => Losers;
  readonly #byId = new Map<string, Known>();
  /** A loop of edits reads no metadata until its result is asked for. */
  readonly #stale = new Set<string>();
  #ids: readonly string[] | undefined;

  constructor(find: (id: string) => Losers) {
    this.#find = find;
  }

  /** Returns whether the conflicts may have changed. `isContested`: whether the item may have any now. */
  changed(id: string, isContested: boolean): boolean {
    const mayDiffer = isContested || this.#byId.has(id);
    if (mayDiffer) this.#stale.add(id);
    return mayDiffer;
  }

  /** Sorted. It is a new array after each change of a conflict. */
  ids(): readonly string[] {
    for (const id of this.#stale) this.#known(id);
    this.#ids ??= Object.freeze([...this.#byId.keys()].sort());
    return this.#ids;
  }

  losersOf(id: string): Losers {
    return this.#known(id)?.losers ?? new Map();
  }

  valuesOf(id: string): Conflicts {
    return this.#known(id)?.values ?? none;
  }

  /** Like `valuesOf`, for the application: its next write of a field ends these conflicts ([COLL-6]). */
  read(id: string): Conflicts {
    const known = this.#known(id);
    if (known) known.read = known.values;
    return known?.values ?? none;
  }

  readOf(id: string): Conflicts | undefined {
    return this.#byId.get(id)?.read;
  }

  #known(id: string): Known | undefined {
    const known = this.#byId.get(id);
    if (!this.#stale.delete(id)) return known;
    const losers = this.#find(id);
    const values = frozen(
      Object.fromEntries(Array.from(losers, ([field, all]) => [field, all.map(({ value }) => value)])),
    );
    const isSame = isSameJson(values, known?.values ?? none);
    if (!isSame) this.#ids = undefined;
    if (losers.size === 0) this.#byId.delete(id);
    else
      this.#byId.set(id, {
        losers,
        values: known && isSame ? known.values : values,
        read: known?.read && stillIn(known.read, values),
      });
    return this.#byId.get(id);
  }
}

function stillIn(read: Conflicts, present: Conflicts): Conflicts {
  const fields = Object.entries(present).map(([field, values]) => {
    const ofField = Object.hasOwn(read, field) ? read[field] : [];
    return [field, values.filter((value) => ofField?.some((each) => isSameJson(each, value)))] as const;
  });
  return Object.fromEntries(fields.filter(([, values]) => values.length > 0));
}
