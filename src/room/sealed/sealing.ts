/**
 * Encrypts values and presence where they enter a store, and decrypts them where they leave it ([SEAL-2]). The invariant: in a
 * sealed room the core, and so each link and each disk, has only ciphertext. docs/design/sealing.md has the cryptography.
 *
 *   ciphertext   a nonce of 24 bytes, then XChaCha20-Poly1305 with its tag of 16 bytes
 *   nonce        random under the room's first data key; under a later one a mark of 4 bytes, the key's id, and 16 random bytes
 *
 * The associated data is the name of the value's key, or the id of the presence's node. So no node can move a ciphertext to another.
 */
import { xchacha20poly1305 } from '@noble/ciphers/chacha.js';
import type { TransportPort } from '../../api/ports.ts';
import { borrowedUtf8Of, utf8Of } from '../../core/basics/utf8.ts';
import { limits } from '../../core/limits.ts';
import { deriveKey } from '../secret/derive.ts';
import { isSealed, partsOf } from '../secret/sealed-secret.ts';
import { type DataKey, DataKeys, type KeyUse, uint32At } from './data-keys.ts';
import { HiddenNames, type Names, plainNames, visibleNames } from './names.ts';

export interface Cipher {
  /** The bytes that `seal` adds. */
  readonly overhead: number;
  seal(name: string, plaintext: Uint8Array): Uint8Array;
  /** Returns new bytes, which the caller may keep and change. Throws a DecryptionError. */
  open(name: string, stored: Uint8Array): Uint8Array;
}

export interface Sealing {
  readonly names: Names;
  readonly values: Cipher;
  readonly presence: Cipher;
  /** Undefined unless the store has the whole secret of a sealed room. */
  readonly keys: DataKeys | undefined;
}

/** Applications get it as the cause of a DecodeError. */
export class DecryptionError extends Error {}

const nonceBytes = 24;
/** 'tkey' in ASCII. */
const mark = 0x746b6579;

/** The cipher of a room that is not sealed. */
export const plain: Cipher = {
  overhead: 0,
  seal: (_, plaintext) => plaintext,
  open: (_, stored) => new Uint8Array(stored),
};

const withoutKey =
  "This store has a keeper's secret, which cannot read or write values: open the room with the whole link";
const damaged =
  'The bytes are damaged, or were written by a node without the whole link: put with the context of this error to replace them';
const ofOtherKey =
  "They were written with another invitation, and stay in the room: open it with a member's newest invitation to read them";

const keyless: Cipher = {
  overhead: limits.sealBytes,
  seal() {
    throw new TypeError(withoutKey);
  },
  open() {
    throw new DecryptionError(withoutKey);
  },
};

export function sealWith(key: DataKey, use: KeyUse, name: string, plaintext: Uint8Array): Uint8Array {
  const sealed = new Uint8Array(plaintext.length + limits.sealBytes);
  const nonce = crypto.getRandomValues(sealed.subarray(0, nonceBytes));
  if (key.id !== undefined) {
    const view = new DataView(sealed.buffer);
    view.setUint32(0, mark);
    view.setUint32(4, key.id);
  }
  xchacha20poly1305(key.for(use), nonce, borrowedUtf8Of(name)).encrypt(plaintext, sealed.subarray(nonceBytes));
  return sealed;
}

/** Undefined if the ciphertext is not of this key, use and name. */
export function openWith(key: DataKey, use: KeyUse, name: string, stored: Uint8Array): Uint8Array | undefined {
  try {
    const nonce = stored.subarray(0, nonceBytes);
    return xchacha20poly1305(key.for(use), nonce, borrowedUtf8Of(name)).decrypt(stored.subarray(nonceBytes));
  } catch {
    return undefined;
  }
}

const keyIdIn = (stored: Uint8Array): number | undefined =>
  uint32At(stored, 0) === mark ? uint32At(stored, 4) : undefined;

/** The id of the data key that a value names, if the store lacks that key. */
export function missingKeyOf(keys: DataKeys, name: string, stored: Uint8Array): number | undefined {
  const id = keyIdIn(stored);
  if (id === undefined || keys.withId(id).length > 0) return undefined;
  return openWith(keys.first, 'sealed values', name, stored) ? undefined : id;
}

const cipherOf = (keys: DataKeys, use: KeyUse): Cipher => ({
  overhead: limits.sealBytes,
  seal: (name, plaintext) => sealWith(keys.present.key, use, name, plaintext),
  open(name, stored) {
    const id = keyIdIn(stored);
    const named = id === undefined ? [] : keys.withId(id);
    // One in 2^32 random nonces begins with the mark.
    for (const key of [...named, keys.first]) {
      const plaintext = openWith(key, use, name, stored);
      if (plaintext) return plaintext;
    }
    throw new DecryptionError(id !== undefined && named.length === 0 ? ofOtherKey : damaged);
  },
});

/** `transport`: knows the room's later secrets, and the data keys that this device has had. */
export function sealingOf(
  { secret = '', app = '', room }: { secret?: string; app?: string; room: string },
  transport: Pick<TransportPort, 'secret' | 'dataKeys'> = {},
): Sealing {
  const whole = partsOf(secret);
  if (whole === undefined) {
    const cipher = isSealed(secret) ? keyless : plain;
    return { names: plainNames, values: cipher, presence: cipher, keys: undefined };
  }
  const { root, hidesNames } = whole;
  const keys = new DataKeys(
    { root, app, room },
    { secret: () => transport.secret?.() ?? secret, noted: () => transport.dataKeys?.() ?? [] },
  );
  return {
    names: hidesNames ? new HiddenNames(deriveKey(utf8Of(root), 64, 'sealed names', app, room)) : visibleNames,
    values: cipherOf(keys, 'sealed values'),
    presence: cipherOf(keys, 'sealed presence'),
    keys,
  };
}
