/** A browser remembers its last room by name, so two applications with one name on one origin would share that room. */
import { randomBytes } from 'node:crypto';

/** The places where a template names its rooms: its call of `pageInvitation`, and its menu. */
const roomName = /(?<=pageInvitation\('|<tabring-room-menu name=")[\w-]+/g;

/** Adds the same random suffix to each such name. The folder's name would not do: many projects are called `app`. */
export function giveOwnRoomName(files: Map<string, Buffer>): void {
  const suffix = randomBytes(3).toString('hex');
  for (const [path, content] of files)
    if (/\.(html|[jt]sx?|svelte|md)$/.test(path))
      files.set(path, Buffer.from(String(content).replace(roomName, `$&-${suffix}`)));
}
