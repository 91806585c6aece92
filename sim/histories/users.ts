/** The users of a room whose invitation changes. They send each other the newest one, and answer the questions of the room's menu. */
import { joinBranches, resolveSetAside } from '../../src/index.ts';
import { oneOf, type Scene } from './events.ts';
import { type Edit, flawsOf, isAccountedFor, isPhoto, isSynced } from './ledger.ts';
import { LostPhone } from './lost-phone.ts';
import { patience } from './onlooker.ts';
import type { Page } from './page.ts';
import { clock, sleep } from './platform/clock.ts';
import type { Device } from './platform/device.ts';
import type { Tab } from './platform/tab.ts';
import type { Watcher } from './world.ts';

export class Users implements Watcher {
  /** Each has replaced the one before. Those of other branches are not sent. */
  readonly invitations: string[];
  lostPhone: LostPhone | undefined;
  readonly #scene: Scene;
  readonly #answering = new Set<Page>();
  /** When each device last got a new invitation. */
  readonly #invitedAt = new Map<Device, number>();
  /** When each page was last seen with data that had yet to come along. */
  readonly #unsettledAt = new WeakMap<Page, number>();

  constructor(scene: Scene) {
    this.#scene = scene;
    this.invitations = [scene.world.invitation];
    scene.world.watchers.push(this);
  }

  /** The device's next tab opens the newest invitation. */
  invite(device: Device): void {
    const { ledger, log, invitation } = this.#scene.world;
    if ((device.lastAddress ?? invitation) !== invitation) {
      log.note(`${device.name} gets invitation ${this.invitations.length - 1}`);
      ledger.moving.add(device);
      this.#invitedAt.set(device, clock.now);
    }
    device.lastAddress = invitation;
  }

  /** The newest invitation has revoked that of the phone. */
  shutOut(phone: Device): void {
    const first = this.invitations.length - 1;
    this.lostPhone = new LostPhone(this.#scene.world, phone, (address) => this.invitations.includes(address, first));
  }

  opened(tab: Tab): void {
    const { world } = this.#scene;
    const nameOf = (address: string): string =>
      this.invitations.includes(address) ? `invitation ${this.invitations.indexOf(address)}` : 'another branch';
    world.log.note(`${tab.name} has ${nameOf(tab.address)}`);
    tab.onAddress = (before) => {
      // A log-out takes the secret out of the address.
      if (!tab.address.includes('&s=')) return;
      if (before === world.invitation) {
        world.invitation = tab.address;
        this.invitations.push(tab.address);
      }
      world.log.note(`${tab.name} moves to ${nameOf(tab.address)}`);
      world.onlooker.excuse(patience.linked);
    };
  }

  loaded(page: Page): void {
    page.isOutdated = () => page.tab.address !== this.#scene.world.invitation;
  }

  look(page: Page): void {
    const { ledger, log, onlooker } = this.#scene.world;
    const { device } = page.tab;
    const { setAside, branched, revoking, freshness } = page.state;
    if (page.isOutdated() || revoking || ledger.moving.has(device)) onlooker.excuse(0);
    if (page.isOutdated()) return;
    if ((setAside || branched) && !this.#answering.has(page))
      this.#answer(page).catch((error) => page.store.closed.aborted || log.failed(error));
    if (!ledger.moving.has(device)) return;
    if (setAside || this.lostPhone?.exposed.has(device)) this.#giveUpDoubtfulDeletes(device);
    if (setAside || branched || freshness !== 'current' || flawsOf(page.shown, ledger.heldBy(device)).length > 0)
      this.#unsettledAt.set(page, clock.now);
    const since = Math.max(this.#unsettledAt.get(page) ?? page.shownAt, page.tab.resumedAt);
    if (clock.now - since >= patience.inherited) ledger.moving.delete(device);
  }

  /** In a database that is set aside, the delete of an item looks like the finder's if the room lacks another device's write or delete of it. */
  #giveUpDoubtfulDeletes(device: Device): void {
    const { ledger, log, server } = this.#scene.world;
    const isForeign = (edit: Edit): boolean => edit.author !== device && !(server.hasKeeper && isSynced(edit));
    const deletesOf = (edit: Edit): Edit[] => (edit.kind === 'delete' ? [edit] : edit.replacedBy.flatMap(deletesOf));
    const held = ledger.heldBy(device, this.#invitedAt.get(device));
    // Nothing but the delete is left of the titles that this device has written in between.
    const isDeletedHere = (edit: Edit): boolean =>
      edit.author === device && deletesOf(edit).some((each) => held.includes(each));
    const goneWith = ({ replacedBy }: Edit): Edit[] =>
      replacedBy.flatMap((later) => [
        ...(later.kind === 'delete' || isDeletedHere(later) ? [later] : []),
        ...goneWith(later),
      ]);
    const isDoubtful = (edit: Edit): boolean =>
      edit.kind === 'title' && (isForeign(edit) || edit.harmedBy.some(({ kind }) => kind === 'delete'));
    for (const edit of ledger.edits.filter(isDoubtful).flatMap(goneWith)) {
      if (!held.includes(edit) || !edit.holders.delete(device)) continue;
      if (!server.hasKeeper) edit.syncedAt = undefined;
      log.count('excused: a delete is set aside');
    }
  }

  async #answer(page: Page): Promise<void> {
    this.#answering.add(page);
    // Meanwhile, `let-in` sees what has come unasked.
    await sleep(this.#scene.random.int(1500, 5000));
    if (page.isOpen && page.state.branched)
      await this.#choose(page, 'joins the branches', () => joinBranches(page.store));
    else if (page.isOpen && page.state.setAside) await this.#decide(page);
    this.#answering.delete(page);
  }

  /** Only a user who may have seen the finder's changes discards anything. */
  #decide(page: Page): Promise<void> {
    const isExposed = this.lostPhone?.exposed.has(page.tab.device);
    const decision = isExposed ? oneOf<'bring' | 'discard'>(this.#scene.random, 'bring', 'discard') : 'bring';
    if (decision === 'discard') this.#giveUpUnshown(page);
    else if (isExposed) this.lostPhone?.admit();
    return this.#choose(page, `${decision}s what is set aside`, () => resolveSetAside(page.store, decision));
  }

  #giveUpUnshown({ tab: { device }, shown }: Page): void {
    const { ledger, log, server } = this.#scene.world;
    if (!server.hasKeeper) ledger.forgetSynced();
    const undone = [...shown].flatMap(({ replacedBy }) => replacedBy);
    for (const edit of ledger.heldBy(device)) {
      const hasCome = isPhoto(edit) ? edit.author === device : isAccountedFor(edit, shown) && !undone.includes(edit);
      if (!hasCome && edit.holders.delete(device) && edit.holders.size === 0)
        log.count('excused: a user has discarded it');
    }
  }

  async #choose({ tab }: Page, what: string, call: () => Promise<void>): Promise<void> {
    const { log, onlooker } = this.#scene.world;
    log.note(`-- ${tab.name} ${what}`);
    log.count(what);
    onlooker.excuse(patience.linked);
    await tab.do(call);
  }
}
