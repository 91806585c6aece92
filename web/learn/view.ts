/** Turns the recording of a lesson into the properties of the picture. Invariant: it adds nothing but colours. */
import { msg, str } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import type { LessonMoment } from '../../sim/lessons/moment.ts';
import {
  cast,
  type LessonAnswer,
  type LessonMessage,
  type LessonStep,
  paperCast,
} from '../../sim/lessons/recording.ts';
import type { Flight, SceneLink, SceneNode } from '../picture/scene.ts';
import { listed } from '../words/words.ts';
import { lostAfter } from './pace.ts';
import { translateNames } from './story-words.ts';

/** Colours of the palette that are easy to tell apart for all eyes. */
const slots = [0, 1, 4, 3, 7];
const allNames: readonly string[] = [...cast, ...paperCast];
export const slotOf = (name: string): number => slots[allNames.indexOf(name) % slots.length] ?? 0;

/** `notes` stand below the names. A node that has never started is left out. */
export const nodesOf = (moment: LessonMoment, notes: Readonly<Record<string, string>> = {}): readonly SceneNode[] =>
  moment.nodes
    .filter(({ members, isOpen }) => isOpen || members.length > 0)
    .map(({ name, isOpen }) => ({
      id: name,
      name: translateNames(name),
      initials: name.length > 2 ? name.slice(0, 1) : name,
      side: sideOf(name, moment),
      slot: slotOf(name),
      state: isOpen ? 'up' : 'unreachable',
      note: notes[name] ?? (isOpen ? '' : msg('closed')),
    }));

/** A side is all nodes that reach each other, directly or through others. Its number is the place of its first node. */
export function sideOf(node: string, { nodes, cuts }: LessonMoment): number {
  const names = nodes.map(({ name }) => name);
  const isCut = (a: string, b: string): boolean => cuts.some((ends) => ends.includes(a) && ends.includes(b));
  const reached = new Set([node]);
  for (const from of reached) for (const to of names) if (!isCut(from, to)) reached.add(to);
  return names.findIndex((name) => reached.has(name));
}

export const linksOf = ({ cuts }: LessonMoment): readonly SceneLink[] =>
  cuts.map(([from, to]) => ({ from, to, state: 'cut' }));

export const flightsOf = (messages: readonly LessonMessage[]): readonly Flight[] =>
  messages.map(({ from, to, type, at, arrivedAt }) => ({
    from,
    to,
    kind: type,
    sentAt: at,
    arrivesAt: arrivedAt ?? at + lostAfter,
    isLost: arrivedAt === undefined,
  }));

/** The state at a time. */
export const momentAt = ({ moments }: LessonStep, now: number): LessonMoment => {
  const moment = moments.findLast(({ at }) => at <= now) ?? moments[0];
  if (moment === undefined) throw new Error('a step begins with a moment');
  return moment;
};

export function answerText(answer: LessonAnswer): string {
  const node = translateNames(answer.node);
  if (answer.kind === 'get') {
    const values = listed(answer.values.map((value) => msg(str`“${translateNames(value)}”`)));
    return values ? msg(str`${node} reads: ${values}`) : msg(str`${node} reads: no value`);
  }
  const acks = listed(answer.acks.map(translateNames));
  return answer.isUnderQuorum ? msg(str`Receipt: saved at ${acks}, under quorum`) : msg(str`Receipt: saved at ${acks}`);
}

/** A text in the language of the page, in which each node is marked with its colour. */
export function marked(text: string): readonly (string | TemplateResult)[] {
  const nodes = new Map(allNames.map((node) => [translateNames(node), node]));
  return text
    .split(new RegExp(`(?<!\\w)(${[...nodes.keys()].join('|')})(?!\\w)`))
    .map((part, at) =>
      at % 2 === 0 ? part : html`<b class="name" data-slot=${slotOf(nodes.get(part) ?? '')}>${part}</b>`,
    );
}

/** The nodes whose state has changed since the step began. */
export const changedIn = ({ moments }: LessonStep, now: LessonMoment): ReadonlySet<string> =>
  new Set(
    now.nodes
      .filter((node, at) => JSON.stringify(node) !== JSON.stringify(moments[0]?.nodes[at]))
      .map(({ name }) => name),
  );
