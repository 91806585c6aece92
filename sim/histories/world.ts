/** One room with its server and its devices. Seeded histories and scripted stories both play in it. */
import { checkLastValues, KeyChanges } from './key-changes.ts';
import { Ledger } from './ledger.ts';
import { dayMs, type Log } from './log.ts';
import { Onlooker, patience } from './onlooker.ts';
import { loadPage, type Page, type PageOptions } from './page.ts';
import { PlainKeys } from './plain-keys.ts';
import { clock, sleep, within } from './platform/clock.ts';
import type { Speed } from './platform/connection.ts';
import { Device } from './platform/device.ts';
import { Tab } from './platform/tab.ts';
import { endDeadSockets } from './platform/web-socket.ts';
import { pageOrigin, Server } from './server.ts';
import type { Wiretap } from './wiretap.ts';

export const phoneConnection: Speed = { up: 1, down: 8, roundTripMs: 100 };

/** In ms. */
const lookMs = 500;
const keeperIdleMs = 3000;

export interface Watcher {
  opened(tab: Tab): void;
  /** Runs in the tab, which may reach other nodes from now on. */
  storeOpened?(tab: Tab, store: Page['store']): void;
  loaded(page: Page): void;
  /** Runs before each look of the onlooker. */
  look(page: Page): void;
}

export class World {
  readonly log: Log;
  readonly wiretap: Wiretap;
  readonly keyChanges: KeyChanges;
  readonly server: Server;
  readonly ledger = new Ledger();
  readonly onlooker: Onlooker;
  readonly plainKeys: PlainKeys;
  /** Those that remain in the room. */
  devices: readonly Device[] = [];
  /** The address that a new device opens. */
  invitation = `${pageOrigin}/`;
  /** When the keeper's folder was last copied. */
  backedUpAt: number | undefined;
  /** Whether the keeper was ever restored or emptied. */
  hasKeeperForgotten = false;
  readonly watchers: Watcher[] = [];
  readonly #tabs = new Map<Tab, Page | undefined>();
  #deviceCount = 0;
  #tabCount = 0;

