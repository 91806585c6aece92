/**
 * Reads an invitation as a user passes it to a program: a link, with the text around it
 * in a message. No browser opens it first, so the address of its page is read here, too.
 */

import { InvitationError, readInvitation as readRoomOfLink } from '../room/invitations/invitation.ts';
import type { RoomOfLink } from '../room/invitations/invitation-url.ts';
import { decodeAll } from '../room/invitations/room-names.ts';

export interface Invitation extends RoomOfLink {
  /** The page that the link opens. */
  readonly page: URL;
}

/** Throws a TypeError that says what is wrong with the link. It never quotes the link, which may have a secret. */
export function readInvitation(text: string | Invitation): Invitation {
  if (typeof text !== 'string') return text;
  if (text.trim() === '') throw new TypeError('there is no link');
  const begins = text.search(/#|%(?:25)*23/i);
  const page = pageIn(begins < 0 ? text : text.slice(0, begins));
  if (page === undefined) throw new InvitationError('no-link');
  if (begins < 0) throw new TypeError('the link ends before its #: put it in quotes, or copy the whole link again');
  if (/\?check=\w+$/.test(text))
    throw new InvitationError('cut', 'the link ends before its secret: put it in quotes, or copy the whole invitation');
  const { invited: _, ...found } = readRoomOfLink(text);
  return { ...found, page };
}

/** All links of a text, such as one a line. */
export function linksIn(text: string): string[] {
  const parts = text.split(/\s+(?=\S*(?::\/\/|%3A%2F%2F|\/#))/i);
  // Text before the first link.
  return parts.length > 1 && !/#|%23/.test(parts[0] ?? '') ? parts.slice(1) : parts;
}

/** A link that passes on another one ends with it. */
function pageIn(before: string): URL | undefined {
  const text = decodeAll(before.replace(/[\t\r\n]/g, ''));
  const [, whole] = /^.*\b([a-z][a-z\d+.-]*:\/\/[^\s<>"'`]*)/is.exec(text) ?? [];
  const [bare = ''] = /[^\s<>"'`(]+$/.exec(text) ?? [];
  // Browsers hide the beginning of an address.
  const isNear = /^(localhost|[\d.]+|\[[\da-f:]+\])(:\d+)?\//i.test(bare);
  const address =
    whole ?? `${isNear ? 'http' : 'https'}://${/^[^/]*[.:\]][^/]*\/|^localhost\//i.test(bare) ? bare : ''}`;
  return URL.canParse(address) ? new URL(address) : undefined;
}
