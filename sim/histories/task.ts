/** The requests to a worker, and its answers. */
import type { Violation } from './log.ts';
import type { Figures } from './shop/measure.ts';
import type { WeekSetup } from './shop/setup.ts';

export interface Task {
  readonly seed: number;
  /** The title of a story. Without one, the seed draws a history. */
  readonly story?: string | undefined;
  readonly devices?: number | undefined;
  /** In place of a history: measures days in the room of a shop. */
  readonly shop?: WeekSetup;
  readonly everyday?: boolean | undefined;
  readonly rescues?: boolean | undefined;
  /** The run ends when this check fails, since a broken product makes the rest slow. */
  readonly endsAt?: string;
  readonly trace?: 'events' | 'messages' | undefined;
}

export interface Outcome {
  readonly violations: readonly Violation[];
  readonly counts: Readonly<Record<string, number>>;
  /** For a `shop`. */
  readonly figures?: Figures;
  readonly steps: number;
  readonly simulatedMs: number;
  readonly hash: string;
  readonly processorMs: number;
}

export type Request = Task | 'titles';
