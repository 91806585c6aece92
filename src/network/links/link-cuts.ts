/** Injected faults: links that are cut and healed on purpose. */
import type { NodeId } from '../../core/ids.ts';
import { healing } from './link-payloads.ts';
import type { LinkTable } from './link-table.ts';

export class LinkCuts {
  readonly #links: LinkTable;
  /** Peers whose cut was healed while there was no link over which to tell them. */
  readonly #pendingHeals = new Set<NodeId>();

  constructor(links: LinkTable) {
    this.#links = links;
  }

  cut(peers: readonly NodeId[], direction: 'both' | 'send' | 'receive'): void {
    for (const peer of peers) {
      this.#pendingHeals.delete(peer);
      this.#links.linkTo(peer)?.cut(direction);
    }
  }

  heal(peers: readonly NodeId[] = this.#links.all.map((link) => link.peer), { onlyHere = false } = {}): void {
    for (const peer of peers) {
      const link = this.#links.get(peer);
      link?.cut(undefined);
      if (onlyHere) continue;
      if (link?.isOpen) link.sendPayload(healing);
      else this.#pendingHeals.add(peer);
    }
  }

  linkUp(peer: NodeId): void {
    if (this.#pendingHeals.delete(peer)) this.#links.get(peer)?.sendPayload(healing);
  }
}
