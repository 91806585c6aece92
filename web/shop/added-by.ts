/** Which tabs have put an item into a cart. The cart has this already: the tag of each edit begins with its editor's node. */
import { type AddWinsMap, addWinsMap, type NodeId } from '../../src/index.ts';

export interface Addition {
  readonly node: NodeId;
  readonly quantity: number;
}

/** The node of an editor, or of a tag. An editor's name is its node, a dot, and its session. */
export const nodeOfEditor = (editor: string): NodeId => editor.slice(0, editor.lastIndexOf('.'));

const undoMark = '-undo#';

/** An undo sets the quantity, as a typed number does. So it has an editor of its own, whose tags tell the two apart. */
export const undoTag = (tag: string): string => tag.replace(/#(?=\d+$)/, undoMark);

/** For each item, the nodes of which some addition is left. */
export const addersOf = ({ entries, seen }: AddWinsMap): ReadonlyMap<string, readonly NodeId[]> =>
  new Map(
    entries.map(([item, shares]) => {
      const left = shares.filter((share) => addWinsMap.entries({ entries: [[item, [share]]], seen }).length > 0);
      return [item, [...new Set(left.map(([tag]) => nodeOfEditor(tag)))]];
    }),
  );

/**
 * How many of the item each node has added between two states of a cart. Undefined if some were also taken away: the cart does not
 * record which tab did that.
 */
export function additionsTo(before: AddWinsMap, after: AddWinsMap, item: string): Addition[] | undefined {
  const nodes = new Set([...sharesOf(before, item), ...sharesOf(after, item)].map(([tag]) => nodeOfEditor(tag)));
  const gain = (node?: NodeId): number => quantityOf(after, item, node) - quantityOf(before, item, node);
  const additions = [...nodes].map((node) => ({ node, quantity: gain(node) })).filter(({ quantity }) => quantity !== 0);
  const sum = additions.reduce((sum, { quantity }) => sum + quantity, 0);
  return sum === gain() && additions.every(({ quantity }) => quantity > 0) ? additions : undefined;
}

const sharesOf = ({ entries }: AddWinsMap, item: string) => entries.find(([each]) => each === item)?.[1] ?? [];

/** With `node`, only the part that is due to that node's edits. */
export function quantityOf(cart: AddWinsMap, item: string, node?: NodeId): number {
  const shares = sharesOf(cart, item).filter(([tag]) => node === undefined || nodeOfEditor(tag) === node);
  return addWinsMap.entries({ entries: [[item, shares]], seen: cart.seen })[0]?.quantity ?? 0;
}

/** The cart with the additions that some nodes have made in a later one, as if no other node had changed it. */
export function withAdditions(cart: AddWinsMap, later: AddWinsMap, isTheirs: (node: NodeId) => boolean): AddWinsMap {
  const nodes = editorsOf(later, [cart]).filter(isTheirs);
  const isNew = (item: string, [tag]: readonly [string, unknown]): boolean => {
    const node = nodeOfEditor(tag);
    return nodes.includes(node) && quantityOf(later, item, node) > quantityOf(cart, item, node);
  };
  const items = new Set([...cart.entries, ...later.entries].map(([item]) => item));
  const entries = [...items].map((item) => {
    const kept = sharesOf(cart, item).filter((share) => !isNew(item, share));
    return [item, [...kept, ...sharesOf(later, item).filter((share) => isNew(item, share))]] as const;
  });
  const news = later.seen.filter(([editor]) => nodes.includes(nodeOfEditor(editor)));
  const { seen } = addWinsMap.merge(cart, { entries: [], seen: news });
  // A merge sorts the entries.
  return addWinsMap.merge(addWinsMap.emptyMap(), { entries, seen });
}

/** Whether the cart has all changes of the other one. */
export const includes = (cart: AddWinsMap, other: AddWinsMap): boolean =>
  JSON.stringify(addWinsMap.merge(cart, other)) === JSON.stringify(cart);

/** The nodes with edits that another cart lacks. */
export function editorsOf(cart: AddWinsMap, carts: readonly AddWinsMap[]): NodeId[] {
  const text = ({ seen }: AddWinsMap, editor: string) => JSON.stringify(seen.find(([other]) => other === editor));
  const news = cart.seen.filter(([editor]) =>
    carts.some((other) => text(addWinsMap.merge(other, cart), editor) !== text(other, editor)),
  );
  return [...new Set(news.map(([editor]) => nodeOfEditor(editor)))];
}

/** The largest quantity of the item that was set in the cart, and that the other cart has not seen. */
export function setQuantityOf(cart: AddWinsMap, other: AddWinsMap, item: string) {
  const known = new Set(sharesOf(other, item).map(([tag]) => tag));
  return sharesOf(addWinsMap.merge(cart, other), item)
    .flatMap(([tag, share]) =>
      typeof share === 'object' && 'typed' in share && !known.has(tag)
        ? { typed: share.typed, isUndo: tag.includes(undoMark) }
        : [],
    )
    .sort((one, another) => one.typed - another.typed)
    .at(-1);
}
