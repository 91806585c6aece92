/**
 * Finds the carts that a merge has joined: one for each side, and the cart that the sides began with. Invariant: each of them is a cart
 * that this tab has had or read, or the merge of one side's versions. A cart that it has not seen is left out, never worked out.
 *
 * After a cut the versions arrive in any order: a side's early cart before its last one, or a merge by another tab before both.
 */
import { type AddWinsMap, addWinsMap, type NodeId } from '../../src/index.ts';
import { editorsOf, includes } from './added-by.ts';

const { addWins, merge } = addWinsMap;

export interface Side {
  readonly cart: AddWinsMap;
  /** Whether this tab's own cart has led to it. */
  readonly isOwn: boolean;
}

export interface Met {
  /** Side A first. */
  readonly sides: readonly Side[];
  /** A cart that all sides have continued; undefined if this tab has never had it. */
  readonly before: AddWinsMap | undefined;
  /** Whether `before` is the cart at the beginning of this tab's cut. Otherwise it is the last one that the sides had in common. */
  readonly isFromCut: boolean;
  /** Whether tabs were out of reach while the sides were edited. */
  readonly apart: boolean;
}

/** This tab's knowledge of a time in which tabs were out of reach. */
export interface Parting {
  /** Whether this tab has cut links. Otherwise other tabs have only been silent. */
  readonly isCut: boolean;
  /** The cart when the cut began, or when this tab noticed the silence. */
  readonly before?: AddWinsMap | undefined;
  /** Without a cut: whether a tab was among the silent ones. */
  readonly wasLost?: (node: NodeId) => boolean;
  readonly split?: Split | undefined;
}

export interface Split {
  /** The number of this tab's side. */
  readonly own: number;
  sideOf(node: NodeId): number;
}

/** So many of this tab's carts are kept, to find the one that the sides began with. */
const mostPast = 100;

export class Meeting {
  /** Oldest first. Each includes the ones before it. */
  #past: readonly AddWinsMap[] = [];
  #parting: Parting | undefined;
  /** The sides that have met since the last parting. */
  #sides: readonly Side[] = [];

  /** Whether a split of the room has parted the tabs. It may be over. */
  get isOfSplit(): boolean {
    return this.#parting?.split !== undefined;
  }

  /** Takes each cart that this tab shows. */
  had(cart: AddWinsMap): void {
    const last = this.#past.at(-1);
    if (!last || !includes(last, cart)) this.#past = [...this.#past.slice(1 - mostPast), cart];
  }

  /** The cart was replaced, as by a restore, so no side continues the carts that this tab has had. */
  forget(): void {
    this.#past = [];
    this.#sides = [];
  }

  /** Tabs have gone out of reach; undefined: they have been back for so long that all their versions have arrived. */
  part(parting: Parting | undefined): void {
    this.#parting = parting;
    this.#sides = [];
  }

  /** A page that opens during a split learns of its sides after its first cuts. */
  learn(split: Split): void {
    if (this.#parting) this.#parting = { ...this.#parting, split };
  }

  /**
   * Takes the store's versions. Undefined if they bring no merge, or nothing new about the last one.
   * `ours`: this tab's cart without them. `isSealed`: no link crosses the split yet, or no silent tab is back.
   */
  hear(ours: AddWinsMap, versions: readonly AddWinsMap[], isSealed: boolean): Met | undefined {
    const known = this.#sides;
    const result = addWins(known.map(({ cart }) => cart));
    const isAfter = (cart: AddWinsMap): boolean => known.length > 0 && includes(cart, result);
    const parting = versions.every(isAfter) ? undefined : this.#parting;
    if (!parting) return this.#met(sidesOf(versions, ours), undefined);
    const news = versions.filter((cart) => !includes(result, cart) && continuedBy(cart, known).length < 2);
    if (known.length > 0 && news.length === 0) return undefined;
    const goesOn = includes(result, ours) || news.every((cart) => continuedBy(cart, known).length > 0);
    // This tab's last save may still be under way, so the store may never show its cart beside the other side's.
    const first = parting.isCut ? [ours, ...versions] : versions;
    const own = known.find(({ isOwn }) => isOwn)?.cart ?? ours;
    const found =
      known.length > 0 && goesOn ? sidesOf([...known.map(({ cart }) => cart), ...news], own) : sidesOf(first, ours);
    const sides = parting.split ? bySplit(found, own, parting.split, isSealed) : ordered(found, parting);
    const met = this.#met(sides, isPartedBy(parting, sides, isSealed) ? parting : undefined);
    if (met?.apart) this.#sides = sides;
    return met;
  }

  #met(sides: readonly Side[], parting: Parting | undefined): Met | undefined {
    if (sides.length < 2) return undefined;
    const carts = sides.map(({ cart }) => cart);
    const atCut = parting?.before && isBaseOf(parting.before, carts) ? parting.before : undefined;
    const last = atCut ?? this.#past.findLast((cart) => carts.every((side) => includes(side, cart)));
    const before = last && isBaseOf(last, carts) ? last : undefined;
    // If the sides share a later cart than that of the cut, the cut has not parted them.
    const isLater = !atCut && before && parting?.before && includes(before, parting.before);
    const isFromCut = atCut !== undefined && parting?.isCut === true;
    return { sides, before, isFromCut, apart: parting !== undefined && !isLater };
  }
}

