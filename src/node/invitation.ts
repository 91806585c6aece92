/**
 * Reads an invitation as a user passes it to a program: a link, with the text around it
 * in a message. No browser opens it first, so the address of its page is read here, too.
 */

import { isClosed, longestRoom, type RoomOfLink, roomIn, type WrongRoom } from '../invitations/invitation-url.ts';
import { ownPartOf } from '../invitations/pasted-invitation.ts';
import { decodeAll } from '../invitations/room-names.ts';

export interface Invitation extends RoomOfLink {
  /** The page that the link opens. */
  readonly page: URL;
}

const copyAgain = 'copy it again, whole, as with "Copy link" in the page';

const problems: Readonly<Record<WrongRoom, string>> = {
  nameless: `the link names no room: ${copyAgain}`,
  long: `the room's name is longer than ${longestRoom} characters`,
  cut: `the link was cut short, and the secret at its end, which lets you into the room, is not whole: ${copyAgain}`,
  open: 'the link has a secret, but the name of its room is that of a room without one (with one it begins with ~)',
};

/** Throws a TypeError that says what is wrong with the link. It never quotes the link, which may have a secret. */
export function readInvitation(text: string | Invitation): Invitation {
  if (typeof text !== 'string') return text;
  if (text.trim() === '') throw new TypeError('there is no link');
  const begins = text.search(/#|%(?:25)*23/i);
  const page = pageIn(begins < 0 ? text : text.slice(0, begins));
  if (page === undefined)
    throw new TypeError(`this is no link to a room, such as https://shop.example/#/r/kitchen: ${copyAgain}`);
  if (begins < 0) throw new TypeError('the link ends before its #: put it in quotes, or copy it again, whole');
  const [path, query] = ownPartOf(text);
  const [kind, segment = ''] = path.replace(/^\//, '').split('/');
  const { wrong, ...found } = roomIn(kind === 'r' ? segment : '', query);
  const problem = wrong ?? (isClosed(found.room) && found.secret === undefined ? 'cut' : undefined);
  if (problem !== undefined) throw new TypeError(problems[problem]);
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
