/**
 * The items whose puts are due, and wait: because too many were due at once ([COLL-3]), or as deletes behind an earlier write ([COLL-33]).
 * They leave as the disk saves the puts before them. So the page stays responsive, no timer is needed, and a later edit finds few puts ahead of it.
 */
import { collectionLimits as limits } from '../limits.ts';

interface Items {
  isUnsaved(id: string): boolean;
  /** Whether the item's put is a delete that would overtake an earlier write. */
  isEarly(id: string): boolean;
}

export class Backlog {
  /** Oldest first, each with the wall time at which it was due. Its writes get that time ([COLL-6]). */
  readonly #writes = new Map<string, number>();
  readonly #deletes = new Map<string, number>();
  readonly #items: Items;
  /** The items that have left, and may not be saved yet. */
  #underWay: string[] = [];

  constructor(items: Items) {
    this.#items = items;
  }

  get hasDeletes(): boolean {
    return this.#deletes.size > 0;
  }

  *ids(): Iterable<string> {
    yield* this.#writes.keys();
    yield* this.#deletes.keys();
  }

  dueAt(id: string): number | undefined {
    return this.#writes.get(id) ?? this.#deletes.get(id);
  }

  add(id: string, dueAt: number, isDelete: boolean): void {
    (isDelete ? this.#deletes : this.#writes).set(id, dueAt);
  }

  /** Returns whether the item was there. */
  remove(id: string): boolean {
    return this.#writes.delete(id) || this.#deletes.delete(id);
  }

  /** Removes as many items as there is room for, or all in a flush, and returns the puts that `send` makes of them. Early deletes stay. */
  release<Put>(isFlush: boolean, send: (id: string, dueAt: number) => Put[]): Put[] {
    const isEmpty = this.#writes.size + this.#deletes.size === 0;
    this.#underWay = isEmpty ? [] : this.#underWay.filter(this.#items.isUnsaved);
    const room = limits.putsAtOnce - this.#underWay.length;
    const puts: Put[] = [];
    for (const waiting of [this.#writes, this.#deletes]) {
      for (const [id, dueAt] of waiting) {
        if ((!isFlush && puts.length >= room) || this.#items.isEarly(id)) break;
        waiting.delete(id);
        this.#underWay.push(id);
        puts.push(...send(id, dueAt));
      }
    }
    return puts;
  }
}
