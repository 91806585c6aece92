/**
 * Says which pages and nodes are on which side of one fault. A side is the index of a group. The invariant: a node never changes
 * its side, since it would take its data along.
 */
import type { Page } from '@playwright/test';
import type { NodeId } from '../../api/api.ts';

export class Sides {
  /** If set, there are two groups, and the fault hits only the messages from the first to the second. */
  readonly isOneWay: boolean;
  readonly #groups: readonly Set<Page | NodeId>[];

  /** The id `keeper` is in at least one group. It stands for all kept nodes that no group names. */
  constructor(groups: readonly (readonly (Page | NodeId)[])[], isOneWay = false) {
    this.isOneWay = isOneWay;
    this.#groups = groups.map((group) => new Set(group));
  }

  get nodes(): NodeId[][] {
    return this.#groups.map((group) => [...group].filter((member) => typeof member === 'string'));
  }

  /** A test may name a tab in several groups. */
  of(member: Page | NodeId): number[] {
    return this.#groups.flatMap((group, side) => (group.has(member) ? side : []));
  }

  /** Whether both have a side, and they share none. */
  separates(one: Page | NodeId, other: Page | NodeId): boolean {
    const [near, far] = [this.of(one), this.of(other)];
    return near.length > 0 && far.length > 0 && !near.some((side) => far.includes(side));
  }

  /** Whether the fault hits the messages from one to the other. */
  hits(from: Page | NodeId, to: Page | NodeId): boolean {
    return this.separates(from, to) && (!this.isOneWay || this.of(from).includes(0));
  }

  /** An unnamed page takes the sides of its node, or else those that all pages of its device have. A new node takes the sides of its page. */
  place(page: Page, node: NodeId): void {
    const isOfDevice = (member: Page | NodeId) => typeof member !== 'string' && member.context() === page.context();
    const ofDevice = this.#groups.flatMap((group) => [...group].filter(isOfDevice).map((member) => this.of(member)));
    this.join(page, this.of(node));
    if (new Set(ofDevice.map(String)).size === 1) this.join(page, ofDevice.flat());
    this.join(node, this.of(page));
  }

  /** It does nothing if the member has a side. */
  join(member: Page | NodeId, sides: readonly number[]): void {
    if (this.of(member).length === 0) for (const side of sides) this.#groups[side]?.add(member);
  }
}
