/**
 * Noise_NNpsk0_25519_ChaChaPoly_SHA256, as the Noise Protocol Framework (revision 34) defines it, with the names of that text.
 *
 *   initiator ── psk, e, payload ──► responder
 *   initiator ◄── e, ee, payload ─── responder
 *
 * Each message proves that its sender has the pre-shared key. All but the first payload stay secret if that key leaks later.
 * The first message can be replayed, unless the responder has chosen a part of the prologue at random.
 */
import { chacha20poly1305 } from '@noble/ciphers/chacha.js';
import { hkdf } from '@noble/hashes/hkdf.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { concatBytes } from '@noble/hashes/utils.js';
import { utf8Of } from '../../core/basics/utf8.ts';

const protocolName = 'Noise_NNpsk0_25519_ChaChaPoly_SHA256';
const keyBytes = 32;

/** An X25519 key pair for one handshake. */
export interface KeyPair {
  readonly publicKey: Uint8Array;
  /** Throws if the peer's key is not valid. */
  sharedSecret(peersKey: Uint8Array): Uint8Array;
}

/** The ciphers of one end after the handshake. */
export interface Ciphers {
  readonly sending: CipherState;
  readonly receiving: CipherState;
}

/** One direction. The nonce counts the messages, so one that is repeated, dropped or moved does not decrypt. */
export class CipherState {
  readonly #key: Uint8Array;
  #count: bigint;

  constructor(key: Uint8Array, count = 0) {
    this.#key = key;
    this.#count = BigInt(count);
  }

  /** The arguments for a cipher that goes on from here. Only one of the two may encrypt again, or a nonce would repeat. */
  save(): [key: Uint8Array, count: number] {
    return [this.#key, Number(this.#count)];
  }

  encrypt(plaintext: Uint8Array, associated?: Uint8Array): Uint8Array {
    return this.#next(associated).encrypt(plaintext);
  }

  /** Undefined if the message is not the sender's next one. The caller MUST then end the connection. */
  decrypt(ciphertext: Uint8Array, associated?: Uint8Array): Uint8Array | undefined {
    try {
      return this.#next(associated).decrypt(ciphertext);
    } catch {
      return undefined;
    }
  }

  #next(associated: Uint8Array | undefined) {
    const nonce = new DataView(new ArrayBuffer(12));
    nonce.setBigUint64(4, this.#count++, true);
    return chacha20poly1305(this.#key, new Uint8Array(nonce.buffer), associated);
  }
}

/** The initiator calls `write`, then `read`. The responder calls `read`, then `write`. Both then call `split`. */
export class Handshake {
  readonly #role: 'initiator' | 'responder';
  readonly #own: KeyPair;
  #hash: Uint8Array = sha256(utf8Of(protocolName));
  #chainingKey = this.#hash;
  #sharedSecret: Uint8Array | undefined;

  constructor(role: 'initiator' | 'responder', own: KeyPair, preSharedKey: Uint8Array, prologue: Uint8Array) {
    this.#role = role;
    this.#own = own;
    this.#mixHash(prologue);
    // MixKeyAndHash. Its third output is not needed, since the token `e` replaces it.
    this.#mixHash(this.#mixKey(preSharedKey));
  }

  write(payload: Uint8Array): Uint8Array {
    const { publicKey } = this.#own;
    const ciphertext = this.#mixTokens(publicKey, this.#sharedSecret).encrypt(payload, this.#hash);
    this.#mixHash(ciphertext);
    return concatBytes(publicKey, ciphertext);
  }

  /** Returns the payload. Undefined if the message was changed, or its sender has another key or prologue. */
  read(message: Uint8Array): Uint8Array | undefined {
    const [peersKey, ciphertext] = [message.subarray(0, keyBytes), message.subarray(keyBytes)];
    try {
      this.#sharedSecret = this.#own.sharedSecret(peersKey);
    } catch {
      return undefined;
    }
    const ee = this.#role === 'initiator' ? this.#sharedSecret : undefined;
    const payload = this.#mixTokens(peersKey, ee).decrypt(ciphertext, this.#hash);
    this.#mixHash(ciphertext);
    return payload;
  }

  split(): Ciphers {
    const [ofInitiator, ofResponder] = this.#derive(new Uint8Array());
    const [sending, receiving] = this.#role === 'initiator' ? [ofInitiator, ofResponder] : [ofResponder, ofInitiator];
    return { sending: new CipherState(sending), receiving: new CipherState(receiving) };
  }

  /** The tokens of a message. Returns the cipher of its payload. */
  #mixTokens(e: Uint8Array, ee: Uint8Array | undefined): CipherState {
    this.#mixHash(e);
    const key = this.#mixKey(e);
    return new CipherState(ee === undefined ? key : this.#mixKey(ee));
  }

  #mixHash(data: Uint8Array): void {
    this.#hash = sha256(concatBytes(this.#hash, data));
  }

  #mixKey(material: Uint8Array): Uint8Array {
    const [chainingKey, key] = this.#derive(material);
    this.#chainingKey = chainingKey;
    return key;
  }

  #derive(material: Uint8Array): [Uint8Array, Uint8Array] {
    const output = hkdf(sha256, material, this.#chainingKey, undefined, 2 * keyBytes);
    return [output.slice(0, keyBytes), output.slice(keyBytes)];
  }
}
