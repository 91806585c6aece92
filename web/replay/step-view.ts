/** A step of a recording as a picture, carts and a sentence. Invariant: what the recording tab could not know is shown as unknown. */
import { msg, str } from '@lit/localize';
import type { Flight, SceneNode } from '../picture/scene.ts';
import { productOf } from '../shop/products.ts';
import { asName } from '../state/own-name.ts';
import { clipped, initialsOf } from '../words/graphemes.ts';
import { count, listed } from '../words/words.ts';
import type { Lines, RecordedStep, SplitRecording } from './recording.ts';

export interface ShownLine {
  readonly item: string;
  /** 0 for a line that has gone. */
  readonly quantity: number;
  /** Whether the line has changed during the cut. */
  readonly isNew: boolean;
  /** After the merge: where it has changed. */
  readonly origin?: string | undefined;
}

export interface ShownCart {
  readonly title: string;
  /** Undefined if the recording tab does not know them. */
  readonly lines: readonly ShownLine[] | undefined;
  readonly remark?: string;
}

export interface StepView {
  readonly nodes: readonly SceneNode[];
  readonly owners: readonly string[];
  /** They are under way from time 0 to time 1. */
  readonly flights: readonly Flight[];
  readonly time: string;
  readonly sentence: string;
  /** One cart, or that of each side. */
  readonly carts: readonly ShownCart[];
}

const noStep: RecordedStep = { kind: 'together', ms: 0, lines: [], messages: [] };

/** A link may come from anybody. A name in it may be longer than a typed one, if two tabs had the same name. */
const plain = (text: string, most = 40): string => clipped(text.split(' ').map(asName).join(' '), most);

export const recorderOf = ({ tabs }: SplitRecording): string => plain(tabs[0]?.name ?? '');

export function viewOfStep(recording: SplitRecording, at: number): StepView {
  const { tabs, owners, steps } = recording;
  const step = steps[at] ?? noStep;
  const isCut = step.kind === 'cut' || step.kind === 'joined' || step.kind === 'changed';
  const isBehindCut = (place: number): boolean => isCut && tabs[place]?.isFar === true;
  const nodes = tabs.flatMap(({ name, initials, slot, role, since = 0 }, place): SceneNode[] => {
    const node: SceneNode = {
      id: `${place}`,
      name: plain(name),
      // Links of format 1 have no initials. Those of "Otter 47" would look like a code.
      initials: initials ? plain(initials, 2) : initialsOf(plain(name).replace(/ \d\d$/, '')),
      slot,
      state: role === 'visitor' ? 'visitor' : isBehindCut(place) ? 'cut' : 'up',
      side: Number(isBehindCut(place)),
      isSelf: place === 0,
      isKept: role === 'kept',
      note: place === 0 ? msg('recorded this') : role === 'simulated' ? msg('simulated') : '',
    };
    return since <= at ? [node] : [];
  });
  const flights = step.messages.map(
    ([from, to]): Flight => ({
      from: `${from}`,
      to: `${to}`,
      kind: 'store',
      sentAt: 0,
      arrivesAt: 1,
      isLost: isBehindCut(to),
    }),
  );
  return {
    nodes,
    owners: owners.map((place) => (place < tabs.length ? `${place}` : '')),
    flights,
    time: timeOf(step, steps[0]?.kind === 'joined'),
    sentence: sentenceOf(recording, step, at),
    carts: cartsOf(recording, step, at),
  };
}

/** `isPartial`: the recording began during the cut, so its times do not count from the cut. */
function timeOf({ kind, ms, isUnseen }: RecordedStep, isPartial: boolean): string {
  const seconds = isUnseen ? Math.ceil(ms / 1000) : Math.round(ms / 1000);
  if (kind === 'together') return msg('Before the cut');
  if (kind === 'cut') return msg('The cut');
  if (kind === 'joined') return msg('During the cut');
  if (isPartial)
    return isUnseen ? msg(str`At most ${seconds} s into the recording`) : msg(str`${seconds} s into the recording`);
  return isUnseen ? msg(str`At most ${seconds} s after the cut`) : msg(str`${seconds} s after the cut`);
}

