/** A keeper, a laptop beside it, and a phone on a slow connection. All three own each key, and the laptop is closed. */
import { keeperZone } from '../../src/core/dynamo/ring/kept.ts';
import type { Host } from '../world/host.ts';
import { type ConnectionSpeed, dataCenter, InternetConnection } from '../world/internet-connection.ts';
import { longValuesIn } from '../world/long-values.ts';
import { Cluster, type Setup } from './cluster.ts';

export class PhoneRoom extends Cluster {
  readonly laptop: Host;
  readonly keeper: Host;
  readonly phone: Host;
  /** The keys that the phone calls unsynced. */
  readonly unsynced = new Set<string>();

  constructor(speed: Partial<ConnectionSpeed> = {}, setup: Setup = {}) {
    super(1, { syncedBy: 'keeper', ...setup });
    const { world } = this;
    this.laptop = this.host(0);
    this.keeper = world.addKeptNode(keeperZone);
    this.phone = world.addHost();
    for (const { id } of [this.laptop, this.keeper])
      world.network.connections.set(id, new InternetConnection(dataCenter));
    world.network.connections.set(
      this.phone.id,
      new InternetConnection({ up: 1, down: 4, roundTripMs: 150, bufferMs: 250, ...speed }),
    );
    world.observe({
      stepped: (host, _, { notices }) => {
        for (const notice of host === this.phone ? notices : [])
          if (notice.kind === 'unsynced') this.unsynced[notice.isUnsynced ? 'add' : 'delete'](notice.key);
      },
    });
    for (const host of [this.keeper, this.phone]) this.restart(host);
    this.wait(5000);
    this.close(this.laptop);
  }

  close(host: Host): void {
    if (host === this.keeper) this.world.closeStore(host);
    else this.world.stop(host, 'close');
    this.wait(500);
  }

  /** The laptop visits while the phone is closed. The phone stays closed. */
  atLaptop(act: () => void): void {
    if (this.phone.lives) this.close(this.phone);
    this.restart(this.laptop);
    act();
    this.wait(2000);
    this.close(this.laptop);
  }

  /** The phone works without a link, and closes. */
  offline(act: () => void): void {
    this.close(this.keeper);
    if (!this.phone.lives) this.restart(this.phone);
    act();
    this.close(this.phone);
    this.restart(this.keeper);
  }

  /** Returns the ms that it has taken. */
  untilSynced(): number {
    const since = this.world.now;
    this.until(() => this.unsynced.size === 0, 'all to be synced', 600_000);
    return this.world.now - since;
  }

  /** The bytes of long values that have reached the phone or have come from it. */
  get carriedBytes(): number {
    const passages = this.arrived.filter(({ from, to }) => from !== to && [from, to].includes(this.phone.id));
    return passages.flatMap(({ message }) => longValuesIn(message)).reduce((sum, { size }) => sum + size, 0);
  }
}
