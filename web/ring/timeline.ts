/**
 * The steps of a write, as this tab's node knows them: its own events, and the commits that other nodes report. Invariant: no step
 * is made up, and none comes twice. If no node reports when a message arrived, it is drawn as arriving half way between its start and its
 * answer; without an answer it does not arrive.
 */
import type { NodeId, TraceEvent } from '../../src/index.ts';
import type { Flight } from '../picture/scene.ts';
import type { Commit } from './room-digests.ts';
import { isAnswer, isCopy, type SeenWrite } from './seen-writes.ts';
import { delivered, elsewhere, type Step, type Surroundings, textOf } from './step-words.ts';

export interface TimelineStep {
  /** Milliseconds since the first step. */
  readonly ms: number;
  readonly text: string;
  /** Whether the put ends with this step, by a receipt or an error. */
  readonly isOutcome: boolean;
}

export interface Timeline {
  /** That of its write. */
  readonly id: string;
  readonly steps: readonly TimelineStep[];
  /** Their times count steps: 1.5 is half way from the second step to the third. */
  readonly flights: readonly Flight[];
}

export function timelineOf(write: SeenWrite, surroundings: Surroundings, commits: readonly Commit[] = []): Timeline {
  const { id, key, dot, first } = write;
  // Writes of different keys may have the same dot.
  const reported = commits.filter((commit) => commit.key === key && dot !== undefined && commit.dots.includes(dot));
  const own = withOneCommit(withoutRetries(withoutEcho(write.events)));
  const all = [...withCommits(own, reported), ...deliveries(own, reported)].toSorted((a, b) => a.at - b.at);
  const texts = all.map((event) => textOf([event], write, surroundings));
  const steps = grouped(all.filter((_, at) => texts.indexOf(texts[at] ?? '') === at));
  return {
    id,
    steps: steps.map((step) => ({
      ms: step[0].at - (all[0] ?? first).at,
      text: textOf(step, write, surroundings),
      isOutcome: step[0].kind === 'answered',
    })),
    flights: steps.flatMap((step, at) => step.flatMap((event) => flightsOf(event, at, steps))).flatMap(legsOf),
  };
}

const answers = (answer: TraceEvent, { from, to, call }: TraceEvent): boolean =>
  isAnswer(answer) && answer.from === to && answer.to === from && answer.call === call;

/** A push may overtake the copy that it tells of. If the copy has come before the commit, the push has brought nothing. */
function withoutEcho(events: readonly TraceEvent[]): readonly TraceEvent[] {
  const [first, second] = events;
  return first?.kind === 'received' && !isCopy(first) && second && isCopy(second) ? events.slice(1) : events;
}

/** Leaves out a copy that was sent again for lack of an answer, and a refusal that only asked for the whole clock ([VER-9]). */
function withoutRetries(events: readonly TraceEvent[]): readonly TraceEvent[] {
  return events.filter((event, at) => {
    const later = events.slice(at + 1).filter(({ from, to }) => from === event.from && to === event.to);
    if (event.name === 'refused') return !later.some(({ name, call }) => name === 'stored' && call === event.call);
    const isRepeated = event.kind === 'sent' && isCopy(event) && later.some(isCopy);
    return !isRepeated || events.some((answer) => answers(answer, event));
  });
}

/** The disk writes a key again whenever its hints or siblings change. The commit that has made the write a hint says most. */
function withOneCommit(events: readonly TraceEvent[]): readonly TraceEvent[] {
  const commits = events.filter(({ kind }) => kind === 'committed');
  const [first] = commits;
  const shown = commits.find(({ hintFor, dots }) => hintFor.length > 0 && `${dots}` === `${first?.dots}`) ?? first;
  return events.filter((event) => event.kind !== 'committed' || event === shown);
}

/** A commit at another node lies after the message to that node and before its answer, whatever the clocks say. */
const withCommits = (events: readonly TraceEvent[], commits: readonly Commit[]): readonly TraceEvent[] =>
  events.flatMap((answer): readonly TraceEvent[] => {
    if (answer.kind !== 'received' || answer.name !== 'stored') return [answer];
    const sent = events.find((event) => isCopy(event) && answers(answer, event));
    const commit = commits.find(({ node }) => node === answer.from);
    if (!sent || !commit) return [answer];
    const at = Math.min(Math.max(commit.at, sent.at), answer.at);
    return [{ ...answer, kind: 'mark', name: elsewhere, hintFor: sent.hintFor, at }, answer];
  });

function deliveries(events: readonly TraceEvent[], commits: readonly Commit[]): readonly TraceEvent[] {
  // An owner that has answered this tab was only late, or has its own steps.
  const wasAway = (owner: NodeId): boolean =>
    !events.some(({ kind, name, from }) => kind === 'received' && name === 'stored' && from === owner);
  return events
    .filter(({ kind }) => kind === 'sent')
    .flatMap((hint) =>
      hint.hintFor.filter(wasAway).flatMap((owner): readonly TraceEvent[] => {
        const commit = commits.find(({ node }) => node === owner);
        return commit
          ? [{ ...hint, kind: 'mark', name: delivered, from: owner, at: Math.max(commit.at, hint.at) }]
          : [];
      }),
    );
}

/** Copies that leave for several nodes at once are one step. */
function grouped(events: readonly TraceEvent[]): readonly Step[] {
  const isSentCopy = (event: TraceEvent): boolean => event.kind === 'sent' && isCopy(event);
  const steps: [TraceEvent, ...TraceEvent[]][] = [];
  for (const event of events) {
    const last = steps.at(-1);
    if (last && [last[0], event].every(isSentCopy) && last[0].reason === event.reason && event.at - last[0].at < 1)
      last.push(event);
    else steps.push([event]);
  }
  return steps;
}

type Journey = Flight & { readonly via: NodeId | undefined };

/** A relayed message flies to its relay, and on from there. */
function legsOf({ via, ...flight }: Journey): Flight[] {
  if (via === undefined) return [flight];
  const { from, kind, sentAt, arrivesAt } = flight;
  const halfWay = (sentAt + arrivesAt) / 2;
  return [
    { from, to: via, kind, sentAt, arrivesAt: halfWay },
    { ...flight, from: via, sentAt: halfWay },
  ];
}

function flightsOf(event: TraceEvent, at: number, steps: readonly Step[]): Journey[] {
  const { kind, name, from, via, to } = event;
  if (kind === 'received')
    return isAnswer(event) ? [] : [{ from, via, to, kind: 'store', sentAt: at - 0.9, arrivesAt: at }];
  if (kind !== 'sent') return [];
  const answeredAt = steps.findIndex(([answer], later) => later > at && answers(answer, event));
  const answer = steps[answeredAt]?.[0];
  if (!answer) return [{ from, via, to, kind: name, sentAt: at, arrivesAt: at + 2, isUnknown: true }];
  const committedAt = steps.findIndex(([step]) => step.name === elsewhere && step.from === to);
  const turn = committedAt > at ? committedAt : (at + answeredAt) / 2;
  return [
    { from, via, to, kind: name, sentAt: at, arrivesAt: turn },
    { from: to, via: answer.via, to: from, kind: answer.name, sentAt: turn, arrivesAt: answeredAt },
  ];
}
