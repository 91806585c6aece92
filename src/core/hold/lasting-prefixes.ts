/**
 * Remembers across restarts which prefixes a node *holds* (stores in full), and bounds their number. A prefix that was only watched is released
 * when it is the least recently used one above the limit.
 * The invariant: a hold that the client has asked for ends only when the client releases it ([HOLD-7]).
 */

import type { Limits } from '../limits.ts';
import { allChunks, isChunk } from '../ring/file-keys.ts';
import type { Alive } from '../storage.ts';

/** `asked`: the client has requested the hold. `watched`: the client has only watched the prefix. */
export type HoldReason = 'asked' | 'watched';

/** A *pin* is a hold on the chunks of a single file. It only keeps them on the disk, and needs no watch, since chunks never change. */
const isPin = (prefix: string): boolean => isChunk(prefix) && prefix !== allChunks;

export class LastingPrefixes {
  readonly #limits: Limits;
  /** In the order of their last use. */
  readonly #reasons = new Map<string, HoldReason>();

  constructor(limits: Limits) {
    this.#limits = limits;
  }

  opened(note: Alive | undefined): void {
    const watched = new Set(note?.watched);
    for (const prefix of note?.holds ?? []) this.#reasons.set(prefix, watched.has(prefix) ? 'watched' : 'asked');
  }

  toStore(): Pick<Alive, 'holds' | 'watched'> {
    const [holds, watched] = [[...this.#reasons.keys()], this.#with('watched')];
    return { ...(holds.length > 0 && { holds }), ...(watched.length > 0 && { watched }) };
  }

  #with(reason: HoldReason): string[] {
    return [...this.#reasons].flatMap(([prefix, its]) => (its === reason ? [prefix] : []));
  }

  reasonOf(prefix: string): HoldReason | undefined {
    return this.#reasons.get(prefix);
  }

  /** The prefix that keeps a chunk on the disk. */
  pinOf(key: string): string | undefined {
    if (!isChunk(key)) return undefined;
    for (const prefix of this.#reasons.keys()) if (key.startsWith(prefix)) return prefix;
    return undefined;
  }

  /** The prefixes that need a watch: those that no shorter one covers. */
  followed(): string[] {
    return outermost([...this.#reasons.keys()]);
  }

  hasRoomFor(prefix: string): boolean {
    const asked = this.#with('asked');
    return outermost([...asked, prefix]).length <= Math.max(this.#limits.askedPrefixes, outermost(asked).length);
  }

  /** Above the limit, this releases the watched prefix that was not used for longest. */
  use(prefix: string, reason: HoldReason): void {
    const wasAsked = this.#reasons.get(prefix) === 'asked';
    this.#reasons.delete(prefix);
    this.#reasons.set(prefix, wasAsked ? 'asked' : reason);
    for (const oldest of this.#with('watched').slice(0, -this.#limits.heldPrefixes)) this.release(oldest);
  }

  release(prefix: string): void {
    this.#reasons.delete(prefix);
  }
}

function outermost(prefixes: readonly string[]): string[] {
  const found: string[] = [];
  for (const prefix of prefixes.filter((each) => !isPin(each)).sort()) {
    const last = found.at(-1);
    if (last === undefined || !prefix.startsWith(last)) found.push(prefix);
  }
  return found;
}
