/**
 * The commands that begin and heal a network partition, which the page calls a split. They are stored under a well-known key.
 * Invariant: every page reads the same two sides from them, also for a node that joined later.
 */

import { commandKeys } from '../../src/api/command-keys.ts';
import type { NodeId } from '../../src/index.ts';
import type { RollCall } from './roll-call.ts';
import type { Command } from './room-commands.ts';

export const commandKey = `${commandKeys}partition`;

export interface SplitCommand extends Command {
  readonly type: 'split';
  readonly halves: readonly [readonly NodeId[], readonly NodeId[]];
  /** Whether all nodes that it does not name are on the first side. Otherwise their ids decide. */
  readonly restFirst?: boolean;
  /** The nodes of `halves` whose tabs were not open. They have a side in case they come back. */
  readonly absent?: readonly NodeId[];
  /** Whether `halves` names every open tab. */
  readonly isComplete?: boolean;
  /** Whether a user has chosen the sides. The next split does not keep those. */
  readonly isChosen?: boolean;
  /** After this time each page heals its own side; undefined: until a tab heals the room. */
  readonly seconds?: number;
}

export interface HealCommand extends Command {
  readonly type: 'heal';
  /** The sides of the split that it ends, for the next split to keep. */
  readonly halves?: SplitCommand['halves'];
}

export type CutCommand = SplitCommand | HealCommand;

/**
 * Gives each side half of the keepers and half of the other open tabs: a side with only visitors would show nothing. The absent tabs do
 * not hear the command, and would link the sides if they returned on both. So they are all on the first side.
 */
export function halve(
  keepers: readonly NodeId[],
  all: readonly NodeId[],
  absent: readonly NodeId[] = [],
): [NodeId[], NodeId[]] {
  const [first, second] = inTwo(keepers);
  const [more, fewer] = inTwo(all.filter((node) => !keepers.includes(node) && !absent.includes(node)));
  return [
    [...first, ...fewer, ...absent],
    [...second, ...more],
  ];
}

/** The sides that the next split keeps, if this is the room's last command. */
export const halvesToKeep = (last: CutCommand | undefined): SplitCommand['halves'] | undefined =>
  last?.type === 'split' && last.isChosen ? undefined : last?.halves;

/**
 * The halves of the next split. The open tabs keep their `earlier` sides, since users have arranged their windows by them, and new tabs
 * fill the smaller side. If a side would have no keeper then, the room is halved anew.
 */
export function nextHalves(
  { keepers, all, absent }: Pick<RollCall, 'keepers' | 'all' | 'absent'>,
  owners: readonly NodeId[],
  earlier: SplitCommand['halves'] | undefined,
): SplitCommand['halves'] {
  const open = all.filter((node) => !absent.includes(node));
  const staying = (side: number) => open.filter((node) => earlier && knownSide(earlier, node) === side);
  const [first, second] = [staying(0), staying(1)];
  const stay = [...first, ...second];
  for (const node of new Set([...keepers, ...open]))
    if (!stay.includes(node)) (second.length < first.length ? second : first).push(node);
  const isKept = stay.length > 0 && [first, second].every((half) => half.some((node) => keepers.includes(node)));
  return isKept
    ? withOwnerOnEachSide([[...first, ...absent], second], keepers, owners, stay)
    : withOwnerOnEachSide(halve(keepers, all, absent), keepers, owners, []);
}

/**
 * If one side has all `owners` of the command's key, exchanges one of them for a keeper of the other side, unless that would move a node
 * that has to `stay`. A tab that joins there could not read the command otherwise.
 */
function withOwnerOnEachSide(
  [first, second]: SplitCommand['halves'],
  keepers: readonly NodeId[],
  owners: readonly NodeId[],
  stay: readonly NodeId[],
): SplitCommand['halves'] {
  const open = owners.filter((owner) => keepers.includes(owner));
  const lacking = [first, second].find((half) => !half.some((node) => open.includes(node)));
  const other = lacking?.find((node) => keepers.includes(node) && !stay.includes(node));
  const owner = open.find((node) => !stay.includes(node));
  if (open.length < 2 || owner === undefined || other === undefined) return [first, second];
  const exchanged = (node: NodeId): NodeId => (node === owner ? other : node === other ? owner : node);
  return [first.map(exchanged), second.map(exchanged)];
}

