/** The facts that a user sees in one run of a program. */
import type { CallName, Program } from './program.ts';

export type Aspect = 'content' | 'after a reload' | 'state' | 'result' | 'quorum' | 'time' | 'traffic';

export interface Fact {
  /** The id of a sequence; absent for a fact about the whole room. */
  readonly sequence?: number;
  /** Unique among the facts of its sequence and aspect. */
  readonly name: string;
  readonly call?: CallName;
  readonly aspect: Aspect;
  /** A time in ms, or traffic in bytes a second. All other facts are text. */
  readonly value: string | number;
  /** For content: each device has been told of the text's deletion, and stores none of it. The value is what the open `Doc`s have kept. */
  readonly isDeleted?: boolean;
}

export interface Run {
  readonly program: Program;
  /** Draws what a user cannot choose: the nodes' names, the phases of timers, and small delays. */
  readonly variant: number;
}

export const idOf = ({ sequence, aspect, name }: Fact): string => `${sequence} ${aspect} ${name}`;

/** The time of a call that has not ended with the run. */
export const neverMs = 1_000_000;

/** A measured value counts only by its class. */
export function wordsOf({ aspect, value }: Fact): string {
  if (typeof value === 'string') return value;
  if (aspect === 'traffic') return value < 20_000 ? 'quiet' : 'not quiet';
  if (value >= neverMs) return 'never';
  return value < 1000 ? 'at once' : value < 10_000 ? 'after seconds' : 'after a long wait';
}

/** Two measured values on either side of a class's limit are alike, unless one is twice the other. */
export function areAlike(one: Fact, other: Fact): boolean {
  if (wordsOf(one) === wordsOf(other)) return true;
  const [a, b] = [one.value, other.value];
  return typeof a === 'number' && typeof b === 'number' && Math.max(a, b) < 2 * Math.min(a, b);
}
