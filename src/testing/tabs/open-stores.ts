/** Finds the rooms that tabs have open now. Besides its exposed store, a page may have others, such as that of an account. */
import type { Store } from '../../api/api.ts';
import type { WithInternals } from '../../store/internals.ts';
import type { Reporter } from './page-reports.ts';
import { nodeNotesOf, peersOf } from './readings.ts';
import type { NamedTab } from './tab.ts';

interface OpenStore extends NamedTab {
  readonly isExposed: boolean;
  /** The id of its room. */
  readonly room: string | undefined;
  /** Whether its ring has a kept node, or another device within reach. */
  readonly hasWitness: boolean;
}

/** Runs in a page. A store without signaling shares nothing with other devices. */
function othersOf(exposed: Store<unknown>): Store<unknown>[] {
  const reporter: Reporter | undefined = Reflect.get(globalThis, Symbol.for('tabring.reporter'));
  const stores = [...(reporter?.ports ?? [])].flatMap((port) => port.store() ?? []);
  return stores.filter((store) => store.closed !== exposed.closed && store.view().signaling !== 'off');
}

/** Runs in a page. */
function factsOf(store: Store<unknown> & WithInternals) {
  const { id, room } = store['~internals'].attachments().room();
  const { self, members } = store.view();
  const isWitness = ({ zone, status }: (typeof members)[number]): boolean =>
    zone.startsWith('tabring-kept:') || (zone !== self.zone && (status === 'up' || status === 'hidden'));
  return { room: id, roomName: room, hasWitness: members.some(isWitness) };
}

/** The exposed store comes first. */
export async function storesOf(tab: NamedTab): Promise<OpenStore[]> {
  const list = await tab.store.evaluateHandle(othersOf);
  const others: NamedTab['store'][] = [...(await list.getProperties()).values()];
  await list.dispose();
  return Promise.all(
    [tab.store, ...others].map(async (store) => {
      const { roomName, ...facts } = await store.evaluate(factsOf);
      const isExposed = store === tab.store;
      const name = isExposed ? tab.name : `${tab.name} (room ${JSON.stringify(roomName)})`;
      return { ...facts, store, isExposed, name };
    }),
  );
}

/** The groups of stores that must have the same data: the exposed ones, and those of each other room that several tabs have open. */
export async function roomsOf(tabs: readonly NamedTab[]): Promise<(readonly NamedTab[])[]> {
  const stores = (await Promise.all(tabs.map(storesOf))).flat();
  const rooms = new Set(stores.flatMap(({ room, isExposed }) => (isExposed ? [] : (room ?? []))));
  const groups = [...rooms].map((id) => stores.filter(({ room }) => room === id));
  return [tabs, ...groups.filter((group) => group.length > 1)];
}

/** The stores of a tab that can be synced: the exposed one, and those that have a witness, or whose room another device has open. */
export async function syncedStoresOf(tab: NamedTab, ofOtherDevices: readonly NamedTab[]): Promise<NamedTab[]> {
  const stores = await storesOf(tab);
  if (stores.every(({ isExposed, hasWitness }) => isExposed || hasWitness)) return stores;
  const shared = (await Promise.all(ofOtherDevices.map(storesOf))).flat().map(({ room }) => room);
  return stores.filter(({ isExposed, hasWitness, room }) => isExposed || hasWitness || shared.includes(room));
}

/** A tab notes its node under the name of its room. A new secret changes that name, so tabs that know a common node pass too. */
export async function roomMismatch(tabs: readonly NamedTab[]): Promise<string | undefined> {
  const read = async (tab: NamedTab) => ({
    ...tab,
    rooms: (await tab.store.evaluate(nodeNotesOf)).map(([room]) => room),
  });
  const [first, ...others] = (await Promise.all(tabs.map(read))).filter(({ rooms }) => rooms.length > 0);
  if (first === undefined) return undefined;
  for (const tab of others) {
    if (tab.rooms.some((room) => first.rooms.includes(room))) continue;
    const [known, met] = await Promise.all([first.store.evaluate(peersOf), tab.store.evaluate(peersOf)]);
    if (met.some((node) => known.includes(node))) continue;
    return (
      `${first.name} and ${tab.name} are in different rooms. ` +
      'Open the second with the URL of the first, as in ring.open(1, { url: ada.page.url() })'
    );
  }
  return undefined;
}