/** In the order of their ids; the first half may have one more. */
function inTwo(nodes: readonly NodeId[]): [NodeId[], NodeId[]] {
  const sorted = nodes.toSorted();
  const middle = Math.ceil(sorted.length / 2);
  return [sorted.slice(0, middle), sorted.slice(middle)];
}

/** The side of a node that joined later follows from its id; the larger side is more probable. */
export function sideOf([first, second]: SplitCommand['halves'], node: NodeId): 0 | 1 {
  if (first.includes(node)) return 0;
  if (second.includes(node)) return 1;
  const drawn = Number.parseInt(node.slice(-4), 36);
  return drawn % (first.length + second.length) < first.length ? 0 : 1;
}

/** A new node chooses its side by beginning its id with one of these. No message could tell both sides of its choice. */
export const sideMarks = ['sidea', 'sideb'] as const;

/** A split has two sides. A merge may have more, and after Z they have numbers. */
export const sideLetter = (side: number): string => (side < 26 ? String.fromCharCode(65 + side) : String(side + 1));

/** Undefined unless the halves name the node, or the node has chosen a side. */
function knownSide(halves: SplitCommand['halves'], node: NodeId): number | undefined {
  const named = halves.findIndex((half) => half.includes(node));
  const chosen = sideMarks.findIndex((mark) => node.startsWith(mark));
  return [named, chosen].find((side) => side >= 0);
}

/** The side of any node in a split. */
export const sideIn = ({ halves, restFirst }: SplitCommand, node: NodeId): number =>
  knownSide(halves, node) ?? (restFirst ? 0 : sideOf(halves, node));

/** The halves of a split, with those of `nodes` that have joined since. */
export function halvesWith(split: SplitCommand, nodes: readonly NodeId[]): SplitCommand['halves'] {
  const all = [...new Set([...split.halves.flat(), ...nodes])];
  const on = (side: number) => all.filter((node) => sideIn(split, node) === side);
  return [on(0), on(1)];
}

export const areApart = (split: SplitCommand, one: NodeId, other: NodeId): boolean =>
  sideIn(split, one) !== sideIn(split, other);

/** The side of a node as the page names it. With helpers there is one window, whose node `onlyWindow` is on side A. */
export const shownSide = (split: SplitCommand, node: NodeId, onlyWindow: NodeId | undefined): number =>
  onlyWindow === undefined ? sideIn(split, node) : Number(areApart(split, onlyWindow, node));

/** A split without a time limit still ends after this many seconds in a teacher's room. A device that joins later ignores an older one. */
export const untilHealedS = 600;

/** The seconds of a split that are left for a tab that joins now. The split is over if the result is not positive. */
export const secondsLeft = ({ at, seconds = untilHealedS }: SplitCommand, now: number): number =>
  Math.min(seconds, seconds - (now - at) / 1000);

export function isCutCommand(value: unknown): value is CutCommand {
  if (typeof value !== 'object' || value === null) return false;
  const { type, id, halves, absent = [], seconds, at }: { readonly [field: string]: unknown } = { ...value };
  if (typeof id !== 'string' || typeof at !== 'number') return false;
  if (type === 'heal' && halves === undefined) return true;
  return (
    (type === 'split' || type === 'heal') &&
    (seconds === undefined || (typeof seconds === 'number' && seconds > 0 && seconds <= 3600)) &&
    Array.isArray(halves) &&
    halves.length === 2 &&
    [...halves, absent].every((half) => Array.isArray(half) && half.every((node) => typeof node === 'string')) &&
    halves.flat().length > 0
  );
}
