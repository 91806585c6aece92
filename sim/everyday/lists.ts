/** Looks at the lists of open tabs, and decides which of list-checkers.ts applies at that moment. */
import type { Host } from '../world/host.ts';
import type { World } from '../world/world.ts';
import type { Device } from './device.ts';
import { dayOf, type Editors, type Page } from './editors.ts';
import type { Report, ShownList } from './list.ts';
import { checkCounter, checkSameList, Witness } from './list-checkers.ts';

/** In ms. */
const within = {
  /** From the last edit or arrival until all lists are equal. */
  equal: 5000,
  /** From the opening of a list until it shows what earlier tabs of its device have shown. */
  inherited: 4000,
};

export interface OpenPage extends Page {
  readonly device: Device;
  readonly openedAt: number;
}

export class Lists {
  readonly #world: World;
  readonly #editors: Editors;
  readonly #ofNodes = new Map<Host, Witness>();
  /** What each device has shown on earlier occasions. */
  readonly #ofDevices = new Map<Device, Witness>();
  /** The pages of this occasion. */
  readonly #pages = new Set<OpenPage>();
  #changedAt = 0;
  readonly #report: Report = (checker, text) => this.#world.report(checker, `${dayOf(this.#world)}: ${text}`);

  constructor(world: World, editors: Editors) {
    this.#world = world;
    this.#editors = editors;
  }

  /** An edit was made, or a node has come, so lists may differ for a moment. */
  changed(): void {
    this.#changedAt = this.#world.now;
  }

  /** The device has lost its storage, or the newer part of it. */
  forget(device: Device): void {
    this.#ofDevices.delete(device);
    for (const host of device.nodes) this.#ofNodes.delete(host);
  }

  /** `keeper`: the keeper's node, if it runs. */
  look(pages: readonly OpenPage[], keeper: Host | undefined): void {
    const { now } = this.#world;
    const [first, ...others] = pages.map((page) => this.#lookAt(page));
    if (first === undefined || now - this.#changedAt < within.equal) return;
    for (const other of others) checkSameList(first, other, this.#report);
    if (others.length > 0) this.#world.mark('lists compared');
    if (keeper === undefined) return;
    // The keeper shows no list. It has this one if it gives it to the next tab.
    this.#witness(keeper, 'an earlier tab beside this keeper', first);
    this.#world.mark('list compared with the keeper');
  }

  /** The last tab of an occasion has closed. */
  emptied(): void {
    for (const { device, tab } of this.#pages) {
      const witness = this.#ofDevices.get(device) ?? new Witness('an earlier tab of this device');
      this.#ofDevices.set(device, witness);
      const ofNode = this.#ofNodes.get(tab.host);
      if (ofNode) witness.learn(ofNode);
    }
    this.#pages.clear();
  }

  #lookAt(page: OpenPage): ShownList {
    const list = this.#editors.read(page);
    this.#pages.add(page);
    checkCounter(list, this.#report);
    this.#witness(page.tab.host, 'this node', list);
    if (this.#world.now - page.openedAt >= within.inherited)
      this.#ofDevices.get(page.device)?.check(list, this.#report);
    return list;
  }

  #witness(host: Host, name: string, list: ShownList): void {
    const witness = this.#ofNodes.get(host) ?? new Witness(name);
    this.#ofNodes.set(host, witness);
    witness.check(list, this.#report);
    witness.saw(list);
  }
}
