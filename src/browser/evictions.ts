/**
 * Closes the stores of a room in all tabs of this browser profile, so that one tab can have their databases ([SEC-20]).
 *
 *   'replaced'  the room is open under a newer secret, whose tab takes the data over
 *   'counting'  a tab wants to erase the room, and finds unsynced keys in closed tabs. Stores stay open, and take those tabs over.
 *   'erasing'   a tab is about to erase the room
 *   'erased'    it has done so. Each tab removes what only it can reach.
 *
 * A frozen tab may miss these messages. It wakes without its database, and must not store the room again. So its node gets a mark in
 * localStorage, which names no room, and which that tab removes.
 */
import type { Eviction, Orphans, StoreHost } from '../runtime/host.ts';
import { parse } from '../wire/validation/parse.ts';
import * as v from '../wire/validation/valibot.ts';
import { browserApis, nodeOf, nodesAmong } from './identity/identity.ts';
import { forgetRoom, type RoomHere } from './identity/room-notes.ts';
import { recall, remember } from './identity/web-storage.ts';
import { removeDatabase } from './indexeddb/contents.ts';

const channelName = 'tabring/evictions';

/** In ms. A store that an erasure has closed listens so much longer for its end. */
const lingerMs = 30_000;

const notice = v.object({
  kind: v.picklist(['replaced', 'counting', 'erasing', 'erased']),
  prefixes: v.array(v.string()),
  app: v.optional(v.string()),
  room: v.optional(v.string()),
});

const erased: Eviction = {
  code: 'erased',
  message: 'this room was removed from this device: to use it again, open its link',
};
const replaced: Eviction = {
  code: 'link-replaced',
  message: 'the link of this room was replaced, and another tab has the new one and your changes: reload this page',
};

export function evict(message: v.InferOutput<typeof notice>): void {
  if (!globalThis.BroadcastChannel) return;
  const channel = new BroadcastChannel(channelName);
  channel.postMessage(message);
  channel.close();
}

const markOf = (database: string): string => `tabring/erased/${nodeOf(database)}`;

/** For the node of a tab that does not answer. */
export const markErased = (database: string): void => void remember(browserApis.local, markOf(database), 'erased');

interface Evictions extends Required<Pick<StoreHost, 'evicted'> & Pick<Orphans, 'onHurry'>> {
  /** Throws if the room was erased. Called before the database is opened again. */
  checkMark(): void;
  /** The store has released its database. */
  closed(): void;
}

/** Listens for the store that has this database. `here`: its room, with the present prefix first. */
export function awaitEviction(database: string, here: () => RoomHere): Evictions {
  const channel = globalThis.BroadcastChannel ? new BroadcastChannel(channelName) : undefined;
  let hurry = (): void => undefined;
  let end = (_: Eviction): void => undefined;
  let closed = (): void => undefined;
  let isErasing = false;
  let isReplaced = false;
  const evicted = new Promise<Eviction>((resolve) => {
    end = resolve;
  });
  const released = new Promise<void>((resolve) => {
    closed = resolve;
  });
  void released.then(() => {
    if (isErasing) setTimeout(() => channel?.close(), lingerMs);
    // A tab that was left open with a replaced link still has notes of the room.
    else if (!isReplaced) channel?.close();
  });

  const removeRest = async (room: RoomHere): Promise<void> => {
    end(erased);
    channel?.close();
    await released;
    forgetRoom(room);
    await removeDatabase(database);
    localStorage.removeItem(markOf(database));
  };
  channel?.addEventListener('message', ({ data }) => {
    const heard = parse(notice, data);
    if (heard === undefined) return;
    const { kind, prefixes } = heard;
    // A store that has followed a new secret keeps its database under the old one.
    const hasDatabase = kind !== 'replaced' && nodesAmong([database], prefixes).length > 0;
    if (!hasDatabase && !prefixes.includes(here().prefixes[0] ?? '')) return;
    isErasing ||= kind === 'erasing';
    isReplaced ||= kind === 'replaced';
    if (kind === 'counting') hurry();
    else if (kind === 'erased') removeRest(heard).catch(() => undefined);
    else end(kind === 'replaced' ? replaced : erased);
  });
  return {
    evicted,
    closed,
    onHurry(call) {
      hurry = call;
    },
    checkMark() {
      if (recall(browserApis.local, markOf(database), /./) === undefined) return;
      removeRest(here()).catch(() => undefined);
      throw new Error(erased.message);
    },
  };
}
