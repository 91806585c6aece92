/** A secret that has not loaded yet must not lead into the public room of the same name ([BIND-12]). */
import type { StoreOptions } from '../api/api.ts';
import { isClosed } from '../room/invitations/invitation-url.ts';

type Room = Pick<StoreOptions<unknown>, 'room' | 'secret'>;

/** Whether the name is that of a room with a secret, and the property `secret` is there without a value. */
export const lacksSecret = (options: Room): boolean =>
  typeof options.room === 'string' && isClosed(options.room) && 'secret' in options && options.secret === undefined;

export function warnOfMissingSecret({ room }: Room, outcome: string): void {
  console.warn(
    `Tabring: the secret of the room ${JSON.stringify(room)} is undefined, so ${outcome}. Without a secret, everybody who knows the room's name can read and write it. To open that public room on purpose, leave out the property "secret".`,
  );
}
