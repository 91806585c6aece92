/**
 * The codec with which a component reads and writes ([BIND-2]).
 *
 * Nothing shows whether two functions do the same: a codec that is written within a component is new at each render.
 * So the codec never decides which store is opened. A component has a slot, and puts its latest codec into it.
 *
 * Components with the very same codec share a slot, and so get the same `store` object. The invariant: a slot that is
 * shared never changes.
 */
import type { Codec } from '../api/api.ts';
import { json, raw } from '../api/codec.ts';
import { isSame } from './same.ts';

/** A key that a component shows with the codec of a slot. */
export interface SlotReader {
  /** Whether this codec would make other values of the key. */
  wouldChangeWith(codec: Codec<unknown>): boolean;
  codecChanged(): void;
}

/** These have the same functions at each render, so a change from or to one of them is meant. */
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

  /** Whether the codec is known to be another one, and not the slot's own, written anew in a render. */
  differsFrom(codec: Codec<unknown>): boolean {
    if (isSame(this.#codec, codec)) return false;
    if (isReadyMade(this.#codec) || isReadyMade(codec)) return true;
    return [...this.readers].some((reader) => reader.wouldChangeWith(codec));
  }

  /** A slot that `set` may give this codec: this one, or a copy if other components rely on it. */
  ownFor(codec: Codec<unknown>): CodecSlot {
    return this.#isShared && !isSame(this.#codec, codec) ? new CodecSlot(this.#codec) : this;
  }

  set(codec: Codec<unknown>): void {
    if (isSame(this.#codec, codec)) return;
    if (unchanged.get(this.#codec.decode) === this) unchanged.delete(this.#codec.decode);
    this.#codec = codec;
    // React allows no update of a component in the phase in which this is called.
    queueMicrotask(() => {
      for (const reader of this.readers) reader.codecChanged();
    });
  }
}