/** While one tab is silent, two others may click at the same time. Their versions were not edited apart. */
function isPartedBy({ wasLost }: Parting, sides: readonly Side[], isSealed: boolean): boolean {
  if (!wasLost) return true;
  const carts = sides.map(({ cart }) => cart);
  return sides.some(({ cart, isOwn }) => {
    const editors = editorsOf(cart, carts);
    // A removal has no editor.
    return editors.length > 0 ? editors.some(wasLost) : !isOwn && !isSealed;
  });
}

const continuedBy = (cart: AddWinsMap, sides: readonly Side[]): Side[] =>
  sides.filter((side) => includes(cart, side.cart));

/**
 * The carts that no other one continues. A tab that is cut off cannot read the version that it continues, so both exist, but only one
 * was edited.
 */
function sidesOf(versions: readonly AddWinsMap[], ours: AddWinsMap): Side[] {
  const distinct = [...new Map(versions.map((cart) => [JSON.stringify(cart), cart])).values()];
  const carts = distinct.filter((cart) => !distinct.some((other) => other !== cart && includes(other, cart)));
  const [own, another] = carts.filter((cart) => includes(cart, ours));
  return carts.map((cart) => ({ cart, isOwn: cart === own && !another }));
}

/** Without a split, the sides have no letters yet. The tab that has cut its links is on side A, also as the other tabs see it. */
const ordered = (sides: readonly Side[], { isCut }: Parting): Side[] =>
  sides.toSorted((one, other) => (Number(other.isOwn) - Number(one.isOwn)) * (isCut ? 1 : -1));

/** Two tabs of one side may have written at the same time. Their versions are one side's cart. */
function bySplit(sides: readonly Side[], ours: AddWinsMap, { own, sideOf }: Split, isSealed: boolean): Side[] {
  const isFar = ({ cart, isOwn }: Side): boolean => {
    const editors = editorsOf(cart, [ours]);
    // A removal has no editor.
    return editors.length > 0 ? editors.some((node) => sideOf(node) !== own) : !isOwn && !isSealed;
  };
  const [far, near] = [sides.filter(isFar), sides.filter((side) => !isFar(side))].map((some) =>
    addWins(some.map(({ cart }) => cart)),
  );
  if (!far || !near || includes(near, far) || includes(far, near)) return [];
  const both = [
    { cart: merge(near, ours), isOwn: true },
    { cart: far, isOwn: false },
  ];
  return own === 0 ? both : both.toReversed();
}

/** Whether the sides have parted at this cart: each continues it, and no two share an edit that it lacks. */
const isBaseOf = (base: AddWinsMap, carts: readonly AddWinsMap[]): boolean =>
  carts.every(
    (cart, at) => includes(cart, base) && carts.slice(0, at).every((other) => !shareNewerEdit(cart, other, base)),
  );

function shareNewerEdit(one: AddWinsMap, other: AddWinsMap, base: AddWinsMap): boolean {
  const rangesIn = ({ seen }: AddWinsMap, editor: string) => seen.find(([each]) => each === editor)?.[1] ?? [];
  return one.seen.some(([editor, ranges]) =>
    ranges.some(([from, to]) =>
      rangesIn(other, editor).some(([start, end]) => {
        const [first, last] = [Math.max(from, start), Math.min(to, end)];
        return first <= last && !rangesIn(base, editor).some(([least, most]) => least <= first && last <= most);
      }),
    ),
  );
}
