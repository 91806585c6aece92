/** The story of the ring and of a cut, one sentence at a time. Invariant: each moment follows from the room and the carts, not from a script. */
import { msg, str } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import type { Newcomer, RoomModel } from '../state/room-model.ts';
import { share } from '../words/words.ts';

export type Moment =
  | 'stopped'
  | 'alone'
  | 'unanswered'
  | 'connecting'
  | 'empty'
  | 'together'
  | 'joined'
  | 'visitors'
  | 'cut'
  | 'changed here'
  | 'changed there'
  | 'two versions'
  | 'healed'
  | 'synced'
  | 'merged';

export interface Standing {
  /** `stopped`: this tab is paused, or has left. `unanswered`: other tabs should be there, and none answers. `connecting`: none answers yet. */
  readonly company: 'stopped' | 'alone' | 'unanswered' | 'connecting' | 'together' | 'cut';
  /** Whether the cart has no line, and this tab no longer asks for it. */
  readonly isEmpty: boolean;
  readonly hasNewcomer: boolean;
  readonly hasVisitors: boolean;
  /** Whether each side of a cut is known to have changed the cart. */
  readonly isChangedHere: boolean;
  readonly isChangedThere: boolean;
  /** Set if a cut has ended since this tab's last edit. `unanswered`: the sync waits for a tab that does not answer. */
  readonly afterCut: 'healed' | 'unanswered' | 'synced' | undefined;
  /** Whether the cart shows a merge of versions that were written apart. */
  readonly isMerged: boolean;
}

export function momentOf(standing: Standing): Moment {
  const { company, isChangedHere, isChangedThere, afterCut, isMerged, hasNewcomer, hasVisitors } = standing;
  if (company === 'cut') {
    if (isChangedHere) return isChangedThere ? 'two versions' : 'changed here';
    return isChangedThere ? 'changed there' : 'cut';
  }
  if (company !== 'together' && company !== 'connecting') return company;
  if (isMerged) return 'merged';
  if (afterCut) return afterCut;
  if (company === 'connecting') return company;
  if (hasNewcomer) return 'joined';
  if (hasVisitors) return 'visitors';
  return standing.isEmpty ? 'empty' : 'together';
}

/** What a sentence may suggest next. */
export interface Onward {
  /** A student may only disconnect their own tab. */
  readonly mayCut: boolean;
  /** The addresses of these pages. */
  readonly ring: string;
  readonly lessons: string;
}

export const sentences: Readonly<Record<Moment, (model: RoomModel, onward: Onward) => string | TemplateResult>> = {
  stopped: () => msg('This tab is not part of the ring right now.'),
  alone: () => msg('This tab stores the cart alone. Open another tab, or add four simulated ones.'),
  unanswered: () => msg('You can keep shopping: the other tabs get your changes when they are back.'),
  connecting: () => msg('This tab is connecting to the others. You can keep shopping meanwhile.'),
  empty: (_, { mayCut }) =>
    mayCut
      ? msg('These tabs store one cart, without a server. Add something, then cut the network.')
      : msg('These tabs store one cart, without a server. Add something, then disconnect this tab.'),
  together: (_, { mayCut }) =>
    mayCut
      ? msg('These tabs store one cart, without a server. Now cut the network, and keep shopping.')
      : msg('These tabs store one cart, without a server. Disconnect this tab, and keep shopping.'),
  joined: ({ newcomer }) => (newcomer ? joined(newcomer) : ''),
  visitors: ({ you }) =>
    you.role === 'visitor'
      ? msg('This tab is a visitor: it reads and writes, but owns no share.')
      : msg('The squares are visitors: they read and write, but own no share.'),
  cut: () => msg('No message crosses the cut. You can keep shopping: both sides still save changes.'),
  'changed here': ({ cut }) =>
    cut?.mayHeal
      ? msg('This side has changed the cart. Shop on the other side too, then heal the network.')
      : msg('This side has changed the cart. The other side will see it when the network heals.'),
  'changed there': () => msg('The other side keeps shopping, but your cart cannot see it. Change yours, too.'),
  'two versions': () => msg('Both sides have changed the cart, so it has two versions. Now heal the network.'),
  healed: () => msg('The network is back, and the tabs are syncing what they missed.'),
  synced: (_, { mayCut }) =>
    mayCut
      ? msg('The tabs have the same cart again. Next, cut once more and shop on both sides.')
      : msg('The tabs have the same cart again.'),
  merged: (_, { ring, lessons }) =>
    msg(html`One cart again. Next, explore <a href=${ring}>the ring</a> or take <a href=${lessons}>the lessons</a>.`),
};

function joined({ tab: { isYou, name }, share: part }: Newcomer): string {
  const who = isYou ? msg('This tab') : name;
  return part === 1
    ? msg(str`${who} has joined the ring, and gets a copy of all the data.`)
    : msg(str`${who} has joined the ring, and gets a copy of ${share(Math.round(100 * part) / 100)} of the data.`);
}
