/**
 * Tells a node the unsynced keys of those tabs of its profile that cannot tell it themselves: closed tabs that have no heir yet, and
 * tabs that the browser has frozen ([SYNC-5]). It reads their databases.
 */
import type { NodeId } from '../core/ids.ts';
import { limits } from '../core/limits.ts';
import type { Driver } from '../runtime/driver.ts';
import type { Orphans } from '../runtime/host.ts';

/** In ms. */
const wait = {
  /** For the links to the open tabs. */
  links: 1500,
  /** For a linked tab to name its unsynced keys. */
  keys: 300,
  /** For all of it: a frozen tab may block its database. */
  most: 10_000,
};

export class OtherTabs {
  readonly #driver: Driver;
  readonly #orphans: Orphans;
  /** The free nodes whose databases were read. One that is opened and closed again is read again. */
  #read: ReadonlySet<NodeId> = new Set();

  constructor(driver: Driver, orphans: Orphans) {
    this.#driver = driver;
    this.#orphans = orphans;
  }

  /** Resolves when the node knows what the other tabs had at its opening. */
  async check(self: NodeId, isReached: (node: NodeId) => boolean): Promise<void> {
    const { deadlines } = this.#driver;
    const late = new Promise<void>((resolve) => deadlines.set('other tabs', deadlines.now() + wait.most, resolve));
    await Promise.race([this.#check(self, isReached), late]).finally(() => deadlines.clear('other tabs'));
  }

  async #check(self: NodeId, isReached: (node: NodeId) => boolean): Promise<void> {
    const others = ((await this.#orphans.all?.()) ?? []).filter((node) => node !== self);
    if (others.length === 0) return;
    const free = await this.#orphans.free();
    await this.found(free);
    const open = others.filter((node) => !free.includes(node));
    if (open.length === 0) return;
    // To read the database of a tab at work would delay its writes.
    await this.#driver.until(() => open.every(isReached), wait.links);
    for (const node of open) if (!isReached(node)) await this.#tell(node);
    await this.#driver.until(() => false, wait.keys);
  }

  /** These nodes are free now. Never rejects. */
  async found(free: readonly NodeId[]): Promise<void> {
    const news = free.filter((node) => !this.#read.has(node));
    this.#read = new Set(free);
    for (const node of news) await this.#tell(node);
  }

  async #tell(node: NodeId): Promise<void> {
    try {
      const states = (await this.#orphans.unsynced?.(node)) ?? [];
      for (let at = 0; at < states.length; at += limits.listKeys)
        await this.#driver.request({ kind: 'unsynced', states: states.slice(at, at + limits.listKeys) });
    } catch {
      // This store has closed, or the database cannot be read. An heir would get nothing from it either.
    }
  }
}
