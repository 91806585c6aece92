/**
 * The files of kept nodes in a folder. A node's file is named after the link with which it was first started:
 *
 *   kitchen-13d436f7.sqlite         the node
 *   kitchen-8ce99b42.sqlite.alias   the name of that file, for another link of the same room ([SEC-3])
 *
 * An alias is a plain file, since Windows lets few users make symbolic links.
 */
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { nameOfRoom } from '../../room/invitations/invitation-url.ts';
import { admissionOf } from '../../room/secret/sealed-secret.ts';
import type { Invitation } from '../invitation.ts';
import { targetOfLink } from './migrations/symbolic-links.ts';

/** The end of a name, after the words of the room. */
const digestAndType = /[\da-f]{8}\.sqlite$/;

/** Aliases lead to each other if a node has taken over from another one. */
const hopsMax = 100;

/** The name that belongs to this link. A room with a secret is the same one at every server. */
export function nameFor({ room, secret, page }: Invitation, app: string): string {
  const place = secret === undefined ? [app, room, page.host + page.pathname] : [app, room, admissionOf(secret)];
  const digest = createHash('sha256').update(JSON.stringify(place)).digest('hex').slice(0, 8);
  const words = nameOfRoom(room).match(/[\p{L}\p{N}]+/gu) ?? [];
  return `${[...words, digest].join('-').slice(-60)}.sqlite`;
}

/** The file that a name leads to. If there is none yet, it is the name's own. */
export function findFile(folder: string, name: string): string {
  let next: string | undefined = name;
  for (let hops = 0; next !== undefined && hops < hopsMax; hops++) {
    const path = join(folder, next);
    if (existsSync(path)) return realpathSync(path);
    next = targetOf(path);
  }
  return join(folder, name);
}

function targetOf(path: string): string | undefined {
  if (!existsSync(`${path}.alias`)) return targetOfLink(path);
  return basename(readFileSync(`${path}.alias`, 'utf8').trim()) || undefined;
}

/** Makes the name lead to the file, unless a file has that name itself. */
export function addAlias(name: string, file: string): void {
  writeFileSync(join(dirname(file), `${name}.alias`), `${basename(file)}\n`, { flush: true });
}

/** The other nodes of the folder whose rooms have the same name. They may be other rooms, or this one with an earlier secret. */
export function namesakesOf(file: string): string[] {
  const folder = realpathSync(dirname(file));
  const room = basename(file).replace(digestAndType, '');
  return readdirSync(folder, { withFileTypes: true })
    .filter((entry) => entry.isFile() && entry.name !== basename(file) && digestAndType.test(entry.name))
    .filter(({ name }) => name.replace(digestAndType, '') === room)
    .map(({ name }) => join(folder, name));
}
