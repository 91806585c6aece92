/** For tests of the sync state, in simulated time. */
import { onTestFinished, vi } from 'vitest';
import type { Store, StoreOptions } from '../../api/api.ts';
import type { KeeperAnswer, KeeperState } from '../../api/ports.ts';
import { keeperZone } from '../../core/dynamo/ring/kept.ts';
import { openStore, openSync } from '../../index.ts';
import { volatileStorages } from '../../runtime/host.ts';
import type { MemoryDisk } from '../../testing/memory-storage.ts';
import { MemoryHub } from '../../testing/memory-transport.ts';
import { type CartItems, newDisk, nobody, open, optionsOn, within } from '../store.fixture.ts';

export const stateOf = (store: Store<CartItems>) => openSync(store).snapshot();
export const keysOf = (store: Store<CartItems>) => [...openSync(store).keys()].sort();
export const synced = (store: Store<CartItems>) => within(openSync(store).whenSynced(), 10_000);
export const pass = (ms: number) => vi.advanceTimersByTimeAsync(ms);

/** A signaling server with a keeper, whose node runs in the hub once the room is kept. */
export class Server {
  readonly hub = new MemoryHub();
  readonly tokens: (string | undefined)[] = [];
  isUp = true;
  hasKeeper = true;
  answer: (token: string | undefined) => KeeperAnswer = () => ({});
  disk = newDisk();
  node: Promise<Store<CartItems>> | undefined;

  constructor() {
    onTestFinished(() => void this.node?.then((node) => node.close()));
  }

  start(): Promise<Store<CartItems>> {
    this.node ??= openStore({ ...optionsOn(this.hub, this.disk), zone: keeperZone, join: 'now' });
    return this.node;
  }

  async stop(): Promise<void> {
    this.isUp = false;
    await within(Promise.resolve(this.node).then((node) => node?.close()));
    this.node = undefined;
  }

  tab(more: Partial<StoreOptions<CartItems>>, disk: MemoryDisk = newDisk()): Promise<Store<CartItems>> {
    return this.#open(more, disk, false);
  }

  /** A node in memory. */
  script(more: Partial<StoreOptions<CartItems>>): Promise<Store<CartItems>> {
    return this.#open(more, newDisk(), true);
  }

  #open(more: Partial<StoreOptions<CartItems>>, disk: MemoryDisk, isVolatile: boolean): Promise<Store<CartItems>> {
    const { ports } = optionsOn(this.hub, disk);
    if (isVolatile) volatileStorages.add(ports?.storage ?? nobody());
    const state = (): KeeperState => (this.node ? 'kept' : this.hasKeeper ? 'offered' : 'none');
    const ask = async (token: string | undefined): Promise<KeeperAnswer> => {
      this.tokens.push(token);
      const answer = this.answer(token);
      if (answer.refusal === undefined) void this.start();
      return answer;
    };
    Object.assign(ports?.transport ?? {}, {
      signaling: () => (this.isUp ? 'open' : 'closed'),
      keeper: () => ({ state: this.isUp ? state() : 'unknown', ask }),
    });
    return open(this.hub, disk, { ...more, ...(ports && { ports }) });
  }
}
