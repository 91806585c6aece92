/**
 * The state of one key for one component: the part that `useKey` and `KeyController` have in common. It subscribes to the key's shared watcher
 * (shared-watch.ts), decodes the values with the component's codec, and encodes the component's edits.
 *
 * The invariant: an unchanged value stays the same object, so that it causes no render.
 */
import type { Codec, Receipt, Store } from '../api/api.ts';
import { type ClosedError, DecodeError } from '../api/errors.ts';
import { type StoreSource, storeOf } from '../store/extensions/store-source.ts';
import { decoded } from '../store/requests/answers.ts';
import { encodedBy } from '../store/validation.ts';
import type { SlotReader } from './codec-slot.ts';
import { decodeReading, readsDifferently } from './decoded-reading.ts';
import { keepFunctions } from './kept-functions.ts';
import type { Edit, WriteOptions } from './key-edits.ts';
import { isSameRoom, type NamedRoom, noStoreError, roomNamedBy } from './named-room.ts';
import { isSame } from './same.ts';
import { editKey, listenToKey, type Reading } from './shared-watch.ts';
import { type HandleParts, partsOf } from './store-handle.ts';

/** The state of a key in a component. */
export interface KeyValues<T> {
  /** 'failed': `error` says why, and `values` has the versions that could be read. */
  readonly state: 'loading' | 'ready' | 'failed';
  /** All versions that no other version has replaced, with this tab's edits. Empty while the key loads, and if no version was found. */
  readonly values: T[];
  /** Why the key could not be read. */
  readonly error: unknown;
  /**
   * In the state 'ready': 'met' if enough owners have answered, so that empty `values` mean that the key has no value. 'under' if they were
   * out of reach, and may have versions that `values` lacks.
   */
  readonly quorum?: 'met' | 'under' | undefined;
  /** Why the last edit of the key has failed and was taken back. The next edit clears it. */
  readonly editError?: unknown;
}

/** The state before the key is read. Server-side rendering shows it too. */
export const loading: KeyValues<never> = { state: 'loading', values: [], error: undefined };

export class WatchedKey<T> {
  readonly #store: Store<T> | undefined;
  /** Undefined if the component passes a store, or `undefined`. */
  #room: NamedRoom | undefined;
  readonly #key: string;
  /** Whether the opening has refused an edit. The component then gets new functions with its store, so that an effect repeats the edit. */
  #wasRefused = false;
  #now: KeyValues<T> = loading;
  /** The last reading of a shared store, and the codec that has decoded it. */
  #decoded: { readonly store: object; readonly bytes: Reading; readonly codec: Codec<unknown> } | undefined;
  #merged: { readonly merge?: unknown; readonly values?: T[]; readonly value?: unknown } = {};

  /** Without a store the key is loading. */
  constructor(source: StoreSource<Store<T>>, key: string) {
    this.#store = storeOf(source);
    this.#room = roomNamedBy(source);
    this.#key = key;
  }

