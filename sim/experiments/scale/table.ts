/** Measured figures as a table. */
import { markdown } from '../paper/table.ts';
import type { Figures } from './measure.ts';

export function tableOf(all: readonly Figures[]): string {
  const splits = all[0]?.splits.map(({ seconds }) => `cut of ${seconds} s: data equal`) ?? [];
  return markdown(
    ['nodes', 'idle: messages/s', 'idle: bytes/s', 'join: all know', 'join: bytes', ...splits],
    all.map(({ nodes, visits, idle, join, splits: after }) => [
      visits ? `${nodes}, after ${visits.toLocaleString('en')} visits` : nodes.toLocaleString('en'),
      `${Math.round(idle.messages)}`,
      bytes(idle.bytes),
      seconds(join.allMs),
      bytes(join.bytes),
      ...splits.map((_, at) => seconds(after[at]?.dataMs)),
    ]),
  );
}

const seconds = (ms?: number): string =>
  ms === undefined ? '–' : Number.isFinite(ms) ? `${(ms / 1000).toFixed(2)} s` : 'never';

const bytes = (count: number): string =>
  count < 10_000
    ? `${Math.round(count)}`
    : count < 1_000_000
      ? `${Math.round(count / 1000)} k`
      : `${(count / 1e6).toFixed(1)} M`;
