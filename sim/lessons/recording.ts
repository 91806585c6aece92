/**
 * Runs a lesson with the real core in a simulated ring, and records it: what each disk held at each time, every
 * message, and the steps of the lesson. Invariant: everything but the sentences is what the nodes sent and stored, and
 * it is the same each time.
 */

import { joinSeen, type Seen } from '../../src/core/dynamo/version/seen.ts';
import type { Explanation } from '../../src/core/dynamo/view.ts';
import type { Dot } from '../../src/core/ids.ts';
import type { MessageType } from '../../src/core/message.ts';
import type { Input, Ready } from '../../src/core/ready.ts';
import { type Row, rowsOf } from '../transcripts/page.ts';
import type { TranscriptEntry } from '../transcripts/recorder.ts';
import { Stage, type Staging } from '../transcripts/stage.ts';
import type { Host } from '../world/host.ts';
import { textOf } from '../world/text.ts';
import { cutsBetween, type LessonMoment, nodeMoment, type Shown } from './moment.ts';
import type { Question } from './question.ts';
import { type Trees, treesOf } from './trees.ts';

/** Five nodes: the first three own the cart, the others stand in for them. */
export const cast = ['Ant', 'Bee', 'Cat', 'Dog', 'Elk'] as const;

/** The same five under the names that the paper's Figure 3 gives its servers. */
export const paperCast = ['Sx', 'Sy', 'Sz', 'Sv', 'Sw'] as const;

export interface Lesson extends Pick<Staging, 'setup' | 'detail' | 'names'> {
  /** Set if the last node has yet to start. */
  readonly hasNewcomer?: true;
  /** The end of the lesson's address. */
  readonly name: string;
  readonly title: string;
  /** The subject of the lesson. */
  readonly about: string;
  /** Its technique in the terms of the Dynamo paper, and the section that describes the technique or that Tabring departs from. */
  readonly paper: { readonly technique: string; readonly section: string };
  /** The rules of docs/SPEC.md that it shows, each with a file in which it is tested. */
  readonly rules: readonly { readonly id: string; readonly test: string }[];
  /** Asked at the end of the lesson. */
  readonly question: Question;
  tell(telling: Telling): void;
}

export interface Telling extends Pick<Stage, 'cluster' | 'cast'> {
  /** Ends a step, and says what has happened since the last one. */
  step(text: string, look?: Shown): void;
}

export interface LessonStep {
  readonly text: string;
  /** Begin and end of the step, in ms since the lesson began. */
  readonly from: number;
  readonly at: number;
  /** The messages and commits of the step, in the words of the transcripts. */
  readonly rows: readonly Row[];
  /** The state at the begin of the step, and after each change. */
  readonly moments: readonly LessonMoment[];
  /** All messages that were under way during the step. */
  readonly messages: readonly LessonMessage[];
  readonly key: KeyPlace | undefined;
  readonly roots: ReadonlyMap<string, string> | undefined;
  readonly trees: Trees | undefined;
  /** The puts of the key so far, if the step shows its history. */
  readonly writes: readonly LessonWrite[] | undefined;
  readonly showsShares: boolean;
  readonly answer: LessonAnswer | undefined;
  /** The owner of each partition at the end of the step. */
  readonly owners: readonly string[];
}

export interface KeyPlace extends Explanation {
  readonly key: string;
  /** How many stops of the walk it has met so far; by default all. */
  readonly met?: number;
}

/** A node's answer to its client's put or get. */
export type LessonAnswer =
  | { readonly kind: 'put'; readonly node: string; readonly acks: readonly string[]; readonly isUnderQuorum: boolean }
  | { readonly kind: 'get'; readonly node: string; readonly values: readonly string[] };

/** A put. Its writers have the names of their nodes. */
export interface LessonWrite {
  readonly dot: Dot;
  readonly context: Seen;
  readonly value: Uint8Array;
}

