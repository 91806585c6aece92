/** A ring whose first store has a slow connection, for tests of calls that overlap. */
import { vi } from 'vitest';
import type { Store, StoreOptions } from '../api/api.ts';
import { newDisk, open, optionsOn, until } from '../store/store.fixture.ts';
import type { MemoryDisk } from '../testing/memory-storage.ts';
import { MemoryHub } from '../testing/memory-transport.ts';

/** Options for a store whose messages take `delay()` ms, and keep their order. */
export function delayed(hub: MemoryHub, disk: MemoryDisk, delay: () => number) {
  const { ports } = optionsOn(hub, disk);
  const transport = ports?.transport ?? hub.transport();
  const send = transport.send.bind(transport);
  let arrival = 0;
  transport.send = (...message) => {
    arrival = Math.max(arrival, Date.now() + delay());
    setTimeout(() => send(...message), arrival - Date.now());
  };
  return ports && { ports };
}

/** The messages of `store` take `line.ms`. `other` is another device, whose messages take `backMs`. */
export async function slowPair(ms: number, backMs = 0, more: Pick<StoreOptions<unknown>, 'join' | 'readOnly'> = {}) {
  const [hub, disk, line] = [new MemoryHub(), newDisk(), { ms: 0, backMs: 0 }];
  const slow = delayed(hub, disk, () => line.ms);
  const ofOther = backMs > 0 ? delayed(hub, newDisk(), () => line.backMs) : {};
  const opened = [await open(hub, undefined, ofOther), await open(hub, disk, { ...slow, ...more })];
  await until(() => opened.every((each) => each.view().members.length === (more.join === 'visit' ? 1 : 2)));
  await vi.advanceTimersByTimeAsync(5000);
  Object.assign(line, { ms, backMs });
  const [other, store] = opened as unknown as [Store<object>, Store<object>];
  return { store, other, line, disk };
}
