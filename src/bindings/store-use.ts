/**
 * One component's use of a shared store. At each render, the component calls `next` with its options. If it then shows
 * that render, it calls `commit`.
 */
import type { Codec } from '../api/api.ts';
import { raw } from '../api/codec.ts';
import { roomKeyOf, turnToRoom } from '../store/awaited-rooms.ts';
import { isCodec } from '../store/settings.ts';
import { CodecSlot } from './codec-slot.ts';
import { nameOf, notYet, type Opening, SharedStore, type SharedStoreOptions, type StoreUser } from './shared-store.ts';

const codecOf = ({ codec }: SharedStoreOptions<unknown>): Codec<unknown> => (isCodec(codec) ? codec : raw);

export class StoreUse<T> implements StoreUser {
  options: SharedStoreOptions<T>;
  changed = (): void => undefined;
  #name: string;
  /** Ports that are written within a component are new at each render. Those with which it has found its store count. */
  #ports: SharedStoreOptions<T>['ports'];
  #slot: CodecSlot;
  /** Whether the component had another room, until it shows this one. */
  #changesRoom = false;

  constructor(options: SharedStoreOptions<T>) {
    this.options = options;
    this.#name = nameOf(options);
    this.#ports = options.ports;
    this.#slot = CodecSlot.of(codecOf(options));
  }

  /**
   * This use, if these options ask for the same store; else another one. A component whose codec has other values gets
   * another `store` object, so that it never renders the values of the earlier codec.
   */
  next(options: SharedStoreOptions<T>): StoreUse<T> {
    const name = nameOf(options);
    const codec = codecOf(options);
    const isSameStore = name === this.#name || this.#find()?.names.has(name);
    if (!isSameStore || this.#slot.differsFrom(codec)) {
      const next = new StoreUse(options);
      next.#changesRoom = !isSameStore;
      return next;
    }
    // This render hands out the `store` that will have the new codec.
    this.#slot = this.#slot.ownFor(codec);
    return this;
  }

  commit(options: SharedStoreOptions<T>): void {
    this.options = options;
    this.#name = nameOf(options);
    if (this.#changesRoom) turnToRoom(this.#find()?.room ?? roomKeyOf(options));
    this.#changesRoom = false;
    const codec = codecOf(options);
    const slot = this.#slot.ownFor(codec);
    // Another component has begun to share the slot since `next`.
    if (slot !== this.#slot) queueMicrotask(() => this.changed());
    this.#slot = slot;
    slot.set(codec);
  }

  /** Calls `changed` when there is news. Returns a function that ends the use. */
  readonly follow = (changed: () => void): (() => void) => {
    this.changed = changed;
    if (this.#find() === undefined) this.#ports = this.options.ports;
    const store = this.#find() ?? new SharedStore(this.options);
    return store.add(this);
  };

  /** The same object until there is news. */
  readonly now = (): Opening<T> =>
    // The slot has this component's codec, whose values are of its type.
    (this.#find()?.openingFor(this.#slot) ?? notYet) as Opening<T>;

  #find(): SharedStore | undefined {
    return SharedStore.find(this.#name, this.#ports);
  }
}