export interface LessonMessage {
  readonly from: string;
  readonly to: string;
  readonly type: MessageType;
  readonly at: number;
  /** Undefined if it never arrives. */
  readonly arrivedAt: number | undefined;
}

export interface Recording {
  readonly steps: readonly LessonStep[];
  /** The names of the nodes. */
  readonly cast: readonly string[];
  /** The number of each node's browser, from 1; empty if each node has its own. */
  readonly browsers: ReadonlyMap<string, number>;
  /** The nodes that have just joined, and so come last in a walk. */
  readonly young: ReadonlySet<string>;
  /** The answer to the question, and the step in which it comes about. */
  readonly answer: readonly string[];
  readonly outcome: LessonStep;
}

/** The key of all lessons. */
export const cart = 'cart';

export function record(lesson: Lesson): Recording {
  const { names = cast, hasNewcomer } = lesson;
  const stage = new Stage({ ...lesson, key: cart, names, nodes: hasNewcomer ? names.length - 1 : names.length });
  if (hasNewcomer) stage.newcomer(must(names.at(-1)));
  const { cluster } = stage;
  const notes = new LessonNotes(stage);
  const telling = { cluster, cast: stage.cast, step: notes.step };
  lesson.tell(telling);

  const { key = cart, right, happens, answer, shown } = lesson.question;
  notes.turnTo(key);
  happens(telling);
  notes.step(right, { ...shown, key });
  const steps = completed(notes.steps, stage.end());
  const outcome = must(steps.pop());
  return {
    steps,
    cast: names,
    browsers: browsersOf(stage),
    young: new Set(outcome.key?.walk.filter(({ reason }) => reason === 'on probation').map(({ node }) => node)),
    outcome,
    answer: answer(must(outcome.moments.at(-1)).nodes),
  };
}

function browsersOf({ cast, words }: Stage): ReadonlyMap<string, number> {
  const hosts = Object.values(cast);
  const zones = [...new Set(hosts.map(({ zone }) => zone))];
  if (zones.length === hosts.length) return new Map();
  return new Map(hosts.map(({ id, zone }) => [words.node(id), zones.indexOf(zone) + 1]));
}

/** The owner of each partition. While news spreads, it is the ring of the node that knows least. */
export function ownersOn({ cluster, words }: Stage): readonly string[] {
  const rings = cluster.world.live().map((host) => cluster.view(host).ring);
  return must(rings.toSorted((a, b) => a.history - b.history)[0]).owners.map((id) => words.node(id));
}

/** Records the state at each change, and divides it into steps. */
export class LessonNotes {
  readonly steps: Omit<LessonStep, 'rows' | 'messages'>[] = [];
  readonly #stage: Stage;
  readonly #hosts: readonly Host[];
  readonly #begunAt: number;
  /** The key whose copies are recorded. */
  #key = cart;
  #moments: LessonMoment[] = [];
  readonly #writes: LessonWrite[] = [];
  #answer: LessonAnswer | undefined;

  constructor(stage: Stage) {
    this.#stage = stage;
    this.#hosts = Object.values(stage.cast);
    this.#begunAt = stage.cluster.world.now;
    this.#look();
    stage.cluster.world.observe({
      committed: this.#look,
      started: this.#look,
      stopped: this.#look,
      stepped: (host, input, ready) => {
        this.#noteAnswer(host, ready);
        this.#noteWrite(input, ready);
        if (cutsBetween(this.#hosts, stage).length !== this.#moments.at(-1)?.cuts.length) this.#look();
      },
    });
  }

  turnTo(key: string): void {
    this.#key = key;
    this.#moments = [];
    this.#look();
  }

  #noteAnswer({ id }: Host, { replies }: Ready): void {
    const { words } = this.#stage;
    const node = words.node(id);
    for (const { reply } of replies) {
      if (reply.kind === 'get')
        this.#answer = { kind: 'get', node, values: reply.outcome.siblings.map(({ value }) => textOf(value)) };
      if (reply.kind !== 'put' || !reply.outcome.ok) continue;
      const acks = reply.outcome.acks.map((each) => words.node(each));
      this.#answer = { kind: 'put', node, acks, isUnderQuorum: reply.outcome.quorum === 'under' };
    }
  }

  #noteWrite(input: Input, { notices }: Ready): void {
    const named = notices.find((notice) => notice.kind === 'named');
    if (named?.key !== cart || input.type !== 'request' || input.request.kind !== 'put') return;
    const { words } = this.#stage;
    const { context, value } = input.request;
    const entries = context.seen.map(([actor, at, spans]): Seen => [[words.actor(actor), at, spans]]);
    this.#writes.push({ dot: [words.actor(named.dot[0]), named.dot[1]], context: entries.reduce(joinSeen, []), value });
  }

