/** The groups of `cut`. A test whose cut separates nothing would pass without having tested anything, so such a call fails ([FIX-1]). */
import type { NodeId } from '../../api/api.ts';
import { lacksKeeper, peersOf } from './readings.ts';
import { isTab, type RingTab } from './tab.ts';

/** A node in a group of `cut`: a tab, `ring.keeper`, or `{ id }` for a node outside of the browser, such as a script. */
export interface RingNode {
  readonly id: NodeId;
}

export const keeper: RingNode = Object.freeze({ id: 'keeper' });

const example = 'as in ring.cut([ada], [ben]) or ring.cut([ada], [ring.keeper])';
const nothingCut = (why: string): Error => new Error(`ring.cut would cut nothing: ${why}`);

/** `running`: the tabs that can be asked. */
export async function checkCut(groups: readonly (readonly RingNode[])[], running: readonly RingTab[]): Promise<void> {
  if (!groups.every((group) => Array.isArray(group) && group.every((node) => typeof node?.id === 'string')))
    throw new TypeError(`ring.cut takes a list of tabs for each side, ${example}`);
  const sides = groups.filter((group) => group.length > 0);
  const nodes = [...new Set(sides.flat())];
  if (sides.length < 2 || nodes.length < 2 || !nodes.some(isTab)) throw nothingCut(`name two sides, ${example}`);
  if (sides.filter((side) => side.includes(keeper)).length > 1)
    throw nothingCut('the keeper would link the sides. Put it on one side, or on none');

  const stores = running.filter((tab) => nodes.includes(tab)).map(({ store }) => store);
  const isOnlyFromKeeper = sides.filter((side) => side.some((node) => node !== keeper)).length < 2;
  if (isOnlyFromKeeper && (await stores[0]?.evaluate(lacksKeeper)))
    throw nothingCut(
      "the server has no keeper. Start it with --keep, or use tabring({ keep: true }) in Vite's configuration",
    );
  const scripts = nodes.filter((node) => node !== keeper && !isTab(node));
  if (scripts.length === 0) return;
  const met = (await Promise.all(stores.map((store) => store.evaluate(peersOf)))).flat();
  const stranger = scripts.find(({ id }) => !met.includes(id));
  if (stranger && stores.length > 0)
    throw nothingCut(`no tab has met the node ${JSON.stringify(stranger.id)}. Wait until it has joined`);
  // Only tabs enforce a cut.
  if (sides.filter((side) => !side.every(isTab)).length > 1)
    throw nothingCut('scripts and the keeper still reach each other. Put them on the same side');
}
