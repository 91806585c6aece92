/**
 * Each tab has a collection open. Tabs set, patch, increment and delete a few items, also offline, and open the collection again.
 * Some only watch, with a copy of their own, and release the prefix.
 * Invariant: each value that an edit writes is unique, so a checker can tell which edit a tab shows.
 */
import type { Edit } from '../../src/collection/editing/edit.ts';
import type { KeyState, Version } from '../../src/core/dynamo/version/state.ts';
import type { Host } from '../world/host.ts';
import type { Observer } from '../world/observer.ts';
import { SeededRandom } from '../world/random.ts';
import type { World } from '../world/world.ts';
import type { Clients } from './clients.ts';
import { CollectionTab, type ItemEdit, prefix, type TabListener } from './collection-tab.ts';
import { editSeeded } from './seeded-items.ts';
import type { ClientSession } from './session.ts';
import { keysOf, paced, type Workload } from './workload.ts';

export const textFields = ['title', 'note', 'tag'];
export const counterField = 'likes';
/** The items of seeded-items.ts. Only the second is ever deleted. */
export const seededIds = ['seeded', 'seeded-and-deleted'];

/** In ms: how often a new tab looks whether its store is open. */
const lookEveryMs = 50;

export class Collections implements Workload, Observer {
  readonly ids: readonly string[];
  readonly keys: readonly string[];
  readonly tabs = new Map<Host, CollectionTab>();
  readonly start: () => void;
  readonly stop: () => void;
  readonly #world: World;
  readonly #clients: Clients;
  readonly #listeners: TabListener[] = [];
  readonly #copies = new Map<Host, Map<string, KeyState<Version>>>();
  /** The tabs that hold nothing, and edit nothing. */
  readonly #watchers = new WeakSet<CollectionTab>();
  readonly #random: SeededRandom;
  #openings = 0;
  #values = 0;

  constructor(world: World, clients: Clients) {
    this.#world = world;
    this.#clients = clients;
    this.#random = new SeededRandom(world.plan.seed + 2_700_000_023);
    this.ids = [...keysOf('item', this.#random.pick([2, 4, 12]) ?? 4), ...seededIds];
    this.keys = this.ids.map((id) => prefix + id);
    const meanMs = this.#random.pick([25, 60, 150]) ?? 60;
    const { start, stop } = paced(clients, 'collection', meanMs, (session) => this.#operate(session));
    this.start = start;
    this.stop = stop;
  }

  listen(...listeners: readonly TabListener[]): void {
    this.#listeners.push(...listeners);
  }

  started(host: Host): void {
    const { incarnation } = host;
    const openWhenJoined = (): void => {
      if (host.incarnation !== incarnation || !host.lives || host.leaving) return;
      if (!host.joined) this.#world.after(lookEveryMs, openWhenJoined);
      else if (!this.tabs.has(host)) this.open(host, true);
    };
    this.#world.after(0, openWhenJoined);
  }

  stopped(host: Host): void {
    this.tabs.get(host)?.close();
    this.tabs.delete(host);
  }

  /** Opens the tab's collection, in place of an open one. */
  open(host: Host, holds: boolean): void {
    const session = this.#clients.session(host);
    if (session === undefined) return;
    this.tabs.get(host)?.close();
    if (!holds) this.#world.ask(host, { kind: 'release', prefix }, () => undefined);
    const copy = this.#copies.get(host) ?? new Map<string, KeyState<Version>>();
    this.#copies.set(host, copy);
    if (!holds && copy.size > 0) this.#world.mark('collection opened from a copy');
    const tell = (what: (listener: TabListener) => void): void => this.#listeners.forEach(what);
    const toAll: TabListener = {
      opened: (...told) => tell((listener) => listener.opened?.(...told)),
      watched: (tab, changes, was) => {
        for (const [key, state] of changes) this.#update(copy, key, state);
        tell((listener) => listener.watched?.(tab, changes, was));
      },
      put: (...told) => tell((listener) => listener.put?.(...told)),
    };
    const tab = new CollectionTab(this.#world, session, `editor${++this.#openings}`, toAll, holds ? undefined : copy);
    if (!holds) this.#watchers.add(tab);
    this.tabs.set(host, tab);
  }

  /** A copy misses some changes, as when its tab closes before it is saved. It also drops some deleted items. */
  #update(copy: Map<string, KeyState<Version>>, key: string, state: KeyState<Version>): void {
    if (this.#random.chance(0.2)) return;
    if (state.live.length === 0 && this.#random.chance(0.5)) copy.delete(key);
    else copy.set(key, state);
  }

  #operate({ host }: ClientSession): void {
    const { random } = this.#world;
    const tab = this.tabs.get(host);
    const id = random.pick(random.chance(0.2) ? seededIds : this.ids);
    if (tab === undefined || id === undefined) return;
    if (random.chance(0.03)) return this.open(host, random.chance(0.8));
    if (!tab.hasOpened || this.#watchers.has(tab)) return;
    if (seededIds.includes(id)) return editSeeded(tab, id, id === seededIds[1], random, this.#newValue());
    const fields = tab.items.get(id);
    if (fields !== undefined && random.chance(0.92)) return tab.edit(this.#change(id), true);
    if (fields === undefined && random.chance(0.4)) return;
    // A set is put at once, so that it applies to the item that the tab shows. It leaves the counter as it is.
    if (tab.isEditing(id)) return;
    const texts = textFields.slice(0, 2).map((field) => [field, this.#newValue()]);
    const counter = Object.entries(fields ?? {}).filter(([field]) => field === counterField);
    const written = textFields.filter((field, at) => at < 2 || fields?.[field] !== undefined);
    tab.edit(editOf(id, { kind: 'set', fields: Object.fromEntries([...texts, ...counter]) }, written), false);
  }

  /** Only every second item is ever deleted. The others show that no edit and no increment is lost in a whole run. */
  #change(id: string): ItemEdit {
    const { random } = this.#world;
    if (this.ids.indexOf(id) % 2 === 1 && random.chance(0.2)) return editOf(id, { kind: 'delete' }, []);
    if (random.chance(0.45)) return editOf(id, { kind: 'increment', field: counterField, by: random.int(1, 9) }, []);
    const field = random.pick(textFields) ?? 'title';
    return editOf(id, { kind: 'patch', fields: { [field]: this.#newValue() } }, [field]);
  }

  #newValue(): string {
    return `v${++this.#values}`;
  }
}

const editOf = (id: string, edit: Edit, fields: readonly string[]): ItemEdit => ({
  id,
  edit,
  fields,
  isAcknowledged: false,
});