  readonly step = (text: string, shown: Shown = {}): void => {
    const { key = cart, stops, roots, trees, history, answer, shares = false } = shown;
    this.#look();
    this.#stage.say(text);
    const place = this.#placeOf(key);
    this.steps.push({
      text,
      from: this.steps.at(-1)?.at ?? 0,
      at: this.#now,
      moments: this.#moments,
      key: stops === -1 ? undefined : { ...place, ...(stops !== undefined && { met: stops }) },
      roots: roots ? rootsOf(place, this.#hosts, this.#stage) : undefined,
      trees: trees && treesOf(trees, place.partition, this.#stage),
      writes: history ? [...this.#writes] : undefined,
      showsShares: shares,
      answer: answer ? this.#answer : undefined,
      owners: ownersOn(this.#stage),
    });
    this.#moments = [];
    this.#answer = undefined;
    // The next step begins as this one ends.
    this.#look();
  };

  get #now(): number {
    return this.#stage.cluster.world.now - this.#begunAt;
  }

  readonly #look = (): void => {
    const nodes = this.#hosts.map((host) => nodeMoment(host, this.#key, this.#stage));
    this.#moments.push({ at: this.#now, nodes, cuts: cutsBetween(this.#hosts, this.#stage) });
  };

  #placeOf(key: string): KeyPlace {
    const { cluster, words } = this.#stage;
    const { walk, ...place } = must(cluster.world.live()[0]?.core).explain(key);
    return { key, ...place, walk: walk.map((stop) => ({ ...stop, node: words.node(stop.node) })) };
  }
}

/** Adds to each step what happened in it, up to its sentence. */
export function completed(
  steps: readonly Omit<LessonStep, 'rows' | 'messages'>[],
  entries: readonly TranscriptEntry[],
): LessonStep[] {
  const parts: TranscriptEntry[][] = [[]];
  for (const entry of entries) {
    if (entry.kind === 'say') parts.push([]);
    else parts.at(-1)?.push(entry);
  }
  return steps.map((step, at) => {
    const [part = []] = parts.slice(at);
    const late = messagesIn(parts.slice(0, at).flat()).filter(({ arrivedAt = 0 }) => arrivedAt > step.from);
    return { ...step, rows: rowsOf(part, step.from, step.at), messages: [...late, ...messagesIn(part)] };
  });
}

/** The Merkle roots of the running owners. */
const rootsOf = (
  { partition, walk }: KeyPlace,
  hosts: readonly Host[],
  { words }: Stage,
): ReadonlyMap<string, string> =>
  new Map(
    hosts.flatMap(({ id, core }) => {
      const isOwner = walk.some(({ node, role }) => role === 'primary' && node === words.node(id));
      return core && isOwner ? [[words.node(id), core.root(partition)] as const] : [];
    }),
  );

const messagesIn = (entries: readonly TranscriptEntry[]): LessonMessage[] =>
  entries.flatMap((entry) => {
    if (entry.kind !== 'passing' || entry.noise !== undefined || entry.type === undefined) return [];
    const { type, from, to, at, arrivedAt } = entry;
    return [{ type, from, to, at, arrivedAt }];
  });

function must<T>(value: T | undefined): T {
  if (value === undefined) throw new Error('all nodes of the lesson are closed');
  return value;
}
