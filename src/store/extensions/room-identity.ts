/** Tells rooms apart in their backups, without revealing a secret ([BACK-9]). */
import { utf8Of } from '../../core/basics/utf8.ts';
import { deriveKey } from '../../room/secret/derive.ts';
import { rootOf } from '../../room/secret/sealed-secret.ts';
import { toBase64Url } from '../../wire/base64-url.ts';

export interface RoomIdentity {
  /** The option `room`. */
  readonly room: string;
  readonly id: string;
  /** False if a new invitation changes the id: the room has a secret, and is not sealed. */
  readonly isLasting: boolean;
}

export function identityOf({ secret, app = '', room }: { secret?: string; app?: string; room: string }): RoomIdentity {
  const root = rootOf(secret);
  const id = toBase64Url(deriveKey(utf8Of(root ?? secret ?? ''), 9, 'backup', app, room));
  return { room, id, isLasting: root !== undefined || secret === undefined };
}
