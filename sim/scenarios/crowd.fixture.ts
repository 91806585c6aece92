/** A small crowd for scenarios: its limits are lower than the standard ones. */
import { ringTimesOf } from '../../src/core/config.ts';
import type { Host } from '../world/host.ts';
import { Cluster, must, type Setup } from './cluster.ts';

export class SmallCrowd extends Cluster {
  /** Eight members that have stayed, and so many visitors. */
  constructor(visitors = 16, { limits, times, ...setup }: Setup = {}) {
    super(0, {
      join: 'auto',
      ...setup,
      limits: { crowdAbove: 8, membersMax: 8, ...limits },
      times: { probation: 5000, ...times },
    });
    for (let i = 0; i < 8; i++) this.join();
    this.until(() => this.members.length === 8, 'the first tabs to be members', 700_000);
    this.wait(6000);
    this.arrive(visitors);
  }

  /** Opens this many tabs one after the other, and lets them find their gateways. */
  arrive(tabs: number): void {
    for (let i = 0; i < tabs; i++) {
      this.world.start(this.world.addHost());
      this.wait(200);
    }
    this.wait(10_000);
  }

  /** From now on, a tab counts as having stayed only after ten minutes. */
  keepVisiting(): void {
    const { n, r, w, times } = this.view(this.host(0)).ring;
    this.answer(this.host(0), {
      kind: 'configure',
      config: { n, r, w, times: { ...ringTimesOf(times), probation: 600_000 } },
    });
  }

  get members(): Host[] {
    return this.world.live().filter(({ isMember }) => isMember);
  }

  get visitors(): Host[] {
    return this.world.live().filter(({ isMember }) => !isMember);
  }

  get visitor(): Host {
    return must(this.visitors.at(-1), 'a visitor');
  }

  linksOf(host: Host): Host[] {
    return this.world.network.linksOf(host.id).map((node) => this.of(node));
  }

  gatewaysOf(visitor: Host): Host[] {
    return this.view(visitor).crowd?.gateways.map((node) => this.of(node)) ?? [];
  }

  homeOf(visitor: Host): Host {
    return must(this.gatewaysOf(visitor)[0], 'a home');
  }

  /** A key none of whose owners has a link to the visitor. */
  keyFarFrom(visitor: Host): string {
    return this.keyOwnedBy((owners) => owners.every((owner) => !this.linksOf(visitor).includes(owner)));
  }
}
