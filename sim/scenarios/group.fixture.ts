/** Tabs of several devices around the keeper of their room. */
import { keeperZone } from '../../src/core/dynamo/ring/kept.ts';
import type { Host } from '../world/host.ts';
import { Cluster, must, type Setup } from './cluster.ts';
import { holder, type PrefixWatcher } from './prefix.fixture.ts';

/** Each tab shows one list. */
export class Club extends Cluster {
  readonly keeper: Host;
  readonly lists = new Map<Host, PrefixWatcher>();

  constructor(size: number, setup: Setup = {}) {
    super(1, { syncedBy: 'keeper', join: 'auto', ...setup });
    this.keeper = this.world.addKeptNode(keeperZone);
    this.restart(this.keeper);
    this.lists.set(this.host(0), holder(this, this.host(0)));
    while (this.lists.size < size) this.enter();
    this.wait(15_000);
  }

  enter(): Host {
    const tab = this.join();
    this.lists.set(tab, holder(this, tab));
    return tab;
  }

  get tabs(): Host[] {
    return [...this.lists.keys()].filter(({ lives }) => lives);
  }

  get last(): Host {
    return must(this.tabs.at(-1), 'a tab');
  }

  linksOf({ id }: Host): number {
    return this.world.network.linksOf(id).length;
  }

  allShow(item: string, withinMs: number): void {
    this.until(
      () => this.tabs.every((tab) => this.lists.get(tab)?.items.includes(item)),
      `all to show ${item}`,
      withinMs,
    );
  }

  /** The messages between the tab and other nodes since then. */
  trafficOf({ id }: Host, since: number) {
    return this.arrived.filter(({ at, from, to }) => at >= since && from !== to && [from, to].includes(id));
  }
}
