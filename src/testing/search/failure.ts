/** The way in which a history has failed, and the error that a test gets for it. */
import { isDeepStrictEqual } from 'node:util';
import { type History, sourceOf } from './steps.ts';

export interface Failure {
  /** Shrinking keeps the kind, so that it does not drift to another bug. */
  readonly kind: 'check' | 'error' | 'disagreement' | 'wait' | 'loop' | 'spin' | 'io';
  readonly message: string;
  readonly cause?: unknown;
}

/** In characters. */
const longestState = 500;
const linesAtEachEnd = 40;

const stateText = (state: unknown): string =>
  sourceOf(state).replace(new RegExp(`(?<=^.{${longestState}}).+`, 's'), '…');

export const thrown = (where: string, cause: unknown): Failure => ({
  kind: 'error',
  message: `${where} threw ${cause instanceof Error ? cause : sourceOf(cause)}`,
  cause,
});

export const failedCheck = (state: unknown, cause: unknown): Failure => ({
  kind: 'check',
  message: `The check fails: ${String(Object(cause).message ?? cause).trim()}\nAll tabs read ${stateText(state)}`,
  cause,
});

/** `states`: of the tabs, from the first on. */
export function disagreementOf(states: readonly unknown[]): Failure | undefined {
  if (states.every((state) => isDeepStrictEqual(state, states[0]))) return undefined;
  const lines = states.map((state, at) => `  tab ${at + 1} reads ${stateText(state)}`);
  return { kind: 'disagreement', message: ['The tabs have synced, but do not agree:', ...lines].join('\n') };
}

/** A long timeline, as of an endless loop, keeps its first and last lines, and its first marks with their writes. */
function abridged(timeline: string): string {
  const lines = timeline.split('\n');
  const marks = lines.flatMap((line, at) => (/^ +[!?] /.test(line) ? [at - 1, at] : [])).slice(0, linesAtEachEnd);
  const isKept = (at: number) => at < linesAtEachEnd || at >= lines.length - linesAtEachEnd || marks.includes(at);
  return lines.flatMap((line, at) => (isKept(at) ? line : isKept(at - 1) ? '        …' : [])).join('\n');
}

/** The error's `replay` has the options that play the history again. */
export function errorOf(heading: string, history: History, { message, cause }: Failure, timeline: string): Error {
  const { seed, tabs, steps } = history;
  const options = [
    `seed: ${seed},`,
    `tabs: ${tabs},`,
    'steps: [',
    ...steps.map((step) => `  ${sourceOf(step)},`),
    '],',
  ];
  const replay = ['To play these steps again, pass these options to search or ring.play:', ...options].join('\n  ');
  const error = new Error([`${heading}\n${message}`, abridged(timeline), `${replay}\n`].filter(Boolean).join('\n\n'), {
    ...(cause !== undefined && { cause }),
  });
  return Object.defineProperty(error, 'replay', { value: history });
}
