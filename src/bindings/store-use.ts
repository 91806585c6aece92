/**
 * Connects one component to the shared store that its options ask for (shared-store.ts), and switches stores when the options change. It is the
 * part that `useStore` and `StoreController` have in common.
 *
 * React may discard a render, so there are two steps: the component calls `next` with its options at each render, and `commit` once that render
 * is shown. Without options, or while their secret is undefined, it has no room and opens nothing.
 */
import type { Codec } from '../api/api.ts';
import { raw } from '../api/codec.ts';
import { hasUndefinedSecret } from '../store/missing-secret.ts';
import { isCodec } from '../store/settings.ts';
import { CodecSlot } from './codec-slot.ts';
import { type EarlyEdit, naming, noRoom } from './named-room.ts';
import { nameOf, notYet, type Opening, SharedStore, type SharedStoreOptions, type StoreUser } from './shared-store.ts';

type Options = SharedStoreOptions<unknown>;

const noOptions = { room: '' };

/** The store name of a component without a room. It matches no real store. */
const nameless = 'no room';

const codecOf = ({ codec }: Options): Codec<unknown> => (isCodec(codec) ? codec : raw);

const nameIn = (options: Options | undefined): string =>
  options && !hasUndefinedSecret(options) ? nameOf(options) : nameless;

export class StoreUse<T> implements StoreUser {
  options: SharedStoreOptions<T>;
  changed = (): void => undefined;
  /** The state until there is a shared store, and the one that a server renders. */
  readonly unopened: Opening<T>;
  #name: string;
  /** The ports with which the component has found its store. Later ones are ignored, since inline ports are new objects at each render. */
  #ports: SharedStoreOptions<T>['ports'];
  #slot: CodecSlot;

  constructor(options: SharedStoreOptions<T> | undefined) {
    this.options = options || noOptions;
    this.#name = nameIn(options);
    this.#ports = this.options.ports;
    this.#slot = CodecSlot.of(codecOf(this.options));
    const take = (edit: EarlyEdit): void => this.#findOrAdd().take(edit, this.#slot);
    const room = this.#name === nameless ? noRoom : { names: new Set([this.#name]), take };
    this.unopened = { ...notYet, retry: naming(room, () => undefined) };
  }

  /**
   * Returns this object if the options ask for the same store, and otherwise a new one. A component whose new codec decodes to other values also
   * gets a new one, with another `store` object, so that it never renders the values of the earlier codec.
   */
  next(options: SharedStoreOptions<T> | undefined): StoreUse<T> {
    const name = nameIn(options);
    const codec = codecOf(options || noOptions);
    const isSameStore = name === this.#name || this.#find()?.names.has(name);
    if (!isSameStore || this.#slot.differsFrom(codec)) return new StoreUse(options);
    // This render hands out the `store` that will have the new codec.
    this.#slot = this.#slot.ownFor(codec);
    return this;
  }

  commit(options: SharedStoreOptions<T> | undefined): void {
    this.options = options || noOptions;
    this.#name = nameIn(options);
    const codec = codecOf(this.options);
    const slot = this.#slot.ownFor(codec);
    // Another component has begun to share the slot since `next`.
    if (slot !== this.#slot) queueMicrotask(() => this.changed());
    this.#slot = slot;
    slot.set(codec);
  }

  /** Opens or joins the shared store, and calls `changed` when its state changes. Returns a function that releases the store. */
  readonly follow = (changed: () => void): (() => void) => {
    this.changed = changed;
    return this.#name === nameless ? () => undefined : this.#findOrAdd().add(this);
  };

  /** Returns the same object until the state changes. */
  readonly now = (): Opening<T> =>
    // The slot has this component's codec, whose values are of its type.
    (this.#find()?.openingFor(this.#slot) as Opening<T> | undefined) ?? this.unopened;

  #findOrAdd(): SharedStore {
    if (!this.#find()?.hasBegun) this.#ports = this.options.ports;
    return this.#find() ?? new SharedStore(this.options);
  }

  #find(): SharedStore | undefined {
    return SharedStore.find(this.#name, this.#ports);
  }
}
