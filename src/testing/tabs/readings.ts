/** Questions to the store of a page. Playwright sends the source of each function, so none uses an import. */
import type { NodeId, Store } from '../../api/api.ts';
import type { FaultPort } from '../../api/fault-port.ts';
import type { Sync, SyncState } from '../../sync/api.ts';

/** The whole view is too large to fetch from each tab at each poll. */
export function ringOf(store: Store<unknown>, withinMs: number) {
  const { self, members, ring } = store.view();
  const up = members.filter(({ status }) => status === 'up');
  return {
    self: self.id,
    staysVisitor: self.visits && up.length >= ring.n + 2 && ring.config.probationMs > withinMs,
    up: up.filter(({ zone }) => !zone.startsWith('tabring-kept:')).map(({ id }) => id),
    hash: ring.hash,
  };
}

/** True only if the server has said so. */
export function lacksKeeper(store: Store<unknown>): boolean {
  const port: FaultPort | undefined = Reflect.get(store.faults, Symbol.for('tabring.fault-port'));
  return port?.hasKeeper() === false && !store.view().members.some(({ zone }) => zone.startsWith('tabring-kept:'));
}

export function peersOf(store: Store<unknown>): NodeId[] {
  const { members, visitors, links, relayed = [] } = store.view();
  return [...members.map(({ id }) => id), ...visitors, ...[...links, ...relayed].map(({ peer }) => peer)];
}

export const syncStateOf = (store: Store<unknown>): SyncState =>
  Reflect.get(store, Symbol.for('tabring.sync'))().snapshot();

export const unsyncedKeysOf = (store: Store<unknown>): string[] => [
  ...Reflect.get(store, Symbol.for('tabring.sync'))().keys(),
];

/** The sync state of an idle tab notices a cut late. */
export function isCutFromWitnesses(store: Store<unknown>): boolean {
  const sync: Sync = Reflect.get(store, Symbol.for('tabring.sync'))();
  const reached = sync.devices().filter(({ isReached }) => isReached);
  const keepers = reached.filter(({ isKeeper }) => isKeeper);
  const witnesses = (keepers.length > 0 ? keepers : reached).flatMap(({ nodes }) => nodes);
  const cut = store.view().links.flatMap(({ peer, state }) => (state === 'cut' ? peer : []));
  return witnesses.length > 0 && witnesses.every((node) => cut.includes(node));
}

export async function readOtherTabs(store: Store<unknown>): Promise<void> {
  const port: FaultPort | undefined = Reflect.get(store.faults, Symbol.for('tabring.fault-port'));
  await port?.readOtherTabs();
}

export function keysOf(store: Store<unknown>): string[] {
  const port: FaultPort | undefined = Reflect.get(store.faults, Symbol.for('tabring.fault-port'));
  if (port === undefined) throw new Error('the page has an older version of Tabring than the test: build it again');
  return port.keys();
}

/** A get repairs replicas, which would hide a difference. So it is used only for keys that the tab does not store. */
export function versionsOf(store: Store<unknown>, keys: readonly string[]): Promise<string[]> {
  const port: FaultPort = Reflect.get(store.faults, Symbol.for('tabring.fault-port'));
  return Promise.all(
    keys.map(async (key) => (port.versions(key) ?? (await store.getCopy(key)).dots).sort().join(', ')),
  );
}

/** The keys that the tab should store, and of which the room has other versions. It may have missed them in a cut that it never noticed. */
export async function staleKeysOf(store: Store<unknown>): Promise<string[]> {
  const port: FaultPort | undefined = Reflect.get(store.faults, Symbol.for('tabring.fault-port'));
  const keys = new Set(port?.keys());
  for await (const key of store.keys()) if (!key.startsWith('tabring.files/chunk/')) keys.add(key);
  const stale = [...keys].map(async (key) => {
    const own = port?.versions(key)?.sort().join();
    return own === undefined || own === (await store.getCopy(key)).dots.sort().join() ? [] : [key];
  });
  return (await Promise.all(stale)).flat();
}

/** The entries of sessionStorage by which a tab finds its node again. */
export function nodeNotesOf(store: Store<unknown>): [string, string][] {
  try {
    const { id } = store.view().self;
    return Object.entries(sessionStorage).filter(([, value]) => value === id);
  } catch {
    // The page may not use storage.
    return [];
  }
}
