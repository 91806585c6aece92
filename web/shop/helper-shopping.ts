/**
 * The helpers' purchases: one at the start, and some on each side of a cut, so that healing has two versions to merge. Invariant: it is
 * no film. Each purchase is a write by the helper's own node, and the other side's cart is the one that the helper saves.
 */
import { type AddWinsMap, addWinsMap, createEditor, type NodeId, type Receipt } from '../../src/index.ts';
import type { Helpers } from '../state/room-controller.ts';
import { type CartSession, changedLines, type Line } from './cart-session.ts';

const { add, emptyMap, entries, isAddWinsMap, merge } = addWinsMap;

/** A helper takes the first item of its list that the cart lacks. The lists share no item, so each merged line has one story. */
const wishes = {
  first: ['loaf'],
  far: ['eggs', 'basil', 'pear', 'milk', 'fish', 'oil'],
  near: ['lemon', 'radish', 'cheese', 'coffee'],
} as const;

/** `first` counts from the moment that the cart is shown, the others from the cut. */
const afterMs = { first: 700, far: [400, 6000], near: 4000 } as const;

/** A write, and the nodes that have stored it. */
export interface Put {
  readonly from: NodeId;
  readonly acks: readonly NodeId[];
}

export class HelperShopping {
  /** The cart on the other side of the present cut; undefined until a helper has changed it. */
  farLines: readonly Line[] | undefined;
  lastPut: Put | undefined;
  readonly #helpers: Helpers;
  readonly #cart: CartSession;
  readonly #changed: () => void;
  #timers: ReturnType<typeof setTimeout>[] = [];
  #isCut: boolean;

  constructor(helpers: Helpers, cart: CartSession, changed: () => void) {
    this.#helpers = helpers;
    this.#cart = cart;
    this.#changed = changed;
    // The helpers shop only in a cut that this cart has seen begin. Otherwise it cannot know what their side has.
    this.#isCut = cart.state.cut?.isOver === false;
    this.#later(afterMs.first, () => {
      const { read, lines, cut } = cart.state;
      if (read && lines.length === 0 && !cut) this.#buy(helpers.nodes[1], wishes.first, emptyMap());
    });
  }

  /** Takes each new state of the cart. */
  follow(): void {
    const { cut } = this.#cart.state;
    const isCut = cut?.isOver === false;
    if (isCut === this.#isCut) return;
    this.#isCut = isCut;
    this.dispose();
    if (!isCut) return;
    this.farLines = undefined;
    const before = cut.before ?? emptyMap();
    let far = before;
    for (const ms of afterMs.far)
      this.#later(ms, () => {
        far = this.#buy(this.#sides().far[0], wishes.far, far);
        this.farLines = entries(far);
        this.#changed();
      });
    // If the visitor only watches, a helper on this side makes the second version.
    this.#later(afterMs.near, () => {
      const isUnchanged = changedLines(entries(before), this.#cart.state.lines).length === 0;
      if (isUnchanged) this.#buy(this.#sides().near[0], wishes.near, before);
    });
  }

  dispose(): void {
    for (const timer of this.#timers) clearTimeout(timer);
    this.#timers = [];
  }

  #later(ms: number, purchase: () => void): void {
    this.#timers.push(setTimeout(purchase, ms));
  }

  #sides(): { readonly near: readonly NodeId[]; readonly far: readonly NodeId[] } {
    const { store, nodes } = this.#helpers;
    const { links } = store.view();
    const isFar = (node: NodeId): boolean => links.some(({ peer, state }) => peer === node && state === 'cut');
    return { near: nodes.filter((node) => !isFar(node)), far: nodes.filter(isFar) };
  }

  /** Adds an item to the cart that the helper shows, and saves it as a page does. Returns the new cart at once. */
  #buy(helper: NodeId | undefined, items: readonly string[], shown: AddWinsMap): AddWinsMap {
    const store = helper === undefined ? undefined : this.#helpers.storeOf(helper);
    if (helper === undefined || !store || store.closed.aborted) return shown;
    const inCart = new Set(entries(shown).map(({ item }) => item));
    const [favourite = ''] = items;
    const cart = add(shown, items.find((item) => !inCart.has(item)) ?? favourite, 1, createEditor(helper)());
    const saved = ({ acks }: Receipt): void => {
      this.lastPut = { from: helper, acks };
      this.#changed();
    };
    // The write fails only if the helper is killed, or leaves, meanwhile.
    store
      .update(this.#cart.key, (siblings) => siblings.filter(isAddWinsMap).reduce(merge, cart))
      .then(saved, () => undefined);
    return cart;
  }
}
