/** The network, the disks and the clocks of a history. Each call into a store is a task of its page. */
import type { CutRule } from '../../api/fault-port.ts';
import type { ClockPort, Ports, StoragePort, TransportHandlers, TransportPort } from '../../api/ports.ts';
import type { NodeId } from '../../core/ids.ts';
import { type MemoryDisk, MemoryStorage } from '../memory-storage.ts';
import { MemoryHub } from '../memory-transport.ts';
import type { Step } from './api.ts';
import { Chance } from './chance.ts';
import { separates } from './steps.ts';
import type { VirtualPage, VirtualTime } from './virtual-time.ts';

export type PathFault = Extract<Step, { groups: unknown }>;

/** In ms. The seed gives each tab its distance from the others. */
const latencyMs = { least: 1, most: 10 };
/** In ms. A crash within this time loses the write. */
const diskMs = 2;

export class VirtualPorts {
  faults: readonly PathFault[] = [];
  readonly #time: VirtualTime;
  readonly #seed: number;
  readonly #hub = new MemoryHub();
  readonly #tabs = new Map<NodeId, number>();

  constructor(time: VirtualTime, seed: number) {
    this.#time = time;
    this.#seed = seed;
  }

  /** As in the fixture, a store then passes no data around a cut by a relay. */
  readonly cuts: CutRule = {
    cuts: (self, { id, way }) => (way === 'send' ? this.#isCut(self, id) : this.#isCut(id, self)),
  };

  of(tab: number, page: VirtualPage, disk: MemoryDisk): Ports {
    return {
      transport: this.#transportOf(tab, page),
      storage: this.#storageOf(page, disk),
      clock: this.#clockOf(page),
      random: () => page.chance.next(),
    };
  }

  #hitting(from: NodeId, to: NodeId): PathFault[] {
    const [one = 0, other = 0] = [this.#tabs.get(from), this.#tabs.get(to)];
    return this.faults.filter(({ fault, groups }) => separates(groups, fault === 'cutOneWay', one, other));
  }

  #isCut(from: NodeId, to: NodeId): boolean {
    return this.#hitting(from, to).some(({ fault }) => fault !== 'slow');
  }

  #transportOf(tab: number, page: VirtualPage): TransportPort {
    const transport = this.#hub.transport();
    const { start } = transport;
    transport.start = (self, handlers) => {
      this.#tabs.set(self, tab);
      start(self, this.#delayed(self, tab, page, handlers));
    };
    return transport;
  }

  /** The events of a link keep their order. */
  #delayed(self: NodeId, tab: number, page: VirtualPage, handlers: TransportHandlers): TransportHandlers {
    const time = this.#time;
    const latency = new Chance(this.#seed, `latency ${tab}`).between(latencyMs.least, latencyMs.most);
    const lastArrivals = new Map<NodeId, number>();
    const arrive = (peer: NodeId, task: () => void): void => {
      const slow = Math.max(0, ...this.#hitting(peer, self).map((fault) => ('ms' in fault ? fault.ms : 0)));
      const at = Math.max(time.now + latency + slow, lastArrivals.get(peer) ?? 0);
      lastArrivals.set(peer, at);
      time.post(page, at - time.now, task);
    };
    // A store that opens follows no rule yet.
    const receiver = (kind: 'message' | 'payload') => (peer: NodeId, bytes: Uint8Array) => {
      if (!this.#isCut(peer, self)) arrive(peer, () => handlers[kind]?.(peer, bytes));
      return true;
    };
    return {
      up: (peer) => arrive(peer, () => handlers.up(peer)),
      down: (peer, saidGoodbye) => arrive(peer, () => handlers.down(peer, saidGoodbye)),
      message: receiver('message'),
      payload: receiver('payload'),
      changed: () => void time.post(page, latency, () => handlers.changed()),
    };
  }

  #storageOf(page: VirtualPage, disk: MemoryDisk): StoragePort {
    const storage = new MemoryStorage(disk);
    const late = () => this.#time.sleep(diskMs, page);
    return {
      // The next page of the tab takes the disk from this one, which has ended by then and must not hear of it.
      open: (onLost) => storage.open(() => void this.#time.post(page, 0, onLost)),
      write: (batch) => late().then(() => storage.write(batch)),
      read: (read) => late().then(() => storage.read(read)),
      close: () => late().then(storage.close),
      destroy: storage.destroy,
    };
  }

  #clockOf(page: VirtualPage): ClockPort {
    const time = this.#time;
    let alarm: ReturnType<VirtualTime['post']> | undefined;
    const stop = (): void => void (alarm && time.clock.clearTimeout(alarm));
    return {
      now: () => time.now,
      wakeAt(at, call) {
        stop();
        const own = time.post(page, Math.ceil(at - time.now), () => alarm === own && call());
        alarm = own;
      },
      stop,
    };
  }
}
