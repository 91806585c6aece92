/**
 * The cart that a tab shows: the store's versions, merged, plus this tab's clicks that they lack. Invariant: no earlier cart is
 * remembered, so a restore, a delete or a chosen version holds.
 */
import { type AddWinsMap, addWinsMap } from '../../src/index.ts';
import { includes } from './added-by.ts';

const { addWins, emptyMap, merge } = addWinsMap;

export type Change = (cart: AddWinsMap) => AddWinsMap;

interface Click {
  readonly change: Change;
  /** The cart that the click has changed, and the result. */
  before: AddWinsMap;
  after: AddWinsMap;
  /** Whether a write with this click has its receipt. */
  isSaved: boolean;
}

/**
 * If the cart continues the one that the user has clicked on, the click is merged, so that a removal takes only what the user has seen.
 * Otherwise the cart was replaced. A merge would bring the old one back, so the click is repeated.
 */
const applied = (cart: AddWinsMap, { change, before, after }: Click): AddWinsMap =>
  includes(cart, before) ? merge(cart, after) : change(cart);

export class ShownCart {
  #stored = emptyMap();
  /** Oldest first. */
  #clicks: Click[] = [];

  get cart(): AddWinsMap {
    return this.#clicks.at(-1)?.after ?? this.#stored;
  }

  click(change: Change): void {
    const before = this.cart;
    this.#clicks.push({ change, before, after: change(before), isSaved: false });
  }

  /** Whether these versions lack a part of the last ones. An edit or a merge never does. */
  isReplacedBy(versions: readonly AddWinsMap[]): boolean {
    return !includes(addWins(versions), this.#stored);
  }

  /** Takes the versions from the watch. `mayLag`: they are under quorum, and may be older than this tab's last receipt. */
  read(versions: readonly AddWinsMap[], mayLag: boolean): void {
    const clicks = this.#clicks.filter(({ isSaved }) => mayLag || !isSaved);
    this.#stored = addWins(versions);
    this.#clicks = [];
    for (const click of clicks) {
      const [before, after] = [this.cart, applied(this.cart, click)];
      if (!includes(before, after)) this.#clicks.push(Object.assign(click, { before, after }));
    }
  }

  /**
   * The cart to write in place of these versions, and the function to call at its receipt. It includes the shown cart, because a read
   * during a cut may miss the version from which the user has removed something.
   */
  toWrite(versions: readonly AddWinsMap[]): { readonly cart: AddWinsMap; saved(): void } {
    const clicks = [...this.#clicks];
    const saved = (): void => {
      for (const click of clicks) click.isSaved = true;
    };
    return { cart: versions.reduce(merge, this.cart), saved };
  }
}
