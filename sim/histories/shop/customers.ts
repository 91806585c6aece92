/** The requests of the shop's tabs: they read and change its keys. */
import type { Scene } from '../events.ts';
import { type Edit, flawsOf } from '../ledger.ts';
import { clock } from '../platform/clock.ts';
import { areOn, type Copies } from './copies.ts';
import type { CornerShop, ShopTab } from './shop.ts';
import { hour } from './visits.ts';

export const keys: readonly string[] = Array.from({ length: 500 }, (_, index) => `item${index}`);
/** Mean ms between two writes, or two reads, of all tabs together. */
const writeEvery = 8000;
const readEvery = 10_000;
/** Bytes of a value. */
const valueSize = 100;
/** If a tab is open for longer than this, it is one of those that stay. */
const stays = 2 * hour;

/** The counts since they were last taken. */
export interface Deeds {
  writes: number;
  /** Puts whose tab was gone before the receipt came. */
  failed: number;
  reads: number;
  /** Reads that missed a write which only tabs on the other side of a network partition have. */
  severed: number;
  /** Reads that missed a write which never left its tab, or its side of a network partition. */
  confined: number;
  /** Other reads that missed an acknowledged write, and those of them for which tabs within reach have it. */
  missed: number;
  overlooked: number;
  /** Receipts of tabs that stay, while another one is within reach; and those that name two durable primaries. */
  receipts: number;
  durable: number;
}

const nothing = (): Deeds => ({
  writes: 0,
  failed: 0,
  reads: 0,
  severed: 0,
  confined: 0,
  missed: 0,
  overlooked: 0,
  receipts: 0,
  durable: 0,
});

export class Customers {
  readonly #scene: Scene;
  readonly #shop: CornerShop;
  readonly #copies: Copies;
  /** The nodes and keys of the writes that are under way. */
  readonly #busy = new Set<string>();
  #deeds = nothing();
  #hasEnded = false;

  /** `slower`: by how much reads and writes are rarer. */
  constructor(scene: Scene, shop: CornerShop, copies: Copies, slower: number) {
    this.#scene = scene;
    this.#shop = shop;
    this.#copies = copies;
    this.#every(slower * writeEvery, (tab, key) => this.#write(tab, key));
    this.#every(slower * readEvery, (tab, key) => this.#read(tab, key));
  }

  take(): Deeds {
    const deeds = this.#deeds;
    this.#deeds = nothing();
    return deeds;
  }

  /** From now on, the tabs send no requests. */
  stop(): void {
    this.#hasEnded = true;
  }

  #every(mean: number, act: (tab: ShopTab, key: string) => Promise<void>): void {
    const { random, world } = this.#scene;
    clock.after(random.around(mean), () => {
      if (this.#hasEnded) return;
      const tab = random.pick(this.#shop.awake());
      if (tab) act(tab, random.pick(keys) ?? '').catch((error) => tab.store.closed.aborted || world.log.failed(error));
      this.#every(mean, act);
    });
  }

  #editsOf(values: readonly string[]): Edit[] {
    return values.map((value) => this.#scene.world.ledger.named(value.trim()));
  }

  async #write(writer: ShopTab, key: string): Promise<void> {
    const name = `${writer.node.id} ${key}`;
    if (this.#busy.has(name)) return;
    this.#busy.add(name);
    await this.#replace(writer, key).finally(() => this.#busy.delete(name));
  }

  /** Like `update`: reads the key and replaces it. One in twenty is deleted. */
  async #replace(writer: ShopTab, key: string): Promise<void> {
    const { world, random } = this.#scene;
    const { tab, store, closesAt } = writer;
    const read = await tab.do(() => store.get(key));
    if (read === undefined) return;
    const { values, context } = read;
    const deletes = random.chance(0.05) && values.length > 0;
    const edit = world.ledger.add(deletes ? 'delete' : 'title', tab.device, this.#editsOf(values));
    const hasCompany = this.#shop.reachedBy(writer).length > 1;
    const receipt = await tab.do(() =>
      deletes ? store.delete(key, { context }) : store.put(key, edit.name.padEnd(valueSize), { context }),
    );
    if (receipt) this.#copies.acknowledge(writer, key, edit, receipt.acks);
    if (deletes) return;
    this.#deeds.writes += 1;
    if (receipt === undefined) this.#deeds.failed += 1;
    if (receipt === undefined || !hasCompany || closesAt - tab.startedAt < stays) return;
    this.#deeds.receipts += 1;
    if (receipt.durable >= 2) this.#deeds.durable += 1;
  }

  async #read(reader: ShopTab, key: string): Promise<void> {
    const latest = this.#copies.latest(key);
    const read = await reader.tab.do(() => reader.store.get(key));
    if (read === undefined) return;
    this.#deeds.reads += 1;
    const shown = new Set(this.#editsOf(read.values));
    const lacking = latest.filter(({ edit }) => flawsOf(shown, [edit]).length > 0);
    if (lacking.length === 0) return;
    const missed = lacking.filter((write) => !this.#copies.isConfined(write));
    if (missed.length === 0) {
      this.#deeds.confined += 1;
      return;
    }
    const isReached = areOn(this.#shop.reachedBy(reader), missed);
    if (areOn(this.#shop.awake(), missed) && !isReached) this.#deeds.severed += 1;
    else this.#deeds.missed += 1;
    if (isReached) this.#deeds.overlooked += 1;
  }
}
