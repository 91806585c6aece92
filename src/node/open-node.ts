/**
 * Opens a node outside of a browser, from an invitation: a member, or a visitor, like any tab's.
 * Without a storage of its own, it keeps its data in memory, and loses them with its process.
 */
import { hostname } from 'node:os';
import type { Store, StoreOptions, WaitsFor } from '../api/api.ts';
import { SignalingError } from '../api/errors.ts';
import type { StoragePort, TransportPort } from '../api/ports.ts';
import type { SignalingFunction } from '../api/signaling-function.ts';
import { onAbort } from '../async/on-abort.ts';
import { type RoomOptions, transportOf } from '../network/room-transport.ts';
import { isSealed } from '../room/secret/sealed-secret.ts';
import { volatileStorages } from '../runtime/host.ts';
import { nodeIdOf, randomId } from '../runtime/random-id.ts';
import { openStore } from '../store/open-store.ts';
import { MemoryStorage } from '../testing/memory-storage.ts';
import { type Invitation, readInvitation } from './invitation.ts';
import { readSignaling } from './signaling/server-address.ts';
import { followServer } from './signaling/server-search.ts';
import type { NodeNetwork } from './webrtc/ice-config.ts';
import { nativesOf, originOf } from './webrtc/natives.ts';

/** Room, secret and signaling server are those of the link, unless they are given. */
export interface OpenNodeOptions<T>
  extends Partial<Omit<StoreOptions<T>, 'room' | 'ports' | 'signaling'>>,
    Pick<RoomOptions, 'secrets'>,
    Pick<NodeNetwork, 'udpPorts' | 'udpHost' | 'publicAddress'> {
  signaling?: string | URL | SignalingFunction;
  /** How long a new node waits for the signaling server; default: for ever. */
  signalingTimeoutMs?: number;
  /** The page that the node names to the signaling server; default: that of the link. */
  origin?: string;
  storage?: StoragePort;
  /**
   * By this, the signaling server recognizes the node ([SIG-4]): a node that comes back
   * without its token is refused for ten minutes. Called when the storage is open.
   */
  token?: () => string;
}

/** Rejects as `openStore` does, and with an Error that says what is wrong with the link, or which package is missing. */
export async function openNode<T = Uint8Array>(
  link: string | Invitation,
  options: OpenNodeOptions<T> = {},
): Promise<Store<T>> {
  const invitation = readInvitation(link);
  const ending = new AbortController();
  const stopFollowing = onAbort([options.signal], (reason) => ending.abort(reason));
  const end = (reason: unknown): void => {
    stopFollowing();
    ending.abort(reason);
  };
  try {
    const store = await open(invitation, options, ending);
    onAbort([store.closed], end);
    return store;
  } catch (error) {
    end(error);
    throw error;
  }
}

function volatileStorage(): StoragePort {
  const storage = new MemoryStorage();
  volatileStorages.add(storage);
  return storage;
}

/** `ending` ends the opening, and the search for the server. */
async function open<T>(
  { page, ...invited }: Invitation,
  options: OpenNodeOptions<T>,
  ending: AbortController,
): Promise<Store<T>> {
  const {
    storage = volatileStorage(),
    token = madeUp(),
    secret = invited.secret,
    signalingTimeoutMs = Number.POSITIVE_INFINITY,
    secrets,
    origin,
    udpPorts,
    udpHost,
    publicAddress,
    ...rest
  } = options;
  const from = origin === undefined ? page : new URL(origin);
  const search = { origin: originOf(from), timeoutMs: Math.min(searchMs, signalingTimeoutMs), signal: ending.signal };
  const followed = rest.signaling === undefined ? await followServer(page, search) : undefined;
  const signaling = followed?.server ?? readSignaling(rest.signaling);
  let phase: 'opening' | 'open' | 'warned' = 'opening';
  // A linked keeper relays to all other nodes, so the node then does without WebRTC ([LINK-6]).
  const onWebRtcMissing = (error: Error): void => {
    if (phase === 'warned' || transport.links().some(({ state }) => state === 'open')) return;
    // In a kept room, the keeper's link comes back, or the node is closing.
    if (phase === 'open' && ['kept', 'unknown'].includes(transport.keeper?.()?.state ?? 'none')) return;
    if (phase === 'opening') ending.abort(error);
    else console.warn(`tabring: ${error.message}.`);
    phase = 'warned';
  };
  const natives = await nativesOf(
    from,
    { udpPorts, udpHost, publicAddress },
    { redirect: followed?.redirect, onWebRtcMissing },
  );
  // Nodes of one machine fail together.
  const room = { zone: nodeIdOf(hostname()), ...rest, room: invited.room, signaling };
  // Beside a transport, the store takes a secret only to encrypt with it.
  const sealed = secret !== undefined && isSealed(secret) && { secret };
  const linked = { ...room, ...(secret !== undefined && { secret }), secrets, natives };
  const transport: TransportPort = transportOf(linked, token);
  let timer: NodeJS.Timeout | undefined;
  const giveUp = (): void => {
    if (transport.signaling() !== 'open') ending.abort(unanswered(transport, signaling, signalingTimeoutMs));
  };
  const onWaiting = (what: WaitsFor): void => {
    clearTimeout(timer);
    if (what === 'introducer' && signalingTimeoutMs <= longestTimerMs) timer = setTimeout(giveUp, signalingTimeoutMs);
    rest.onWaiting?.(what);
  };
  try {
    const store = await openStore<T>({
      ...room,
      ...sealed,
      signal: ending.signal,
      onWaiting,
      ports: { transport, storage },
    });
    if (natives.missing === undefined || transport.keeper?.()?.state !== 'none') return store;
    await store.close();
    throw natives.missing;
  } catch (error) {
    transport.stop();
    throw error;
  } finally {
    phase = 'open';
    clearTimeout(timer);
  }
}

/** In ms. A node whose server does not answer opens this much later, unless its page is in the root. */
const searchMs = 5000;
const longestTimerMs = 2 ** 31 - 1;

function unanswered(transport: TransportPort, server: URL | SignalingFunction, ms: number): SignalingError {
  const refusal = transport.troubles?.().signaling;
  const { trouble } = transport.server?.() ?? {};
  if (refusal !== undefined) return new SignalingError('refused', refusal, trouble);
  const place = typeof server === 'function' ? 'the address from signaling()' : `${server.protocol}//${server.host}`;
  const certificate = place.startsWith('wss:') ? ', and that Node.js trusts its certificate (NODE_EXTRA_CA_CERTS)' : '';
  return new SignalingError(
    'silent',
    `the signaling server at ${place} has not answered within ${ms / 1000} s: check the address, and that the server is running${certificate}`,
    'down',
  );
}

/** A token for a node that never comes back. The server takes none that is easily guessed. */
function madeUp(): () => string {
  const token = randomId() + randomId();
  return () => token;
}
