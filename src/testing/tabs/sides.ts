/**
 * Says which pages and nodes are on which side of one cut ([FIX-2]). A side is the index of a group. The invariant: a node never changes
 * its side, since it would take its data along.
 */
import type { Page } from '@playwright/test';
import type { NodeId } from '../../api/api.ts';

export class Sides {
  readonly #groups: readonly Set<Page | NodeId>[];

  /** One group has the id `keeper`, which stands for all kept nodes that no group names. */
  constructor(groups: readonly (readonly (Page | NodeId)[])[]) {
    this.#groups = groups.map((group) => new Set(group));
  }

  get nodes(): NodeId[][] {
    return this.#groups.map((group) => [...group].filter((member) => typeof member === 'string'));
  }

  /** A test may name a tab in several groups. */
  of(member: Page | NodeId): number[] {
    return this.#groups.flatMap((group, side) => (group.has(member) ? side : []));
  }

  /** Whether both have a side, and not the same one. */
  separates(one: Page | NodeId, other: Page | NodeId): boolean {
    const [near, far] = [this.of(one), this.of(other)];
    return near.length > 0 && far.length > 0 && !near.some((side) => far.includes(side));
  }

  /** An unnamed page takes the side of its node, or else the only side of its device. A new node takes the side of its page. */
  place(page: Page, node: NodeId): void {
    const isOfDevice = (member: Page | NodeId) => typeof member !== 'string' && member.context() === page.context();
    const ofDevice = this.#groups.flatMap((group, side) => ([...group].some(isOfDevice) ? side : []));
    this.join(page, this.of(node));
    if (ofDevice.length === 1) this.join(page, ofDevice);
    this.join(node, this.of(page));
  }

  /** It does nothing if the member has a side. */
  join(member: Page | NodeId, sides: readonly number[]): void {
    if (this.of(member).length === 0) for (const side of sides) this.#groups[side]?.add(member);
  }
}
