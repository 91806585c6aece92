/** The faults of a test. They belong to devices and pages, which report each node that they open. */
import type { BrowserContext, Page } from '@playwright/test';
import type { NodeId } from '../../api/api.ts';
import { CutCheck, type NameOf, type Verdict } from './cut-check.ts';
import { Device } from './device.ts';
import { type PathFault, type RingNode, withKeeper } from './groups.ts';
import type { Report } from './page-reports.ts';
import { Sides } from './sides.ts';
import { unlisted } from './steps.ts';
import { isTab } from './tab.ts';

type Opened = Omit<Extract<Report, { kind: 'opened' }>, 'kind'>;

interface Log {
  take(page: Page, report: Report): void;
}

interface PresentFault {
  readonly fault: PathFault;
  readonly id: number;
  readonly sides: Sides;
  hasDelayed: boolean;
}

export class RingFaults {
  /** The page that has opened each node last. */
  readonly pages = new Map<NodeId, Page>();
  readonly #devices = new Map<BrowserContext, Device>();
  readonly #notes = new WeakMap<Page, ReadonlyMap<string, NodeId>>();
  #present: readonly PresentFault[] = [];
  #lastId = 0;
  /** Undefined while there is no cut. */
  #check: CutCheck | undefined;
  #newDevicesLackServer = false;
  readonly #log: Log;

  constructor(log: Log) {
    this.#log = log;
  }

  get paths(): PathFault[] {
    return this.#present.map(({ fault }) => fault);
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
    for (const { sides } of this.#present) sides.join(page, sides.of(old));
    for (const [node, opener] of this.pages) if (opener === old) this.pages.set(node, page);
    this.#notes.set(page, new Map(this.notesOf(old)));
  }

  /** `replaced`: faults that end at the same moment. */
  async begin(fault: PathFault, replaced: readonly PathFault[]): Promise<void> {
    const groups = withKeeper(fault.method, fault.groups);
    // A tab of `tabOf` may be new to this ring.
    for (const { page, id } of groups.flat().filter(isTab))
      await this.add(page, this.pages.has(id) ? undefined : { node: id, notes: [] });
    const memberOf = (node: RingNode) => (isTab(node) ? node.page : (this.pages.get(node.id) ?? node.id));
    const members = groups.map((group) => group.map(memberOf));
    const sides = new Sides(members, fault.method === 'cutOneWay');
    for (const [node, page] of this.pages) sides.place(page, node);
    this.#remove(replaced);
    this.#present = [...this.#present, { fault, id: ++this.#lastId, sides, hasDelayed: false }];
    if (fault.method === 'slow') return this.#update();

    this.#check?.add(sides);
    this.#check ??= new CutCheck(sides);
    const check = this.#check;
    await this.#update();
    await this.#flush();
    check.begin(sides);
  }

  end(faults: readonly PathFault[]): Promise<void> {
    this.#remove(faults);
    return this.#update();
  }

  /** The verdict on the cuts so far. `unused`: the slow paths that no message has taken. */
  async check(nameOf: NameOf): Promise<Verdict & { readonly unused: readonly PathFault[] }> {
    if (this.#present.length > 0) await this.#flush();
    const { leaks = [], gaps = [] } = this.#check?.verdict(nameOf) ?? {};
    const unused = this.#present.flatMap(({ fault, hasDelayed }) =>
      fault.method !== 'slow' || hasDelayed ? [] : fault,
    );
    return { leaks: [...new Set(leaks)], gaps: [...new Set(gaps)], unused };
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
    this.#remove(this.paths);
    await this.setServer([], false);
    await this.setOffline([], false);
  }

  #take(page: Page, report: Report): void {
    this.#log.take(page, report);
    this.#check?.take(report);
    if (report.kind === 'delayed') for (const each of this.#present) each.hasDelayed ||= each.id === report.fault;
    if (report.kind === 'opened') this.#place(page, report);
    // If this fails, so does the test's next call: it waits for the same change.
    if (report.kind === 'opened' || report.kind === 'service-worker')
      unlisted(page, () => this.#update()).catch(() => undefined);
  }

  #place(page: Page, { node, notes }: Opened): void {
    this.pages.set(node, page);
    this.#notes.set(page, new Map([...this.notesOf(page), ...notes]));
    this.deviceOf(page).nodes.add(node);
    for (const { sides } of this.#present) sides.place(page, node);
    if (this.#cuts.some(({ sides }) => sides.separates(page, node))) this.#check?.openedAcross(node);
  }

  get #cuts(): PresentFault[] {
    return this.#present.filter(({ fault }) => fault.method !== 'slow');
  }

  #remove(faults: readonly PathFault[]): void {
    for (const { fault, sides } of this.#cuts) if (faults.includes(fault)) this.#check?.end(sides);
    this.#present = this.#present.filter(({ fault }) => !faults.includes(fault));
    if (this.#cuts.length === 0) this.#check = undefined;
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
    const cuts = this.#cuts.map(({ sides }) => ({ groups: sides.nodes, isOneWay: sides.isOneWay }));
    const delays = this.#present.flatMap(({ fault, id, sides: { nodes: groups, isOneWay } }) => {
      const outside = groups.flat().filter((node) => !this.pages.has(node));
      return fault.method === 'slow' ? { groups, isOneWay, id, ms: fault.ms, outside } : [];
    });
    await Promise.all(this.#devicesOf([]).map((device) => device.update({ cuts, delays })));
  }

  async #flush(): Promise<void> {
    await Promise.all(this.#devicesOf([]).map((device) => device.flush()));
  }
}
