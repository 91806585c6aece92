/**
 * Finds the keys of this tab's seeds that need a tombstone ([COLL-14]). A delete of a seeded item leaves one by itself. A delete by
 * the store, or of an item that `set` has made, does not. A tombstone never hides an edit, so a needless one does no harm.
 * It also finds the keys where seeds pile up, since each new device writes its own before it has loaded the list.
 */

import type { Context } from '../../api/request-options.ts';
import { hasSeen as hasSeenAll } from '../../store/requests/answers.ts';
import { hasObsoleteWrites, type StoredItem } from '../editing/stored-item.ts';
import { emptyItem, hasSeen, noteSeen } from '../item/item.ts';
import { isSeedText, readItem, textOf } from '../item/item-format.ts';
import { tombstone } from '../item/markers.ts';
import { joinedSeedsStamp } from '../item/stamp.ts';
import { collectionLimits } from '../limits.ts';

export class Seeds {
  /** For each seeded key, the dots of its seeds while nothing else was known to have happened to it. */
  readonly #untouched = new Map<string, readonly string[]>();

  /** The keys whose seed this tab is writing, until a state has it. */
  readonly #written = new Set<string>();

  /** The keys whose seed this tab has written, until it has joined their seeds. */
  readonly #unjoined = new Set<string>();

  get isEmpty(): boolean {
    return this.#untouched.size === 0;
  }

  keys(): string[] {
    return [...this.#untouched.keys()];
  }

  add(key: string): void {
    if (!this.#untouched.has(key)) this.#untouched.set(key, []);
  }

  /** The tab writes its seed without knowing what has happened to the key. */
  wrote(key: string): void {
    this.#written.add(key);
    this.#unjoined.add(key);
  }

  /** The value that replaces the key's seeds, if they are many. At most one for each `wrote`, so tabs start no loop. */
  joined(key: string, { texts }: StoredItem): string | undefined {
    if (texts.length < collectionLimits.seeds || !this.#unjoined.has(key) || texts.includes(tombstone))
      return undefined;
    const seeds = texts.filter(isSeedText);
    const item = seeds.length >= collectionLimits.seeds ? readItem(seeds) : undefined;
    if (item === undefined) return undefined;
    this.#unjoined.delete(key);
    noteSeen(item, joinedSeedsStamp);
    return textOf(item);
  }

  /** Call it with each state of a key. True at most once for each `add`, so a program that deletes tombstones starts no loop. */
  needsTombstone(key: string, stored: StoredItem): boolean {
    const untouched = this.#untouched.get(key);
    if (untouched === undefined) return false;
    const { texts, dots } = stored;
    const isOwn = dots.length > 0 && this.#written.delete(key) && dots.length === 1;
    const values = texts.filter((text) => text !== tombstone);
    if (!values.every(isSeedText)) return false;
    // A plain get or an export would show a seed that stands beside a tombstone.
    if (values.length < texts.length) return values.length > 0 && this.#untouched.delete(key);
    if (!hasObsoleteWrites(key, stored) || values.some(isJoined)) {
      this.#untouched.set(key, dots);
      return false;
    }
    // Any other seed replaces nothing, so the obsolete writes were deleted. But a seed with a new dot may come from a restored backup.
    const isDeleted = dots.length === 0 || isOwn || dots.some((dot) => untouched.includes(dot));
    return isDeleted && this.#untouched.delete(key);
  }
}

/** Whether the key had no write before the seed with this context. Of the seeds that devices write at once, at least one is the first. */
export function isFirstSeed(key: string, stored: StoredItem, own: Context, calledAt: number): boolean {
  if (hasSeenAll(key, own, stored.context)) return true;
  const isLaterSeed = (text: string): boolean => isSeedText(text) && (readItem([text])?.seededAt ?? 0) >= calledAt;
  return stored.texts.every(isLaterSeed) && !hasObsoleteWrites(key, stored);
}

const isJoined = (text: string): boolean => hasSeen(readItem([text]) ?? emptyItem(), joinedSeedsStamp);
