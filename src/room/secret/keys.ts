/**
 * The keys that a tab derives from the secret of its room ([SEC-1]). The invariant: each key is for one secret, application,
 * room and use, and tells nothing of another. So the signaling server, which sees `room`, learns neither the secret nor the room's name.
 *
 *   HKDF-SHA-256 (RFC 5869): salt 'tabring/1', info: the list [use, app, room]
 */
import { utf8Of } from '../../core/basics/utf8.ts';
import { fromBase64Url, toBase64Url } from '../../wire/base64-url.ts';
import { deriveKey, randomBytes } from './derive.ts';
import { admissionOf, isSealed } from './sealed-secret.ts';

export interface RoomKeys {
  /** The room's name at the signaling server, 22 characters. */
  readonly room: string;
  /** Proves that a page load may be in the room. */
  readonly presence: Uint8Array;
  /** Seals what the two ends of a connection tell each other of themselves. */
  readonly signal: Uint8Array;
  /** Proves the two ends of a connection to each other. */
  readonly link: Uint8Array;
  /** Names this secret, once it is replaced, to those who have a later one. It admits nobody. 22 characters. */
  readonly lineage: string;
}

const secretBytes = 32;

/**
 * Makes a secret for a room: 256 random bits, as 43 characters that are safe in an address. Everybody who has it can join the room, so do not
 * send it through a server that should not read the data.
 */
export const createSecret = (): string => toBase64Url(randomBytes(secretBytes));

/** Whether this is a result of `createSecret`, or a secret of a sealed room. */
export const isSecret = (text: unknown): text is string =>
  typeof text === 'string' && (/^[\w-]{43}$/.test(text) || isSealed(text));

/** An opening asks for the keys of its room many times, and each derivation takes a page that has just loaded several ms. */
let last: { readonly of: string; readonly keys: RoomKeys } | undefined;

/** `secret` must pass `isSecret`. Both secrets of a sealed room have the same keys. */
export function keysOf(secret: string, app: string, room: string): RoomKeys {
  const of = JSON.stringify([secret, app, room]);
  if (last?.of !== of) last = { of, keys: deriveKeys(secret, app, room) };
  return last.keys;
}

/** `keysOf(…).room`, without the cost of the other keys. */
export const roomNameOf = (secret: string, app: string, room: string): string => nameIn(materialOf(secret), app, room);

const materialOf = (secret: string): Uint8Array =>
  isSealed(secret) ? utf8Of(admissionOf(secret)) : (fromBase64Url(secret) ?? new Uint8Array());

const nameIn = (material: Uint8Array, app: string, room: string): string =>
  toBase64Url(deriveKey(material, 16, 'room', app, room));

function deriveKeys(secret: string, app: string, room: string): RoomKeys {
  const material = materialOf(secret);
  const derived: Record<string, Uint8Array> = {};
  // A page needs only the room's name before it shows its list.
  const derive = (use: string, length: number): Uint8Array =>
    (derived[use] ??= deriveKey(material, length, use, app, room));
  return {
    room: nameIn(material, app, room),
    get presence() {
      return derive('presence', 32);
    },
    get signal() {
      return derive('signal', 32);
    },
    get link() {
      return derive('link', 32);
    },
    get lineage() {
      return toBase64Url(derive('lineage', 16));
    },
  };
}
