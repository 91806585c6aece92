/** The public types of collections. Ids such as [COLL-6] are rules of docs/SPEC.md. */
/// <reference lib="esnext.disposable" preserve="true" />
import type { StandardSchemaV1 } from '@standard-schema/spec';
import type { Receipt } from '../api/api.ts';
import type { InvalidItemError } from './errors.ts';

/** The options of `openCollection`. */
export interface CollectionOptions<T, Input = unknown> {
  /**
   * Any Standard Schema, as Zod, Valibot and ArkType make them. The collection stores the schema's input, and shows its
   * output. With an asynchronous schema, an edit shows when it has been checked. Without a schema, items are not checked against `T`.
   */
  schema?: StandardSchemaV1<Input, T> | undefined;
  /**
   * Called for each edit that fails, for each invalid item from elsewhere, and, without an id, if the watch of the collection ends
   * or the page is outdated. Without it, a failed edit whose promise is ignored is an unhandled rejection, and the rest goes to the console.
   */
  onError?: ((error: unknown, id: string | undefined) => void) | undefined;
  /**
   * Upgrades an item as it is read, before the schema ([COLL-17]). It must be pure, leave out the fields that it renames, and return an
   * item of this version as it is. Reading writes nothing, and the edits of older pages still count.
   */
  migrate?: { migrate(item: Record<string, unknown>): object }['migrate'] | undefined;
  /** The version of your application, a whole number. Default: 1. */
  version?: number | undefined;
  /** Declares in the room that pages with a lower `version` are outdated. They then refuse edits with an OutdatedError ([COLL-18]). Default: `version`, from this page's first edit on. */
  minVersion?: number | undefined;
  /**
   * Default false: the opening rejects if the prefix ends in a letter or digit, or overlaps that of an open collection without this
   * option. Of two overlapping lists, the one with the shorter prefix shows, and can delete, the items of both.
   */
  allowOverlap?: boolean | undefined;
}

/** The options of `patch`, `unset`, `increment`, `add` and `remove`. */
export interface EditOptions<Input> {
  /**
   * The item before the edit, if this tab has none ([COLL-40]). The edit then shows at once, also offline and after a delete. If the item
   * exists on another device, it keeps its values, and gets only the edit. The schema checks the edited item, not this one.
   */
  initial?: Input | undefined;
}

/** The options of `set`. */
export interface SetOptions<T> {
  /**
   * The item from which the new one was made, such as the one that a form was filled with ([COLL-49]). Only fields that differ from it are
   * written. If another tab has changed such a field since, its value stays as a conflict. The saved item is the next base.
   */
  base?: T | undefined;
}

/** A collection at one moment. It never changes, and its items are frozen. */
export interface CollectionSnapshot<T> {
  /** The valid items with this tab's edits, in the order of `sort()` of their ids. An item is the same object until it changes. */
  readonly items: ReadonlyMap<string, T>;
  /**
   * 'live': the list is complete, and follows all changes. 'loading': it may lack items or changes that are on their way. 'offline':
   * owners are out of reach, or the collection is closed.
   */
  readonly status: 'loading' | 'live' | 'offline';
  /** False until this device has loaded the list once. `items` may then lack any item, so an empty list need not be empty elsewhere ([HOLD-21]). */
  readonly hasCopy: boolean;
  /** The number of this tab's edits that have no receipt yet. */
  readonly pending: number;
  /** The ids with a write or delete of this device that no other device has, or not the keeper if the room asks for one. */
  readonly unsynced: ReadonlySet<string>;
  /** The sorted ids of the items for which `conflicts` has values. */
  readonly conflicted: readonly string[];
  /** The number of invalid items that `items` leaves out. */
  readonly leftOut: number;
  /** Whether a newer page has declared this one outdated. Ask the user to reload. */
  readonly outdated: boolean;
  /** Whether `undo` has a step to take back. */
  readonly canUndo: boolean;
  /** Whether `redo` has a step to make again. */
  readonly canRedo: boolean;
}

/** The type of the elements of a field. */
export type ElementOf<Field> = unknown extends Field
  ? unknown
  : Field extends readonly (infer Element)[]
    ? Element
    : never;

/** The names of the fields that can hold an array. */
export type ArrayField<T> = { [K in keyof T]-?: [ElementOf<T[K]>] extends [never] ? never : K }[keyof T] & string;

/** The names of the fields that can hold a number. */
export type NumberField<T> = { [K in keyof T]-?: number extends T[K] ? K : never }[keyof T] & string;

/**
 * The items under one prefix: the result of `openCollection`. All methods also work apart from the object.
 *
 * Each edit shows at once, and resolves with the receipt of its put. If it fails, it is taken back and rejects:
 * like `Store.put`, with a TypeError for a value that JSON cannot represent, and with an InvalidItemError if the schema refuses the item.
 * An object's member that is `undefined` is left out, as in JSON.
 */
