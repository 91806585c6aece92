import { isSecret } from '../room/secret/keys.ts';
import { invitationIdFor } from '../wire/signaling/invitation-id.ts';
import { nameAtServer } from './same-room.ts';

/**
 * Returns the id that the hook `admit` gets for tabs with these options of `openStore`, and that `rooms()` gives as `invitationId`.
 * The id admits nobody, and a new secret has a new id. Throws a TypeError for a missing room or a malformed secret.
 */
export function invitationIdOf(invitation: {
  readonly room: string;
  readonly secret?: string | undefined;
  readonly app?: string | undefined;
}): string {
  const { app = '', room, secret } = { ...invitation };
  if (typeof app !== 'string' || typeof room !== 'string' || room === '' || !(secret === undefined || isSecret(secret)))
    throw new TypeError('invitationIdOf needs { room, secret }, as createInvitation or readInvitation returns them');
  return invitationIdFor(nameAtServer({ app, room, secret }));
}
