/** This tab's view of the ring, as properties of the picture. */
import { msg } from '@lit/localize';
import type { NodeView } from '../../src/index.ts';
import type { Names } from '../animals.ts';
import type { NodeState, SceneLink, SceneNode } from '../picture/scene.ts';
import type { CutState } from '../state/cut-control.ts';
import { linkOf, ownFirst, type Reach, reachOf } from '../state/reachability.ts';

const states: Readonly<Record<Reach, NodeState>> = {
  reached: 'up',
  suspect: 'suspect',
  'one-way': 'suspect',
  cut: 'cut',
  away: 'unreachable',
  closed: 'closed',
  out: 'out',
  left: 'left',
};

/**
 * All nodes that are present or may come back, with this tab at the top. Nodes that have left stand only in the table.
 * In a crowd, other visitors are only counted.
 */
export function sceneNodes(view: NodeView, names: Names, cuts: CutState): readonly SceneNode[] {
  const { self } = view;
  const you = { isSelf: true, note: self.visits ? msg('you, visiting') : msg('you') };
  const served = (id: string) => ({ visitors: view.crowd?.members.find((member) => member.id === id)?.visitors ?? 0 });
  const members = view.members
    .filter(({ status }) => status !== 'left')
    .map((member): SceneNode => {
      const reach = reachOf(member, view, cuts);
      const state = member.status === 'hidden' && reach === 'reached' ? 'hidden' : states[reach];
      const note = reach === 'one-way' ? { note: msg('one way only') } : {};
      // A state other than `up` is the more urgent note.
      const { note: kind, ...name } = names(member.id);
      return {
        ...name,
        ...(kind && state === 'up' && { note: kind }),
        state,
        ...(member.id === self.id ? you : note),
        ...served(member.id),
      };
    });
  const visitors = new Set([...(self.visits ? [self.id] : []), ...(view.crowd ? [] : view.visitors)]);
  const guests = [...visitors].map(
    (id): SceneNode => ({ ...names(id), state: cuts.cut.has(id) ? 'cut' : 'visitor', ...(id === self.id ? you : {}) }),
  );
  return ownFirst([...members, ...guests], view);
}

export const sceneLinks = (view: NodeView, cuts: CutState): readonly SceneLink[] =>
  // A visitor in a crowd needs no link to most members.
  view.links
    .filter(({ state }) => state !== 'closed' || !(view.crowd && view.self.visits))
    .map(({ peer, state }) => ({ from: view.self.id, to: peer, state: linkOf(peer, view, cuts) ?? state }));
