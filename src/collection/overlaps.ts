/** Warns of collections whose prefixes overlap ([COLL-23]). */
import type { CollectionStore } from './surroundings.ts';

/** The prefixes that each store has opened, by its signal `closed`, which all handles of a store share. */
const opened = new WeakMap<AbortSignal, Set<string>>();
/** Above this number, the oldest prefix is forgotten. */
const prefixesMax = 1000;

export function warnOfOverlap({ closed }: CollectionStore, prefix: string): void {
  const known = opened.get(closed) ?? new Set<string>();
  if (known.has(prefix)) return;
  const others = [...known];
  opened.set(closed, new Set([...others, prefix].slice(-prefixesMax)));
  const other = others.find((each) => each.startsWith(prefix) || prefix.startsWith(each));
  if (other === undefined) return;
  const [outer, inner] = [prefix, other].sort().map((each) => JSON.stringify(each));
  console.warn(
    `Tabring: the prefixes ${outer} and ${inner} overlap, so the first collection shows, and can delete, the items of the second: ` +
      "choose prefixes of which none begins with another, such as 'task/' and 'taskArchive/'",
  );
}
