/** The faults of a test. They are kept outside of the browser, and each document gets them before its own scripts run ([FIX-2]). */
import type { BrowserContext, Page } from '@playwright/test';
import type { NodeId } from '../../api/api.ts';
import { freeze, type Resume } from './freeze.ts';
import { applyFaults, type Cut, type PageFaults } from './page-faults.ts';

interface Device {
  readonly nodes: Set<NodeId>;
  isOffline: boolean;
  lacksServer: boolean;
  /** Whether Playwright has switched the browser's network off. */
  isUnplugged: boolean;
}

interface FaultyPage {
  node?: NodeId;
  /** The faults that the page has, as JSON. */
  sent?: string;
  resume?: Resume | undefined;
}

export class RingFaults {
  readonly #devices = new Map<BrowserContext, Device>();
  readonly #pages = new Map<Page, FaultyPage>();
  #cuts: readonly Cut[] = [];
  #newDevicesLackServer = false;
  #version = 0;

  /** Gives the page its faults from now on. If it was another node before, the new one takes the same sides. */
  add(page: Page, node?: NodeId): Promise<void> {
    const known = this.#pages.get(page) ?? {};
    this.#pages.set(page, known);
    if (node === undefined) return this.#send(page, known);
    const { node: old = node } = known;
    const sideOf = (cut: Cut, id: NodeId): number => cut.findIndex((group) => group.includes(id));
    if (this.#cuts.some((cut) => sideOf(cut, old) >= 0 && ![-1, sideOf(cut, old)].includes(sideOf(cut, node))))
      throw new Error(
        "The tab's node was not free, so it has opened that of a closed tab behind the cut. Reopen that tab first",
      );
    const withNode = (group: readonly NodeId[]) => (group.includes(old) ? [...group, node] : group);
    this.#cuts = this.#cuts.map((cut) => (cut.flat().includes(node) ? cut : cut.map(withNode)));
    known.node = node;
    this.#deviceOf(page).nodes.add(node);
    return this.#sendAll();
  }

  /** The page may have crashed, so it gets no further change. */
  forget(page: Page): void {
    this.#pages.delete(page);
  }

  cut(cut: Cut): Promise<void> {
    this.#cuts = [...this.#cuts, cut];
    return this.#sendAll();
  }

  async goOffline(pages: readonly Page[]): Promise<void> {
    for (const page of pages) this.#deviceOf(page).isOffline = true;
    await this.#sendAll();
    // Without a service worker, the page could not be loaded again.
    for (const page of pages) {
      if (!(await this.#isControlled(page))) continue;
      this.#deviceOf(page).isUnplugged = true;
      await page.context().setOffline(true);
    }
  }

  /** Without pages, for all devices. */
  async goOnline(pages: readonly Page[]): Promise<void> {
    for (const [context, device] of this.#devicesOf(pages)) {
      if (device.isUnplugged) await context.setOffline(false);
      device.isUnplugged = false;
      device.isOffline = false;
    }
    await this.#sendAll();
  }

  /** Without pages, for all present and later devices. */
  setServer(pages: readonly Page[], lacksServer: boolean): Promise<void> {
    if (pages.length === 0) this.#newDevicesLackServer = lacksServer;
    for (const [, device] of this.#devicesOf(pages)) device.lacksServer = lacksServer;
    return this.#sendAll();
  }

  async heal(): Promise<void> {
    this.#cuts = [];
    await this.setServer([], false);
    await this.goOnline([]);
  }

  isFrozen(page: Page): boolean {
    return !page.isClosed() && this.#pages.get(page)?.resume !== undefined;
  }

  async freeze(page: Page, isSilent: boolean): Promise<void> {
    const known = this.#pages.get(page);
    if (known) known.resume ??= await freeze(page, isSilent);
  }

  async resume(page: Page): Promise<void> {
    const known = this.#pages.get(page);
    if (known?.resume === undefined) return;
    const faults = { ...this.#faultsOf(page, known), version: ++this.#version };
    await known.resume(`(${applyFaults})(${JSON.stringify(faults)})`);
    known.resume = undefined;
    await this.#send(page, known);
  }

  async #isControlled(page: Page): Promise<boolean> {
    if (page.isClosed() || this.isFrozen(page)) return false;
    return page.evaluate(() => Boolean(navigator.serviceWorker?.controller));
  }

  #deviceOf(page: Page): Device {
    const fresh = { nodes: new Set<NodeId>(), isOffline: false, isUnplugged: false };
    const device = this.#devices.get(page.context()) ?? { ...fresh, lacksServer: this.#newDevicesLackServer };
    this.#devices.set(page.context(), device);
    return device;
  }

  #devicesOf(pages: readonly Page[]): (readonly [BrowserContext, Device])[] {
    return pages.length === 0 ? [...this.#devices] : pages.map((page) => [page.context(), this.#deviceOf(page)]);
  }

  #faultsOf(page: Page, { node }: FaultyPage): PageFaults {
    const { nodes, isOffline, lacksServer } = this.#deviceOf(page);
    // A page may open any free node of its device.
    const cuts = this.#cuts.filter((cut) => cut.flat().some((each) => nodes.has(each)));
    return {
      cuts,
      node: cuts.length > 0 ? node : undefined,
      offline: isOffline ? [...nodes] : undefined,
      lacksServer: lacksServer || isOffline,
    };
  }

  async #sendAll(): Promise<void> {
    await Promise.all([...this.#pages].map(([page, known]) => this.#send(page, known)));
  }

  async #send(page: Page, known: FaultyPage): Promise<void> {
    const faults = this.#faultsOf(page, known);
    const text = JSON.stringify(faults);
    if (known.sent === text || known.resume || page.isClosed()) return;
    known.sent = text;
    const given = { ...faults, version: ++this.#version };
    try {
      await page.addInitScript(applyFaults, given);
      // Unlike `evaluate`, this outlasts a navigation that is under way.
      if (page.url() !== 'about:blank') await page.waitForFunction(applyFaults, given);
    } catch (error) {
      if (!page.isClosed()) throw error;
    }
  }
}