function sentenceOf(recording: SplitRecording, { kind, lines, isUnseen }: RecordedStep, at: number): string {
  const own = recorderOf(recording);
  const { steps } = recording;
  switch (kind) {
    case 'together':
      return msg('All tabs are connected, and share one cart.');
    case 'cut':
      return msg('The network is cut. Neither side can reach the other, but both can keep shopping.');
    case 'joined':
      return msg(str`The network is already cut. ${own} has no record of the time before.`);
    case 'changed':
      return `${changeOf(steps[at - 1]?.lines ?? [], lines, own)} ${msg('The other side cannot see that yet.')}`;
    case 'healed':
      if (isUnseen) return msg(str`The network came back while ${own} was reloading.`);
      return steps[at + 1]
        ? msg('The network is back. The tabs tell each other what they have missed…')
        : msg('The network is back, so the changes can reach the other side.');
    case 'merged':
      return msg('The two carts merge into one, with the changes from both sides.');
  }
}

function changeOf(before: Lines, after: Lines, own: string): string {
  const [item, another] = changedItems(before, after);
  if (item === undefined || another !== undefined) return msg(str`The cart changes on ${own}’s side.`);
  const { name } = productOf(item);
  const [was, is] = [quantityOf(before, item), quantityOf(after, item)];
  if (is > was) return msg(str`${own}’s side adds ${name}.`);
  return is > 0
    ? msg(str`${own}’s side reduces ${name} from ${was} to ${is}.`)
    : msg(str`${own}’s side removes ${name}.`);
}

function cartsOf(recording: SplitRecording, { kind, lines, ours }: RecordedStep, at: number): ShownCart[] {
  const { steps } = recording;
  const own = recorderOf(recording);
  const [first = noStep] = steps;
  /** The cart that both sides had; unknown if the recording began during the cut. */
  const shared = first.kind === 'together' ? first.lines : undefined;
  const marked = (all: Lines, since: Lines | undefined): ShownLine[] =>
    all.map((line) => ({ ...line, isNew: since !== undefined && quantityOf(since, line.item) !== line.quantity }));
  if (kind === 'together') return [{ title: msg('The shared cart'), lines: marked(lines, undefined) }];
  if (kind === 'merged') {
    const here = ours ?? steps[at - 1]?.lines ?? [];
    return [{ title: msg('The merged cart'), lines: mergedLines(lines, here, first.lines, own) }];
  }
  const near = { title: titleOf(recording, false, at), lines: marked(lines, first.lines) };
  const title = titleOf(recording, true, at);
  // The other side's cart is known from the moment at which it is on its way.
  const arriving = kind === 'healed' ? steps[at + 1]?.theirs : undefined;
  if (arriving) return [near, { title, lines: marked(arriving, shared) }];
  if (kind === 'cut') return [near, { title, lines: marked(lines, undefined) }];
  return [near, { title, lines: undefined, remark: msg(str`${own} cannot see this cart now.`) }];
}

/** `ours`: the cart of the recording tab's side before the merge; `first`: that tab's cart when the recording began. */
function mergedLines(merged: Lines, ours: Lines, first: Lines, own: string): ShownLine[] {
  const here = changedItems(first, ours);
  const there = changedItems(ours, merged);
  const originOf = (item: string): string | undefined => {
    if (here.includes(item)) return there.includes(item) ? msg('both sides') : msg(str`${own}’s side`);
    return there.includes(item) ? msg('the other side') : undefined;
  };
  const items = new Set([...merged.map(({ item }) => item), ...here, ...there]);
  return [...items].map((item) => {
    const origin = originOf(item);
    return { item, quantity: quantityOf(merged, item), isNew: origin !== undefined, origin };
  });
}

/** The names of a side, or its number of tabs. */
function titleOf({ tabs, unlisted }: SplitRecording, isFar: boolean, at: number): string {
  const side = tabs.filter((tab) => tab.isFar === isFar && (tab.since ?? 0) <= at);
  const { count: more = 0, isExact = true } = unlisted?.[isFar ? 1 : 0] ?? {};
  if (isExact && more === 0 && side.length > 0 && side.length <= 3) return listed(side.map(({ name }) => plain(name)));
  const all = count(side.filter(({ role }) => role !== 'kept').length + more, 'tab');
  return isExact ? all : msg(str`at least ${all}`);
}

const quantityOf = (lines: Lines, item: string): number => lines.find((line) => line.item === item)?.quantity ?? 0;

const changedItems = (before: Lines, after: Lines): string[] =>
  [...new Set([...before, ...after].map(({ item }) => item))].filter(
    (item) => quantityOf(before, item) !== quantityOf(after, item),
  );
