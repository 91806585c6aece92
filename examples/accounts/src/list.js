import { joinBranches, openCollection, openStore, openSync } from 'tabring';

/** A list under one invitation. `store`, `items` and `sync` are undefined until it has opened. */
export class List {
  /** `before` is the same list under its previous invitation. Tabring carries its unsynced edits over. */
  constructor(user, { room, secret }, listeners, before) {
    this.options = { room, secret, signaling: `/sync/?user=${encodeURIComponent(user)}`, keep: true };
    this.opened = this.#open(listeners, before);
    this.opened.catch((error) => {
      console.warn(error);
      this.hasFailed = true;
    });
  }

  async #open({ changed, disconnected }, before) {
    await before?.close();
    // After a restore of the server, this device may know a newer secret than the backend. The store opens with that one.
    const onSecret = (successor) => {
      this.successor = successor;
    };
    this.store = await openStore({ ...this.options, onSecret });
    this.collection = await openCollection(this.store, 'list/');
    this.collection.subscribe(({ items }) => {
      this.items = items;
      changed();
    });
    openSync(this.store).subscribe((sync) => {
      if (this.sync?.keeper === 'connected' && sync.keeper !== 'connected') disconnected();
      // The backend has replaced one invitation twice, before and after a restore. Both are its own, so their data can be joined.
      if (sync.branched && !this.sync?.branched) joinBranches(this.store).catch(console.warn);
      this.sync = sync;
      changed();
    });
  }

  get isSaved() {
    return this.sync?.saved === 'server' && !this.sync.saving;
  }

  /** The backend may have a new invitation, or may no longer share this list. */
  get mayBeOutdated() {
    return this.hasFailed || this.successor !== undefined || this.sync?.replaced || this.sync?.server === 'login';
  }

  async add(title) {
    await this.opened;
    await this.collection.set(this.collection.newId(), { title });
  }

  async close() {
    await this.opened.catch(() => undefined);
    await this.store?.close().catch(console.warn);
  }
}
