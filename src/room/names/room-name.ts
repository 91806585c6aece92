/** The name that the members of a room share. The invariant: only `set` writes into the room. */
import type { Store } from '../../api/api.ts';
import type { KeyChange } from '../../api/prefix-changes.ts';
import { roomKeys } from '../../api/room-keys.ts';
import { Subscribers } from '../../async/subscribers.ts';
import type { LiveName } from './api.ts';
import { checkName } from './name-length.ts';
import { encodeName, latestName, nameKey } from './stored-name.ts';

type AnyStore = Pick<Store<unknown>, 'closed' | 'bytes'>;

/** By the signal `closed`, which all components that share a store have in common. */
const opened = new WeakMap<AbortSignal, LiveName>();

/**
 * Follows the name that the members have given this room. It is stored like any value, so it works offline, and is encrypted in a sealed
 * room. Of two concurrent names, the later one counts. `set` also rejects as `put` does.
 *
 * Each call for a store returns the same object, which needs no closing. Throws a TypeError if the argument is no store.
 */
export function openRoomName(store: Pick<Store<unknown>, 'closed' | 'bytes'>): LiveName {
  if (Object(store).bytes === undefined)
    throw new TypeError('openRoomName: the first argument is not a store: pass the result of `await openStore(…)`');
  const name = opened.get(store.closed) ?? followName(store);
  opened.set(store.closed, name);
  return name;
}

function followName({ bytes, closed }: AnyStore): LiveName {
  let present: KeyChange<Uint8Array> | undefined;
  let lastSetAt = 0;
  const latest = () => latestName(present?.values ?? []);
  const snapshot = (): string => latest()[0];
  const subscribers = new Subscribers(snapshot);
  const watch = async (loaded: () => void): Promise<void> => {
    for await (const { changes } of bytes.watchPrefix(roomKeys, { hold: true })) {
      present = changes.get(nameKey) ?? present;
      subscribers.announceSoon();
      loaded();
    }
    closed.throwIfAborted();
  };
  const loading = new Promise<void>((resolve, reject) => void watch(resolve).catch(reject));
  // `set` reports the failure.
  loading.catch(() => undefined);
  return {
    snapshot,
    subscribe: (listener) => subscribers.add(listener),
    async set(name) {
      checkName(name);
      await loading;
      // The new name also wins if this device's clock is behind.
      lastSetAt = Math.max(Date.now(), lastSetAt + 1, latest()[1] + 1);
      await bytes.put(nameKey, encodeName([name.trim(), lastSetAt]), present && { context: present.context });
    },
  };
}
