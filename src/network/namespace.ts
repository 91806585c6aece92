/**
 * The names of a room, on this device and at the signaling server ([ID-1], [SIG-1]). The invariant: two rooms that differ
 * in application, signaling server or name share no database that this build makes, and no lock. Two applications do not
 * meet at one signaling server because their rooms have the same name. A room's name may come with a link from anywhere, so
 * no name, of this build or of 0.1.0, can be written in another's place. A room with a secret is named after its keys
 * ([SEC-4]), in a form that no other room has: with that name alone, it cannot be opened as a room without a secret.
 *
 * The server makes no difference to a room with a secret ([ID-20]). A node that began without a server belongs to none, so the same room at any server may open it ([SIG-30]).
 */

import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import type { StoreOptions } from '../api/api.ts';
import { jsonBytes } from '../core/basics/utf8.ts';
import { labelOf } from '../room/revocation/successor.ts';
import { keysOf } from '../room/secret/keys.ts';
import { invitationParameterFor } from '../wire/signaling/invitation-id.ts';

export interface Namespace {
  /** The room's name at the signaling server. */
  readonly room: string;
  /** The prefix of the name of a new node's database. */
  readonly prefix: string;
  /** This prefix, and those under which the room may have earlier nodes: databases cannot be renamed. */
  readonly prefixes: readonly string[];
}

/** The same signaling server with and without TLS, and with other parameters, is the same one. Empty only for a room without one. */
export function serverNameOf(signaling: NonNullable<StoreOptions<unknown>['signaling']>): string {
  if (typeof signaling === 'function') return 'unknown';
  if (signaling === false) return '';
  const { host, pathname } = new URL(signaling);
  return host + pathname;
}

/** Whether this is the prefix of a room with a secret and without a server. */
export const isServerless = (prefix: string): boolean => prefix.startsWith('tabring+secret:/');

export interface Housed {
  /** The name of the server at which this device first had the room. It takes the place of the present one in names on the device. */
  readonly home?: string | undefined;
}

/** The server in the prefix of a room with a secret. */
export const homeOf = (prefix: string): string =>
  decodeURIComponent(prefix.slice(prefix.indexOf(':') + 1, prefix.indexOf('/')));

/** Whether both prefixes are those of one secret, at any servers. */
export function isSameSecret(one: string, other: string): boolean {
  const withoutServer = (prefix: string): string => prefix.replace(/^(tabring\+secret:)[^/]+/, '$1*');
  return withoutServer(one) === withoutServer(other);
}

export function namespaceOf({
  app = '',
  signaling = '',
  room,
  secret,
  home,
}: Pick<StoreOptions<unknown>, 'app' | 'signaling' | 'room' | 'secret'> & Housed): Namespace {
  const server = (signaling && home) || serverNameOf(signaling);
  if (secret !== undefined) {
    const keys = keysOf(secret, app, room);
    const prefix = `tabring+secret:${encodeURIComponent(server)}/${keys.room}/`;
    return { room: keys.room, prefix, prefixes: [prefix] };
  }
  const prefix = `tabring:${[app, server, room].map(encodeURIComponent).join('/')}/`;
  // 0.1.0 had no applications, and always a server.
  if (app === '') return { room, prefix, prefixes: signaling === false ? [prefix] : [prefix, `tabring/${room}/`] };
  return { room: bytesToHex(sha256(jsonBytes([app, room]))), prefix, prefixes: [prefix] };
}

/** The address at which a tab calls the signaling server. A proxy may spread rooms over several servers by the label ([SIG-6]). */
export function addressOf({ signaling, room }: { readonly signaling: string | URL } & Pick<Namespace, 'room'>): URL {
  const address = new URL(signaling);
  // The query stays as it is written: it may be signed.
  address.search += `${address.search ? '&' : '?'}${invitationParameterFor(room)}&room=${labelOf(room)}`;
  return address;
}
