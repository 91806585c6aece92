/**
 * A TURN server for the tabs of this signaling server ([NET-6]). Each tab gets its own credentials, which expire:
 * coturn calls this scheme `use-auth-secret`. Only this server and the TURN server know the secret.
 */
import { hmac } from '@noble/hashes/hmac.js';
import { sha1 } from '@noble/hashes/legacy.js';
import { utf8ToBytes } from '@noble/hashes/utils.js';
import { parseIceUrl } from '../src/signaling/ice-url.ts';
import { listOf } from './origins.ts';

export interface TurnOptions {
  /** For example `turn:turn.shop.example:3478`. */
  readonly urls: readonly string[];
  /** The `static-auth-secret` of coturn. */
  readonly secret: string;
}

/** In the form that browsers take. */
export interface TurnServer {
  readonly urls: readonly string[];
  readonly username: string;
  readonly credential: string;
}

/** A tab gets new credentials with each socket, but keeps its last ones while this server is away. */
const lifetimeSeconds = 24 * 60 * 60;

/**
 * Reads `TABRING_TURN` (a list) and `TABRING_TURN_SECRET`. Throws a RangeError if only one is set, or an address is
 * wrong.
 */
export function turnFromEnvironment(
  environment: Readonly<Record<string, string | undefined>>,
): TurnOptions | undefined {
  const urls = listOf(environment.TABRING_TURN);
  const secret = environment.TABRING_TURN_SECRET?.trim() ?? '';
  if (urls.length === 0 && secret === '') return undefined;
  if (urls.length === 0) {
    throw new RangeError(
      'TABRING_TURN_SECRET is set, but TABRING_TURN is not set: set it to the address of the TURN server',
    );
  }
  if (urls.every((url) => parseIceUrl(url)?.kind === 'stun')) {
    throw new RangeError(`TABRING_TURN: "${urls[0]}" is a STUN server: name it in TABRING_STUN`);
  }
  if (secret === '') {
    throw new RangeError(
      'TABRING_TURN is set, but TABRING_TURN_SECRET is not set: set it to the static-auth-secret of coturn',
    );
  }
  const wrong = urls.find((url) => parseIceUrl(url) === undefined);
  if (wrong === undefined) return { urls, secret };
  throw new RangeError(`TABRING_TURN: "${wrong}" is not an address such as turn:turn.shop.example:3478`);
}

export function credentialsOf({ urls, secret }: TurnOptions, node: string, now = Date.now()): TurnServer {
  const username = `${Math.floor(now / 1000) + lifetimeSeconds}:${node}`;
  const signature = hmac(sha1, utf8ToBytes(secret), utf8ToBytes(username));
  return { urls, username, credential: btoa(String.fromCharCode(...signature)) };
}
