/** Makes, reads and writes invitations ([INV-1]). The invariant: no error quotes a link, which may have a secret. */
import { checkFlag, checkNames } from '../../api/options.ts';
import { createSecret, isSecret } from '../secret/keys.ts';
import { createSealedSecret } from '../secret/sealed-secret.ts';
import { checksumOf } from './checksum.ts';
import { isClosed, longestRoom, type RoomOfLink, readRoom, roomIn } from './invitation-url.ts';
import { ownPartOf } from './pasted-invitation.ts';
import { decodeAll, segmentOf } from './room-names.ts';

/** The options of `openStore` that an invitation gives. */
export interface Invitation {
  /** The name of the room. In a link, the name of a room with a secret begins with ~. */
  readonly room: string;
  /** Missing if everybody who knows the room's name may join. */
  readonly secret?: string;
  /** False for a room that this device has made. */
  readonly invited: boolean;
}

/** The options of a new invitation. */
export interface InvitationOptions {
  /** Whether the room's names and values are encrypted, so that a keeper cannot read them; default true. */
  sealed?: boolean;
}

const askAgain = 'copy it again, or ask for the whole link';

const problems: Readonly<Record<InvitationError['reason'], string>> = {
  'no-link': `this is not a link to a room, such as https://shop.example/#/r/kitchen: ${askAgain}`,
  nameless: `the link names no room: ${askAgain}`,
  long: `the room's name is longer than ${longestRoom} characters: ${askAgain}`,
  cut: `the link was cut short, so the secret at its end, which lets you into the room, is incomplete: ${askAgain}`,
  open: `the link has a secret, but the name of its room does not begin with ~, as that of a room with a secret does: ${askAgain}`,
};

const changed = `the link was altered, perhaps converted to lower or upper case, and leads to no room: ${askAgain}`;

/** A text has no whole invitation. The message says what the user can do. */
export class InvitationError extends TypeError {
  override readonly name = 'InvitationError';
  readonly code = 'invitation';
  /**
   * 'no-link': the text has no link to a room. 'nameless' and 'long': the room's name is missing, or too long. 'cut': the secret is not
   * whole, or the link was changed. 'open': the link has a secret, and the name of a room without one.
   */
  readonly reason: 'no-link' | 'nameless' | 'long' | 'cut' | 'open';
  constructor(reason: InvitationError['reason'], message: string = problems[reason]) {
    super(message);
    this.reason = reason;
  }
}

/** Makes the invitation of a new room with a new secret. Throws a TypeError for a name that no room can have. */
export function createInvitation(name: string, options: InvitationOptions = {}): Invitation {
  checkNames('createInvitation: options', options, ['sealed']);
  const { sealed = true } = options;
  checkFlag('createInvitation', 'sealed', sealed);
  if (typeof name !== 'string' || name === '' || name === '~' || name.length >= longestRoom)
    throw new TypeError(`createInvitation: the name must be text of 1 to ${longestRoom - 1} characters`);
  const secret = sealed ? createSealedSecret() : createSecret();
  return { room: isClosed(name) ? name : `~${name}`, secret, invited: false };
}

/** Of the number signs in a message, only so many are tried as the beginning of a link. */
const signsMax = 32;
/** In characters: what follows is no part of the link. */
const longestLink = 8192;

/** Reads the first link of a room in the text. Throws an InvitationError. Pages call it through loaded-invitation.ts. */
export function readInvitation(text: string | URL): Invitation {
  const whole = String(text);
  let signs = 0;
  for (const { index } of whole.matchAll(/#|%(?:25)*23/gi)) {
    if (++signs > signsMax) break;
    const [path, query] = ownPartOf(whole.slice(index, index + longestLink));
    const [kind = '', segment = ''] = path.replace(/^\//, '').split('/');
    const letter = decodeAll(kind).replace(/\s/g, '');
    if (letter === 'R' && isClosed(decodeAll(segment))) throw new InvitationError('cut', changed);
    if (letter !== 'r') continue;
    const { wrong, ...found } = roomIn(segment, query);
    if (wrong === 'changed') throw new InvitationError('cut', changed);
    if (wrong !== undefined) throw new InvitationError(wrong);
    if (isClosed(found.room) && !isSecret(found.secret)) throw new InvitationError('cut');
    return { ...found, invited: true };
  }
  throw new InvitationError(whole.includes('#/') ? 'nameless' : 'no-link');
}

/**
 * Writes the link of a room: `page` without its own hash, then `#/r/ROOM?check=CHECKSUM&s=SECRET`. Browsers send nothing after the # to a
 * server. Throws a TypeError if `readInvitation` would refuse the link.
 */
export function formatInvitation(
  { room, secret }: { readonly room: string; readonly secret?: string | undefined },
  page: string | URL = '',
): string {
  const isRoom = typeof room === 'string' && room !== '' && room !== '~' && room.length <= longestRoom;
  if (!isRoom) throw new TypeError(`formatInvitation: room must be text of 1 to ${longestRoom} characters`);
  if (isClosed(room) ? !isSecret(secret) : secret !== undefined)
    throw new TypeError(
      'formatInvitation: a room whose name begins with ~ needs its secret, and no other room has one',
    );
  const query = secret === undefined ? '' : `?check=${checksumOf(room, secret)}&s=${secret}`;
  return `${String(page).replace(/#.*/s, '')}#/r/${segmentOf(room, readRoom)}${query}`;
}

/** Undefined unless the text is just the part of a link from its # on. */
export const roomOfHash = (text: string): RoomOfLink | undefined =>
  text.startsWith('#/r/') ? roomOfLink(text) : undefined;

/** Undefined unless the text has a whole invitation. */
export function roomOfLink(text: string): RoomOfLink | undefined {
  try {
    return readInvitation(text);
  } catch {
    return undefined;
  }
}
