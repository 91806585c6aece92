/**
 * Encrypts values and presence where they enter a store, and decrypts them where they leave it ([SEAL-2]). The invariant: in a
 * sealed room the core, and so each link and each disk, has only ciphertext.
 *
 *   ciphertext   a random nonce of 24 bytes, then XChaCha20-Poly1305 with its tag of 16 bytes
 *   keys         HKDF-SHA-256 of the secret's root, one for values and one for presence, each for one application and room
 *
 * The associated data is the name of the value's key, or the id of the presence's node. So no node can move a ciphertext to another.
 */
import { xchacha20poly1305 } from '@noble/ciphers/chacha.js';
import { borrowedUtf8Of, utf8Of } from '../../core/basics/utf8.ts';
import { limits } from '../../core/limits.ts';
import { deriveKey } from '../secret/derive.ts';
import { isSealed, rootOf } from '../secret/sealed-secret.ts';

export interface Cipher {
  /** The bytes that `seal` adds. */
  readonly overhead: number;
  seal(name: string, plaintext: Uint8Array): Uint8Array;
  /** Returns new bytes, which the caller may keep and change. Throws a DecryptionError. */
  open(name: string, stored: Uint8Array): Uint8Array;
}

export interface Sealing {
  readonly values: Cipher;
  readonly presence: Cipher;
}

/** Applications get it as the cause of a DecodeError. */
export class DecryptionError extends Error {}

const nonceBytes = 24;

/** The cipher of a room that is not sealed. */
export const plain: Cipher = {
  overhead: 0,
  seal: (_, plaintext) => plaintext,
  open: (_, stored) => new Uint8Array(stored),
};

const withoutKey =
  "This store has a keeper's secret, which cannot read or write values: open the room with the whole link";

const keyless: Cipher = {
  overhead: limits.sealBytes,
  seal() {
    throw new TypeError(withoutKey);
  },
  open() {
    throw new DecryptionError(withoutKey);
  },
};

const cipherOf = (key: Uint8Array): Cipher => ({
  overhead: limits.sealBytes,
  seal(name, plaintext) {
    const sealed = new Uint8Array(plaintext.length + limits.sealBytes);
    const nonce = crypto.getRandomValues(sealed.subarray(0, nonceBytes));
    xchacha20poly1305(key, nonce, borrowedUtf8Of(name)).encrypt(plaintext, sealed.subarray(nonceBytes));
    return sealed;
  },
  open(name, stored) {
    try {
      return xchacha20poly1305(key, stored.subarray(0, nonceBytes), borrowedUtf8Of(name)).decrypt(
        stored.subarray(nonceBytes),
      );
    } catch {
      throw new DecryptionError(
        'The bytes are damaged, or a node without the whole link wrote them: put with the context of this error to replace them',
      );
    }
  },
});

export function sealingOf({ secret, app = '', room }: { secret?: string; app?: string; room: string }): Sealing {
  if (!isSealed(secret)) return { values: plain, presence: plain };
  const root = rootOf(secret);
  const cipherFor = (use: string): Cipher =>
    root === undefined ? keyless : cipherOf(deriveKey(utf8Of(root), 32, use, app, room));
  return { values: cipherFor('sealed values'), presence: cipherFor('sealed presence') };
}
