/** The picture's words for its nodes, on screen and for screen readers. */
import { msg, str } from '@lit/localize';
import { count, listed } from '../words/words.ts';
import type { Stop } from './band.ts';
import { type NodeState, type SceneKey, type SceneNode, sideOf } from './scene.ts';

const stateWords: Readonly<Record<NodeState, () => string>> = {
  up: () => msg('up'),
  hidden: () => msg('hidden'),
  suspect: () => msg('not answering'),
  unreachable: () => msg('unreachable'),
  closed: () => msg('tab closed'),
  cut: () => msg('cut'),
  visitor: () => msg('visitor'),
  out: () => msg('away'),
  left: () => msg('left'),
};

/** A node on a far side is drawn as any other: the cut between the sides tells the rest, once. */
export const shownState = (node: SceneNode): NodeState =>
  node.state === 'cut' && (node.isFar ?? sideOf(node) > 0) ? 'up' : node.state;

/** The words below a node's name. A legend explains the sign of a hidden tab. `isCrowded`: the shape of a visitor's disc has to do. */
export function noteOf(node: SceneNode, isCrowded = false): string {
  if (node.note !== undefined) return node.note;
  if (node.isSelf) return msg('you');
  const state = shownState(node);
  if (state === 'hidden' || (state === 'visitor' && isCrowded)) return '';
  if (state !== 'up') return stateWords[state]();
  return node.isKept ? msg('kept node') : '';
}

const roleWords = ({ role, number }: Stop): string =>
  ({ primary: msg(str`keeps copy ${number}`), fallback: msg('stands in'), skipped: msg('skipped for now') })[role];

/** The accessible name of a disc. */
export function spokenName(node: SceneNode, stop: Stop | undefined): string {
  const remarks = [
    stateWords[node.state](),
    noteOf(node),
    node.isKept ? msg('kept node') : '',
    node.visitors ? count(node.visitors, 'visitor') : '',
    stop ? roleWords(stop) : '',
  ];
  return [node.name, ...new Set(remarks.filter((remark) => remark !== ''))].join(', ');
}

/** The accessible name of the band. */
export function spokenRing(nodes: readonly SceneNode[], owners: readonly string[], key: SceneKey | undefined): string {
  const names = new Map(nodes.map(({ id, name }) => [id, name]));
  const said = (ids: Iterable<string>, most: number): string =>
    listed(
      [...ids].map((id) => names.get(id) ?? id),
      most,
    );
  const owning = new Set(owners.filter((owner) => owner !== ''));
  const partitions = count(owners.length, 'partition');
  const sentences = [msg(str`The ring: ${partitions}, owned by ${said(owning, 8) || msg('no tab')}.`)];
  const sides = [...new Set(nodes.map(sideOf))].toSorted((a, b) => a - b);
  if (sides.length > 1) {
    const idsOn = (side: number) => nodes.filter((node) => sideOf(node) === side).map(({ id }) => id);
    const groups = sides.map((side) => said(idsOn(side), 4)).join('; ');
    sentences.push(msg(str`The network is split into these groups: ${groups}.`));
  }
  const primaries =
    key?.walk
      .slice(0, key.met)
      .filter(({ role }) => role === 'primary')
      .map(({ node }) => node) ?? [];
  if (key && primaries.length > 0) sentences.push(msg(str`${key.key} is stored by ${said(primaries, 6)}.`));
  return sentences.join(' ');
}
