/** Which tabs have put an item into a cart. The cart has this already: the tag of each edit begins with its editor's node. */
import { type AddWinsMap, addWinsMap, type NodeId } from '../../src/index.ts';

/** The node of an editor, or of a tag. An editor's name is its node, a dot, and its session. */
export const nodeOfEditor = (editor: string): NodeId => editor.slice(0, editor.lastIndexOf('.'));

/** For each item, the nodes of which some addition is left. */
export const addersOf = ({ entries, seen }: AddWinsMap): ReadonlyMap<string, readonly NodeId[]> =>
  new Map(
    entries.map(([item, shares]) => {
      const left = shares.filter((share) => addWinsMap.entries({ entries: [[item, [share]]], seen }).length > 0);
      return [item, [...new Set(left.map(([tag]) => nodeOfEditor(tag)))]];
    }),
  );
