/** A merge in words: one sentence on why each line has its quantity, and a few words for the cart's own lines. */
import { msg, str } from '@lit/localize';
import { sideLetter } from '../state/network-partition.ts';
import type { Names, NodeName } from '../words/animals.ts';
import { count, listed } from '../words/words.ts';
import { type Act, itemCount, type MergeLine, type MergeView } from './merge-view.ts';

export interface Reason {
  readonly items: readonly string[];
  readonly sentence: string;
}

export const sideName = (side: number): string => msg(str`Side ${sideLetter(side)}`);

/** Lines with the same story share a sentence. Those on which the sides had to be reconciled come first, and unchanged ones last. */
export function reasonsOf({ result, sides }: MergeView): Reason[] {
  const groups = new Map<string, readonly [MergeLine, ...MergeLine[]]>();
  const rank = ({ acts: [first, second] }: MergeLine): number => (second ? -1 : (first?.side ?? sides.length));
  for (const line of result.toSorted((one, other) => rank(one) - rank(other))) {
    const story = sentenceOf(line, false);
    groups.set(story, [...(groups.get(story) ?? []), line]);
  }
  return [...groups.values()].map((lines) => ({
    items: lines.map(({ item }) => item),
    sentence: sentenceOf(lines[0], lines.length > 1),
  }));
}

/** `isMany`: the sentence is about several products. */
function sentenceOf(line: MergeLine, isMany: boolean): string {
  const { acts, rule } = line;
  if (rule === 'same') return isMany ? msg('No side changed these.') : msg('No side changed this.');
  const outcome = outcomeOf(line, isMany);
  if (acts.length === 0) return msg(str`The sides differed; after the merge, ${outcome}.`);
  const did = listed(
    acts.map((act) => actText(act, line.was, isMany)),
    4,
  );
  switch (rule) {
    case 'sum':
      return msg(str`${did}; every change counts, so ${outcome}.`);
    case 'removal':
      return msg(str`${did}; a removal takes only what its side has seen, so ${outcome}.`);
    case 'subtraction':
      return msg(str`${did}; a side takes out only what it has seen, so ${outcome}.`);
    case 'largest':
      return msg(str`${did}; the larger number holds, so ${outcome}.`);
    case undefined:
      return msg(str`${did}, so ${outcome}.`);
  }
}

/** A sum names the quantity that it began with. */
function outcomeOf({ acts, was, quantity }: MergeLine, isMany: boolean): string {
  if (quantity === 0) return msg('the cart has none');
  const amount = isMany ? msg(str`${quantity} of each`) : quantity;
  const isSum = acts.every(({ kind }) => kind === 'added' || kind === 'took' || kind === 'exchanged');
  return isSum && was && was !== quantity
    ? msg(str`the cart has ${amount} instead of ${was}`)
    : msg(str`the cart has ${amount}`);
}

function actText({ side, kind, amount, taken, typed }: Act, was: number | undefined, isMany: boolean): string {
  const who = sideName(side);
  switch (kind) {
    case 'added':
      return msg(str`${who} added ${amount}`);
    case 'took':
      return amount === undefined ? msg(str`${who} took some out`) : msg(str`${who} took ${amount} out`);
    case 'exchanged':
      return taken === undefined
        ? msg(str`${who} took some out, then added ${amount}`)
        : msg(str`${who} took ${taken} out, then added ${amount}`);
    case 'removed':
      return isMany ? msg(str`${who} removed these`) : msg(str`${who} removed this`);
    case 'renewed':
      return msg(str`${who} removed all, then added ${amount}`);
    case 'restored':
      if (amount !== was) return msg(str`${who} undid a removal, ending with ${amount}`);
      return isMany
        ? msg(str`${who} removed these, then put them back`)
        : msg(str`${who} removed this, then put it back`);
    case 'set':
      return typed === undefined
        ? msg(str`${who} set the quantity to ${amount}`)
        : msg(str`${who} set the quantity to ${typed}, then changed it to ${amount}`);
  }
}

/** For a screen reader, when the merge happens. */
export function mergeNews({ sides, result, apart }: MergeView): string {
  const places = sides.length === 2 ? msg('two') : sides.length;
  const changed = apart
    ? msg(str`This cart was changed in ${places} places while disconnected.`)
    : msg(str`This cart was changed in ${places} places independently.`);
  return `${changed} ${msg(str`The changes are now combined: ${count(itemCount(result), 'item')}.`)}`;
}

/** Names all tabs that have added an item, unless all are animals. A helper is worth naming, because its items leave with it. */
export function addedBy(adders: readonly NodeName[]): string | undefined {
  const names = adders.map(({ name }) => name);
  return adders.some(({ isTyped, note }) => isTyped || note) ? msg(str`added by ${listed(names)}`) : undefined;
}

/** A line of the cart has room for this many changes. */
const mostChanges = 2;

/** "1 added by Otter 12", additions first. The cart does not record which tab has removed something, so a removal names only its side. */
export function briefChanges({ acts }: MergeLine, names: Names): string {
  const additions = acts.flatMap((act) => act.additions ?? []);
  const others = acts.filter((act) => !act.additions);
  const adders = count(new Set(additions.map(({ node }) => node)).size, 'tab');
  const added =
    additions.length > 1 && additions.length + others.length > mostChanges
      ? [msg(str`${itemCount(additions)} added by ${adders}`)]
      : additions.map(({ node, quantity }) => msg(str`${quantity} added by ${names(node).name}`));
  return [...added, ...others.map(briefAct)].join(', ');
}

const briefAct = ({ side, kind }: Act): string =>
  kind === 'removed' ? msg(str`removed on ${sideName(side)}`) : msg(str`changed on ${sideName(side)}`);
