/**
 * A TURN server for the tabs of this signaling server ([NET-6]). With a secret, each tab gets its own credentials, which
 * expire: coturn calls this scheme `use-auth-secret`. Only this server and the TURN server know the secret.
 */

import { hmac } from '@noble/hashes/hmac.js';
import { sha1 } from '@noble/hashes/legacy.js';
import { utf8ToBytes } from '@noble/hashes/utils.js';
import { toBase64 } from '../wire/base64.ts';
import { parseIceUrl } from '../wire/signaling/ice-url.ts';
import { listOf } from './origins.ts';

type Environment = Readonly<Record<string, string | undefined>>;

export interface TurnWithSecret {
  /** For example `turn:turn.shop.example:3478`. */
  readonly urls: readonly string[];
  /** The `static-auth-secret` of coturn. */
  readonly secret: string;
}

/** A server with a fixed user and password is named to all tabs as it is. */
export type TurnOptions = TurnWithSecret | TurnServer;

/** In the form that browsers take. */
export interface TurnServer {
  readonly urls: readonly string[];
  readonly username: string;
  readonly credential: string;
}

/** A tab gets new credentials with each socket, but keeps its last ones while this server is away. */
const lifetimeSeconds = 24 * 60 * 60;

/**
 * Reads `TABRING_TURN` (a list), and either `TABRING_TURN_SECRET` or `TABRING_TURN_USER` and `TABRING_TURN_PASSWORD`. Throws a
 * RangeError if one is missing, or an address is wrong.
 */
export function turnFromEnvironment(environment: Environment): TurnOptions | undefined {
  const urls = listOf(environment.TABRING_TURN);
  const access = accessOf(environment);
  if (urls.length === 0) {
    if (access === undefined) return undefined;
    const given = 'secret' in access ? 'TABRING_TURN_SECRET' : 'TABRING_TURN_USER';
    throw new RangeError(`${given} is set, but TABRING_TURN is not set: set it to the address of the TURN server`);
  }
  if (urls.every((url) => parseIceUrl(url)?.kind === 'stun')) {
    throw new RangeError(`TABRING_TURN: "${urls[0]}" is a STUN server: name it in TABRING_STUN`);
  }
  if (access === undefined) {
    throw new RangeError(
      'TABRING_TURN is set, but TABRING_TURN_SECRET is not set: set it to the static-auth-secret of coturn, ' +
        'or set TABRING_TURN_USER and TABRING_TURN_PASSWORD',
    );
  }
  const wrong = urls.find((url) => parseIceUrl(url) === undefined);
  if (wrong === undefined) return { urls, ...access };
  throw new RangeError(`TABRING_TURN: "${wrong}" is not an address such as turn:turn.shop.example:3478`);
}

function accessOf(environment: Environment): Omit<TurnWithSecret, 'urls'> | Omit<TurnServer, 'urls'> | undefined {
  const secret = environment.TABRING_TURN_SECRET?.trim();
  const username = environment.TABRING_TURN_USER?.trim();
  const credential = environment.TABRING_TURN_PASSWORD?.trim();
  if (!username && !credential) return secret ? { secret } : undefined;
  if (username && credential && !secret) return { username, credential };
  throw new RangeError('set either TABRING_TURN_SECRET, or both TABRING_TURN_USER and TABRING_TURN_PASSWORD');
}

export function credentialsOf(turn: TurnOptions, node: string, now = Date.now()): TurnServer {
  if (!('secret' in turn)) return turn;
  const { urls, secret } = turn;
  const username = `${Math.floor(now / 1000) + lifetimeSeconds}:${node}`;
  const signature = hmac(sha1, utf8ToBytes(secret), utf8ToBytes(username));
  return { urls, username, credential: toBase64(signature) };
}
