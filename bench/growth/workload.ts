/** Each row of the growth table is a workload, which the benchmark runs in a room in memory. */
import {
  type Collection,
  type CollectionOptions,
  json,
  openCollection,
  openStore,
  type Store,
} from '../../src/index.ts';
import { MemoryDisk, MemoryHub, MemoryStorage } from '../../src/testing/index.ts';

export interface Workload {
  /** The row's label. It names the work, and the things that `size` counts. */
  readonly does: string;
  /** The usual size, and the large one if that is not ten times as much. */
  readonly size: number;
  readonly large?: number;
  /** Set if the work has a virtual clock of its own. */
  readonly hasOwnClock?: boolean;
  /** Returns the work to measure. That throws if its result is wrong. */
  prepare(room: Room, size: number): Promise<() => Promise<unknown>>;
}

export type Workloads = Readonly<Record<string, Workload>>;

export type Tab = Store<unknown>;

export class Room {
  readonly #hub = new MemoryHub();
  readonly #tabs: Tab[] = [];
  readonly #others: Room[] = [];

  async open(disk = new MemoryDisk()): Promise<Tab> {
    const ports = { transport: this.#hub.transport(), storage: new MemoryStorage(disk) };
    const tab = await openStore({ room: 'growth', signaling: '', codec: json<unknown>(), ports });
    this.#tabs.push(tab);
    return tab;
  }

  async pair(): Promise<[Tab, Tab]> {
    return [await this.open(), await this.open()];
  }

  /** One of two tabs in another, empty room, which closes with this one. */
  async elsewhere(): Promise<Tab> {
    const room = new Room();
    this.#others.push(room);
    return (await room.pair())[0];
  }

  async close(): Promise<void> {
    await Promise.all([...this.#tabs, ...this.#others].map((each) => each.close()));
  }
}

export const pause = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

/** The clock ends a wait that is never over. */
export async function until(isSo: () => unknown): Promise<void> {
  while (!isSo()) await pause(50);
}

export function expectCount(found: number | undefined, expected: number): void {
  if (found !== expected) throw new Error(`the work has ended with ${found} results instead of ${expected}`);
}

export async function gather<T>(all: AsyncIterable<T>): Promise<T[]> {
  const gathered: T[] = [];
  for await (const each of all) gathered.push(each);
  return gathered;
}

/** Ids that sort as their numbers do. */
export const idsOf = (count: number): string[] => Array.from({ length: count }, (_, at) => `${at}`.padStart(6, '0'));

export const firstId = '000000';

export interface Task {
  title: string;
  done: boolean;
  votes: number;
  tags: string[];
  photos?: object[];
}

export const taskOf = (id: string): Task => ({ title: `Write chapter ${id}`, done: false, votes: 0, tags: ['new'] });

export const prefix = 'task/';

export async function liveList<T = Task>(
  tab: Tab,
  at = prefix,
  options?: CollectionOptions<T>,
): Promise<Collection<T>> {
  const list = await openCollection<T>(tab, at, options);
  await until(() => list.snapshot().status === 'live');
  return list;
}

/** Two tabs that show the same list of so many tasks. */
export async function sharedList(room: Room, count: number) {
  const [tab, otherTab] = await room.pair();
  const [list, mirror, ids] = [await liveList(tab), await liveList(otherTab), idsOf(count)];
  await Promise.all(ids.map((id) => list.set(id, taskOf(id))));
  await until(() => mirror.snapshot().items.size === count);
  return { tab, otherTab, list, mirror, ids, lastId: ids.at(-1) ?? firstId };
}
