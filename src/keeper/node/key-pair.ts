import { createPublicKey, diffieHellman, generateKeyPairSync } from 'node:crypto';
import type { KeyPair } from '../../room/secret/noise.ts';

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
