/**
 * The gate of a room with a secret ([SEC-1]): a tab listens only to peers that have the secret, too. The invariant:
 * a tab has one gate, by whether it was given a secret, and no message makes it take the other.
 *
 *   instance    10 characters that name the page load, 22 that only the secret makes, for this node and load
 *   signal      [sealed, …]: XChaCha20-Poly1305, with its random nonce before it, of what would be said without a secret.
 *               It can be opened only as what it is: of this page load, for that one, and of this attempt
 */
import { xchacha20poly1305 } from '@noble/ciphers/chacha.js';
import { equalBytes } from '@noble/ciphers/utils.js';
import { hmac } from '@noble/hashes/hmac.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { utf8Of } from '../../core/basics/utf8.ts';
import type { NodeId } from '../../core/ids.ts';
import { fromBase64Url, toBase64Url } from '../../wire/base64-url.ts';
import type { PeerName, Signal } from '../../wire/signaling/protocol.ts';
import { deriveKey, listBytes, randomBytes } from './derive.ts';
import type { RoomKeys } from './keys.ts';
import { fingerprintOf, LinkProof } from './link-proof.ts';
import { type Gate, nameLength, newName } from './open-gate.ts';

const tagBytes = 16;
const nonceBytes = 24;
/** The signals that are remembered, to be opened only once. Earlier ones are of attempts that are over. */
const openedMax = 1024;

const decoder = new TextDecoder();

export class SecretGate implements Gate {
  readonly self: PeerName;
  readonly #keys: RoomKeys;
  /** Nonces of the signals that were opened, the oldest first. */
  readonly #opened = new Set<string>();

  constructor(id: NodeId, keys: RoomKeys) {
    this.#keys = keys;
    const name = newName();
    this.self = { id, instance: name + this.#presenceTag(id, name) };
  }

  get socketKey(): Uint8Array {
    return deriveKey(this.#keys.link, 32, 'socket');
  }

  mayBeIn({ id, instance }: PeerName): boolean {
    const name = instance.slice(0, nameLength);
    return equalBytes(utf8Of(instance), utf8Of(name + this.#presenceTag(id, name)));
  }

  seal(to: NodeId, signal: Signal): Signal {
    const nonce = randomBytes(nonceBytes);
    const sealed = this.#cipher(nonce, this.self, to, signal).encrypt(utf8Of(signal.data));
    return { ...signal, data: JSON.stringify([toBase64Url(Uint8Array.from([...nonce, ...sealed]))]) };
  }

  open(from: PeerName, signal: Signal): readonly Signal[] | undefined {
    if (!this.mayBeIn(from)) return undefined;
    try {
      const boxes: unknown = JSON.parse(signal.data);
      if (!Array.isArray(boxes)) return undefined;
      return boxes.flatMap((box) => {
        const bytes = fromBase64Url(String(box)) ?? new Uint8Array();
        const nonce = bytes.subarray(0, nonceBytes);
        const opened = this.#cipher(nonce, from, this.self.id, signal).decrypt(bytes.subarray(nonceBytes));
        return this.#isNew(toBase64Url(nonce)) ? { ...signal, data: decoder.decode(opened) } : [];
      });
    } catch {
      // The sender has another key, or none.
      return undefined;
    }
  }

  proof(peer: PeerName, isInitiator: boolean, own: string, peers: string): LinkProof {
    return new LinkProof(
      this.#keys.link,
      { ...this.self, fingerprint: fingerprintOf(own) },
      { ...peer, fingerprint: fingerprintOf(peers) },
      isInitiator,
    );
  }

  /** Proves that this page load has the secret: an HMAC, truncated to 128 bits. */
  #presenceTag(id: NodeId, name: string): string {
    return toBase64Url(hmac(sha256, this.#keys.presence, listBytes(id, name)).subarray(0, tagBytes));
  }

  #cipher(nonce: Uint8Array, { id, instance }: PeerName, to: NodeId, { toInstance, attempt }: Signal) {
    return xchacha20poly1305(this.#keys.signal, nonce, listBytes(id, instance, to, toInstance, attempt));
  }

  #isNew(nonce: string): boolean {
    if (this.#opened.has(nonce)) return false;
    this.#opened.add(nonce);
    for (const oldest of this.#opened) {
      if (this.#opened.size <= openedMax) break;
      this.#opened.delete(oldest);
    }
    return true;
  }
}
