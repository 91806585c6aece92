type Fields = Readonly<Record<string, unknown>>;

/** A collection of the page, for the inspector. It reads and edits with the application's schema and `migrate` ([INSP-9]). */
export interface OpenCollection {
  readonly prefix: string;
  snapshot(): { readonly items: ReadonlyMap<string, unknown>; readonly status: 'loading' | 'live' | 'offline' };
  invalid(): ReadonlyMap<string, { readonly message: string; readonly fields: Fields | undefined }>;
  conflicts(id: string): Readonly<Record<string, readonly unknown[]>>;
  /** The item after `migrate` and before the schema, which is the form that edits have. */
  input(id: string): Fields | undefined;
  /** The stored value of each version, with its metadata. */
  siblings(id: string): readonly string[];
  set(id: string, item: Fields): Promise<unknown>;
  patch(id: string, fields: Fields): Promise<unknown>;
  delete(id: string): Promise<unknown>;
}
