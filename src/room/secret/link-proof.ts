/**
 * How the two ends of a connection let each other in ([SEC-1]). The invariant: an end is let in only if it has the room's
 * key, has sent this hello on this very connection, and means this node by it. Until then, nothing else from it is taken.
 *
 *   connected ─(its hello; our proof)─► proving ─(its proof)─► in
 *       └──────────────────────────────────┴─(anything else)─► refused
 *
 *   hello   0    newest version of this proof that the sender knows, from 1
 *           1    oldest
 *           2–33 random
 *           34–  what later builds add, up to 1024 bytes in all
 *   proof   HMAC-SHA-256 of the list [use, prover, initiator, responder], where each end is [id, instance, fingerprint, hello]
 *
 * The fingerprints are those of the certificates by which the browsers encrypt the connection. A node
 * in between has others, and cannot change anything in a proof on its way, not even the versions.
 */
import { equalBytes } from '@noble/ciphers/utils.js';
import { hmac } from '@noble/hashes/hmac.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { toBase64Url } from '../../wire/base64-url.ts';
import type { PeerName } from '../../wire/signaling/protocol.ts';
import { listBytes, randomBytes } from './derive.ts';

/** One end of a connection: a page load, and the fingerprint of the certificate that it says it has. */
export interface CertifiedPeer extends PeerName {
  readonly fingerprint: string | undefined;
}

const version = 1;
const helloLength = 34;
const helloLongest = 1024;

export class LinkProof {
  /** It must be sent before the proof. */
  readonly hello: Uint8Array = Uint8Array.of(version, version, ...randomBytes(32));
  readonly #key: Uint8Array;
  readonly #self: CertifiedPeer;
  readonly #peer: CertifiedPeer;
  readonly #isInitiator: boolean;
  /** The proof that the peer has to send, once its hello is here. */
  #expected: Uint8Array | undefined;

  constructor(key: Uint8Array, self: CertifiedPeer, peer: CertifiedPeer, isInitiator: boolean) {
    this.#key = key;
    this.#self = self;
    this.#peer = peer;
    this.#isInitiator = isInitiator;
  }

  /** Takes the messages of the peer, in their order. Returns the answer to send, or the result. */
  hear(bytes: Uint8Array): Uint8Array | 'in' | 'refused' {
    if (this.#expected !== undefined) return equalBytes(bytes, this.#expected) ? 'in' : 'refused';
    const isKnown = this.#self.fingerprint !== undefined && this.#peer.fingerprint !== undefined;
    if (!isKnown || !isHello(bytes)) return 'refused';
    this.#expected = this.#proof(!this.#isInitiator, bytes);
    return this.#proof(this.#isInitiator, bytes);
  }

  #proof(byInitiator: boolean, peersHello: Uint8Array): Uint8Array {
    const ends = [listOf(this.#self, this.hello), listOf(this.#peer, peersHello)];
    if (!this.#isInitiator) ends.reverse();
    return hmac(sha256, this.#key, listBytes('tabring/link', byInitiator ? 'starter' : 'answerer', ...ends));
  }
}

const listOf = ({ id, instance, fingerprint }: CertifiedPeer, hello: Uint8Array): readonly unknown[] => [
  id,
  instance,
  fingerprint,
  toBase64Url(hello),
];

function isHello(bytes: Uint8Array): boolean {
  if (bytes.length < helloLength || bytes.length > helloLongest) return false;
  const [newest = 0, oldest = 0] = bytes;
  return oldest >= 1 && oldest <= version && newest >= version;
}

/** The one certificate in a description; undefined if there is none, several, or one with a weaker hash. */
export function fingerprintOf(sdp: string | undefined): string | undefined {
  const [found, ...more] = (sdp ?? '').matchAll(/^a=fingerprint:\s*(.*?)\s*$/gim);
  const [, hex] = /^sha-256 ((?:[0-9a-f]{2}:){31}[0-9a-f]{2})$/i.exec(found?.[1] ?? '') ?? [];
  return more.length > 0 ? undefined : hex?.toUpperCase();
}
