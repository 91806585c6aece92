/** The room of the shop: tabs open, sleep, reload, crash and close as visits.ts has drawn it. Their stores have plain keys. */
import assert from 'node:assert/strict';
import { json, openStore, type Store } from '../../../src/index.ts';
import type { Scene } from '../events.ts';
import { clock, sleep } from '../platform/clock.ts';
import type { Device } from '../platform/device.ts';
import { Tab } from '../platform/tab.ts';
import type { TappedNode } from '../wiretap.ts';
import type { Days, Outage, Visit } from './visits.ts';

/** In ms: between two tabs of a visit, and for a reload. */
const tabEvery = 3000;
const reloadTakes = 1000;

const speed = { up: 20, down: 50, roundTripMs: 20 };

/** A tab whose store is open. */
export interface ShopTab {
  readonly tab: Tab;
  readonly store: Store<string>;
  readonly node: TappedNode;
  readonly closesAt: number;
}

const sleepUntil = (at: number): Promise<void> => sleep(Math.max(0, at - clock.now));

export class CornerShop {
  /** Called for each tab that was closed or has crashed, and not for reloads. */
  onEnd = (_tab: ShopTab, _hasSibling: boolean): void => undefined;
  readonly #scene: Scene;
  readonly #tabs = new Set<ShopTab>();
  readonly #profiles = new Map<number, Device>();
  #tabCount = 0;
  /** The devices that each current network partition cuts off. */
  readonly cuts = new Set<ReadonlySet<unknown>>();

  constructor(scene: Scene, { visits, cuts, length }: Days) {
    this.#scene = scene;
    for (const visit of visits) if (visit.at < length) clock.after(visit.at, () => this.#visit(visit));
    for (const cut of cuts) if (cut.at < length) clock.after(cut.at, () => void this.#cut(cut, length));
  }

  awake(): ShopTab[] {
    return [...this.#tabs].filter(({ tab }) => tab.state === 'running');
  }

  /** The tabs that are awake, and on this one's side of all network partitions. */
  reachedBy({ tab: { device } }: ShopTab): ShopTab[] {
    return this.awake().filter(({ tab }) => device.connection.reaches(tab.device.connection));
  }

  /** `opening` resolves with undefined if the tab ends first. */
  open(device: Device, closesAt: number): { readonly tab: Tab; readonly opening: Promise<ShopTab | undefined> } {
    const { invitation, server, wiretap, log } = this.#scene.world;
    const tab = new Tab(`tab ${this.#tabCount++} of ${device.name}`, device, invitation);
    log.note(`${tab.name} opens`);
    const opening = tab.do(async () => {
      const store = await openStore({ room: 'shop', signaling: `wss://${server.host}/`, codec: json<string>() });
      const node = wiretap.nodes.get(store.view().self.id);
      assert.ok(node);
      const opened = { tab, store, node, closesAt };
      this.#tabs.add(opened);
      tab.atEnd(() => this.#tabs.delete(opened));
      return opened;
    });
    return { tab, opening };
  }

  end(): void {
    for (const { tab } of this.#tabs) tab.kill();
  }

  #isOpenOn(device: Device): boolean {
    return [...this.#tabs].some(({ tab }) => tab.device === device);
  }

  #visit(visit: Visit): void {
    const { world } = this.#scene;
    const known = this.#profiles.get(visit.profile);
    const isCleared = known && visit.cleared && !this.#isOpenOn(known);
    if (isCleared) world.retire(known);
    const device = known && !isCleared ? known : world.addDevice(speed);
    this.#profiles.set(visit.profile, device);
    for (const [at, closesAt] of visit.closings.entries())
      clock.after(at * tabEvery, () => void this.#stay(device, visit, closesAt, at === 0 ? visit.reloadAt : undefined));
  }

  async #stay(device: Device, visit: Visit, closesAt: number, reloadAt?: number): Promise<void> {
    const { tab, opening } = this.open(device, closesAt);
    for (const { at, until } of visit.sleeps.filter((each) => each.at >= clock.now)) {
      clock.after(at - clock.now, () => tab.freeze());
      clock.after(until - clock.now, () => tab.resume());
    }
    if (reloadAt !== undefined && reloadAt + reloadTakes < closesAt) {
      await sleepUntil(reloadAt);
      if (tab.state === 'running') {
        await Promise.all([tab.close(), sleep(reloadTakes)]);
        return this.#stay(device, visit, closesAt);
      }
    }
    await sleepUntil(Math.max(closesAt, tab.startedAt + reloadTakes));
    await (visit.endsBy === 'crash' ? tab.kill() : tab.close());
    const opened = await opening;
    if (opened) this.onEnd(opened, this.#isOpenOn(device));
  }

  async #cut({ until, who }: Outage, latest: number): Promise<void> {
    const present = this.#scene.random.shuffle([...new Set(this.awake().map(({ tab }) => tab.device))]);
    const apart = new Set(present.slice(0, who === 'one' ? 1 : Math.ceil(present.length / 2)));
    this.#scene.world.log.note(`-- cut off: ${[...apart].map(({ name }) => name).join(', ')}`);
    this.cuts.add(apart);
    for (const { connection } of apart) connection.island = apart;
    await sleepUntil(Math.min(until, latest));
    this.cuts.delete(apart);
    for (const device of apart) device.connection.island = [...this.cuts].findLast((cut) => cut.has(device));
  }
}
