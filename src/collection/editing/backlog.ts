/**
 * The items whose puts are due, and wait because too many were due at once ([COLL-3]). They leave as the disk saves the puts before them.
 * So the page stays responsive, no timer is needed, and a later edit finds few puts ahead of it.
 */
import { collectionLimits as limits } from '../limits.ts';

export class Backlog {
  /** Oldest first, each with the wall time at which it was due. Its writes get that time ([COLL-6]). */
  readonly ids = new Map<string, number>();
  readonly #isUnsaved: (id: string) => boolean;
  /** The items that have left, and may not be saved yet. */
  #underWay: string[] = [];

  constructor(isUnsaved: (id: string) => boolean) {
    this.#isUnsaved = isUnsaved;
  }

  /** Removes as many items as there is room for, or all in a flush, and returns the puts that `send` makes of them. */
  release<Put>(isFlush: boolean, send: (id: string, dueAt: number) => Put[]): Put[] {
    this.#underWay = this.ids.size === 0 ? [] : this.#underWay.filter(this.#isUnsaved);
    const room = limits.putsAtOnce - this.#underWay.length;
    const puts: Put[] = [];
    for (const [id, dueAt] of this.ids) {
      if (!isFlush && puts.length >= room) break;
      this.ids.delete(id);
      this.#underWay.push(id);
      puts.push(...send(id, dueAt));
    }
    return puts;
  }
}
