/**
 * Opens the node that a folder has for a room. Each room has a file there, with the state of its node: its data,
 * its token at the signaling server, and the newest secret of the room, in case the link is an old one ([SEC-3]).
 */
import { createHash } from 'node:crypto';
import { existsSync, realpathSync, symlinkSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { Store } from '../api/api.ts';
import { nameOfRoom } from '../invitations/invitation-url.ts';
import { type Invitation, readInvitation } from './invitation.ts';
import { type OpenNodeOptions, openNode } from './open-node.ts';
import { sqliteOfNode } from './sqlite.ts';
import { SqliteStorage } from './sqlite-storage.ts';

export interface KeepOptions extends Omit<OpenNodeOptions<Uint8Array>, 'storage' | 'token' | 'secret' | 'onSecret'> {
  readonly folder: string;
}

/** Path of the file of the link's room. Earlier links of the room lead to the same one. TypeError for anything but a link. */
export function fileOf(link: string, { folder, app = '' }: Pick<KeepOptions, 'folder' | 'app'>): string {
  const path = join(folder, nameFor(readInvitation(link), app));
  return existsSync(path) ? realpathSync(path) : path;
}

/** Rejects as `openNode` does, and with a StorageFailure if the file cannot be used. */
export async function keepRoom(link: string, { folder, ...options }: KeepOptions): Promise<Store<Uint8Array>> {
  const invitation = readInvitation(link);
  const { app = '' } = options;
  const path = fileOf(link, { folder, app });
  const storage = new SqliteStorage(path, sqliteOfNode());
  const secret = storage.note('secret') ?? invitation.secret;
  const onSecret = (successor: string): void => {
    storage.setNote('secret', successor);
    // The new link leads to the same file.
    symlinkSync(basename(path), join(folder, nameFor({ ...invitation, secret: successor }, app)));
  };
  const closed = secret === undefined ? {} : { secret, onSecret };
  try {
    return await openNode(link, { join: 'now', ...options, ...closed, storage, token: () => storage.token });
  } catch (error) {
    await storage.close();
    throw error;
  }
}

/** A room with a secret is the same one at every server. */
function nameFor({ room, secret, page }: Invitation, app: string): string {
  const place = secret === undefined ? [app, room, page.host + page.pathname] : [app, room, secret];
  const digest = createHash('sha256').update(JSON.stringify(place)).digest('hex').slice(0, 8);
  const words = nameOfRoom(room).match(/[\p{L}\p{N}]+/gu) ?? [];
  return `${[...words, digest].join('-').slice(-60)}.sqlite`;
}
