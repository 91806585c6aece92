/**
 * The names of a room, on this device and at the signaling server ([ID-1], [SIG-1]). The invariant: two rooms that differ
 * in application, signaling server or name share no database that this build makes, and no lock. Two applications do not
 * meet at one signaling server because their rooms have the same name. A room's name may come with a link from anywhere, so
 * no name, of this build or of 0.1.0, can be written in another's place. A room with a secret is named after its keys
 * ([SEC-4]), in a form that no other room has: with that name alone, it cannot be opened as a room without a secret.
 *
 * The one exception is a node that began without a server. It belongs to none, so the same room at any server may open it ([SIG-31]).
 */
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import type { StoreOptions } from '../../api/api.ts';
import { jsonBytes, utf8Of } from '../../core/utf8.ts';
import { keysOf } from '../../secret/keys.ts';

export interface Namespace {
  /** The room's name at the signaling server. */
  readonly room: string;
  /** The prefix of the name of a new node's database. */
  readonly prefix: string;
  /** This prefix, and those under which the room may have earlier nodes: databases cannot be renamed. */
  readonly prefixes: readonly string[];
}

/** The same signaling server with and without TLS, and with other parameters, is the same one. Empty only for a room without one. */
export function serverNameOf(signaling: string | URL | false): string {
  if (signaling === false) return '';
  const { host, pathname } = new URL(signaling);
  return host + pathname;
}

/** Whether this is the prefix of a room with a secret and without a server. */
export const isServerless = (prefix: string): boolean => prefix.startsWith('tabring+secret:/');

/** The beginning that the prefixes of all rooms with a secret at one server share. */
export const serverPartOf = (prefix: string): string => prefix.slice(0, prefix.indexOf('/') + 1);

export function namespaceOf({
  app = '',
  signaling = '',
  room,
  secret,
}: Pick<StoreOptions<unknown>, 'app' | 'signaling' | 'room' | 'secret'>): Namespace {
  const server = serverNameOf(signaling);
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

/**
 * The address at which a tab calls the signaling server. A proxy may spread rooms over several servers by the label
 * ([SIG-6]). It is one of 4,096, so that the logs of proxies, which have addresses, do not reveal a room's name.
 */
export function addressOf({ signaling, room }: { readonly signaling: string | URL } & Pick<Namespace, 'room'>): URL {
  const address = new URL(signaling);
  const label = bytesToHex(sha256(utf8Of(room))).slice(0, 3);
  // The query stays as it is written: it may be signed.
  address.search += `${address.search ? '&' : '?'}room=${label}`;
  return address;
}
