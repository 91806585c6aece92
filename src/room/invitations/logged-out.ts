/**
 * The invitations from which this browser has logged out. The history of its tabs still has them, so each gets a mark in
 * `localStorage`. A mark is named by the invitation's checksum, which admits nobody.
 *
 * The invariant: a mark stays until the user follows that invitation again, or agrees to open it (reloaded.ts).
 */
import { ClosedError } from '../../api/errors.ts';
import { logoutFolder } from '../../api/logout-marks.ts';
import { checksumOf } from './checksum.ts';
import type { RoomOfLink } from './invitation-url.ts';
import { withStorage } from './with-storage.ts';

const markOf = ({ room, secret = '' }: RoomOfLink): string => logoutFolder + checksumOf(room, secret);

export const isLoggedOut = (room: RoomOfLink | undefined): boolean =>
  Boolean(room && withStorage((storage) => storage.getItem(markOf(room))));

export function markLoggedOut(room: RoomOfLink): void {
  withStorage((storage) => storage.setItem(markOf(room), 'logged out'));
}

export function removeMark(room: RoomOfLink | undefined): void {
  if (room && isLoggedOut(room)) withStorage((storage) => storage.removeItem(markOf(room)));
}

/** The `onSecret` of each result of `pageInvitation`, by which copies of that result are known too. */
export const ofPageInvitation = new WeakSet<object>();

/** A component that mounts again, or a page that reopens closed stores, still has the options from before the logout. */
export function refuseLoggedOut(options: RoomOfLink & { readonly onSecret?: object }): void {
  if (options.onSecret && ofPageInvitation.has(options.onSecret) && isLoggedOut(options))
    throw new ClosedError(
      'this room was removed from this device: open its invitation again, or call pageInvitation for another room',
    );
}
