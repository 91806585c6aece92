/**
 * The groups of `cut`, `cutOneWay` and `slow`. A test whose fault hits nothing would pass without having tested anything, so such a call
 * fails.
 */
import type { NodeId } from '../../api/api.ts';
import { unlessGone } from './crash.ts';
import { lacksKeeper, peersOf } from './readings.ts';
import { isTab, type RingTab } from './tab.ts';

/** A node in a group of `cut`: a tab, `ring.keeper`, or `{ id }` for a node outside of the browser, such as a script. */
export interface RingNode {
  readonly id: NodeId;
}

export type Groups = readonly (readonly RingNode[])[];

/** A fault of the paths between nodes that share no group. */
export type PathFault =
  | { readonly method: 'cut' | 'cutOneWay'; readonly groups: Groups }
  | { readonly method: 'slow'; readonly groups: Groups; readonly ms: number };

type Method = PathFault['method'];

export const keeper: RingNode = Object.freeze({ id: 'keeper' });

const examples = {
  cut: 'as in ring.cut([ada], [ben]) or ring.cut([ada], [ring.keeper])',
  cutOneWay: 'as in ring.cutOneWay([ada], [ben])',
  slow: 'as in ring.slow(500, [ada], [ben]) or ring.slow(500, [ada], [ring.keeper])',
  heal: 'as in ring.heal([ada], [ben]). Without arguments, it ends all faults',
};

/** A fault and its heal may name a tab by different objects. */
const identityOf = (node: RingNode): unknown => (isTab(node) ? node.page : node.id);
const has = (group: readonly RingNode[], node: RingNode): boolean => group.map(identityOf).includes(identityOf(node));

export const actionOf = (fault: PathFault): string => (fault.method === 'slow' ? `slow ${fault.ms} ms` : fault.method);

/** A keeper that no group names must not carry data around the fault. So it gets a group of its own, or joins the receivers. */
export function withKeeper(method: Method, groups: Groups): Groups {
  const [from = [], to = []] = groups;
  if (has(groups.flat(), keeper)) return groups;
  return method === 'cutOneWay' ? [from, [...to, keeper]] : [...groups, [keeper]];
}

/** Whether these are the fault's groups. Their order counts only in a one-way cut. */
export function hasGroups(fault: PathFault, groups: Groups): boolean {
  const isOneWay = fault.method === 'cutOneWay';
  if (isOneWay && groups.length !== 2) return false;
  const covers = (some: Groups, others: Groups): boolean =>
    some.every(
      (group, at) =>
        group.length === 0 ||
        (isOneWay ? others.slice(at, at + 1) : others).some(
          (other) => group.every((node) => has(other, node)) && other.every((node) => has(group, node)),
        ),
    );
  const [own, given] = [withKeeper(fault.method, fault.groups), withKeeper(fault.method, groups)];
  return covers(own, given) && covers(given, own);
}

/** No groups stand for all faults. As a callback, as in `then(ring.heal)` or `forEach(ring.heal)`, the method gets other arguments. */
export function groupsOfHeal(given: Groups): Groups {
  const [first, second]: readonly unknown[] = given;
  const isNode = (node: unknown) => isTab(node) || /^(keeper|[a-z2-7]{12})$/.test(Object(node).id);
  if (given.length > 1 && Array.isArray(first)) return given;
  return typeof second !== 'number' && [first].flat(2).some(isNode) ? given : [];
}

export function checkGroups(method: Method | 'heal', groups: Groups): void {
  const isGroup = (group: unknown) => Array.isArray(group) && group.every((node) => typeof node?.id === 'string');
  if (!groups.every(isGroup) || (method === 'cutOneWay' && groups.length !== 2))
    throw new TypeError(`ring.${method} takes a list of tabs for each side, ${examples[method]}`);
}

/** The pairs of nodes that share no group. */
function pairsApart(groups: Groups): (readonly RingNode[])[] {
  const nodes = groups.flat();
  return nodes.flatMap((one) =>
    nodes.flatMap((other) => (groups.some((group) => has(group, one) && has(group, other)) ? [] : [[one, other]])),
  );
}

/** `running`: the tabs that can be asked. */
export async function checkFault({ method, groups }: PathFault, running: readonly RingTab[]): Promise<void> {
  const hitsNothing = (why: string): Error =>
    new Error(`ring.${method} would ${method === 'slow' ? 'slow' : 'cut'} nothing: ${why}`);
  checkGroups(method, groups);
  const nodes = groups.flat();
  const pairs = pairsApart(groups);
  if (groups.filter((group) => group.length > 0).length < 2 || !nodes.some(isTab))
    throw hitsNothing(`name two sides, ${examples[method]}`);
  if (method === 'cutOneWay' && nodes.some((node) => groups.every((group) => has(group, node))))
    throw new Error('ring.cutOneWay: a node is both among the senders and among the receivers. Name it only once');
  if (pairs.length === 0) throw hitsNothing('each pair of these nodes shares a group, so all of them reach each other');

  const tabs = running.filter((tab) => has(nodes, tab));
  const ask = <R>(question: (tab: RingTab) => Promise<R>) =>
    Promise.all(tabs.map((tab) => unlessGone(tab.page, question(tab))));
  const isOnlyFromKeeper = pairs.every((pair) => has(pair, keeper));
  if (isOnlyFromKeeper && (await ask(({ store }) => store.evaluate(lacksKeeper))).includes(true))
    throw hitsNothing(
      "the server has no keeper. Start it with --keep, or use tabring({ keep: true }) in Vite's configuration",
    );
  const scripts = nodes.filter((node) => node.id !== keeper.id && !isTab(node));
  if (scripts.length === 0) return;
  const met = (await ask(({ store }) => store.evaluate(peersOf))).flat();
  const stranger = scripts.find(({ id }) => !met.includes(id));
  if (stranger && tabs.length > 0)
    throw hitsNothing(`no tab has met the node ${JSON.stringify(stranger.id)}. Wait until it has joined`);
  // Only tabs enforce a fault. A keeper in a group of its own reaches no tab, so it carries nothing.
  if (pairsApart(method === 'cutOneWay' ? withKeeper(method, groups) : groups).some((pair) => !pair.some(isTab)))
    throw hitsNothing('scripts and the keeper still reach each other. Put them on the same side');
}
