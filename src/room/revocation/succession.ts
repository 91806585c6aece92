/**
 * The Noise session in which a device tells the keeper the room's present secret and its lineage ([SEC-24]). It runs within the signaling
 * socket, so it needs no open node.
 *
 *   device ── the handles of the secrets that it knows ──► keeper
 *   device ◄─ one of these handles, and a hello ────────── keeper     that secret's lineage key proves both ends
 *   device ── the succession, encrypted ─────────────────► keeper
 *   device ◄─ the outcome, encrypted ───────────────────── keeper
 */
import { jsonBytes, utf8Of } from '../../core/basics/utf8.ts';
import { fromBase64Url, toBase64Url } from '../../wire/base64-url.ts';
import { toldLineage } from '../../wire/signaling/protocol.ts';
import { parseJson } from '../../wire/validation/parse.ts';
import * as v from '../../wire/validation/valibot.ts';
import { deriveKey } from '../secret/derive.ts';
import { isSecret } from '../secret/keys.ts';
import { Handshake, type KeyPair } from '../secret/noise.ts';

const succession = v.object({
  app: v.string(),
  room: v.string(),
  /** Only its admission. */
  secret: v.custom<string>(isSecret),
  ...toldLineage.entries,
  /** Whether the room has had this secret for a while. Otherwise the secret holds only if the keeper takes it. */
  isRepeated: v.boolean(),
});

export type Succession = v.InferOutput<typeof succession>;

/** 'replaced': the room has gone on to another secret. 'failed': the keeper may have stored nothing, and is asked again. */
const outcome = v.picklist(['taken', 'replaced', 'failed']);

export type Outcome = v.InferOutput<typeof outcome>;

const handshakeOf = (role: 'initiator' | 'responder', key: string, keyPair: KeyPair): Handshake =>
  new Handshake(role, keyPair, deriveKey(utf8Of(key), 32, 'succession'), utf8Of('succession'));

const bytesOf = (text: string): Uint8Array => fromBase64Url(text) ?? new Uint8Array();
const textOf = (bytes: Uint8Array | undefined): string => new TextDecoder().decode(bytes);

export class KeepersEnd {
  readonly #noise: Handshake;
  readonly hello: string;

  constructor(key: string, keyPair: KeyPair) {
    this.#noise = handshakeOf('initiator', key, keyPair);
    this.hello = toBase64Url(this.#noise.write(new Uint8Array()));
  }

  /** Undefined if the sender lacks the key. */
  answer(sealed: string, decide: (told: Succession) => Outcome): string | undefined {
    const told = parseJson(succession, textOf(this.#noise.read(bytesOf(sealed))));
    return told && toBase64Url(this.#noise.split().sending.encrypt(jsonBytes(decide(told))));
  }
}

export class DevicesEnd {
  readonly #noise: Handshake;

  constructor(key: string, keyPair: KeyPair) {
    this.#noise = handshakeOf('responder', key, keyPair);
  }

  accepts(hello: string): boolean {
    return this.#noise.read(bytesOf(hello)) !== undefined;
  }

  seal(told: Succession): string {
    return toBase64Url(this.#noise.write(jsonBytes(told)));
  }

  /** Undefined unless the answer is the keeper's. */
  outcomeIn(sealed: string): Outcome | undefined {
    return parseJson(outcome, textOf(this.#noise.split().receiving.decrypt(bytesOf(sealed))));
  }
}
