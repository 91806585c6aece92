/** A secret that has not loaded must not lead into the public room of the same name. */
import type { StoreOptions } from '../api/api.ts';
import { optionOf } from '../api/options.ts';
import { isClosed } from '../room/invitations/invitation-url.ts';

type Room = Pick<StoreOptions<unknown>, 'room' | 'secret' | 'allowPublic' | 'ports'>;

/** Whether the property `secret` is there without a value, and the caller has not allowed that. */
export const hasUndefinedSecret = (options: Room): boolean =>
  'secret' in options && options.secret === undefined && optionOf(options, 'allowPublic') !== true;

/** Throws a TypeError if the options ask for a room with a secret, but have none. The room's name must be valid. */
export function checkHasSecret(options: Room): void {
  if (optionOf(options, 'secret') !== undefined || optionOf(options, 'allowPublic') === true) return;
  // A given transport has the secret itself, and decides which nodes it links.
  const needsSecret = isClosed(options.room) && optionOf(options, 'ports')?.transport === undefined;
  if (!needsSecret && !hasUndefinedSecret(options)) return;
  throw new TypeError(
    `openStore: the secret of the room ${JSON.stringify(options.room)} is missing: pass it once you have it. Without a secret, anyone who knows the room's name could read and write it. To open that public room on purpose, pass allowPublic: true`,
  );
}
