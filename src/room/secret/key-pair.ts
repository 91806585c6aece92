/** X25519 for pages. WebCrypto has it too, but not in a page that came by plain http. */
import { x25519 } from '@noble/curves/ed25519.js';
import { randomBytes } from './derive.ts';
import type { KeyPair } from './noise.ts';

export function createKeyPair(secretKey = randomBytes(32)): KeyPair {
  return {
    // `getPublicKey` first computes tables, which take ten times as long as this.
    publicKey: x25519.scalarMult(secretKey, x25519.GuBytes),
    sharedSecret: (peersKey) => x25519.getSharedSecret(secretKey, peersKey),
  };
}
