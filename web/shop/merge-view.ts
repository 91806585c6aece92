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
   * `subtraction`: a subtraction has not taken what its side had not seen.
   * `largest`: of the quantities that were set, the largest holds. Undefined if the acts need no rule, or none explains them.
   */
  readonly rule: 'same' | 'sum' | 'removal' | 'subtraction' | 'largest' | undefined;
}

export interface Act {
  /** The number of the side. */
  readonly side: number;
  /** `renewed`: the side has removed the item, and added it again. `restored`: it has removed the item, and undone that. */
  readonly kind: 'added' | 'took' | 'exchanged' | 'removed' | 'renewed' | 'restored' | 'set';
  /** How many it has added or taken; for `renewed`, `restored` and `set`, how many it then had. Undefined if that is not known. */
  readonly amount: number | undefined;
  /** For `restored` and `set`, the quantity that the side has set, if it has changed that afterwards. */
  readonly typed?: number;
  /** For `exchanged`, a side that has taken some out and then added `amount`: how many it has taken, if that is known. */
  readonly taken?: number;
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
  const inMerged = byItem(merged);
  const inBefore = before && byItem(before);
  const inSides = carts.map(byItem);
  const result = [...items].map((item): MergeLine => {
    const earlier = inBefore?.(item);
    const lines = inSides.map((lineOf) => lineOf(item));
    const acts = lines.flatMap((cart, side) => {
      const act = earlier ? actSince(earlier, cart, item) : actBeside(addWins(lines.toSpliced(side, 1)), cart, item);
      return act ? { side, ...act } : [];
    });
    const line = { item, quantity: quantityOf(inMerged(item), item), was: earlier && quantityOf(earlier, item), acts };
    const isSame = acts.length === 0 && lines.every((cart) => quantityOf(cart, item) === line.quantity);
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

/** Gives the cart with only one of its items, so that the work on a line does not grow with the other lines. */
function byItem({ entries, seen }: AddWinsMap): (item: string) => AddWinsMap {
  const lines = new Map(entries.map((entry) => [entry[0], [entry]]));
  return (item) => ({ entries: lines.get(item) ?? [], seen });
}

/** How many of the cart's units the other cart has not seen. */
const newIn = (cart: AddWinsMap, other: AddWinsMap, item: string): number =>
  quantityOf(merge(cart, remove(other, item)), item);

/** The changes that lead from the earlier cart to a side's. */
function actSince(before: AddWinsMap, cart: AddWinsMap, item: string): Omit<Act, 'side'> | undefined {
  const [was, is] = [quantityOf(before, item), quantityOf(cart, item)];
  if (is === 0) return was > 0 ? { kind: 'removed', amount: was } : undefined;
  const set = actOfSetting(before, cart, item);
  if (set) return set;
  const added = newIn(cart, before, item);
  if (was > 0 && added === is) return { kind: 'renewed', amount: is };
  if (added > Math.max(0, is - was)) return { kind: 'exchanged', amount: added, taken: was + added - is };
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
  const added = newIn(cart, others, item);
  if (added > Math.max(0, more)) return { kind: added === own ? 'renewed' : 'exchanged', amount: added };
  if (more > 0) return { kind: 'added', amount: more, additions: additionsTo(others, merged, item) };
  // A subtraction stops at the units that it has seen, so the side may have taken more than the others had left of those.
  return more < 0 ? { kind: 'took', amount: left > newIn(others, cart, item) ? -more : undefined } : undefined;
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
  const gains: Act['kind'][] = ['added', 'exchanged', 'renewed'];
  if (hasRemoval && (quantity === 0 || amounts(...gains, 'set', 'restored').length === 0)) return undefined;
  const start = set.length > 0 || hasRemoval ? Math.max(0, ...set) : was;
  const takings = acts.flatMap(({ kind, amount, taken }) =>
    kind === 'took' ? [amount] : kind === 'exchanged' ? [taken] : [],
  );
  const taken = takings.reduce<number>((total, amount = 0) => total + amount, 0);
  const ifAllCount = start === undefined ? undefined : Math.max(0, start + sum(...gains) - taken);
  if (takings.length > 0 && quantity > 0 && (takings.includes(undefined) || quantity > (ifAllCount ?? quantity)))
    return 'subtraction';
  if (ifAllCount !== undefined && quantity !== ifAllCount) return undefined;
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
