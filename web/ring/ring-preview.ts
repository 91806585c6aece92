/**
 * The effects if a node leaves, is removed, is killed for a moment, or gets another weight, in words: the share of all keys that
 * moves, its new owners, and the keys with fewer copies. Invariant: shares are shares of the partitions, which have equally many
 * keys on average.
 */
import { msg, str } from '@lit/localize';
import type { NodeId, NodeView } from '../../src/index.ts';
import type { Names } from '../words/animals.ts';
import { count, share as exactly, listed } from '../words/words.ts';
import { type Effect, says, warns } from './effects.ts';
import { type Keepers, keepersAfter, type Planned } from './ring-after.ts';

const mostNamed = 6;
/** In whole percents: keys are not spread more evenly than that. */
const share = (part: number): string => exactly(Math.round(part * 100) / 100);

export function ringPreview(view: NodeView, names: Names, planned: Planned): Effect[] {
  const { node, kind } = planned;
  if (kind === 'kill') return killed(view, node, names);
  const before = view.ring.primaries;
  const after = keepersAfter(view, planned);
  if (kind === 'weight') {
    const [was = '', is = ''] = [before, after].map((all) => share(partWhere(all, (nodes) => nodes.includes(node))));
    const kept = was === is ? [] : [says(msg(str`${names(node).name} then stores ${is} of all keys, not ${was}.`))];
    return [...kept, moves(before, after, names)];
  }
  // With fewer than n nodes, each key has a copy on each node.
  const [copies = 0, left = 0] = [before, after].map(([nodes]) => nodes?.length);
  if (left === 0) return [warns(msg('No other tab can take over: all keys are deleted.'))];
  const found = [moves(before, after, names)];
  if (left < copies) found.push(warns(msg(str`Each key then has ${count(left, 'copy')}, not ${copies}.`)));
  return kind === 'remove' ? [...found, ...lost(view, node, names)] : found;
}

const partWhere = (keepers: Keepers, is: (nodes: readonly NodeId[], partition: number) => boolean): number =>
  keepers.filter(is).length / Math.max(1, keepers.length);

/** The share of all keys that each node gets and did not keep before, largest first. */
function gains(before: Keepers, after: Keepers): readonly (readonly [NodeId, number])[] {
  const nodes = new Set(after.flat());
  const gained = [...nodes].map((node): [NodeId, number] => [
    node,
    partWhere(after, (keepers, partition) => keepers.includes(node) && !before[partition]?.includes(node)),
  ]);
  return gained.filter(([, part]) => part > 0).toSorted(([, a], [, b]) => b - a);
}

function moves(before: Keepers, after: Keepers, names: Names): Effect {
  const gained = gains(before, after).map(([node, part]) => msg(str`${share(part)} to ${names(node).name}`));
  if (gained.length === 0) return says(msg('No key moves.'));
  const moved = partWhere(after, (nodes, partition) => nodes.some((node) => !before[partition]?.includes(node)));
  return says(msg(str`${share(moved)} of all keys move: ${listed(gained, mostNamed)}.`));
}

/** No node takes over the keys of a node that will be back. */
function killed(view: NodeView, node: NodeId, names: Names): Effect[] {
  const owned = share(partWhere(view.ring.primaries, (nodes) => nodes.includes(node)));
  const found = says(
    msg(
      str`No key moves. While that tab is away, ${owned} of all keys lack an owner, and other tabs hold their changes for it.`,
    ),
  );
  const alone = onlyOf(view, node);
  if (alone === 0) return [found];
  return [
    found,
    warns(msg(str`${share(alone)} of all keys cannot be read meanwhile: only ${names(node).name} has them.`)),
  ];
}

/** The share of all keys for which no other owner can be reached. */
function onlyOf({ ring, members }: NodeView, node: NodeId): number {
  const reached = new Set(members.filter(({ status }) => status === 'up' || status === 'hidden').map(({ id }) => id));
  const others = (nodes: readonly NodeId[]) => nodes.filter((other) => other !== node && reached.has(other));
  return partWhere(ring.primaries, (nodes) => nodes.includes(node) && others(nodes).length === 0);
}

/** Warns of the keys that a removal would lose, because no other copy can be reached. */
function lost(view: NodeView, node: NodeId, names: Names): Effect[] {
  const part = onlyOf(view, node);
  if (part === 0) return [];
  return [
    warns(
      msg(
        str`For ${share(part)} of all keys, no other tab with a copy can be reached: data stored only on ${names(node).name} will be lost.`,
      ),
    ),
  ];
}
