type Fields = Readonly<Record<string, unknown>>;

export interface InvalidItem {
  readonly message: string;
  readonly fields: Fields | undefined;
  readonly issues: readonly { readonly message: string; readonly path: readonly PropertyKey[] }[];
}

/** Hears that a collection of the page has deleted an item. `siblings`: the stored values that the tab had. */
export type DeleteListener = (deleted: { readonly key: string; readonly siblings: readonly string[] }) => void;

/** A collection of the page, for the store and the inspector. It reads and edits with the application's schema and `migrate`. */
export interface OpenCollection {
  readonly prefix: string;
  /** Aborts when the collection has closed. */
  readonly ended: AbortSignal;
  /** False if it allows overlapping prefixes, or is only finishing its edits ([COLL-23]). */
  refusesOverlaps(): boolean;
  snapshot(): { readonly items: ReadonlyMap<string, unknown>; readonly status: 'loading' | 'live' | 'offline' };
  invalid(): ReadonlyMap<string, InvalidItem>;
  conflicts(id: string): Readonly<Record<string, readonly unknown[]>>;
  /** The item after `migrate` and before the schema, which is the form that edits have. */
  input(id: string): Fields | undefined;
  /** The value of each version, with its metadata, once the edits that show are stored. */
  siblings(id: string): readonly string[];
  set(id: string, item: Fields): Promise<unknown>;
  /** Writes what a person has changed in the item's JSON. An undefined value removes its field. */
  patch(id: string, fields: Fields): Promise<unknown>;
  delete(id: string): Promise<unknown>;
}
