/** The WebRTC and the keys of the keeper's nodes on Node.js. The invariant: no text of a client makes them contact a private address. */
import { createPublicKey, diffieHellman, generateKeyPairSync } from 'node:crypto';
import { isIP } from 'node:net';
import ipaddr from 'ipaddr.js';
import type { WebRtc } from '../../network/webrtc/connection.ts';
import type { NodeNetwork } from '../../node/webrtc/ice-config.ts';
import { nativesOf } from '../../node/webrtc/natives.ts';
import type { KeyPair } from '../../room/secret/noise.ts';
import type { HostNatives } from '../natives.ts';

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

function withPublicChecks(webRtc: WebRtc): WebRtc {
  class Connection extends webRtc.RTCPeerConnection {
    override async addIceCandidate(candidate?: RTCIceCandidateInit | null): Promise<void> {
      if (isPublicCandidate(candidate?.candidate ?? '')) await super.addIceCandidate(candidate);
    }

    override setRemoteDescription({ type, sdp = '' }: RTCSessionDescriptionInit): Promise<void> {
      return super.setRemoteDescription({ type, sdp: withPublicCandidates(sdp) });
    }
  }

  return { ...webRtc, RTCPeerConnection: Connection };
}

/** Only tabs of earlier versions need WebRTC to reach the keeper. If it is missing, the first of them causes a line in the log. */
export async function nativesOfKeeper(network: NodeNetwork | false): Promise<HostNatives> {
  let isLogged = false;
  const onWebRtcMissing = ({ message }: Error): void => {
    if (!isLogged)
      console.log(
        `${new Date().toISOString()} a tab cannot link by WebRTC, which earlier versions of Tabring need: ${message}`,
      );
    isLogged = true;
  };
  const natives = await nativesOf(new URL('http://keeper.invalid/'), network, { onWebRtcMissing });
  return { ...natives, createKeyPair, webRtc: natives.webRtc && withPublicChecks(natives.webRtc) };
}

/** Any client can make the keeper compute this, and Node's own X25519 is far quicker than that of pages. */
export function createKeyPair(): KeyPair {
  const { publicKey, privateKey } = generateKeyPairSync('x25519');
  return {
    // The last bytes of this format are the bare key (RFC 8410).
    publicKey: publicKey.export({ type: 'spki', format: 'der' }).subarray(-32),
    sharedSecret(peersKey) {
      const key = { kty: 'OKP', crv: 'X25519', x: Buffer.from(peersKey).toString('base64url') };
      return diffieHellman({ privateKey, publicKey: createPublicKey({ key, format: 'jwk' }) });
    },
  };
}
