/**
 * The room of a page, by its address or its tab. The invariants: a reload leads to the same room with its newest secret, and the page
 * writes into no room that is less protected than it has asked for.
 */

import { noteFailure } from '../../api/failed-opening.ts';
import { setInvitationSkipped } from '../../api/followed-link.ts';
import { checkFlag, checkNames } from '../../api/options.ts';
import { recoveredWith } from '../secret/later-secret.ts';
import { epochOf, isKeeperSecret, isSealed, partsOf } from '../secret/sealed-secret.ts';
import { replaceAddress } from './address.ts';
import { watchAddress } from './address-changes.ts';
import { checksumIn } from './checksum.ts';
import {
  createInvitation,
  formatInvitation,
  type Invitation,
  InvitationError,
  type InvitationOptions,
  readInvitation,
  roomOfLink,
} from './invitation.ts';
import { nameOfRoom, type RoomOfLink, roomIn } from './invitation-url.ts';
import { isOfTab, Keyring } from './keyring.ts';
import { type LoadedAddress, navigationEntry, takeLoaded } from './loaded-invitation.ts';
import { isLoggedOut, ofPageInvitation, removeMark } from './logged-out.ts';
import { returnFromLogin } from './login.ts';
import { ownPartOf } from './pasted-invitation.ts';
import { userWantsRoom } from './reloaded.ts';

/** The options of `pageInvitation`. */
export interface PageInvitationOptions extends InvitationOptions {
  /**
   * The least protection of a room into which the page writes: it is sealed, it has a secret, or it is open to all. Any other room is
   * `readOnly`. Default: 'sealed' if the page passes `sealed: true`, else 'secret'.
   */
  atLeast?: 'sealed' | 'secret' | 'open';
  /**
   * Default true. With false, the address names the room only to this browser, and `pageLink` gives the invitation. A bookmark is then no
   * copy of the secret, so the room is lost to this device if the browser deletes the site's data.
   */
  secretInAddress?: boolean;
  /** Makes a new room, whatever the address says. The browser keeps its other rooms. */
  newRoom?: boolean;
}

const protections = ['open', 'secret', 'sealed'] as const;

function protectionOf({ secret }: RoomOfLink): (typeof protections)[number] {
  if (secret === undefined) return 'open';
  return isSealed(secret) ? 'sealed' : 'secret';
}

const ofKeeper =
  "this link is for the room's keeper, and cannot read the room: open it in a browser that has used the room, or ask a member for the invitation";

/**
 * Returns the options of `openStore` for the room in this page's address. Without one, the page returns to the room of this tab, else
 * to the last room of this browser, or makes a new room with this name. The address names the room from then on, and the browser keeps
 * its invitation until `eraseRoom`. If a router has removed the invitation that the user has followed, the first call
 * still opens it, provided that its room has this name. After `eraseRoom`, an invitation counts only if the user follows it again.
 * If a reload leaves that in doubt, the call asks the user with `confirm`.
 *
 * Throws an InvitationError if the address has a damaged invitation.
 */
export function pageInvitation(
  name: string,
  options: PageInvitationOptions = {},
): Invitation & { readonly onSecret: (secret: string) => void; readonly readOnly?: true } {
  checkNames('pageInvitation: options', options, ['sealed', 'atLeast', 'secretInAddress', 'newRoom']);
  const { sealed = true, secretInAddress = true, newRoom = false } = options;
  for (const [flag, value] of Object.entries({ sealed, secretInAddress, newRoom }))
    checkFlag('pageInvitation', flag, value);
  const isWritable = writableBy(options);
  const loaded = takeLoaded();
  // A room that the address names comes first.
  const routed = newRoom || namesRoom(location.hash) ? undefined : loaded;
  const removed = routed && isMeantFor(name, routed) ? routed.hash : undefined;
  watchAddress();
  returnFromLogin();
  const keyring = new Keyring(name);
  const hash = removed ?? location.hash;
  const isReloaded = navigationEntry()?.type === 'reload' && hash === loaded?.hash && hash === loaded.reportedHash;
  if (isReloaded && !newRoom && isLoggedOut(roomOfLink(hash)) && userWantsRoom()) removeMark(roomOfLink(hash));
  // A test's DOM has no history from which the link could come.
  const isBarred = !newRoom && isLoggedOut(roomOfLink(hash)) && navigationEntry() !== undefined;
  const known = newRoom
    ? undefined
    : ((isBarred ? undefined : invitedBy(keyring, hash)) ?? remembered(keyring, isWritable, loaded));
  const found = known ?? createInvitation(name, { sealed });
  const { room, secret } = found;
  if (known === undefined) keyring.setMadeHere(found);
  removeMark(found);

  const enter = (entered: RoomOfLink): void => {
    const isStored = keyring.add(entered);
    if (isWritable(entered)) keyring.setLast(entered);
    const link = formatInvitation(entered);
    // Without storage, the address has the only copy of the secret.
    const short = isStored ? link.replace(/&s=.*/, '') : link;
    keyring.setOfTab(short);
    replaceAddress({ hash: secretInAddress ? link : short });
  };
  enter(found);
  if (routed && removed === undefined) reportSkipped(routed);
  // Only a reload or the Back button leaves a barred invitation in the address from the page's start.
  if (isBarred && (hash !== loaded?.reportedHash || hash !== loaded.hash)) reportBarred();
  let current: RoomOfLink = found;
  const onSecret = (successor: string): void => {
    const ofTab = keyring.ofTab() ?? current;
    const hasLeft = ofTab.room !== room || ofTab.secret !== current.secret;
    current = { room, secret: successor };
    // The store may outlast the tab's change to another room.
    if (hasLeft) keyring.add(current);
    else enter(current);
  };
  ofPageInvitation.add(onSecret);
  return {
    room,
    ...(secret !== undefined && { secret }),
    // The maker of a room may reload the page before the room is founded.
    invited: known !== undefined && !keyring.isMadeHere(found),
    onSecret,
    ...(!isWritable(found) && { readOnly: true }),
  };
}

