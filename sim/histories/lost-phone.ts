/**
 * The oracle for a phone that is shut out, and whose finder goes on using it.
 * - `let-in`: no tab with a later invitation shows an edit of the finder, unless a user has brought it along.
 * - `not-outside`: the phone gets no later invitation, and no edit that was made under one.
 */
import { openSync, type SyncState } from '../../src/index.ts';
import { type Edit, isAccountedFor, isHarmed } from './ledger.ts';
import type { Page } from './page.ts';
import { clock } from './platform/clock.ts';
import type { Device } from './platform/device.ts';
import type { Tab } from './platform/tab.ts';
import type { Watcher, World } from './world.ts';

/** In ms. The messages of a tab may arrive this long after its end. */
const underWayMs = 1000;

export class LostPhone implements Watcher {
  readonly device: Device;
  /** The members that the finder's edits may have reached: from the phone, from the keeper, or from another such member. */
  readonly exposed = new Set<Device>();
  readonly #world: World;
  readonly #isLater: (address: string) => boolean;
  readonly #insideSince = new Map<Device, number>();
  readonly #admitted = new Set<Edit>();
  /** The open tabs with a revoked invitation. */
  readonly #outside = new Set<Tab>();

  constructor(world: World, device: Device, isLater: (address: string) => boolean) {
    this.device = device;
    this.#world = world;
    this.#isLater = isLater;
    world.ledger.finder = device;
    world.watchers.push(this);
  }

  opened(tab: Tab): void {
    const { device, address } = tab;
    if (!this.#isLater(address)) {
      this.#outside.add(tab);
      tab.atEnd(() => clock.after(underWayMs, () => this.#outside.delete(tab)));
    } else if (!this.#insideSince.has(device)) this.#insideSince.set(device, clock.now);
  }

  /** A contact can begin and end before the tab shows its list. */
  storeOpened(tab: Tab, store: Page['store']): void {
    openSync(store).subscribe((state) => this.#noteReach(tab, state));
  }

  loaded(page: Page): void {
    page.tab.call(() => openSync(page.store).subscribe(() => this.#noteContact(page)));
    page.tab.atEnd(() => this.#noteContact(page));
  }

  look(page: Page): void {
    const { log } = this.#world;
    const { name, device, address } = page.tab;
    this.#noteContact(page);
    if (device === this.device) {
      const leaked = [...page.shown].find(({ author, madeAt }) => madeAt > (this.#insideSince.get(author) ?? madeAt));
      if (leaked || this.#isLater(address))
        log.report('not-outside', `${name} has ${leaked?.name ?? 'a later invitation'}`);
    } else if (!page.isExposed) {
      const entered = [...page.shown].find((edit) => edit.isOfFinder && !this.#admitted.has(edit));
      if (entered) log.report('let-in', `${name} shows the finder's ${entered.name}`);
    }
  }

  /** A user has agreed to the finder's titles and changes of text. Deletes of items and photos must still stay out. */
  admit(): void {
    for (const edit of this.#world.ledger.edits) {
      if (edit.isOfFinder) this.#admitted.add(edit);
      const isText = (edit.bringsBack ?? edit).kind === 'text';
      edit.replacedBy.push(...edit.harmedBy.filter(({ kind }) => isText || kind === 'title'));
    }
  }

  /** Whether nothing keeps the finder's edits from the tab. */
  #isUnguarded({ address }: Tab): boolean {
    const { server, hasKeeperForgotten } = this.#world;
    return !this.#isLater(address) && (!server.hasKeeper || hasKeeperForgotten);
  }

  #noteReach(tab: Tab, { reach }: SyncState): void {
    if (!this.#isUnguarded(tab)) return;
    const isCarrier = ({ device }: Tab): boolean => device === this.device || this.exposed.has(device);
    const hasContact = reach === 'keeper' || (reach === 'devices' && [...this.#outside].some(isCarrier));
    if (hasContact && this.#world.ledger.edits.some(({ isOfFinder }) => isOfFinder)) this.exposed.add(tab.device);
  }

  /** An untold member or keeper must obey the finder's deletes like any others. Once its tab has lost an edit, only the other copies owe that. */
  #noteContact(page: Page): void {
    const { ledger, log } = this.#world;
    const { device } = page.tab;
    page.isExposed = device === this.device;
    if (!this.#isUnguarded(page.tab)) return;
    this.#noteReach(page.tab, page.state);
    if (!this.exposed.has(device)) return;
    page.isExposed = true;
    const { shown } = page;
    for (const edit of ledger.edits.filter((each) => isHarmed(each) && !isAccountedFor(each, shown))) {
      if (edit.holders.delete(device) && edit.holders.size === 0)
        log.count('excused: the finder has reached all holders');
      edit.syncedAt = undefined;
    }
  }
}
