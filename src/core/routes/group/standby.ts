/**
 * Keeps the tabs of a room connected when the server fails ([GROUP-6]). They normally talk through the hub, and two tabs cannot open a WebRTC
 * link without a third party that carries their signals. So each tab keeps one *standby link* to an earlier tab, its *parent*. These links form
 * a tree, and carry nothing while the hub works. When the server is gone, they carry edits, and the signals by which the tabs make their other
 * links.
 *
 * The invariant: a parent is earlier than its child, so the links form no circle.
 * Scenarios: sim/scenarios/groups.test.ts.
 */
import { backoff } from '../../basics/backoff.ts';
import type { Needs } from '../../capabilities/needs.ts';
import type { NodeId } from '../../ids.ts';
import type { ListedTab, TabLinks } from '../../messages/group-messages.ts';
import type { Tabs } from './group.ts';

/** An idle WebRTC link still costs packets, so a tab has at most this many children. */
const CHILDREN = 2;
/** In ms, before a new tab's first attempt. Meanwhile it loads its keys, and learns of other tabs that have opened at the same time. */
const FIRST_PAUSE_MS = 1000;
/** In ms: the time for one attempt. A connection that is under way by then may still open. */
const ATTEMPT_MS = 4000;
/** In ms, after a failed attempt. */
const PAUSE = { least: 250, most: 300_000 };
/** If an attempt fails with a tab that has standby links to others, this tab's network probably blocks WebRTC. That counts as this many failures. */
const OWN_FAULT = 6;

/** A tab's *rank* is its place in the order of arrival. "Earlier" means a lower rank, or an equal rank and a smaller id. */
const byRank = (a: ListedTab, b: ListedTab): number => (a.rank ?? 0) - (b.rank ?? 0) || (a.node < b.node ? -1 : 1);

const rankAfter = (tabs: Tabs): number =>
  Math.max(0, ...[...tabs.values()].map(({ rank = 0 }) => Math.min(rank + 1, Number.MAX_SAFE_INTEGER)));

/** By tab, its neighbours in the tree. */
function neighboursIn(tabs: Iterable<ListedTab>): Map<NodeId, NodeId[]> {
  const neighbours = new Map<NodeId, NodeId[]>();
  const add = (a: NodeId, b: NodeId) => neighbours.set(a, [...(neighbours.get(a) ?? []), b]);
  for (const { node, parent } of tabs) {
    if (parent === undefined) continue;
    add(node, parent);
    add(parent, node);
  }
  return neighbours;
}

/** Names each of the `candidates` once for each further child that it can take. */
function freePlaces(candidates: readonly ListedTab[], tabs: Tabs): NodeId[] {
  const free = new Map(candidates.map(({ node }) => [node, CHILDREN]));
  for (const { parent = '' } of tabs.values()) free.set(parent, Math.max(0, (free.get(parent) ?? 0) - 1));
  return [...free].flatMap(([node, count]) => Array<NodeId>(count).fill(node));
}

/** The tabs that need a new parent: they have none, or theirs has `CHILDREN` earlier children. The first tab is the root, and needs none. */
function seekersAmong(inOrder: readonly ListedTab[]): NodeId[] {
  const children = new Map<NodeId | undefined, number>([[undefined, CHILDREN]]);
  return inOrder.slice(1).flatMap(({ node, parent }) => {
    const before = children.get(parent) ?? 0;
    children.set(parent, before + 1);
    return before < CHILDREN ? [] : [node];
  });
}

export class Standby {
  readonly #env: Needs<'reach'>;
  #rank: number | undefined;
  #parent: NodeId | undefined;
  #attempt: { readonly node: NodeId; readonly until: number } | undefined;
  /** By tab, the attempts that have failed. */
  readonly #failed = new Map<NodeId, number>();
  #failures = 0;
  #pausedUntil = 0;

  constructor(env: Needs<'reach'>) {
    this.#env = env;
  }

