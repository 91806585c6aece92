/** Plays the occasions of a calendar in a world. No node runs between two occasions, so that time costs nothing. */
import { keeperZone } from '../../src/core/ring/kept.ts';
import type { Clients } from '../load/clients.ts';
import { CollectionTab } from '../load/collection-tab.ts';
import { AccessLine, dataCenter, type LineSpeed } from '../world/access-line.ts';
import type { Host } from '../world/host.ts';
import { shortName } from '../world/names.ts';
import type { World } from '../world/world.ts';
import type { Calendar, Occasion, StorageEvent, Visit } from './calendar.ts';
import { Device } from './device.ts';
import { dayOf, Editors } from './editors.ts';
import { inherit } from './heir.ts';
import { Lists, type OpenPage } from './lists.ts';

/** In ms. */
const pace = {
  /** How often a new tab looks whether its store is open. */
  opening: 50,
  /** By then a tab must show its list. */
  opened: 5000,
  /** How often the lists are checked. They are also checked before a tab closes. */
  look: 2500,
  /** How long the keeper's node runs after the last tab. */
  keeperIdle: 2000,
  /** Until a tab takes over the nodes of earlier visits ([ID-8]). */
  inheriting: 1000,
};

export class Room {
  /** How often each kind of storage event took place. */
  readonly faults: Record<string, number> = {};
  readonly #world: World;
  readonly #clients: Clients;
  readonly #editors: Editors;
  readonly #lists: Lists;
  readonly #keeper: Device;
  readonly #devices = new Map<number, Device>();
  readonly #pages = new Map<Host, OpenPage>();
  readonly #lines: readonly LineSpeed[];
  #itemsToAdd: number;

  constructor(world: World, clients: Clients, { firstItems, lines = [] }: Calendar) {
    this.#world = world;
    this.#clients = clients;
    this.#itemsToAdd = firstItems;
    this.#editors = new Editors(world);
    this.#lists = new Lists(world, this.#editors);
    this.#keeper = new Device(world, 'the keeper', keeperZone);
    this.#keeper.line = new AccessLine(dataCenter);
    this.#lines = lines;
  }

  play({ gapMs, before, visits, isOffline, keeperAt }: Occasion): void {
    const world = this.#world;
    world.pass(gapMs);
    world.note(`${dayOf(world)}${isOffline ? ', offline' : ''}`);
    for (const event of before) this.#befall(event);
    const lastsMs = Math.max(...visits.map(({ until }) => until));
    if (keeperAt !== undefined && keeperAt < lastsMs) world.after(keeperAt, () => this.#open(this.#keeper));
    for (const visit of visits) world.after(visit.from, () => this.#visit(visit));
    for (let ms = pace.look; ms < lastsMs; ms += pace.look) world.after(ms, () => this.#look());
    world.pass(lastsMs + pace.keeperIdle);
    if (world.broken) return;
    for (const host of world.live()) {
      if (host.zone === keeperZone) world.closeStore(host);
      else world.stop(host, 'close');
    }
    this.#lists.emptied();
  }

  #device(which: number | 'keeper' | 'private'): Device {
    if (which === 'keeper') return this.#keeper;
    if (which === 'private') return this.#newDevice('a private window');
    const device = this.#devices.get(which) ?? this.#newDevice(`device ${which}`);
    this.#devices.set(which, device);
    return device;
  }

  #newDevice(name: string): Device {
    const device = new Device(this.#world, name);
    const speed = this.#lines[this.#devices.size % this.#lines.length];
    device.line = speed && new AccessLine(speed);
    return device;
  }

  #befall({ kind, of }: StorageEvent): void {
    const device = this.#device(of);
    if (device.nodes.length === 0 || (kind === 'restored' && !device.restore())) return;
    this.#world.note(`the storage of ${device.name} is ${kind}`);
    if (kind === 'backed-up') return device.backUp();
    this.#lists.forget(device);
    if (kind === 'lost') device.lose();
    const fault = `${of === 'keeper' ? 'keeper' : 'device'}-${kind}`;
    this.faults[fault] = (this.faults[fault] ?? 0) + 1;
  }

  #open(device: Device): Host {
    this.#world.note(`${device.name} opens`);
    this.#lists.changed();
    return device.open();
  }

  #visit(visit: Visit): void {
    const world = this.#world;
    const device = this.#device(visit.device);
    const host = this.#open(device);
    this.#openList(device, host);
    this.#whileOpen(host, pace.opened, () => {
      if (!this.#pages.has(host))
        world.report('no-list', `${dayOf(world)}: ${device.name} shows no list ${pace.opened} ms after it opened`);
    });
    for (const { at, of } of visit.edits) world.after(at - visit.from, () => this.#edit(host, of));
    this.#whileOpen(host, world.plan.node.times.heirAfter, () => this.#inherit(device, host));
    world.after(visit.until - visit.from, () => {
      this.#close(host, visit.end);
      if (visit.device === 'private') device.lose();
    });
  }

  #whileOpen(host: Host, afterMs: number, run: () => void): void {
    const { incarnation } = host;
    this.#world.after(afterMs, () => {
      if (host.incarnation === incarnation) run();
    });
  }

  #openList(device: Device, host: Host): void {
    const world = this.#world;
    const session = this.#clients.session(host);
    if (!host.joined || !session) return this.#whileOpen(host, pace.opening, () => this.#openList(device, host));
    const tab = new CollectionTab(world, session, world.random.name().slice(0, 8), this.#editors);
    this.#show(device, tab);
  }

  #show(device: Device, tab: CollectionTab): void {
    const world = this.#world;
    const { host } = tab;
    if (!tab.hasOpened) return this.#whileOpen(host, pace.opening, () => this.#show(device, tab));
    const page = { name: `${device.name} (node ${shortName(host.id)})`, tab, device, openedAt: world.now };
    this.#pages.set(host, page);
    this.#whileOpen(host, pace.inheriting, () => this.#inherit(device, host));
    this.#lists.changed();
    for (; this.#itemsToAdd > 0; this.#itemsToAdd--) this.#editors.add(page);
  }

  #edit(host: Host, of: 'counter' | 'note'): void {
    const page = this.#pages.get(host);
    if (page === undefined) return;
    if (of === 'counter') this.#editors.count(page);
    else this.#editors.editNote(page);
    this.#lists.changed();
  }

  #inherit(device: Device, heir: Host): void {
    for (const orphan of device.free) {
      inherit(this.#world, heir, orphan, () => {
        this.#world.mark('node of a closed tab opened');
        this.#lists.changed();
      });
    }
  }

  #close(host: Host, end: Visit['end']): void {
    this.#look();
    const { network } = this.#world;
    if (network.linksOf(host.id).some((peer) => network.queued(host.id, peer) > 0))
      this.#world.mark('closed in mid-transfer');
    this.#world.stop(host, end);
    this.#pages.get(host)?.tab.close();
    this.#pages.delete(host);
  }

  #look(): void {
    const keeper = this.#keeper.nodes.find(({ lives }) => lives);
    this.#lists.look([...this.#pages.values()], keeper);
  }
}
