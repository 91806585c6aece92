/**
 * Lets quorums, hinted handoff and votes treat a tab that is reachable only through the hub as an ordinary peer ([GROUP-2]). It turns changes of
 * the hub's list of tabs into verdicts of the failure detector, and into the `status` reports that gossip would have brought. It also passes on
 * the news that the hub is lost ([GROUP-7]).
 *
 * The invariant: a peer's `status` comes either from the hub or from the peer, so an older one never replaces a newer one for good.
 * Scenarios: sim/scenarios/groups.test.ts.
 */

import type { Needs } from '../../capabilities/needs.ts';
import type { Detector } from '../../dynamo/membership/detector.ts';
import type { Membership } from '../../dynamo/membership/membership.ts';
import type { NodeId } from '../../ids.ts';
import type { StatusReport } from '../../message.ts';
import type { ListedTab } from '../../messages/group-messages.ts';
import type { Handlers } from '../../step/handlers.ts';
import type { Group } from './group.ts';
import type { GroupLinks } from './group-links.ts';
import { reportOf } from './tab-list.ts';

/**
 * In ms. While the hub sleeps, a tab pings its *parent* this often: the earlier tab to which it keeps a link in case the server fails (standby.ts).
 */
const STANDBY_PING_MS = 25_000;

interface Parts {
  readonly env: Needs<'out' | 'reach' | 'rest'>;
  readonly group: Group;
  readonly groupLinks: GroupLinks;
  readonly detector: Detector;
  readonly membership: Pick<Membership, 'digest' | 'greet'>;
  readonly crowd: { groupEnded(size: number): void };
}

export interface GroupChanges {
  /**
   * The peers to treat as newly linked: those that the hub has begun to relay to, and directly linked ones that it no longer lists. The keys of the
   * latter no longer come through the hub, so they need anti-entropy.
   */
  readonly met: readonly NodeId[];
  /** The peers that are unreachable now: their only route was the hub, which no longer lists them or is itself lost. */
  readonly gone: readonly NodeId[];
  readonly reports: readonly (readonly [NodeId, StatusReport])[];
}

export class ListedPeers {
  readonly #parts: Parts;
  /** The list entries that were last passed on as `status` reports. Tabs that gossip directly with this one are left out. */
  #reported = new Map<NodeId, ListedTab>();
  /** This tab's last report to the hub, as a text to compare. */
  #told = '';
  #parentCheckedAt = 0;
  #warnedAt = Number.NEGATIVE_INFINITY;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  register(on: Handlers): void {
    on.messages.handle('hub-lost', ({ node }, from) => this.hubLost(from, node));
  }

  /** The peer's link has closed, and the other parts have dropped its `status`. If the hub still lists the peer, `update` reports its entry again. */
  peerDown(peer: NodeId): void {
    this.#reported.delete(peer);
  }

  /** Applies the hub's latest list, and returns the changes. Undefined if this node neither has a hub, nor has just lost one. */
  update(): GroupChanges | undefined {
    const { env, group, groupLinks, detector, crowd } = this.#parts;
    const { hub: hubBefore, tabs: before } = group;
    group.update();
    group.inUse = groupLinks.update();
    const { hub, tabs } = group;
    if (hub === undefined && hubBefore === undefined) return undefined;
    const unlisted = [...before.keys()].filter((node) => !tabs.has(node));
    const met = unlisted.filter((node) => env.reach.isUsableDirectly(node));
    const gone = unlisted.filter((node) => detector.via(node) === hubBefore);
    if (hub === undefined) {
      crowd.groupEnded(before.size + 1);
      this.#warn(env.self, met);
    } else {
      met.push(...this.#carry(hub));
      this.#tellHub(hub);
      this.#checkParent(hub);
    }
    return { met, gone, reports: this.#reports() };
  }

  /** Routes the listed tabs without a direct link through the hub. Returns those for which that route is new. */
  #carry(hub: NodeId): NodeId[] {
    const { env, group, detector } = this.#parts;
    const news = [...group.tabs.keys()].filter((node) => !env.reach.isDirect(node) && detector.via(node) !== hub);
    for (const node of news) detector.listed(node, hub);
    return news;
  }

  #reports(): GroupChanges['reports'] {
    const { group, membership } = this.#parts;
    const before = this.#reported;
    for (const node of group.inUse) if (before.has(node)) membership.greet(node);
    this.#reported = new Map([...group.tabs].filter(([node, tab]) => group.isQuiet(node) && tab.digest !== undefined));
    const news = [...this.#reported].filter(([node, tab]) => before.get(node) !== tab);
    return news.map(([node, tab]) => [node, reportOf(tab, membership.digest)]);
  }

  /** A list has come. Makes the next `update` send the hub a `status`, which confirms the list. */
  owesAnswer(): void {
    this.#told = '';
  }

  #tellHub(hub: NodeId): void {
    const told = JSON.stringify(this.#parts.groupLinks.told);
    if (told !== this.#told) this.#parts.membership.greet(hub);
    this.#told = told;
  }

  /**
   * Detects a frozen parent tab, whose link stays open, while the hub sleeps and pings no tab. If the parent does not answer, this tab's probe wakes
   * the hub, which then drops the parent from its list ([GROUP-10]).
   */
  #checkParent(hub: NodeId): void {
    const { env, group, groupLinks, detector } = this.#parts;
    if (!env.rest.isAsleep(hub)) this.#parentCheckedAt = env.now;
    if (env.now < this.#parentCheckedAt + STANDBY_PING_MS) return;
    this.#parentCheckedAt = env.now;
    const { parent } = groupLinks.told;
    if (parent !== undefined && group.tabs.size > 1) detector.check(parent);
  }

  /** `node` has lost the hub: either the hub is gone, or that tab is cut off from it. An idle link would show neither, so both are tested. */
  hubLost(from: NodeId, node: NodeId): void {
    const { env, group, detector } = this.#parts;
    if (group.hub === undefined || !group.has(from)) return;
    this.#parts.groupLinks.doubtHub();
    if (from === node) env.out.send(group.hub, { type: 'probe', target: node });
    const neighbours = [...group.tabs.keys()].filter((peer) => peer !== from && env.reach.isUsableDirectly(peer));
    if (this.#warn(node, neighbours)) detector.check(group.hub);
  }

  /** Tells the neighbours that `node` has lost the hub. Returns false, and sends nothing, if this node has just warned them. */
  #warn(node: NodeId, neighbours: readonly NodeId[]): boolean {
    const { now, times, out } = this.#parts.env;
    if (now < this.#warnedAt + times.suspectAfter) return false;
    this.#warnedAt = now;
    for (const peer of neighbours) out.send(peer, { type: 'hub-lost', node });
    return true;
  }
}
