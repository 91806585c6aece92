/**
 * The goals of the lessons: tasks for a room of real tabs, and how the page sees that they are done. Invariant: a goal is judged
 * only by what this tab has seen since the reader took it up, so no press of a button alone reaches it.
 */
import { msg } from '@lit/localize';
import type { Observation } from './observation.ts';

export interface Goal {
  readonly title: () => string;
  readonly steps: () => readonly string[];
  /** How many real tabs the goal needs. Helpers cannot be closed or shopped in. */
  readonly tabs: number;
  /** Set if a step names a button of the invitation. */
  readonly invites?: true;
  /** All observations since the reader took up the goal, without repetitions. */
  isReached(observations: readonly Observation[]): boolean;
}

const last = (observations: readonly Observation[]): Observation | undefined => observations.at(-1);
const isSame = (one: Observation, other: Observation | undefined): boolean =>
  String(one.versions) === String(other?.versions);

/** The pairs of consecutive observations during which a tab was out of reach. */
const apart = (observations: readonly Observation[]): readonly (readonly [before: Observation, after: Observation])[] =>
  observations.flatMap((before, at) => {
    const after = observations[at + 1];
    return before.isApart && after?.isApart ? [[before, after] as const] : [];
  });

/** The observations of the last version that was written while a tab was out of reach. */
function writtenApart(observations: readonly Observation[]): readonly Observation[] {
  const written = apart(observations).findLast(([before, after]) => !isSame(before, after))?.[1];
  return written
    ? observations.slice(observations.indexOf(written)).filter((observation) => isSame(observation, written))
    : [];
}

export const findsOwner = (observations: readonly Observation[]): boolean => last(observations)?.isOwnerChosen ?? false;

export const findsSkipped = (observations: readonly Observation[]): boolean => last(observations)?.isSkipShown ?? false;

export const writesUnderQuorum = (observations: readonly Observation[]): boolean =>
  writtenApart(observations).some(({ isApart, copies, needed }) => isApart && copies > 0 && copies < needed);

/** The change may come before this tab has missed the owner: a tab that closes without a goodbye is missed only seconds later. */
export const findsStandIn = (observations: readonly Observation[]): boolean =>
  observations.some((observation) => observation.hasStandIn && !isSame(observation, observations[0]));

export function unitesVersions(observations: readonly Observation[]): boolean {
  const now = last(observations);
  return observations.some(({ versions }) => versions.length > 1) && now?.versions.length === 1 && now.isCartShown;
}

export function keepsRemoved(observations: readonly Observation[]): boolean {
  const now = last(observations);
  const removed = apart(observations).flatMap(([before, after]) =>
    before.items.filter((item) => !after.items.includes(item)),
  );
  return now?.isApart === false && now.copies > 1 && removed.some((item) => !now.items.includes(item));
}

/** Whether the version that was written during the network partition has reached more nodes since, and was not replaced. */
export function catchesUp(observations: readonly Observation[]): boolean {
  const seen = writtenApart(observations);
  const now = last(seen);
  // The writer has a copy, also before any node has answered.
  const before = Math.max(1, ...seen.filter(({ isApart }) => isApart).map(({ copies }) => copies));
  return now?.isApart === false && now.copies > before;
}

/** Whether another tab has passed on an item that this tab lacked when it lost the others. */
export function getsMissed(observations: readonly Observation[]): boolean {
  const now = last(observations);
  const alone = observations.find(({ isApart }) => isApart);
  if (!alone || !now || now.isApart) return false;
  return now.isFromOther && now.items.some((item) => !alone.items.includes(item));
}

export const findsShare = (observations: readonly Observation[]): boolean => last(observations)?.isShareShown ?? false;

const isolate = () => msg('On the ring, open “Faults, settings, files”, and press “Disconnect this tab”.');
const heal = () => msg('Once the cart says “Saved”, press “Heal the network” in the shop.');

/** By the name of the lesson. */
export const goals: Readonly<Record<string, Goal>> = {
  walk: {
    title: () => msg('Find out which tab stores your own key'),
    steps: () => [
      msg('On the ring, open “Key”, type your name, and press “Find”.'),
      msg('Choose the tab numbered 1: it stores the first copy.'),
    ],
    tabs: 2,
    isReached: findsOwner,
  },
  order: {
    title: () => msg('Find a key for which a tab is skipped'),
    steps: () => [
      msg('Press “Copy link”, and open the link in another browser or on another device.'),
      msg('On the ring, try other keys until a tab has a ×.'),
    ],
    tabs: 3,
    invites: true,
    isReached: findsSkipped,
  },
  quorum: {
    title: () => msg('Get a receipt for a change that is saved on too few tabs'),
    steps: () => [isolate(), msg('Add something in the shop, then read the status at the top of the cart.')],
    tabs: 2,
    isReached: writesUnderQuorum,
  },
  hint: {
    title: () => msg('Save something while an owner is away'),
    steps: () => [
      msg('On the ring, see which tabs have a number: they own the cart.'),
      msg('Close one of them. Each tab shows its name at the top.'),
      msg('Add something in the shop.'),
    ],
    tabs: 4,
    isReached: findsStandIn,
  },
  siblings: {
    title: () => msg('Make two versions of the cart, and let the shop combine them'),
    steps: () => [
      isolate(),
      msg('Add something in this tab, and something else in another one.'),
      heal(),
      msg('Look at the cart in the shop: it now has both changes, in one version.'),
    ],
    tabs: 2,
    isReached: unitesVersions,
  },
  delete: {
    title: () => msg('Remove something that another tab still has'),
    steps: () => [msg('Add something in the shop.'), isolate(), msg('Remove it from the cart in this tab.'), heal()],
    tabs: 2,
    isReached: keepsRemoved,
  },
  repair: {
    title: () => msg('Let the tabs find a missing copy'),
    steps: () => [isolate(), msg('Add something in the shop.'), heal()],
    tabs: 2,
    isReached: catchesUp,
  },
  visits: {
    title: () => msg('Get a change that this tab has missed'),
    steps: () => [
      isolate(),
      msg('In another tab, add something that is not in the cart yet.'),
      msg('On the ring in this tab, press “Reconnect”.'),
    ],
    tabs: 2,
    isReached: getsMissed,
  },
  gossip: {
    title: () => msg('Let a new tab join the ring'),
    steps: () => [
      msg('Press “Open another tab”.'),
      msg('Come back, and choose the new tab on the ring to see its share.'),
    ],
    tabs: 2,
    invites: true,
    isReached: findsShare,
  },
};
