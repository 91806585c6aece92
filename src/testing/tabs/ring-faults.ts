/** The faults of a test. They belong to devices and pages, which report each node that they open ([FIX-2]). */
import type { BrowserContext, Page } from '@playwright/test';
import type { NodeId } from '../../api/api.ts';
import type { ConcurrentWrites } from './concurrent-writes.ts';
import { CutCheck, type NameOf, type Verdict } from './cut-check.ts';
import { Device } from './device.ts';
import type { RingNode } from './groups.ts';
import type { Report } from './page-reports.ts';
import { Sides } from './sides.ts';
import { unlisted } from './steps.ts';
import { isTab } from './tab.ts';

type Opened = Omit<Extract<Report, { kind: 'opened' }>, 'kind'>;

export class RingFaults {
  /** The page that has opened each node last. */
  readonly pages = new Map<NodeId, Page>();
  readonly #devices = new Map<BrowserContext, Device>();
  readonly #notes = new WeakMap<Page, ReadonlyMap<string, NodeId>>();
  #cuts: readonly { readonly sides: Sides; readonly check: CutCheck }[] = [];
  #newDevicesLackServer = false;
  readonly #writes: ConcurrentWrites<Page>;

  constructor(writes: ConcurrentWrites<Page>) {
    this.#writes = writes;
  }

  deviceOf(page: Page): Device {
    return this.#deviceIn(page.context());
  }

  /** The page's node in each room that it has opened, as its sessionStorage has them. */
  notesOf(page: Page): [room: string, node: NodeId][] {
    return [...(this.#notes.get(page) ?? [])];
  }

  async addDevice(context: BrowserContext): Promise<void> {
    await this.#deviceIn(context).ready;
    await this.#update();
  }

  /** Gives the page its faults from now on. `opened`: its exposed node, which it may have opened before it could report that. */
  async add(page: Page, opened?: Opened): Promise<void> {
    if (opened && this.#cuts.some(({ sides }) => sides.separates(page, opened.node)))
      throw new Error(
        "The tab's node was not free, so it has opened that of a closed tab behind the cut. Reopen that tab first",
      );
    if (opened) this.#place(page, opened);
    await this.deviceOf(page).add(page);
    await this.#update();
  }

  /** The new page of a tab takes the sides and nodes of the old one. */
  replace(old: Page, page: Page): void {
    for (const { sides } of this.#cuts) sides.join(page, sides.of(old));
    for (const [node, opener] of this.pages) if (opener === old) this.pages.set(node, page);
    this.#notes.set(page, new Map(this.notesOf(old)));
  }

  async cut(groups: readonly (readonly RingNode[])[]): Promise<void> {
    // A tab of `tabOf` may be new to this ring.
    for (const { page, id } of groups.flat().filter(isTab))
      await this.add(page, this.pages.has(id) ? undefined : { node: id, notes: [] });
    const memberOf = (node: RingNode) => (isTab(node) ? node.page : (this.pages.get(node.id) ?? node.id));
    const sides = new Sides(groups.map((group) => group.map(memberOf)));
    for (const [node, page] of this.pages) sides.place(page, node);
    const check = new CutCheck(sides);
    this.#cuts = [...this.#cuts, { sides, check }];
    await this.#update();
    await this.#flush();
    check.begin();
  }

  /** The verdict on the present cuts. */
  async check(nameOf: NameOf): Promise<Verdict> {
    if (this.#cuts.length > 0) await this.#flush();
    const verdicts = this.#cuts.map(({ check }) => check.verdict(nameOf));
    const all = (part: keyof Verdict): string[] => [...new Set(verdicts.flatMap((verdict) => verdict[part]))];
    return { leaks: all('leaks'), gaps: all('gaps') };
  }

  /** Without pages, for all devices. */
  setOffline(pages: readonly Page[], isOffline: boolean): Promise<void> {
    for (const device of this.#devicesOf(pages)) device.isOffline = isOffline;
    return this.#update();
  }

  /** Without pages, for all present and later devices. */
  setServer(pages: readonly Page[], lacksServer: boolean): Promise<void> {
    if (pages.length === 0) this.#newDevicesLackServer = lacksServer;
    for (const device of this.#devicesOf(pages)) device.lacksServer = lacksServer;
    return this.#update();
  }

  async heal(): Promise<void> {
    this.#cuts = [];
    await this.setServer([], false);
    await this.setOffline([], false);
  }

  #take(page: Page, report: Report): void {
    this.#writes.take(page, report);
    for (const { check } of this.#cuts) check.take(report);
    if (report.kind === 'opened') this.#place(page, report);
    // If this fails, so does the test's next call: it waits for the same change.
    if (report.kind === 'opened' || report.kind === 'service-worker')
      unlisted(page, () => this.#update()).catch(() => undefined);
  }

  #place(page: Page, { node, notes }: Opened): void {
    this.pages.set(node, page);
    this.#notes.set(page, new Map([...this.notesOf(page), ...notes]));
    this.deviceOf(page).nodes.add(node);
    for (const { sides, check } of this.#cuts) {
      sides.place(page, node);
      if (sides.separates(page, node)) check.openedAcross(node);
    }
  }

  #deviceIn(context: BrowserContext): Device {
    const device =
      this.#devices.get(context) ??
      new Device(context, this.#newDevicesLackServer, (page, report) => this.#take(page, report));
    this.#devices.set(context, device);
    return device;
  }

  #devicesOf(pages: readonly Page[]): Device[] {
    return pages.length === 0 ? [...this.#devices.values()] : pages.map((page) => this.deviceOf(page));
  }

  async #update(): Promise<void> {
    const cuts = this.#cuts.map(({ sides }) => sides.nodes);
    await Promise.all(this.#devicesOf([]).map((device) => device.update(cuts)));
  }

  async #flush(): Promise<void> {
    await Promise.all(this.#devicesOf([]).map((device) => device.flush()));
  }
}
