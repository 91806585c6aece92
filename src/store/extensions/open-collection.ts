type Fields = Readonly<Record<string, unknown>>;

export interface InvalidItem {
  readonly message: string;
  readonly fields: Fields | undefined;
  readonly issues: readonly { readonly message: string; readonly path: readonly PropertyKey[] }[];
}

/** Hears that a collection of the page has deleted an item. `siblings`: the stored values that the tab had. */
export type DeleteListener = (deleted: { readonly key: string; readonly siblings: readonly string[] }) => void;

/** A field with values that have lost against a concurrent write. The values have the form of `input`. */
export interface ItemConflict {
  readonly collection: OpenCollection;
  readonly id: string;
  readonly field: string;
  /** The value that shows; undefined if the item lacks the field. */
  readonly winner: unknown;
  /** Latest first, and at least one. `isOwn`: whether this device has written the value, and has not replaced it by itself. */
  readonly losers: readonly { readonly value: unknown; readonly isOwn: boolean }[];
}

/** The value that a user keeps in a field, and the losers that she has decided on. The others stay for their users. */
export interface FieldChoice {
  readonly field: string;
  readonly value: unknown;
  readonly drops: readonly unknown[];
}

/** A collection of the page, for the store and the inspector. It reads and edits with the application's schema and `migrate`. */
export interface OpenCollection {
  readonly prefix: string;
  /** Aborts when the collection has closed. */
  readonly ended: AbortSignal;
  /** False if it allows overlapping prefixes, or is only finishing its edits. */
  refusesOverlaps(): boolean;
  snapshot(): {
    readonly items: ReadonlyMap<string, unknown>;
    readonly status: 'loading' | 'live' | 'offline';
    readonly conflicted: readonly string[];
  };
  invalid(): ReadonlyMap<string, InvalidItem>;
  /** Neither this nor `conflictsOf` counts as the application's reading, so a later edit keeps the values ([COLL-6]). */
  conflicts(id: string): Readonly<Record<string, readonly unknown[]>>;
  conflictsOf(id: string): ItemConflict[];
  /** One edit, since a schema may accept the values only together. It is no step of `undo`, since the application may offer to undo its own last edit. */
  keep(id: string, choices: readonly FieldChoice[]): Promise<unknown>;
  /** The item after `migrate` and before the schema, which is the form that edits have. */
  input(id: string): Fields | undefined;
  /** The value of each version, with its metadata, once the edits that show are stored. */
  siblings(id: string): readonly string[];
  set(id: string, item: Fields): Promise<unknown>;
  /** Writes what a person has changed in the item's JSON. An undefined value removes its field. */
  patch(id: string, fields: Fields): Promise<unknown>;
  delete(id: string): Promise<unknown>;
}
