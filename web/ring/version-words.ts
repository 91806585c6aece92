/**
 * The names of the versions' writers. A node is a new actor after each opening. This tab knows the actors of itself, of nodes that
 * have reported theirs, and of nodes whose puts it has traced; others are numbered.
 */
import { msg, str } from '@lit/localize';
import type { KeyHistory } from '../../src/history/key-history.ts';
import type { ReplicaState } from '../../src/index.ts';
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

/** For developers: the beginning of the actor's own name, as dots have it, after that of its node. */
export const labelActors =
  ({ names, writerOf }: Pick<RoomModel, 'names' | 'writerOf'>): ActorNames =>
  (actor) => {
    const node = writerOf(actor);
    return node === undefined
      ? `An unknown device (${actor.slice(0, 4)})`
      : `${names(node).name} (${actor.slice(0, 4)})`;
  };

/** A restore is a writer of its own. `names` has the words for all others. */
export const withRestores =
  (names: ActorNames, { writerOf }: Pick<RoomModel, 'writerOf'>, history: KeyHistory | undefined): ActorNames =>
  (actor) =>
    writerOf(actor) === undefined && history?.isCopied(actor)
      ? msg(str`A restore or import (${actor.slice(0, 4)})`)
      : names(actor);

/** The last write of each actor that any replica has seen. */
export function clockOf(replicas: readonly ReplicaState[], names: ActorNames): string {
  const clock = new Map<string, number>();
  for (const [actor, number] of replicas.flatMap(({ versions: [first] }) => Object.entries(first?.seen ?? {})))
    clock.set(actor, Math.max(number, clock.get(actor) ?? 0));
  return Array.from(clock, ([actor, number]) => `${names(actor)} #${number}`).join(', ');
}

/** "Otter 47 #12" */
export const versionName = ({ actor, number }: HeldVersion, names: ActorNames): string => `${names(actor)} #${number}`;
