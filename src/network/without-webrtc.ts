/**
 * A tab in a browser without WebRTC, as in Lockdown Mode. It links with the keeper by a socket, and with the tabs of its own
 * browser by a BroadcastChannel. The keeper relays to all other peers.
 */
import { UnsupportedError } from '../api/errors.ts';
import type { KeeperState } from '../api/ports.ts';
import type { Gate } from '../room/secret/open-gate.ts';
import { channelConnections } from './links/channel-connection.ts';
import type { MakeConnection } from './links/connection.ts';
import type { Roster } from './links/roster.ts';
import { webRtcConnections } from './webrtc/connection.ts';

const ofPage =
  'This browser has no WebRTC, and no server keeps this room, so this tab cannot reach other devices. If the device is in Lockdown Mode, ' +
  'exclude this website from it. Otherwise check whether a setting or an extension turns WebRTC off.';

const ofWorker =
  'A worker has no WebRTC, and no server keeps this room, so this store cannot reach other devices. Pass `keep: true` and use a server ' +
  'with a keeper, or open the store in a page.';

const message = 'WorkerGlobalScope' in globalThis ? ofWorker : ofPage;

const unsupported = (): UnsupportedError => new UnsupportedError('RTCPeerConnection', message);

export class WithoutWebRtc {
  readonly #roster: Roster;
  readonly #keeper: () => KeeperState | undefined;
  readonly #asksForKeeper: boolean;

  constructor(roster: Roster, keeper: () => KeeperState | undefined, asksForKeeper: boolean) {
    this.#roster = roster;
    this.#keeper = keeper;
    this.#asksForKeeper = asksForKeeper;
  }

  connections(gate: Gate): MakeConnection {
    const failing = webRtcConnections(() => Promise.reject(unsupported()), gate);
    return (initiator, events, peer) =>
      (this.#roster.browser.has(peer.id) ? channelConnections : failing)(initiator, events, peer);
  }

  /** Whether a link to this present peer can open, directly or through the keeper. */
  mayReach(peer: string): boolean {
    return this.#keeper() === 'kept' || this.#roster.browser.has(peer);
  }

  /** The message while the room has no keeper, and this tab asks for none. */
  get alarm(): string | undefined {
    const keeper = this.#keeper();
    return keeper === 'none' || (keeper === 'offered' && !this.#asksForKeeper) ? message : undefined;
  }

  /** Why a new node does not open. The first device of a room opens if the server has a keeper: it may yet call `store.keep()`. */
  get refusal(): UnsupportedError | undefined {
    const isFirstDevice = this.#roster.all.every((peer) => this.#roster.browser.has(peer));
    return this.alarm === undefined || (this.#keeper() === 'offered' && isFirstDevice) ? undefined : unsupported();
  }
}
