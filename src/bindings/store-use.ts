/**
 * One component's use of a shared store. At each render, the component calls `next` with its options. If it then shows
 * that render, it calls `commit`. Without options or without their secret, it names no room and opens nothing ([BIND-12]).
 */
import type { Codec } from '../api/api.ts';
import { raw } from '../api/codec.ts';
import { awaitRoom, roomKeyOf, turnToRoom } from '../store/awaited-rooms.ts';
import { lacksSecret, warnOfMissingSecret } from '../store/missing-secret.ts';
import { isCodec } from '../store/settings.ts';
import { CodecSlot } from './codec-slot.ts';
import { naming, noRoom } from './named-room.ts';
import { nameOf, notYet, type Opening, SharedStore, type SharedStoreOptions, type StoreUser } from './shared-store.ts';

type Options = SharedStoreOptions<unknown>;

const noOptions = { room: '' };

/** No store has this name, and no room has this key. */
const nameless = 'no room';

const codecOf = ({ codec }: Options): Codec<unknown> => (isCodec(codec) ? codec : raw);

const nameIn = (options: Options | undefined): string =>
  options && !lacksSecret(options) ? nameOf(options) : nameless;

export class StoreUse<T> implements StoreUser {
  options: SharedStoreOptions<T>;
  changed = (): void => undefined;
  /** The state until there is a shared store, and the one that a server renders. */
  readonly unopened: Opening<T>;
  #name: string;
  /** Ports that are written within a component are new at each render. Those with which it has found its store count. */
  #ports: SharedStoreOptions<T>['ports'];
  #slot: CodecSlot;
  /** Whether the component had another room, until it shows this one. */
  #changesRoom = false;
  #hasWarned = false;

  constructor(options: SharedStoreOptions<T> | undefined) {
    this.options = options || noOptions;
    this.#name = nameIn(options);
    this.#ports = this.options.ports;
    this.#slot = CodecSlot.of(codecOf(this.options));
    const room = this.#name === nameless ? noRoom : new Set([this.#name]);
    this.unopened = { ...notYet, retry: naming(room, () => undefined) };
  }

  /**
   * This use, if these options ask for the same store; else another one. A component whose codec has other values gets
   * another `store` object, so that it never renders the values of the earlier codec.
   */
  next(options: SharedStoreOptions<T> | undefined): StoreUse<T> {
    const name = nameIn(options);
    const codec = codecOf(options || noOptions);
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

  commit(options: SharedStoreOptions<T> | undefined): void {
    this.options = options || noOptions;
    this.#name = nameIn(options);
    if (this.#changesRoom) turnToRoom(this.#roomKey());
    this.#changesRoom = false;
    if (lacksSecret(this.options) && !this.#hasWarned) {
      this.#hasWarned = true;
      warnOfMissingSecret(this.options, 'the component waits for it and opens nothing');
    }
    const codec = codecOf(this.options);
    const slot = this.#slot.ownFor(codec);
    // Another component has begun to share the slot since `next`.
    if (slot !== this.#slot) queueMicrotask(() => this.changed());
    this.#slot = slot;
    slot.set(codec);
  }

  /** Calls `changed` when there is news. Returns a function that ends the use. */
  readonly follow = (changed: () => void): (() => void) => {
    this.changed = changed;
    if (this.#name === nameless) {
      // An edit through `store` is then for no room either. The wait ends at once, so that it misleads no component that comes later.
      awaitRoom(nameless)();
      return () => undefined;
    }
    if (this.#find() === undefined) this.#ports = this.options.ports;
    const store = this.#find() ?? new SharedStore(this.options);
    return store.add(this);
  };

  /** The same object until there is news. */
  readonly now = (): Opening<T> =>
    // The slot has this component's codec, whose values are of its type.
    (this.#find()?.openingFor(this.#slot) as Opening<T> | undefined) ?? this.unopened;

  #roomKey(): string {
    return this.#name === nameless ? nameless : (this.#find()?.room ?? roomKeyOf(this.options));
  }

  #find(): SharedStore | undefined {
    return SharedStore.find(this.#name, this.#ports);
  }
}