  /** Returns this object if the store, the key and the awaited room are the same, and otherwise a new one. */
  next(source: StoreSource<Store<T>>, key: string): WatchedKey<T> {
    const [store, room] = [storeOf(source), roomNamedBy(source)];
    if (store === this.#store && key === this.#key && (store !== undefined || isSameRoom(room, this.#room))) {
      // The latest opening has the component's present codec.
      this.#room = room;
      return this;
    }
    const next = new WatchedKey(source, key);
    const hasOpened = store !== undefined && this.#store === undefined && key === this.#key;
    if (hasOpened && room && isSameRoom(room, this.#room) && !this.#wasRefused) keepFunctions(this, next);
    const parts = store && partsOf(store);
    // If only the codec has changed, the key does not load again.
    if (parts && key === this.#key && parts.store === this.#decoded?.store)
      next.#now = next.#shown(next.#decode(parts, this.#decoded.bytes), this.#now.editError);
    return next;
  }

  /** Returns the same object until the state changes. */
  readonly now = (): KeyValues<T> => this.#now;

  /** Calls `changed` when the state changes. Returns a function that unsubscribes. */
  readonly follow = (changed: () => void): (() => void) => {
    if (this.#store === undefined) return () => undefined;
    const show = (reading: Reading, editError: unknown): void => {
      const now = this.#shown(reading, editError);
      if (isSame(now, this.#now)) return;
      this.#now = now;
      changed();
    };
    const parts = partsOf(this.#store);
    return parts === undefined ? listenToKey(this.#store, this.#key, show) : this.#followBytes(parts, show);
  };

  /** Components with different codecs share a watcher of the bytes, and each decodes them. */
  #followBytes(parts: HandleParts, show: (reading: Reading, editError: unknown) => void): () => void {
    const { store, slot } = parts;
    const showBytes = (bytes: Reading, editError: unknown): void => show(this.#decode(parts, bytes), editError);
    const reader: SlotReader = {
      wouldChangeWith: (codec) =>
        this.#decoded !== undefined && readsDifferently(this.#key, this.#decoded.bytes, this.#decoded.codec, codec),
      // A reading may have arrived between the render and its commit, and was then decoded with the old codec.
      codecChanged: () => {
        if (this.#decoded && reader.wouldChangeWith(slot.codec)) showBytes(this.#decoded.bytes, this.#now.editError);
      },
    };
    slot.readers.add(reader);
    const stop = listenToKey(store, this.#key, showBytes);
    return () => {
      slot.readers.delete(reader);
      stop();
    };
  }

  #decode({ store, slot: { codec } }: HandleParts, bytes: Reading): Reading {
    this.#decoded = { store, bytes, codec };
    return decodeReading(this.#key, bytes, codec);
  }

  /**
   * As `Store.update`, but the result shows at once, and edits in quick succession share a put. `change` is called again if the
   * key turns out to have other versions than were shown. If the write fails, the edit is taken back.
   */
  readonly update = async (change: (siblings: T[]) => T, options?: WriteOptions): Promise<Receipt> => {
    const key = this.#key;
    const store = this.#store;
    if (store === undefined) return this.#whenOpen((opened) => opened.update(change, options));
    const codec = partsOf(store)?.slot.codec as Codec<T> | undefined;
    // `store.update` reports the wrong argument.
    if (typeof change !== 'function') return store.update(key, change, options);
    if (codec === undefined) return this.#edit(store, { change: (siblings) => change(siblings as T[]), options });
    const changeBytes = (siblings: unknown[]): Uint8Array => {
      const versions = (siblings as Uint8Array[]).map((value) => ({ value }));
      return encodedBy(codec, key, change(decoded(key, versions, codec, '')));
    };
    return this.#edit(store, { change: changeBytes, options }).catch((error: unknown) => {
      if (!(error instanceof DecodeError)) throw error;
      // Repeats the edit through the store, whose DecodeError has the context with which the caller can replace the versions.
      return store.update(key, change, options);
    });
  };

  /** As `Store.delete`, but the key shows no value at once. */
  readonly delete = async (options?: WriteOptions): Promise<Receipt> =>
    this.#store
      ? this.#edit(this.#store, { change: undefined, options })
      : this.#whenOpen((opened) => opened.delete(options));

  /** A shared store stays open until the edit is written. */
  #edit(store: Store<T>, edit: Edit): Promise<Receipt> {
    const parts = partsOf(store);
    if (parts === undefined) return editKey(store, this.#key, edit);
    return parts.calls.promise(editKey(parts.store, this.#key, edit));
  }

  /** The values, merged into one. `merge` gets a copy of the list, so it may sort it. */
  merged<V>(merge: (siblings: T[]) => V): V {
    const { values } = this.#now;
    const last = this.#merged;
    if (last.merge !== merge || last.values !== values) {
      const value = merge([...values]);
      this.#merged = { merge, values, value: isSame(last.value, value) ? last.value : value };
    }
    return this.#merged.value as V;
  }

  /** Only an opening says for which store an edit may wait. */
  #whenOpen(edit: (opened: WatchedKey<T>) => Promise<Receipt>): Promise<Receipt> {
    const room = this.#room;
    if (room === undefined) throw noStoreError();
    return new Promise((resolve, reject) => {
      // The handle has this component's codec, whose values are of its type.
      const start = (store: Store<unknown>): void => resolve(edit(new WatchedKey(store as Store<T>, this.#key)));
      const refuse = (error: ClosedError): void => {
        this.#wasRefused = true;
        reject(error);
      };
      room.take({ awaitsRetry: false, start, refuse });
    });
  }

  #shown(reading: Reading, editError: unknown): KeyValues<T> {
    return { ...this.#stateOf(reading), ...(editError !== undefined && { editError }) };
  }

  #stateOf(reading: Reading): KeyValues<T> {
    const values = this.#kept(reading.values as T[]);
    if (reading.state === 'ready') return { state: 'ready', values, error: undefined, quorum: reading.quorum };
    // If the key fails again for the same reason, the old error object stays, so that nothing renders again.
    const before = this.#now.error;
    return { state: 'failed', values, error: String(before) === String(reading.error) ? before : reading.error };
  }

  #kept(values: T[]): T[] {
    const before = this.#now.values;
    const kept = values.map((value) => before.find((old) => isSame(old, value)) ?? value);
    return isSame(before, kept) ? before : kept;
  }
}