/**
 * Returns the whole invitation of the room that `pageInvitation(name)` has opened in this page, with its newest secret. Throws an
 * InvitationError if the tab has no room, as after `eraseRoom`.
 */
export function pageLink(name: string): string {
  const keyring = new Keyring(name);
  const room = inHash(keyring, location.hash) ?? keyring.ofTab();
  if (room === undefined) throw new InvitationError('no-link', 'this page has no room in its address: reload it');
  return formatInvitation(room, location.href);
}

/** A less protected room lasts through a reload and a link within the page, but does not take the page's plain address. */
function remembered(
  keyring: Keyring,
  isWritable: (room: RoomOfLink) => boolean,
  loaded: LoadedAddress | undefined,
): RoomOfLink | undefined {
  const ofTab = keyring.ofTab();
  if (ofTab && (isWritable(ofTab) || location.href.includes('#') || loaded?.hash || loaded?.reportedHash)) return ofTab;
  return keyring.last() ?? keyring.all().find(isWritable);
}

function writableBy({ sealed, atLeast = sealed ? 'sealed' : 'secret' }: PageInvitationOptions) {
  const possible = sealed === false ? protections.slice(0, -1) : protections;
  if (!possible.includes(atLeast)) throw new TypeError(`pageInvitation: atLeast must be one of ${possible.join(', ')}`);
  return (room: RoomOfLink): boolean => protections.indexOf(protectionOf(room)) >= protections.indexOf(atLeast);
}

/** A keeper's secret has the room's epoch, and each earlier invitation has its root. The latest one reads the most. */
function recovered(keyring: Keyring, { room, secret: admission = '' }: RoomOfLink): RoomOfLink {
  const secrets = keyring.all().flatMap((known) => (known.room === room && known.secret) || []);
  for (const earlier of secrets.sort(byReach)) {
    const secret = recoveredWith(earlier, admission);
    if (secret && !isKeeperSecret(secret)) return { room, secret };
  }
  throw new InvitationError('cut', ofKeeper);
}

/** Secrets with a true data key come first, and among equals the latest. */
function byReach(one: string, other: string): number {
  const rank = (secret: string): string => {
    const { dataKey, isRecovered } = partsOf(secret) ?? {};
    return `${Number(Boolean(dataKey)) + Number(Boolean(dataKey) && !isRecovered)}${epochOf(secret)}`;
  };
  return Number(rank(one) < rank(other)) - Number(rank(one) > rank(other));
}

/** A router may lead to a part of the application that has other rooms. Each part gives its rooms its own name. */
function isMeantFor(name: string, { hash, isFollowed, isRead }: LoadedAddress): boolean {
  const [, segment = ''] = ownPartOf(hash)[0].replace(/^\//, '').split('/');
  return isFollowed && !isRead && namesRoom(hash) && nameOfRoom(roomIn(segment, '').room) === nameOfRoom(name);
}

/** Tells the developer and the user if the page was loaded with the invitation of a room that the tab is not in. */
function reportSkipped({ hash, reportedHash, isRead }: LoadedAddress): void {
  const invitation = [hash, reportedHash].find(namesRoom);
  if (invitation === undefined || isOfTab(invitation)) return;
  // A page that has read the invitation talks to its user itself.
  setInvitationSkipped(!isRead);
  if (isLoggedOut(roomOfLink(invitation))) return;
  console.warn(
    'tabring: pageInvitation has not opened the invitation with which this page was loaded, since the page has removed it from the address. To open such invitations, call pageInvitation before your router starts.',
  );
}

/** A router may repeat an address of the previous account, so it ends no logout. But the user may have pressed one of its links. */
function reportBarred(): void {
  setInvitationSkipped(true);
  console.warn(
    'tabring: pageInvitation has not opened the invitation in the address, since this browser has logged out of its room. To return to that room, import Tabring first, and pass the invitation to location.assign, not to a router or to history.pushState.',
  );
}

function invitedBy(keyring: Keyring, hash: string): RoomOfLink | undefined {
  try {
    return inHash(keyring, hash);
  } catch (error) {
    // Otherwise a second try or a reload would open another room without a word.
    if (hash !== location.hash) replaceAddress({ hash });
    // The badge may load after this error has ended the page's script.
    noteFailure(error);
    throw error;
  }
}

/** False if the hash is the page's own, such as `#settings`. A damaged invitation names a room. */
function namesRoom(hash: string): boolean {
  try {
    return Boolean(readInvitation(hash));
  } catch (error) {
    const hasNoName = error instanceof InvitationError && ['no-link', 'nameless'].includes(error.reason);
    return !hasNoName || /^#\/r(\/|$)/.test(hash);
  }
}

function inHash(keyring: Keyring, hash: string): RoomOfLink | undefined {
  if (!namesRoom(hash)) return undefined;
  try {
    const room = readInvitation(hash);
    return isKeeperSecret(room.secret) ? recovered(keyring, room) : room;
  } catch (error) {
    // The secret is missing or damaged, but this browser may have it.
    const checksum = checksumIn(ownPartOf(hash)[1]);
    const known = checksum === undefined ? undefined : keyring.find(checksum);
    if (known === undefined) throw error;
    return known;
  }
}
