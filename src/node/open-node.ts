/**
 * Opens a node outside of a browser, from an invitation: a member, or a visitor, like any tab's.
 * Without a storage of its own, it keeps its data in memory, and loses them with its process.
 */
import { hostname } from 'node:os';
import type { Store, StoreOptions } from '../api/api.ts';
import type { StoragePort } from '../api/ports.ts';
import { roomsOf } from '../browser/rooms.ts';
import { nodeIdOf, randomId } from '../runtime/random-id.ts';
import { openStore } from '../store/open-store.ts';
import { MemoryStorage } from '../testing/memory-storage.ts';
import type { PortRange } from './ice-config.ts';
import { readInvitation } from './invitation.ts';
import { nativesOf } from './natives.ts';

/** Room, secret and signaling server are those of the link, unless they are given. */
export interface OpenNodeOptions<T> extends Partial<Omit<StoreOptions<T>, 'room' | 'ports'>> {
  storage?: StoragePort;
  /** The UDP ports of its links, for a firewall. By default, the system chooses a port for each link. */
  udpPorts?: PortRange;
  /**
   * By this, the signaling server recognizes the node ([SIG-4]): a node that comes back
   * without its token is refused for ten minutes. Called when the storage is open.
   */
  token?: () => string;
}

/** Rejects as `openStore` does, and with an Error that says what is wrong with the link, or which package is missing. */
export async function openNode<T = Uint8Array>(link: string, options: OpenNodeOptions<T> = {}): Promise<Store<T>> {
  const { page, ...invited } = readInvitation(link);
  const {
    storage = new MemoryStorage(),
    token = madeUp(),
    secret = invited.secret,
    signaling = serverOf(page),
    udpPorts,
    ...rest
  } = options;
  const natives = await nativesOf(page, udpPorts);
  // Nodes of one machine fail together.
  const room = { zone: nodeIdOf(hostname()), ...rest, room: invited.room, signaling };
  // The store takes no secret beside a transport, which has it.
  const linked = { ...room, ...(secret !== undefined && { secret }), natives };
  const transport = roomsOf(linked).transportOf(linked, token);
  try {
    return await openStore<T>({ ...room, ports: { transport, storage } });
  } catch (error) {
    transport.stop();
    throw error;
  }
}

/** A token for a node that never comes back. The server takes none that is easily guessed. */
function madeUp(): () => string {
  const token = randomId() + randomId();
  return () => token;
}

/** Finds the server as the page itself does. */
function serverOf(page: URL): URL {
  if (!/^https?:$/.test(page.protocol))
    throw new TypeError(`a page at ${page.protocol}// has no signaling server of its own: say which one it uses`);
  const server = new URL('.', page);
  server.protocol = page.protocol === 'https:' ? 'wss:' : 'ws:';
  server.search = '';
  return server;
}
