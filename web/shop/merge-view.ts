/**
 * The sides of a merge as lines, and for each line what the sides did and which rule decided. Invariant: the quantities are those of the
 * real merge, and a rule is named only if it leads to them.
 */
import { type AddWinsMap, addWinsMap } from '../../src/index.ts';
import { type Addition, additionsTo, quantityOf, setQuantityOf } from './added-by.ts';
import type { Met } from './meeting.ts';

const { addWins, entries, merge, remove } = addWinsMap;

type Line = Readonly<ReturnType<typeof entries>[number]>;

export interface MergeView extends Pick<Met, 'isFromCut' | 'apart'> {
  /** Undefined if this tab has not seen the cart that the sides began with. */
  readonly before: readonly Line[] | undefined;
  readonly sides: readonly { readonly lines: readonly Line[]; readonly isOwn: boolean }[];
  /** Each item of any of the carts. One that the merged cart lacks has the quantity 0. */
  readonly result: readonly MergeLine[];
}

export interface MergeLine extends Line {
  /** The quantity that the sides began with; undefined if it is not known. */
  readonly was: number | undefined;
  /** The changes of the sides that have made one. */
  readonly acts: readonly Act[];
  /**
   * `same`: no side has changed the line. `sum`: all changes count. `removal`: a removal has not taken what another side added.
   * `largest`: of the quantities that were set, the largest holds. Undefined if the acts need no rule, or none explains them.
   */
  readonly rule: 'same' | 'sum' | 'removal' | 'largest' | undefined;
}

export interface Act {
  /** The number of the side. */
  readonly side: number;
  /** `renewed`: the side has removed the item, and added it again. `restored`: it has removed the item, and undone that. */
  readonly kind: 'added' | 'took' | 'removed' | 'renewed' | 'restored' | 'set';
  /** How many it has added or taken; for `renewed`, `restored` and `set`, how many it then had. Undefined if that is not known. */
  readonly amount: number | undefined;
  /** For `restored` and `set`, the quantity that the side has set, if it has changed that afterwards. */
  readonly typed?: number;
  /** For `added`, the tabs that have done it, unless the side has also taken some away. */
  readonly additions?: readonly Addition[] | undefined;
}

/** Undefined if the sides and their merge all have the same lines. */
export function mergeView({ sides, before, isFromCut, apart }: Met): MergeView | undefined {
  const carts = sides.map(({ cart }) => cart);
  const merged = addWins(carts);
  // Two sides that have each added one egg look alike, but their merge has both eggs.
  if (new Set([merged, ...carts].map((cart) => JSON.stringify(entries(cart)))).size < 2) return undefined;
  const items = new Set([merged, ...carts, ...(before ? [before] : [])].flatMap(entries).map(({ item }) => item));
  const others = carts.map((_, side) => addWins(carts.toSpliced(side, 1)));
  const result = [...items].map((item): MergeLine => {
    const acts = carts.flatMap((cart, side) => {
      const act = before ? actSince(before, cart, item) : actBeside(others[side] ?? cart, cart, item);
      return act ? { side, ...act } : [];
    });
    const line = { item, quantity: quantityOf(merged, item), was: before && quantityOf(before, item), acts };
    const isSame = acts.length === 0 && carts.every((cart) => quantityOf(cart, item) === line.quantity);
    return { ...line, rule: isSame ? 'same' : ruleOf(line) };
  });
  return {
    before: before && entries(before),
    sides: sides.map(({ cart, isOwn }) => ({ lines: entries(cart), isOwn })),
    result,
    isFromCut,
    apart,
  };
}

/** The changes that lead from the earlier cart to a side's. */
function actSince(before: AddWinsMap, cart: AddWinsMap, item: string): Omit<Act, 'side'> | undefined {
  const [was, is] = [quantityOf(before, item), quantityOf(cart, item)];
  if (is === 0) return was > 0 ? { kind: 'removed', amount: was } : undefined;
  const set = actOfSetting(before, cart, item);
  if (set) return set;
  if (was > 0 && quantityOf(merge(cart, remove(before, item)), item) === is) return { kind: 'renewed', amount: is };
  if (is > was) return { kind: 'added', amount: is - was, additions: additionsTo(before, cart, item) };
  return is < was ? { kind: 'took', amount: was - is } : undefined;
}

/** Without the earlier cart: what a side's cart changes in the merge of the other sides. A change that all sides have made is not seen. */
function actBeside(others: AddWinsMap, cart: AddWinsMap, item: string): Omit<Act, 'side'> | undefined {
  const merged = merge(others, cart);
  const [own, left] = [quantityOf(cart, item), quantityOf(merged, item)];
  const more = left - quantityOf(others, item);
  if (own === 0) return more < 0 ? { kind: 'removed', amount: undefined } : undefined;
  const set = actOfSetting(others, cart, item);
  if (set) return set;
  if (more > 0) return { kind: 'added', amount: more, additions: additionsTo(others, merged, item) };
  // A quantity stops at 0, so the side may have taken more than the others had left.
  return more < 0 ? { kind: 'took', amount: left > 0 ? -more : undefined } : undefined;
}

function actOfSetting(other: AddWinsMap, cart: AddWinsMap, item: string): Omit<Act, 'side'> | undefined {
  const set = setQuantityOf(cart, other, item);
  const amount = quantityOf(cart, item);
  return set && { kind: set.isUndo ? 'restored' : 'set', amount, ...(set.typed !== amount && { typed: set.typed }) };
}

function ruleOf({ acts, was, quantity }: Omit<MergeLine, 'rule'>): MergeLine['rule'] {
  if (acts.length < 2) return undefined;
  const amounts = (...kinds: Act['kind'][]) =>
    acts.flatMap(({ kind, amount = 0 }) => (kinds.includes(kind) ? amount : []));
  const sum = (...kinds: Act['kind'][]): number => amounts(...kinds).reduce((total, amount) => total + amount, 0);
  const set = amounts('set', 'restored');
  const hasRemoval = amounts('removed', 'renewed').length > 0;
  if (hasRemoval && (quantity === 0 || amounts('added', 'set', 'restored', 'renewed').length === 0)) return undefined;
  const start = set.length > 0 || hasRemoval ? Math.max(0, ...set) : was;
  if (start !== undefined && quantity !== Math.max(0, start + sum('added', 'renewed') - sum('took'))) return undefined;
  if (set.length > 1) return 'largest';
  return hasRemoval ? 'removal' : 'sum';
}

/** The lines of the merged cart. */
export const linesOf = ({ result }: MergeView): readonly MergeLine[] => result.filter(({ quantity }) => quantity > 0);

/** The lines of the merged cart that a side has changed, by their items. */
export const mergedLines = (view: MergeView | undefined): ReadonlyMap<string, MergeLine> =>
  new Map(view && linesOf(view).flatMap((line) => (line.acts.length > 0 ? [[line.item, line]] : [])));

export const itemCount = (lines: readonly { quantity: number }[]): number =>
  lines.reduce((sum, { quantity }) => sum + quantity, 0);
