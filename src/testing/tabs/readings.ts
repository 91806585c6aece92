/** Questions to the store of a page. Playwright sends the source of each function, so none uses an import. */
import type { NodeId, Store } from '../../api/api.ts';
import type { Sibling } from '../../api/fault-port.ts';
import type { WithInternals } from '../../store/internals.ts';
import type { SyncState } from '../../store/sync/api.ts';
import type { Delays } from './page-delays.ts';

type PageStore = Store<unknown> & WithInternals;

/** The whole view is too large to fetch from each tab at each poll. */
export function ringOf(store: PageStore, withinMs: number) {
  const { self, members, ring } = store.view();
  const up = members.filter(({ status }) => status === 'up' || status === 'hidden');
  return {
    self: self.id,
    staysVisitor: self.visits && up.length >= ring.n + 2 && ring.config.probationMs > withinMs,
    up: up.filter(({ zone }) => !zone.startsWith('tabring-kept:')).map(({ id }) => id),
    hash: ring.hash,
  };
}

/** True only if the server has said so. */
export function lacksKeeper(store: PageStore): boolean {
  const port = store['~internals'].faults();
  return port.hasKeeper() === false && !store.view().members.some(({ zone }) => zone.startsWith('tabring-kept:'));
}

export function peersOf(store: PageStore): NodeId[] {
  const { members, visitors, links, relayed = [] } = store.view();
  return [...members.map(({ id }) => id), ...visitors, ...[...links, ...relayed].map(({ peer }) => peer)];
}

export function syncStateOf(store: PageStore): SyncState {
  return store['~internals'].sync().snapshot();
}

export function unsyncedKeysOf(store: PageStore): string[] {
  const sync = store['~internals'].sync();
  return [...sync.keys()];
}

/** The sync state of an idle tab notices a cut late. */
export function isCutFromWitnesses(store: PageStore): boolean {
  const sync = store['~internals'].sync();
  const reached = sync.devices().filter(({ isReached }) => isReached);
  const keepers = reached.filter(({ isKeeper }) => isKeeper);
  const witnesses = (keepers.length > 0 ? keepers : reached).flatMap(({ nodes }) => nodes);
  const cut = store.view().links.flatMap(({ peer, state }) => (state === 'cut' ? peer : []));
  return witnesses.length > 0 && witnesses.every((node) => cut.includes(node));
}

export async function readOtherTabs(store: PageStore): Promise<void> {
  await store['~internals'].faults().readOtherTabs();
}

export function keysOf(store: PageStore): string[] {
  return store['~internals'].faults().keys();
}

/** A get repairs replicas, which would hide a difference. So it is used only for keys that the tab does not store. */
export function versionsOf(store: PageStore, keys: readonly string[]): Promise<string[]> {
  const port = store['~internals'].faults();
  return Promise.all(
    keys.map(async (key) => (port.versions(key) ?? (await store.getCopy(key)).dots).sort().join(', ')),
  );
}

export async function valuesOf(store: PageStore, key: string): Promise<Sibling[]> {
  const { dots, values } = await store.getCopy(key, { r: 1 });
  return values.map((bytes, at) => ({
    dot: dots[at] ?? '',
    size: bytes.length,
    text: new TextDecoder().decode(bytes),
  }));
}

/** The keys that the tab should store, and of which the room has other versions. It may have missed them in a cut that it never noticed. */
export async function staleKeysOf(store: PageStore): Promise<string[]> {
  const port = store['~internals'].faults();
  const keys = new Set(port.keys());
  for await (const key of store.keys()) if (!key.startsWith('tabring.files/chunk/')) keys.add(key);
  const stale = [...keys].map(async (key) => {
    const own = port.versions(key)?.sort().join();
    return own === undefined || own === (await store.getCopy(key)).dots.sort().join() ? [] : [key];
  });
  return (await Promise.all(stale)).flat();
}

/** The entries of sessionStorage by which a tab finds its node again. */
export function nodeNotesOf(store: PageStore): [string, string][] {
  try {
    const { id } = store.view().self;
    return Object.entries(sessionStorage).filter(([, value]) => value === id);
  } catch {
    // The page may not use storage.
    return [];
  }
}

/** Whether the fixture can delay the store's messages. */
export function isWrapped(store: PageStore): boolean {
  const delays: Delays | undefined = Reflect.get(globalThis, Symbol.for('tabring.delays'));
  return delays?.ports.has(store['~internals'].faults()) === true;
}

export function alarmsOf(store: PageStore): string[] {
  return store.view().alarms.map(({ code, message }) => `${message} (${code})`);
}
