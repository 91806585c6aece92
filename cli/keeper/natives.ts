/** The WebSocket and the WebRTC of the keeper's nodes. The invariant: no text of a client makes them contact a private address. */
import { isIP } from 'node:net';
import ipaddr from 'ipaddr.js';
import type { KeeperServer, LocalLine } from '../../signaling-server/keeper-port.ts';
import type { Natives } from '../../src/browser/webrtc/connection.ts';

/**
 * Whether the keeper may send ICE checks to this candidate of a peer ([KEEP-8]). It does so only to open its own NAT, which
 * takes a public address. A peer at any other address sends its own checks, and the keeper answers those.
 */
export function isPublicCandidate(line: string): boolean {
  const [, address = ''] = /^(?:a=)?candidate:[\w+/]+ \d+ udp \d+ ([\da-f.:]+) \d+ typ [ -~]+$/i.exec(line) ?? [];
  return isIP(address) !== 0 && ipaddr.process(address).range() === 'unicast';
}

export const withPublicCandidates = (sdp: string): string =>
  sdp
    .split('\n')
    .filter((line) => !/candidate\s*:/i.test(line) || isPublicCandidate(line.trimEnd()))
    .join('\n');

/** `answered`: called when the server has welcomed or refused one of the node's sockets. */
export function keeperNatives(natives: Natives, server: KeeperServer, answered: () => void): Natives {
  class Connection extends natives.RTCPeerConnection {
    override async addIceCandidate(candidate?: RTCIceCandidateInit | null): Promise<void> {
      if (isPublicCandidate(candidate?.candidate ?? '')) await super.addIceCandidate(candidate);
    }

    override setRemoteDescription({ type, sdp = '' }: RTCSessionDescriptionInit): Promise<void> {
      return super.setRemoteDescription({ type, sdp: withPublicCandidates(sdp) });
    }
  }

  /** As much of a WebSocket as the signaling client uses. It leads to the server of this process, whatever its address. */
  class Socket extends EventTarget {
    readyState = 1;
    readonly #line: LocalLine = server.connect({
      message: (data) => {
        this.#emit('message', { data });
        answered();
      },
      closed: (code, reason) => {
        this.readyState = 3;
        this.#emit('close', { code, reason });
        answered();
      },
    });

    constructor() {
      super();
      this.#emit('open', {});
    }

    send(text: string): void {
      this.#line.send(text);
    }

    close(): void {
      this.#line.close();
    }

    #emit(type: string, fields: object): void {
      queueMicrotask(() => this.dispatchEvent(Object.assign(new Event(type), fields)));
    }
  }

  return { ...natives, RTCPeerConnection: Connection, WebSocket: Socket as unknown as Natives['WebSocket'] };
}
