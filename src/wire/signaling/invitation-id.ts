/**
 * How a tab names its room to the server's hook, in the URL of each socket and of each HEAD request. Proxies log URLs, and
 * a client can join by the room's name at the server. So the id is a hash of that name.
 */
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { utf8Of } from '../../core/basics/utf8.ts';

/** `name`: the room's name at the server. Backends store the result, so it MUST NOT change between versions. */
export const invitationIdFor = (name: string): string => bytesToHex(sha256(utf8Of(`invitation ${name}`))).slice(0, 32);

/** Another parameter must follow it. */
export const invitationParameterFor = (name: string): string => `tabring-id=${invitationIdFor(name)}`;

const parameter = /([?&])tabring-id=([\da-f]{32})&/;

/** See link-request.ts. */
export const linkParameter = /([?&])tabring-link=([\w-]+)&/;

export const invitationIdIn = (url: string): string | undefined => parameter.exec(url)?.[2];

/** The URL as a hook gets it. The hook may check a signature of the query. */
export const withoutInvitationId = (url: string): string => url.replace(parameter, '$1').replace(linkParameter, '$1');
