/**
 * The list by which the hub tells each tab of a room about the other tabs ([GROUP-2]). An entry is a tab's last gossip (`status`) in short
 * form. Checksums let the hub send only the entries that have changed. Each tab gets the list without its own entry.
 */

import { checksumOf } from '../../basics/utf8.ts';
import type { Ring } from '../../dynamo/ring/fold.ts';
import type { NodeId } from '../../ids.ts';
import type { MessageOf, StatusReport } from '../../message.ts';
import type { ListedTab } from '../../messages/group-messages.ts';

export function listedTabOf(node: NodeId, status: MessageOf<'status'> | undefined, ring: Ring): ListedTab {
  if (status === undefined) return { node };
  const { digest, zone, extras, hints, hidden, leaves, stored } = status;
  const { rank, parent, isDirect } = status.group ?? {};
  const isOfRing = ring.known.has(node) || extras.length + hints.length > 0;
  return {
    node,
    digest: isOfRing ? digest : '',
    ...(zone !== undefined && { zone }),
    ...(extras.length > 0 && { extras }),
    ...(hints.length > 0 && { hints }),
    ...(hidden && { hidden }),
    ...(leaves && { leaves }),
    ...(!stored && { unstored: true }),
    ...(rank !== undefined && { rank }),
    ...(parent !== undefined && { parent }),
    ...(isDirect && { isDirect }),
  };
}

export function reportOf(tab: ListedTab, ownDigest: string): StatusReport {
  const { digest, zone, extras = [], hints = [], hidden = false, leaves = false, unstored } = tab;
  const stored = Boolean(digest) && !unstored;
  return { digest: digest || ownDigest, stored, extras, hints, hidden, leaves, ...(zone !== undefined && { zone }) };
}

export class TabList {
  readonly lacksKeys: boolean;
  /** Equal lists have equal checksums, also in another run of the hub. */
  readonly checksum: number;
  readonly #tabs: readonly ListedTab[];
  readonly #checksums: ReadonlyMap<NodeId, number>;

  constructor(tabs: readonly ListedTab[], lacksKeys: boolean) {
    this.lacksKeys = lacksKeys;
    this.#tabs = tabs;
    this.#checksums = new Map(tabs.map((tab) => [tab.node, checksumOf(JSON.stringify(tab))]));
    this.checksum = [...this.#checksums.values()].reduce((sum, each) => (sum + each) >>> 0, Number(lacksKeys));
  }

  has(node: NodeId): boolean {
    return this.#checksums.has(node);
  }

  checksumFor(receiver: NodeId): number {
    return (this.checksum - (this.#checksums.get(receiver) ?? 0)) >>> 0;
  }

  /** `before`: the list that the receiver already has, so that the message needs only the changes. Without it, the message has the whole list. */
  messageFor(receiver: NodeId, before: TabList | undefined): MessageOf<'group'> {
    const known = before ? before.#checksums : new Map<NodeId, number>();
    const gone = [...known.keys()].filter((node) => !this.has(node));
    return {
      type: 'group',
      checksum: this.checksumFor(receiver),
      tabs: this.#tabs.filter(({ node }) => node !== receiver && known.get(node) !== this.#checksums.get(node)),
      ...(before && { after: before.checksumFor(receiver) }),
      ...(gone.length > 0 && { gone }),
      ...(this.lacksKeys && { lacksKeys: true }),
    };
  }
}
