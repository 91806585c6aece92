/**
 * The browser features that Node lacks: WebRTC, by the package node-datachannel, and sockets that name the page that they
 * come from. The signaling server lets clients in by that page ([SIG-10]), and a node comes from the page of its invitation.
 */
import { WebSocket } from 'ws';
import { UnsupportedError } from '../../api/errors.ts';
import { type Connections, type Natives, type WebRtc, webRtcConnections } from '../../network/webrtc/connection.ts';
import { nodeConnections } from './connections.ts';
import type { NodeNetwork } from './ice-config.ts';

const library = 'node-datachannel';

/** In ms. */
const closeMs = 1000;

const missing = `outside a browser, a node needs the package ${library} to reach tabs: run "npm install ${library}" where Tabring is installed`;

export interface NativesOptions {
  /** May change the address of each socket. */
  readonly redirect?: ((address: URL) => URL) | undefined;
  /** With this, the package may be missing, and the node then links only by sockets. Called whenever a peer needs WebRTC. */
  readonly onWebRtcMissing?: (error: UnsupportedError) => void;
}

export async function nativesOf(
  page: URL,
  network: NodeNetwork = {},
  options: NativesOptions = {},
): Promise<Natives & { readonly missing?: UnsupportedError }> {
  const { redirect, onWebRtcMissing } = options;
  const Socket = socketsOf(page, redirect);
  try {
    return { WebSocket: Socket, webRtc: await loadWebRtc(), connections: nodeConnections(network) };
  } catch (error) {
    if (onWebRtcMissing === undefined || !(error instanceof UnsupportedError)) throw error;
    const fail = async (): Promise<never> => {
      queueMicrotask(() => onWebRtcMissing(error));
      throw error;
    };
    const connections: Connections = (_, gate) => webRtcConnections(fail, gate);
    return { WebSocket: Socket, connections, missing: error };
  }
}

/** Bundlers must leave this import to Node.js: the package is optional, and has a native addon. */
function importPolyfill(): Promise<typeof import('node-datachannel/polyfill')> {
  const specifier = `${library}/polyfill`;
  return import(/* webpackIgnore: true */ /* @vite-ignore */ specifier);
}

/** Rejects with an UnsupportedError that says how to get the package. */
export async function loadWebRtc(): Promise<WebRtc> {
  const { RTCPeerConnection, RTCSessionDescription, RTCIceCandidate } = await importPolyfill().catch(
    (error: unknown) => {
      const { code, message }: { code?: unknown; message?: unknown } = Object(error);
      const isMissing = code === 'ERR_MODULE_NOT_FOUND' && String(message).includes(`'${library}'`);
      throw new UnsupportedError(
        library,
        isMissing ? missing : `the package ${library} does not load: install it again (${message})`,
      );
    },
  );

  /** simple-peer writes into descriptions, and passes on candidates as browsers write them. */
  class Connection extends RTCPeerConnection {
    override async createOffer(): Promise<RTCSessionDescriptionInit> {
      return plain(await super.createOffer());
    }

    override async createAnswer(): Promise<RTCSessionDescriptionInit> {
      return plain(await super.createAnswer());
    }

    override dispatchEvent(event: Event): boolean {
      if (event.type !== 'icecandidate') return super.dispatchEvent(event);
      const { candidate } = event as RTCPeerConnectionIceEvent;
      const listener = this.onicecandidate as ((event: object) => void) | null;
      listener?.({ candidate: candidate && described(candidate) });
      return true;
    }
  }

  return { RTCPeerConnection: Connection, RTCSessionDescription, RTCIceCandidate } as unknown as WebRtc;
}

export function socketsOf(page: URL, redirect = (address: URL) => address): Natives['WebSocket'] {
  /** If the server is away, that is no exception: the socket is closed, and another one tries again. */
  class Socket extends WebSocket {
    constructor(url: URL, protocols?: string[]) {
      super(redirect(url), protocols, { origin: originOf(page) });
      this.on('error', () => undefined);
    }

    /** The library waits 30 s for a server that does not answer the close, and the process with it. */
    override close(): void {
      super.close();
      setTimeout(() => this.terminate(), closeMs).unref();
    }
  }

  return Socket as unknown as Natives['WebSocket'];
}

const plain = ({ type, sdp }: RTCSessionDescriptionInit): RTCSessionDescriptionInit => ({ type, sdp: sdp ?? '' });

const described = ({ candidate, sdpMid }: RTCIceCandidate): RTCIceCandidateInit => ({
  candidate: candidate.replace(/^a=/, ''),
  sdpMid: sdpMid ?? '0',
  sdpMLineIndex: 0,
});

/** For pages of apps, `URL.origin` is 'null'. */
export const originOf = ({ protocol, host }: URL): string => `${protocol}//${host}`;
