/**
 * An inline codec is a new object at each render, and functions cannot be compared by what they do. If the codec decided which store is opened,
 * each render would open another one. So a component's `store` reads its codec from a mutable *slot*, into which the component puts its latest
 * codec.
 *
 * Components with the very same codec share a slot, and so get the same `store` object. The invariant: a shared slot never changes.
 */
import type { Codec } from '../api/api.ts';
import { json, raw } from '../api/codec.ts';
import { isSame } from './same.ts';

/** A key that a component shows with the codec of a slot. */
export interface SlotReader {
  /** Whether this codec would decode the key to other values. */
  wouldChangeWith(codec: Codec<unknown>): boolean;
  codecChanged(): void;
}

/** The built-in codecs have the same functions at each render, so a change from or to one of them is deliberate. */
const isReadyMade = (codec: Codec<unknown>): boolean => isSame(codec, raw) || isSame(codec, json());

/** Slots that still have their first codec, by its `decode`. */
const unchanged = new WeakMap<object, CodecSlot>();

export class CodecSlot {
  readonly readers = new Set<SlotReader>();
  #codec: Codec<unknown>;
  #isShared = false;

  static of(codec: Codec<unknown>): CodecSlot {
    const known = unchanged.get(codec.decode);
    if (known !== undefined && isSame(known.#codec, codec)) {
      known.#isShared = true;
      return known;
    }
    const slot = new CodecSlot(codec);
    unchanged.set(codec.decode, slot);
    return slot;
  }

  private constructor(codec: Codec<unknown>) {
    this.#codec = codec;
  }

  get codec(): Codec<unknown> {
    return this.#codec;
  }

  /** Whether the codec is known to behave differently, rather than being the slot's inline codec from a later render. */
  differsFrom(codec: Codec<unknown>): boolean {
    if (isSame(this.#codec, codec)) return false;
    if (isReadyMade(this.#codec) || isReadyMade(codec)) return true;
    return [...this.readers].some((reader) => reader.wouldChangeWith(codec));
  }

  /** Returns a slot on which `set(codec)` is allowed: this one, or a copy if other components rely on this one. */
  ownFor(codec: Codec<unknown>): CodecSlot {
    return this.#isShared && !isSame(this.#codec, codec) ? new CodecSlot(this.#codec) : this;
  }

  set(codec: Codec<unknown>): void {
    if (isSame(this.#codec, codec)) return;
    if (unchanged.get(this.#codec.decode) === this) unchanged.delete(this.#codec.decode);
    this.#codec = codec;
    // `useStore` calls this in an insertion effect, in which React allows no update of a component.
    queueMicrotask(() => {
      for (const reader of this.readers) reader.codecChanged();
    });
  }
}
