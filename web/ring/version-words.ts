/**
 * The names of the versions' writers. A node is a new actor after each opening. This tab knows the actors of itself, of nodes that
 * have reported theirs, and of nodes whose puts it has traced; others are numbered.
 */
import { msg, str } from '@lit/localize';
import type { RoomModel } from '../state/room-model.ts';
import type { HeldVersion } from './held-versions.ts';

export type ActorNames = (actor: string) => string;

export function nameActors(
  versions: readonly HeldVersion[],
  { names, writerOf }: Pick<RoomModel, 'names' | 'writerOf'>,
): ActorNames {
  const actors = [...new Set(versions.map(({ actor }) => actor))];
  return (actor) => {
    const node = writerOf(actor);
    const same = actors.filter((other) => writerOf(other) === node);
    const place = same.indexOf(actor) + 1;
    if (node === undefined) return same.length > 1 ? msg(str`An earlier tab (${place})`) : msg('An earlier tab');
    return same.length > 1 ? `${names(node).name} (${place})` : names(node).name;
  };
}

/** "Otter 47 #12" */
export const versionName = ({ actor, number }: HeldVersion, names: ActorNames): string => `${names(actor)} #${number}`;