  constructor(log: Log, wiretap: Wiretap, scratch: string, hasKeeper: boolean) {
    this.log = log;
    this.wiretap = wiretap;
    this.keyChanges = new KeyChanges(wiretap);
    checkLastValues(this.keyChanges, log);
    this.server = new Server(scratch, hasKeeper);
    this.onlooker = new Onlooker(this.ledger, log);
    this.plainKeys = new PlainKeys(log);
    setInterval(() => this.#look(), lookMs);
  }

  addDevice(speed = phoneConnection, writeMs = 5): Device {
    const device = new Device(`device ${this.#deviceCount++}`, speed, writeMs);
    device.connection.listeners.add(() => {
      this.log.note(`the connection of ${device.name} is ${device.connection.state}`);
      if (this.#tabs.size > 0) this.onlooker.excuse(patience.linked);
    });
    this.devices = [...this.devices, device];
    return device;
  }

  /** The room must do without the device and its data. */
  retire(device: Device): void {
    this.log.note(`${device.name} never returns`);
    this.devices = this.devices.filter((other) => other !== device);
    this.ledger.forgetDevice(device);
    if (!this.server.hasKeeper) this.ledger.forgetSynced();
  }

  /** The device makes the room and its first item. With a keeper, it sends the invitation when that item is synced. */
  async found(device = this.addDevice()): Promise<Device> {
    await this.visit(device, async (page) => {
      await page.add();
      if (this.server.hasKeeper) await this.synced(page);
    });
    this.invitation = device.lastAddress ?? this.invitation;
    return device;
  }

  /** An empty tab, for `load`. */
  newTab(device: Device, address = device.lastAddress ?? this.invitation): Tab {
    const tab = new Tab(`tab ${this.#tabCount++} of ${device.name}`, device, address);
    this.log.note(`${tab.name} opens`);
    this.log.count('tab');
    this.#tabs.set(tab, undefined);
    tab.atEnd(() => {
      this.log.note(`${tab.name} has ended`);
      // Another tab of the device now takes over this one's data, which counts as an arrival.
      this.onlooker.excuse(this.#hasSibling(tab) ? 0 : (this.#tabs.get(tab)?.editedAt ?? clock.now) - clock.now);
      this.#tabs.delete(tab);
    });
    for (const watcher of this.watchers) watcher.opened(tab);
    return tab;
  }

  /** Resolves with undefined if the tab ends first. */
  async load(tab: Tab, options: PageOptions = {}): Promise<Page | undefined> {
    const { host, hasKeeper } = this.server;
    const isNewNode = this.ledger.atHand(tab.device).length === 0 || this.#hasSibling(tab);
    const mostMs = isNewNode ? patience.firstList : patience.list;
    clock.after(mostMs, () => {
      if (tab.state === 'running' && tab.resumedAt === tab.startedAt && !this.#tabs.get(tab))
        this.log.report('no-list', `${tab.name} shows no list ${mostMs} ms after it opened`);
    });
    const page = await loadPage(
      tab,
      { signaling: `wss://${host}/`, ...(hasKeeper && { keep: true }), ...options },
      this,
      (store) => {
        for (const watcher of this.watchers) watcher.storeOpened?.(tab, store);
      },
    );
    if (this.#tabs.has(tab)) this.#tabs.set(tab, page);
    if (page) for (const watcher of this.watchers) watcher.loaded(page);
    return page;
  }

  async open(device: Device, address?: string, options?: PageOptions): Promise<Page> {
    const page = await within(60_000, this.load(this.newTab(device, address), options));
    if (page === undefined) throw new Error(`${device.name} does not open the room`);
    return page;
  }

  async visit<T>(device: Device, use: (page: Page) => Promise<T>): Promise<T> {
    const page = await this.open(device);
    const result = await use(page);
    await page.tab.close();
    return result;
  }

  async synced(page: Page, mostMs = 120_000): Promise<void> {
    if (!(await within(mostMs, page.whenSynced())))
      this.log.report('stays-unsynced', `${page.tab.name} still says ${JSON.stringify(page.state)}`);
  }

  /** All tabs are killed, all outages end, and the keeper falls asleep. Then so many whole days pass, at no cost. */
  async pass(days: number): Promise<void> {
    for (const tab of this.#tabs.keys()) tab.kill();
    for (const { connection } of this.devices) connection.state = 'up';
    await this.server.start();
    endDeadSockets();
    await sleep(keeperIdleMs);
    clock.skip(days * dayMs - (clock.now % dayMs));
    await sleep(keeperIdleMs);
  }

  async backUpKeeper(): Promise<void> {
    this.backedUpAt = clock.now;
    await this.server.backUp();
  }

  async restoreKeeper(): Promise<void> {
    await this.server.restore();
    this.hasKeeperForgotten = true;
    this.ledger.forgetSynced(this.backedUpAt);
    this.plainKeys.forgetKept(this.backedUpAt);
  }

  async emptyKeeper(): Promise<void> {
    await this.server.empty();
    this.hasKeeperForgotten = true;
    this.ledger.forgetSynced();
    this.plainKeys.forgetKept();
  }

  end(): void {
    for (const program of [...this.#tabs.keys(), this.server.program]) program?.kill();
  }

  #hasSibling(tab: Tab): boolean {
    return [...this.#tabs.keys()].some((other) => other !== tab && other.device === tab.device);
  }

  #look(): void {
    const pages = [...this.#tabs.values()].flatMap((page) => (page?.isOpen ? page : []));
    // A tab counts the edits of its device's other tabs, so the watchers must know of all edits first.
    for (const { editedAt } of pages) this.onlooker.excuse(editedAt - clock.now);
    for (const page of pages) {
      for (const watcher of this.watchers) watcher.look(page);
      this.onlooker.look(page);
    }
    if (!this.server.isUp) this.onlooker.excuse(patience.linked);
    const isInRoom = ({ tab: { device }, state }: Page): boolean =>
      device.connection.state === 'up' && this.devices.includes(device) && !state.replaced;
    this.onlooker.compare(pages.filter(isInRoom));
  }
}
