/**
 * The invitations of all rooms that a page has opened in this browser.
 *
 *   localStorage   NAME                              the link of the room for the page's plain address
 *                  tabring/made/NAME                 the link of the last room that this browser has made
 *                  tabring/keyring/NAME/FINGERPRINT  a link for each room and secret, with the time at which it was opened
 *   sessionStorage tabring/tab/NAME                  the link of this tab's room, without a secret that localStorage has
 *
 * The invariant: no link replaces that of another room or secret. Each value is a link, by which `eraseRoom` finds and removes it.
 */
import { checksumIn, fingerprintOf } from './checksum.ts';
import { formatInvitation, roomOfHash } from './invitation.ts';
import type { RoomOfLink } from './invitation-url.ts';
import { isLoggedOut } from './logged-out.ts';
import { migrateToKeyring } from './migrations/keyring-entries.ts';
import { ownPartOf } from './pasted-invitation.ts';
import { withStorage } from './with-storage.ts';

export interface KnownRoom extends RoomOfLink {
  /** Wall time in ms; 0 if it is unknown. */
  readonly openedAt: number;
}

const folder = 'tabring/keyring/';
export const tabFolder = 'tabring/tab/';

export class Keyring {
  readonly #last: string;
  readonly #made: string;
  readonly #tab: string;
  readonly #prefix: string;

  constructor(name: string) {
    this.#last = name;
    this.#made = `tabring/made/${name}`;
    this.#tab = tabFolder + name;
    this.#prefix = `${folder}${encodeURIComponent(name)}/`;
    migrateToKeyring([read(this.#last), read(this.#made)], this);
  }

  /** The room that was opened last comes first. */
  all(): KnownRoom[] {
    return readAll(this.#prefix).sort((a, b) => b.openedAt - a.openedAt);
  }

  /** Undefined unless exactly one room has this checksum. */
  find(checksum: string): KnownRoom | undefined {
    const [room, other] = readAll(this.#prefix + checksum);
    return other === undefined ? room : undefined;
  }

  has(room: RoomOfLink): boolean {
    return read(this.#entryOf(room)) !== undefined;
  }

  /** Returns false if the browser refuses to store the link. */
  add(room: RoomOfLink, openedAt = Date.now()): boolean {
    const link = formatInvitation(room);
    const opened = `opened=${openedAt}`;
    const dated = room.secret === undefined ? `${link}?${opened}` : link.replace('&s=', `&${opened}&s=`);
    return write(this.#entryOf(room), dated);
  }

  last(): KnownRoom | undefined {
    return read(this.#last);
  }

  setLast(room: RoomOfLink): void {
    write(this.#last, formatInvitation(room));
  }

  /** Undefined once the room is erased, even if this tab was at another site then. */
  ofTab(): RoomOfLink | undefined {
    const link = withStorage((storage) => storage.getItem(this.#tab), 'sessionStorage') ?? '';
    const checksum = checksumIn(ownPartOf(link)[1]);
    const whole = roomOfHash(link);
    if (isLoggedOut(whole)) return undefined;
    return checksum === undefined ? whole && read(this.#entryOf(whole)) : (whole ?? this.find(checksum));
  }

  setOfTab(link: string): void {
    withStorage((storage) => storage.setItem(this.#tab, link), 'sessionStorage');
  }

  isMadeHere({ room, secret }: RoomOfLink): boolean {
    const made = read(this.#made);
    return made?.room === room && made.secret === secret;
  }

  setMadeHere(room: RoomOfLink): void {
    write(this.#made, formatInvitation(room));
  }

  #entryOf({ room, secret }: RoomOfLink): string {
    return this.#prefix + fingerprintOf(room, secret);
  }
}

/** Whether the hash names a room only by its checksum, and no keyring has that room. */
export function isDangling(hash: string): boolean {
  const [, checksum] = /^#\/r\/[^?]+\?check=(\w+)$/.exec(hash) ?? [];
  return checksum !== undefined && !entriesBelow(folder).some((entry) => entry.includes(`/${checksum}`));
}

/** The invitations that pages have opened under any name, if their links pass the test. */
export const roomsInKeyrings = (passes: (link: string) => boolean): RoomOfLink[] =>
  entriesBelow(folder).flatMap((entry) => {
    const link = withStorage((storage) => storage.getItem(entry)) ?? '';
    return (passes(link) && roomOfHash(link)) || [];
  });

/** Whether the hash is the link of this tab's room, under any name. */
export function isOfTab(hash: string): boolean {
  const linksIn = (storage: Storage) => namesIn(storage, tabFolder).map((entry) => storage.getItem(entry));
  const links = withStorage(linksIn, 'sessionStorage') ?? [];
  return links.includes(hash) || links.includes(hash.replace(/&s=.*/, ''));
}

/** A room counts as gone as soon as its erasure begins. */
function read(entry: string): KnownRoom | undefined {
  const link = withStorage((storage) => storage.getItem(entry)) ?? '';
  const room = roomOfHash(link);
  if (room === undefined || isLoggedOut(room)) return undefined;
  return { ...room, openedAt: Number(/[?&]opened=(\d+)/.exec(link)?.[1] ?? 0) };
}

const readAll = (prefix: string): KnownRoom[] => entriesBelow(prefix).flatMap((entry) => read(entry) ?? []);

const entriesBelow = (prefix: string): string[] => withStorage((storage) => namesIn(storage, prefix)) ?? [];

function namesIn(storage: Storage, prefix: string): string[] {
  const entries = Array.from({ length: storage.length }, (_, at) => storage.key(at) ?? '');
  return entries.filter((entry) => entry.startsWith(prefix));
}

function write(entry: string, link: string): boolean {
  const isWritten = withStorage((storage) => {
    storage.setItem(entry, link);
    return true;
  });
  return isWritten ?? false;
}
