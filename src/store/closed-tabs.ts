/** Tells a node the unsynced keys of closed tabs of its profile. Until an heir has merged their databases, only these know them ([SYNC-5]). */
import type { NodeId } from '../core/ids.ts';
import { limits } from '../core/limits.ts';
import type { Driver } from '../runtime/driver.ts';
import type { Orphans } from '../runtime/host.ts';

export class ClosedTabs {
  readonly #driver: Driver;
  readonly #orphans: Orphans | undefined;
  /** The free nodes whose databases were read. One that is opened and closed again is read again. */
  #read: ReadonlySet<NodeId> = new Set();

  constructor(driver: Driver, orphans: Orphans | undefined) {
    this.#driver = driver;
    this.#orphans = orphans;
  }

  /** `known`: the free nodes, if the caller has just looked. Never rejects. */
  async look(known?: readonly NodeId[]): Promise<void> {
    const free = known ?? (await this.#orphans?.free().catch(() => [])) ?? [];
    const news = free.filter((node) => !this.#read.has(node));
    this.#read = new Set(free);
    // A database that cannot be read has nothing for an heir either.
    for (const node of news) await this.#tell(node).catch(() => undefined);
  }

  async #tell(node: NodeId): Promise<void> {
    const states = (await this.#orphans?.unsynced?.(node)) ?? [];
    for (let at = 0; at < states.length; at += limits.listKeys)
      await this.#driver.request({ kind: 'unsynced', states: states.slice(at, at + limits.listKeys) });
  }
}
