/**
 * The latest commits of this node's disk, for nodes that ask for its view. The invariant: without questions, nothing is noted.
 */
import type { NodeDigest } from '../api/node-digest.ts';
import type { TraceEvent } from '../api/trace.ts';
import type { Deadlines } from './deadlines.ts';
import type { Traces } from './traces.ts';

/** Milliseconds after a question in which commits are noted, and told. */
const notedMs = 10_000;
const most = 50;

export class RecentCommits {
  readonly #traces: Pick<Traces, 'read'>;
  readonly #deadlines: Deadlines;
  #noted: TraceEvent[] = [];
  #stop: (() => void) | undefined;

  constructor(traces: Pick<Traces, 'read'>, deadlines: Deadlines) {
    this.#traces = traces;
    this.#deadlines = deadlines;
  }

  /** The oldest first. */
  list(): NodeDigest['commits'] {
    const now = this.#deadlines.now();
    this.#stop ??= this.#traces.read(this.#note);
    this.#deadlines.set('commits', now + notedMs, () => {
      this.#stop?.();
      this.#stop = undefined;
      this.#noted = [];
    });
    const lately = this.#noted.filter(({ at }) => at > now - notedMs);
    return lately.map(({ key = '', dots, at }) => ({ key, dots, msAgo: now - at }));
  }

  readonly #note = (event: TraceEvent): void => {
    if (event.kind === 'committed') this.#noted = [...this.#noted.slice(1 - most), event];
  };
}
