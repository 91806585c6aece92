/**
 * Remembers across restarts which prefixes a node *holds* (stores in full), and of which it has a *copy*: it has once loaded all their keys
 * ([HOLD-21]). Each followed prefix costs messages, so of the prefixes that were only watched, the node follows just the latest. The others
 * are *parked*: their keys stay on the disk as they are, until the prefix is watched again or released ([HOLD-7]).
 *
 *   watched ─► recent ─► parked ─► released, if the parked prefixes are too large (parked-sizes.ts)
 *
 * The invariant: a hold that the client has asked for ends only when the client releases it.
 */

import { PrefixSet } from '../../basics/prefix-set.ts';
import { allChunks, isChunk } from '../../file-keys.ts';
import type { Limits } from '../../limits.ts';
import type { Alive } from '../../storage.ts';

/** `asked`: the client has requested the hold. `watched`: the client has only watched the prefix. */
export type HoldReason = 'asked' | 'watched';

export type HoldsNote = Pick<Alive, 'holds' | 'watched' | 'unloaded'>;

/** A *pin* is a hold on the chunks of a single file. It only keeps them on the disk, and needs no watch, since chunks never change. */
export const isPin = (prefix: string): boolean => isChunk(prefix) && prefix !== allChunks;

/** What `LastingPrefixes.hasCopyOf` will say once a node has opened this note. */
export const hasCopyIn = (note: HoldsNote | undefined, prefix: string): boolean =>
  note?.holds?.some((held) => prefix.startsWith(held) && !isPin(held) && !note.unloaded?.includes(held)) ?? false;

export class LastingPrefixes {
  /** The watched prefixes that are not followed, in the order of their last use. */
  readonly parked = new PrefixSet();
  readonly #limits: Limits;
  /** The watched prefixes that are followed, in the order of their last use. */
  readonly #recent = new Set<string>();
  /** The prefixes that the client has asked for, other than pins. */
  readonly #asked = new Set<string>();
  readonly #pins = new PrefixSet();
  /** The prefixes of which the node has a copy, and those of which it has none yet. Pins are in neither. */
  readonly #copies = new PrefixSet();
  readonly #unloaded = new Set<string>();

  constructor(limits: Limits) {
    this.#limits = limits;
  }

  opened(note: HoldsNote | undefined): void {
    const [watched, unloaded] = [new Set(note?.watched), new Set(note?.unloaded)];
    for (const prefix of note?.holds ?? []) {
      this.use(prefix, watched.has(prefix) ? 'watched' : 'asked');
      if (!unloaded.has(prefix)) this.loaded(prefix);
    }
  }

  toStore(): HoldsNote {
    const watched = [...this.parked, ...this.#recent];
    const holds = [...this.#asked, ...this.#pins].concat(watched);
    return {
      ...(holds.length > 0 && { holds }),
      ...(watched.length > 0 && { watched }),
      ...(this.#unloaded.size > 0 && { unloaded: [...this.#unloaded] }),
    };
  }

  reasonOf(prefix: string): HoldReason | undefined {
    if (this.#asked.has(prefix) || this.#pins.has(prefix)) return 'asked';
    return this.#recent.has(prefix) || this.parked.has(prefix) ? 'watched' : undefined;
  }

  /** All but the pins. */
  all(): string[] {
    return [...this.#asked, ...this.#recent, ...this.parked];
  }

  /** The prefix that keeps a chunk on the disk. */
  pinOf(key: string): string | undefined {
    return isChunk(key) ? this.#pins.prefixOf(key) : undefined;
  }

  /** The prefixes that need a watch: those that are not parked, and that no shorter one covers. */
  followed(): string[] {
    return outermost([...this.#asked, ...this.#recent]);
  }

  hasRoomFor(prefix: string): boolean {
    if (isPin(prefix)) return true;
    const asked = [...this.#asked];
    return outermost([...asked, prefix]).length <= Math.max(this.#limits.askedPrefixes, outermost(asked).length);
  }

  /** Above the limit, this parks the followed prefix that was not watched for longest. */
  use(prefix: string, reason: HoldReason): void {
    if (isPin(prefix) && (reason === 'asked' || this.#pins.has(prefix))) return this.#pin(prefix);
    if (!this.#copies.has(prefix)) this.#unloaded.add(prefix);
    this.#recent.delete(prefix);
    this.parked.delete(prefix);
    (reason === 'asked' || this.#asked.has(prefix) ? this.#asked : this.#recent).add(prefix);
    for (const oldest of this.#recent) {
      if (this.#recent.size <= this.#limits.heldPrefixes) break;
      this.#recent.delete(oldest);
      this.parked.add(oldest);
    }
  }

  #pin(prefix: string): void {
    this.release(prefix);
    this.#pins.add(prefix);
  }

  release(prefix: string): void {
    for (const all of [this.#asked, this.#pins, this.#recent, this.parked, this.#copies, this.#unloaded])
      all.delete(prefix);
  }

  /** Whether the node has once loaded this prefix or a shorter one, and has kept it since. */
  hasCopyOf(prefix: string): boolean {
    return this.#copies.prefixOf(prefix) !== undefined;
  }

  isUnloaded(prefix: string): boolean {
    return this.#unloaded.has(prefix);
  }

  /** The disk has all keys of the prefix. */
  loaded(prefix: string): void {
    if (this.#unloaded.delete(prefix)) this.#copies.add(prefix);
  }

  /** The disk has lost its keys. */
  loseCopies(): void {
    for (const prefix of [...this.#copies]) {
      this.#copies.delete(prefix);
      this.#unloaded.add(prefix);
    }
  }
}

function outermost(prefixes: string[]): string[] {
  const found: string[] = [];
  for (const prefix of prefixes.sort()) {
    const last = found.at(-1);
    if (last === undefined || !prefix.startsWith(last)) found.push(prefix);
  }
  return found;
}
