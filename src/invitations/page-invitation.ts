/**
 * The room of a page, by its address ([INV-2]). The invariant: the address is a whole invitation with the room's newest secret, so a
 * reload, a bookmark and a copy of the address bar all lead to the room.
 *
 *   localStorage   NAME               the link of the last room
 *                  tabring/made/NAME  the link of the last room that this browser has made
 */
import {
  createInvitation,
  formatInvitation,
  type Invitation,
  InvitationError,
  type InvitationOptions,
  readInvitation,
  roomOfHash,
} from './invitation.ts';
import type { RoomOfLink } from './invitation-url.ts';

/**
 * Returns the options of `openStore` for the room in this page's address. Without one, the page returns to the last room of this browser,
 * or makes a new room with this name. The address shows the room's invitation from then on.
 *
 * Throws an InvitationError if the address has a damaged invitation.
 */
export function pageInvitation(
  name: string,
  options: InvitationOptions = {},
): Invitation & { readonly onSecret: (secret: string) => void } {
  const madeHere = `tabring/made/${name}`;
  const known = inAddress() ?? roomOfHash(recall(name));
  const found = known ?? createInvitation(name, options);
  if (known === undefined) remember(madeHere, formatInvitation(found));
  const { room } = found;
  const show = (secret: string | undefined): void => {
    const link = formatInvitation({ room, secret });
    history.replaceState(history.state, '', location.pathname + location.search + link);
    remember(name, link);
  };
  show(found.secret);
  // The maker of a room may reload the page before the room is founded.
  const invited = known !== undefined && recall(madeHere) !== formatInvitation(found);
  return { ...found, invited, onSecret: show };
}

/** Undefined if the hash is the page's own, such as `#settings`. */
function inAddress(): RoomOfLink | undefined {
  try {
    return readInvitation(location.hash);
  } catch (error) {
    const namesNoRoom = error instanceof InvitationError && ['no-link', 'nameless'].includes(error.reason);
    if (namesNoRoom && !/^#\/r(\/|$)/.test(location.hash)) return undefined;
    throw error;
  }
}

/** Empty also if the browser allows no storage. */
function recall(name: string): string {
  try {
    return localStorage.getItem(name) ?? '';
  } catch {
    return '';
  }
}

function remember(name: string, link: string): void {
  try {
    localStorage.setItem(name, link);
  } catch {
    // The address has the link.
  }
}
