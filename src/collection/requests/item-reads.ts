/**
 * A seed or a patch of an item that the tab lacks reads the item first, and the item's later edits wait for that. A set among them could be
 * stored without the network. The invariant: if the page or the store may end, no set waits long for a read ([COLL-34]).
 */
import { UnreachableError } from '../../api/errors.ts';
import { collectionLimits as limits } from '../limits.ts';
import { isPageHidden } from '../surroundings.ts';

const cutShort = (id: string): UnreachableError =>
  new UnreachableError(
    `this edit was not made: the item ${JSON.stringify(id)} had not loaded when the page was hidden or the store closed, and a later set of it could not wait; repeat the edit if you still need it`,
  );

export class ItemReads {
  /** By id, ends the wait for the read under way. The edits of an item read one at a time. */
  readonly #underWay = new Map<string, () => void>();
  /** By id, whether the last delete succeeds, until it has ended. */
  readonly #deletes = new Map<string, Promise<boolean>>();
  /** The sets that wait for earlier edits of their items. */
  readonly #sets = new Set<{ readonly id: string; readonly earlier: Promise<void> }>();
  /** The ids of the sets that can wait no longer. */
  readonly #overdue = new Set<string>();
  readonly #hasItem: (id: string) => boolean;

  constructor(hasItem: (id: string) => boolean) {
    this.#hasItem = hasItem;
  }

  /**
   * Resolves with the result of `read`, or with undefined if an earlier delete removes the item, which a read might still find.
   * If a set can wait no longer, it resolves with undefined if the item has come meanwhile, and otherwise rejects with an UnreachableError.
   */
  async run<R>(id: string, read: () => Promise<R>): Promise<R | undefined> {
    if (this.#overdue.has(id)) throw cutShort(id);
    try {
      return await new Promise<R | undefined>((resolve, reject) => {
        this.#underWay.set(id, () => (this.#hasItem(id) ? resolve(undefined) : reject(cutShort(id))));
        const afterDelete = this.#deletes.get(id)?.then((isDeleted) => (isDeleted ? undefined : read()));
        (afterDelete ?? read()).then(resolve, reject);
      });
    } finally {
      this.#underWay.delete(id);
    }
  }

  /** A delete of the item is pending until the returned function is called. */
  noteDelete(id: string): (hasSucceeded: boolean) => void {
    let end = (_: boolean): void => undefined;
    const outcome = new Promise<boolean>((resolve) => {
      end = resolve;
    });
    this.#deletes.set(id, outcome);
    return (hasSucceeded) => {
      if (this.#deletes.get(id) === outcome) this.#deletes.delete(id);
      end(hasSucceeded);
    };
  }

  /** A set waits for the earlier edits of its item, until `earlier` resolves. */
  noteSet(id: string, earlier: Promise<void>): void {
    const set = { id, earlier };
    // A page that is hidden already may end without a further event.
    const timer = isPageHidden() ? setTimeout(() => this.#end(id), limits.checkMs) : undefined;
    this.#sets.add(set);
    void earlier.then(() => {
      clearTimeout(timer);
      this.#sets.delete(set);
      this.#overdue.delete(id);
    });
  }

  /** If sets of the item can wait no longer, resolves when the last of them has its turn. */
  turnOfOverdueSet(id: string): Promise<void> | undefined {
    return this.#overdue.has(id) ? [...this.#sets].findLast((set) => set.id === id)?.earlier : undefined;
  }

  /** Ends the reads before all sets at once, since the page or the store may end. */
  endBeforeSets(): void {
    for (const { id } of this.#sets) this.#end(id);
  }

  #end(id: string): void {
    this.#overdue.add(id);
    this.#underWay.get(id)?.();
  }
}
