/** The events of a run, and the findings of its checks. */
import { createHash } from 'node:crypto';
import { clock } from './platform/clock.ts';
import { runningProgram } from './platform/program.ts';

export const dayMs = 86_400_000;

export interface Violation {
  readonly check: string;
  /** In ms since the start of the run. */
  readonly at: number;
  readonly text: string;
}

export const time = (): string => `day ${Math.floor(clock.now / dayMs)}, ${((clock.now % dayMs) / 1000).toFixed(3)} s`;

export class Log {
  /** The first one of each check. */
  readonly violations: Violation[] = [];
  /** How often each event and each check has taken place. */
  readonly counts: Record<string, number> = {};
  onViolation = (_check: string): void => undefined;
  readonly #hash = createHash('sha256');
  readonly #print: ((line: string) => void) | undefined;

  constructor(print?: (line: string) => void) {
    this.#print = print;
  }

  /** Equal runs have the same one. */
  get hash(): string {
    return this.#hash.copy().digest('hex').slice(0, 16);
  }

  note(text: string): void {
    this.#hash.update(`${clock.tasks} ${time()} ${text}`);
    this.detail(text);
  }

  /** A line of the trace that does not count for the hash. */
  detail(text: string): void {
    this.#print?.(`${time()}: ${text}`);
  }

  count(what: string): void {
    this.counts[what] = (this.counts[what] ?? 0) + 1;
  }

  readonly report = (check: string, text: string): void => {
    if (this.violations.some((earlier) => earlier.check === check)) return;
    this.detail(`VIOLATION of ${check}: ${text}`);
    this.violations.push({ check, at: Math.round(clock.now), text: `${time()}: ${text}` });
    this.onViolation(check);
  };

  readonly failed = (error: unknown): void => {
    this.report('error', `${runningProgram()?.name ?? 'the run'}: ${error instanceof Error ? error.stack : error}`);
  };
}