  /** This tab's place in the tree, which it reports to the hub for the list of tabs. */
  get told(): TabLinks {
    return {
      ...(this.#rank !== undefined && { rank: this.#rank }),
      ...(this.#parent !== undefined && { parent: this.#parent }),
    };
  }

  get #own(): ListedTab {
    return { node: this.#env.self, ...this.told };
  }

  get toDial(): NodeId[] {
    return [this.#parent, this.#attempt?.node].filter((node) => node !== undefined);
  }

  /**
   * A hidden page may stop without a further event, and its links would stay open. So it takes the last rank, which makes its children choose
   * another parent ([GROUP-10]).
   */
  stepBack(tabs: Tabs): void {
    if ([...tabs.values()].some(({ parent }) => parent === this.#env.self)) this.#rank = rankAfter(tabs);
  }

  update(tabs: Tabs): void {
    const { now, reach } = this.#env;
    if (this.#rank === undefined) {
      this.#rank = rankAfter(tabs);
      this.#pausedUntil = now + FIRST_PAUSE_MS;
    }
    for (const node of this.#failed.keys()) if (!tabs.has(node)) this.#excuse(node);
    const own = this.#own;
    const earlier = [...tabs.values()].filter((tab) => tab.rank !== undefined && byRank(tab, own) < 0).sort(byRank);
    const open = earlier.map(({ node }) => node).filter((node) => reach.isDirect(node));
    if (this.#attempt && open.includes(this.#attempt.node)) this.#parent = this.#attempt.node;
    if (!open.includes(this.#parent ?? ''))
      this.#parent = freePlaces(earlier, tabs).find((node) => open.includes(node)) ?? open.at(-1);
    if (this.#attempt?.node === this.#parent) this.#attempt = undefined;
    // If its parent has too many children, this tab looks for another one, but keeps the old link until the new one is open.
    const seekers = seekersAmong([...earlier, this.#own]);
    if (seekers.includes(own.node)) return this.#seek(earlier, tabs, seekers.length - 1);
    this.#attempt = undefined;
    this.#failures = 0;
  }

  /** `ahead`: how many earlier tabs seek a parent too. They take the first places. */
  #seek(earlier: readonly ListedTab[], tabs: Tabs, ahead: number): void {
    const { now } = this.#env;
    const attempt = this.#attempt && tabs.has(this.#attempt.node) ? this.#attempt : undefined;
    if (now < (attempt?.until ?? this.#pausedUntil)) return;
    const linked = neighboursIn(tabs.values());
    this.#attempt = undefined;
    if (attempt) return this.#giveUp(attempt.node, linked.has(attempt.node));
    const cost = (node: NodeId): number =>
      2 * (this.#failed.get(node) ?? 0) + (tabs.get(node)?.hidden ? 2 : 0) + (linked.has(node) ? 0 : 1);
    const free = freePlaces(earlier, tabs).sort((a, b) => cost(a) - cost(b));
    // The first attempt only takes this tab's place in the queue, even if that parent has no link yet: it may just have arrived. Later attempts
    // choose among the cheapest tabs.
    const first = this.#failures === 0 ? free[Math.min(ahead, free.length - 1)] : undefined;
    const node = first ?? this.#likeliest(free, earlier, cost, ahead);
    if (node !== undefined) this.#attempt = { node, until: now + ATTEMPT_MS };
  }

  /** The tab that is most likely to link. A tab without a parent also considers those that have enough children already. */
  #likeliest(
    free: readonly NodeId[],
    earlier: readonly ListedTab[],
    cost: (node: NodeId) => number,
    ahead: number,
  ): NodeId | undefined {
    const full = this.#parent === undefined ? earlier.map(({ node }) => node) : [];
    const least = Math.min(...[...free, ...full].map(cost));
    const best = [free, full]
      .map((nodes) => nodes.filter((node) => cost(node) === least))
      .find(({ length }) => length > 0);
    return best?.[ahead % best.length];
  }

  #giveUp(node: NodeId, hasOtherLinks: boolean): void {
    this.#failed.set(node, (this.#failed.get(node) ?? 0) + 1);
    this.#failures += hasOtherLinks ? OWN_FAULT : 1;
    this.#pausedUntil = this.#env.now + backoff(PAUSE, this.#failures);
  }

  /**
   * Forgets the failed attempts with a tab that has left, since its leaving may have caused them. If no other attempt has failed, the backoff ends.
   */
  #excuse(node: NodeId): void {
    this.#failed.delete(node);
    if (this.#failed.size > 0) return;
    this.#failures = 0;
    this.#pausedUntil = 0;
  }

  /** For each tab that the tree reaches, the neighbour on the way to it. */
  routes(tabs: Tabs): Map<NodeId, NodeId> {
    const { self } = this.#env;
    const neighbours = neighboursIn([this.#own, ...tabs.values()]);
    const routes = new Map((neighbours.get(self) ?? []).map((node) => [node, node]));
    for (const [node, first] of routes)
      for (const next of neighbours.get(node) ?? []) if (next !== self && !routes.has(next)) routes.set(next, first);
    return routes;
  }
}
