/**
 * The requests of the shop's tabs: they read and change its keys. Invariant: the world's log has all their requests and
 * answers, so its checkers judge these days like every run.
 */
import type { Clients } from '../../load/clients.ts';
import { ClientSession } from '../../load/session.ts';
import type { Host } from '../../world/host.ts';
import { isSeen, type WriteOperation } from '../../world/operation-log.ts';
import type { World } from '../../world/world.ts';
import { acknowledged, isOn, mustBeThere } from './copies.ts';
import type { CornerShop, Tab } from './shop.ts';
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
  /** Puts without a receipt, and those whose tab was gone before it came. */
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
  readonly #world: World;
  readonly #shop: CornerShop;
  readonly #clients: Clients;
  #deeds = nothing();
  #hasEnded = false;

  /** `slower`: by how much reads and writes are rarer. */
  constructor(world: World, shop: CornerShop, clients: Clients, slower: number) {
    this.#world = world;
    this.#shop = shop;
    this.#clients = clients;
    this.#every(slower * writeEvery, (tab) => this.#write(tab));
    this.#every(slower * readEvery, (tab) => this.#read(tab));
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

  #every(mean: number, act: (tab: Tab) => void): void {
    this.#world.after(this.#world.random.around(mean), () => {
      if (this.#hasEnded) return;
      const tab = this.#world.random.pick(this.#shop.awake());
      if (tab !== undefined) act(tab);
      this.#every(mean, act);
    });
  }

  /** Like `update`: reads the key and replaces it. One in twenty is deleted. */
  #write(tab: Tab): void {
    const { random } = this.#world;
    const key = random.pick(keys) ?? '';
    const deletes = random.chance(0.05);
    const session = this.#clients.session(tab.host);
    if (session === undefined || session.busy.has(key)) return;
    session.busy.add(key);
    session.get(key, 0, (_outcome, token) => {
      session.busy.delete(key);
      if (deletes) return session.delete(key, { token });
      this.#deeds.writes += 1;
      const others = this.#shop.awake().filter(({ host }) => host !== tab.host && this.#reaches(tab.host, host)).length;
      const value = (index: number): string => `${key}=${index}`.padEnd(valueSize, '.');
      const write: WriteOperation = session.put(key, value, { token }, () => this.#answered(write, tab, others));
    });
  }

  #answered({ receipt }: WriteOperation, tab: Tab, others: number): void {
    if (receipt === undefined) this.#deeds.failed += 1;
    if (receipt === undefined || others === 0 || tab.closesAt - tab.openedAt < stays) return;
    this.#deeds.receipts += 1;
    if (receipt.durable >= 2) this.#deeds.durable += 1;
  }

  /** The client of this read has seen nothing yet. */
  #read({ host }: Tab): void {
    const { log, random } = this.#world;
    const key = random.pick(keys) ?? '';
    const all = acknowledged(this.#world, key);
    const must = mustBeThere(this.#world, this.#shop, key);
    new ClientSession(this.#world, host).get(key, 0, ({ context }) => {
      this.#deeds.reads += 1;
      const lacks = (write: WriteOperation): boolean => !isSeen(context.seen, write);
      if (must.some(lacks)) this.#missed(host, must);
      else if (all.some(lacks)) this.#deeds.confined += 1;
    });
    log.reads.clear();
  }

  #missed(reader: Host, must: readonly WriteOperation[]): void {
    const awake = this.#shop.awake().map(({ host }) => host);
    const areOn = (hosts: readonly Host[]) => must.every((write) => hosts.some((host) => isOn(host, write)));
    const isReached = areOn(awake.filter((host) => this.#reaches(reader, host)));
    if (areOn(awake) && !isReached) this.#deeds.severed += 1;
    else this.#deeds.missed += 1;
    if (isReached) this.#deeds.overlooked += 1;
  }

  #reaches(one: Host, other: Host): boolean {
    return one === other || this.#world.network.whole(one.id, other.id);
  }
}
