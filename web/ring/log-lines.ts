/** The lines of the log, and the log as a file. */
import { msg } from '@lit/localize';
import type { NodeId, TraceEvent } from '../../src/index.ts';
import type { Names } from '../words/animals.ts';
import { timeOfDay } from '../words/words.ts';

export interface LogLine {
  readonly event: TraceEvent;
  /** "sent store (hint)": names of messages are the same in all languages. */
  readonly what: string;
  /** "Otter 47 → Lynx 12"; for events without a message only this tab. */
  readonly who: string;
}

const kinds = (): Readonly<Record<TraceEvent['kind'], string>> => ({
  asked: msg('asked'),
  answered: msg('answered'),
  sent: msg('sent'),
  received: msg('received'),
  committed: msg('committed'),
  mark: msg('noted'),
});

export const timeOf = ({ at }: TraceEvent): string => timeOfDay(performance.timeOrigin + at, true);

/** The newest lines first: those that have each word of the text in their key, in the name or code of a node, in the event, or in its time. */
export function linesOf(events: readonly TraceEvent[], text: string, names: Names): readonly LogLine[] {
  const words = kinds();
  const wanted = text.toLowerCase().split(/[\s→·]+/);
  const lines: LogLine[] = [];
  for (const event of events.toReversed()) {
    const { kind, name, reason, from, via, to, key = '' } = event;
    const nodes = (from === to ? [from] : [from, ...(via ? [via] : []), to]).map(names);
    const what = `${words[kind]} ${name}${reason ? ` (${reason})` : ''}`;
    const all = [what, key, ...nodes.map(({ label }) => label)].join('\n').toLowerCase();
    // A number without a colon, as in "Otter 47", would match the times of many other lines.
    const isTime = (word: string): boolean => word.includes(':') && timeOf(event).toLowerCase().includes(word);
    if (wanted.every((word) => all.includes(word) || isTime(word)))
      lines.push({ event, what, who: nodes.map((node) => node.name).join(' → ') });
  }
  return lines;
}

/** One event per line ([JSON Lines](https://jsonlines.org)), the oldest first. Nodes have their names, and the two ends also their ids. */
export function jsonLines(lines: readonly LogLine[], names: Names): string {
  const who = (node: NodeId): string => names(node).name;
  const lineOf = ({ event: { at, from, to, via, hintFor, receipt, ...rest } }: LogLine) => ({
    time: localTime(performance.timeOrigin + at),
    from: who(from),
    via: via && who(via),
    to: who(to),
    ...rest,
    hintFor: hintFor.map(who),
    receipt: receipt && {
      quorum: receipt.quorum,
      acks: receipt.acks.map(who),
      hinted: receipt.hinted.map((hint) => ({ for: who(hint.for), by: who(hint.by) })),
    },
    fromId: from,
    toId: to,
  });
  return lines
    .toReversed()
    .map((line) => `${JSON.stringify(lineOf(line))}\n`)
    .join('');
}

/** "2026-06-01T14:03:22.417+02:00": the time of day that the log shows, in a form that programs read. */
function localTime(moment: number): string {
  const aheadMs = -60_000 * new Date(moment).getTimezoneOffset();
  const zone = `${aheadMs < 0 ? '-' : '+'}${new Date(Math.abs(aheadMs)).toISOString().slice(11, 16)}`;
  return new Date(moment + aheadMs).toISOString().replace('Z', zone);
}
