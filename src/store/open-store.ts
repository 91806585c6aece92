/**
 * The opening of a store. The invariant: an opening that fails or is aborted, at whatever moment, leaves nothing
 * behind.
 */
import type { Store, StoreOptions, WaitsFor } from '../api/api.ts';
import { raw } from '../api/codec.ts';
import { announceFailure, takeFailure } from '../api/failed-opening.ts';
import type { Ports } from '../api/ports.ts';
import { abortable } from '../async/abortable.ts';
import { callListener } from '../async/call-listener.ts';
import { KeyedQueue } from '../async/keyed-queue.ts';
import { nextTask } from '../async/next-task.ts';
import { onAbort, throwIfAborted } from '../async/on-abort.ts';
import { type BrowserHost, browserHost } from '../browser/ports.ts';
import { sealingOf } from '../room/sealed/sealing.ts';
import { givenHost } from '../runtime/host.ts';
import { identityOf } from './extensions/room-identity.ts';
import { checkHasSecret } from './missing-secret.ts';
import { checkBrowser } from './required-features.ts';
import { asGiven, checkPorts, type StoreSettings, settingsOf } from './settings.ts';
import { NodeStore } from './store.ts';

/**
 * Opens this tab's node of a room: the node of a closed tab, with its data, or a new one. Resolves when the node is a member or a visitor
 * of the ring ([MEM-7]). An existing member opens without any connection. A new node first meets other tabs; if the signaling server is out
 * of reach, only those of this browser ([SIG-7]).
 *
 * Rejects with a SignalingError if the server refuses this tab, with a StorageError or an UnsupportedError, with a TypeError for wrong
 * options or a missing secret, and with the signal's reason. Unless the signal has aborted, the window also gets the error as the `detail` of an event
 * `tabring-open-failed`.
 */
export function openStore<T = Uint8Array>(options: StoreOptions<T>): Promise<Store<T>>;
export async function openStore(given: StoreOptions<unknown>): Promise<Store<unknown>> {
  // An earlier failure no longer counts.
  takeFailure();
  try {
    return await openInTurn(given);
  } catch (error) {
    // A badge has no store yet, and the caller may catch the error.
    if (!given?.signal?.aborted) announceFailure(error);
    throw error;
  }
}

function openInTurn(given: StoreOptions<unknown>): Promise<Store<unknown>> {
  checkBrowser();
  const options = asGiven(given);
  const settings = settingsOf(options);
  checkPorts(options);
  checkHasSecret(given);
  const { signal } = options;
  throwIfAborted(signal);
  const opened = async (): Promise<Store<unknown>> => {
    let store: Store<unknown> | undefined;
    while (store === undefined) store = await open(options, settings);
    return store;
  };
  if (options.ports?.storage !== undefined) return opened();
  const { app, signaling, room, secret } = options;
  const place = JSON.stringify([app, signaling, room, secret]);
  const opening = openings.run(place, opened, { signal });
  // The next opening waits a task longer, in which this caller may close its store.
  void openings.run(place, nextTask);
  return opening;
}

/**
 * A page opens its stores of a room one after the other. A component that is mounted twice, as by React's StrictMode, may close
 * its first store only once that is open. The next store then has its node, and the page stays one node of the ring ([ID-1]).
 */
const openings = new KeyedQueue();

/** Undefined if another node has become free, which is to be opened instead. */
async function open(options: StoreOptions<unknown>, settings: StoreSettings): Promise<Store<unknown> | undefined> {
  const { signal } = options;
  const onWaiting = (what: WaitsFor): void => callListener(options.onWaiting, what);
  onWaiting('storage');
  const creating = hostOf(options).then((host) => ({
    host,
    store: new NodeStore(
      options.codec ?? raw,
      host,
      sealingOf(options, host.ports.transport),
      () => identityOf(options),
      options.readOnly,
    ),
  }));
  const { host, store } = await abortable(creating, signal).catch((error: unknown) => {
    // If the store comes later, it has no user, and is closed.
    creating.then(({ store }) => store.close()).catch(() => undefined);
    throw error;
  });
  store['~internals'].forElements().prefixes = host.prefixes;
  try {
    const isMember = await abortable(store.enter(settings, settings.zone ?? host.zone ?? '', onWaiting), signal);
    // The signal may have aborted since.
    throwIfAborted(signal);
    if (isMember) return closedBy(signal, store);
  } catch (error) {
    await store.close().catch(() => undefined);
    throw error;
  }
  await store.close().catch(() => undefined);
  return undefined;
}

/** A signal may live as long as the application: it must not keep a closed store alive. */
function closedBy(signal: AbortSignal | undefined, store: NodeStore<unknown>): Store<unknown> {
  // An error of close() is told to its own callers.
  const stop = onAbort([signal], () => void store.close().catch(() => undefined));
  onAbort([store.closed], stop);
  return store;
}

async function hostOf(options: StoreOptions<unknown>): Promise<BrowserHost> {
  const { ports = {} } = options;
  const { transport, storage } = ports;
  const free = occupy(ports);
  try {
    const host = transport && storage ? givenHost({ ...ports, transport, storage }) : await browserHost(options);
    const release = (): void => {
      host.release?.();
      free();
    };
    return { ...host, release };
  } catch (error) {
    free();
    throw error;
  }
}

/** The ports of all stores: two stores would take each other's links, writes or alarms. */
const occupied = new WeakSet<object>();

/** Returns a function that frees storage and clock for another store. A transport that has left a room is not used again. */
function occupy({ transport, storage, clock }: Partial<Ports>) {
  const again = [storage, clock].filter((port) => port !== undefined);
  const all = Object.entries({ transport, storage, clock });
  for (const [name, port] of all)
    if (port !== undefined && occupied.has(port))
      throw new TypeError(`openStore: ports.${name} was given to another store: create one for each store`);
  for (const [, port] of all) if (port !== undefined) occupied.add(port);
  return (): void => again.forEach((port) => void occupied.delete(port));
}