export interface Collection<T, Input = T> extends AsyncDisposable {
  /** The present state. It is the same object until something changes. */
  snapshot(): CollectionSnapshot<T>;
  /** Calls the listener with the snapshot: at once, as Svelte expects, and after each change. Returns a function that ends this. */
  subscribe(listener: (snapshot: CollectionSnapshot<T>) => void): () => void;
  /** The item that the snapshot has under this id. */
  get(id: string): T | undefined;
  /** An id that no other item has. Ids sort by the time at which they were made. */
  newId(): string;
  /**
   * Creates the item, or replaces what the tab shows of it. Only fields that differ are written, so concurrent changes of other fields stay
   * ([COLL-5]). So do fields that the tab does not show ([COLL-20]). If the item exists already on another device, that one wins, and the
   * values of this set are conflicts ([COLL-47]). For initial data, use `seed`.
   *
   * If no field differs, nothing is written. The receipt then has no `durable` copies.
   */
  set(id: string, item: Input, options?: SetOptions<T | Input>): Promise<Receipt>;
  /**
   * Writes these fields, and keeps the others. An object or an array in a field is replaced as a whole. Only an array with exactly one more
   * element at its end is an append, which merges with other changes of the array ([COLL-35]).
   *
   * If the tab does not have the item, the edit creates it from `initial`. Without that option, the collection reads the item first, and
   * rejects with a MissingItemError if there is none ([COLL-8]).
   */
  patch(id: string, fields: Partial<Input>, options?: EditOptions<Input>): Promise<Receipt>;
  /** Removes a field. Needs an item, like `patch`. */
  unset(id: string, field: keyof Input & string, options?: EditOptions<Input>): Promise<Receipt>;
  /**
   * Adds `by`, default 1, to a number. The increments of all tabs count, once each ([COLL-7]). A missing field counts as 0, or as the
   * schema's default. Needs an item, like `patch`.
   */
  increment(id: string, field: NumberField<Input>, by?: number, options?: EditOptions<Input>): Promise<Receipt>;
  /**
   * Deletes the item. If another tab edits it concurrently, the whole item stays ([COLL-8]).
   *
   * Rejects with an UnreachableError if the tab is offline and has never seen the item ([DEL-4]).
   */
  delete(id: string): Promise<Receipt>;
  /**
   * Writes initial data, which loses against every edit and delete of the item ([COLL-14]). Call it at each start, also offline. It shows
   * at once, and is stored with an edit, or if a read finds nothing. Resolves with undefined if the item was written or deleted before, and
   * the list then shows that.
   */
  seed(id: string, item: Input): Promise<Receipt | undefined>;
  /**
   * Adds an element to an array, unless it has an equal one. The additions of all tabs stay ([COLL-15]).
   * A missing field counts as empty, or as the schema's default. Needs an item, like `patch`.
   */
  add<Field extends ArrayField<Input>>(
    id: string,
    field: Field,
    value: ElementOf<Input[Field]>,
    options?: EditOptions<Input>,
  ): Promise<Receipt>;
  /** Removes each copy of an element from an array. If another tab adds it concurrently, it stays. Needs an item, like `patch`. */
  remove<Field extends ArrayField<Input>>(
    id: string,
    field: Field,
    value: ElementOf<Input[Field]>,
    options?: EditOptions<Input>,
  ): Promise<Receipt>;
  /**
   * Makes one undo step of all edits until the returned function is called, such as those of a drag. A second call ends the step
   * of the first.
   */
  beginStep(): () => void;
  /**
   * Takes back the last step of this collection, and leaves the edits of other tabs alone. Edits without an `await` between
   * them are one step, and so is the typing in one form control. Resolves with whether anything has changed, and rejects like an edit.
   */
  undo(): Promise<boolean>;
  /** Takes back the last `undo`, unless an edit has followed it. */
  redo(): Promise<boolean>;
  /**
   * For each field that was written concurrently: the values that have lost ([COLL-6]). They stay until a tab that has got them from this
   * method writes the field, or until `unset` or `delete`. When the result changes, there is a new snapshot.
   */
  conflicts(id: string): { readonly [K in keyof Input]?: readonly Input[K][] };
  /**
   * The invalid items, each with the reason. If concurrent edits have made one invalid, the snapshot has its latest valid version ([COLL-41]).
   * It leaves the others out. Edits apply to the `fields` of the error. An edit that makes them valid, or a delete, repairs the item.
   */
  invalid(): ReadonlyMap<string, InvalidItemError>;
  /** Sends the edits that wait, and resolves when they have ended. Further edits reject with a ClosedError. */
  close(): Promise<void>;
}
