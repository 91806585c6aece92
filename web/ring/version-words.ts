/**
 * The names of the versions' writers. A node is a new actor after each opening. This tab knows the actors of itself, of nodes that
 * have reported theirs, and of nodes whose puts it has traced; others are numbered.
 */
import { msg, str } from '@lit/localize';
import type { OpenSession } from '../state/room-controller.ts';
import type { HeldVersion } from './held-versions.ts';

export type ActorNames = (actor: string) => string;

export function nameActors(
  versions: readonly HeldVersion[],
  { view, names, eventLog }: Pick<OpenSession, 'view' | 'names' | 'eventLog'>,
): ActorNames {
  const actors = [...new Set(versions.map(({ actor }) => actor))];
  const nodeOf = (actor: string) => (actor === view.self.actor ? view.self.id : eventLog.writers.get(actor));
  return (actor) => {
    const node = nodeOf(actor);
    const same = actors.filter((other) => nodeOf(other) === node);
    const place = same.indexOf(actor) + 1;
    if (node === undefined) return msg(str`Unknown tab ${place}`);
    return same.length > 1 ? `${names(node).name} (${place})` : names(node).name;
  };
}

/** "Otter 47 #12" */
export const versionName = ({ actor, number }: HeldVersion, names: ActorNames): string => `${names(actor)} #${number}`;
