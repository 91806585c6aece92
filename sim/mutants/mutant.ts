/**
 * A planted bug: a small change of the core's text, such as a programmer might make. anchor.ts finds its place.
 */
import type { FaultKind, LieKind, Plan } from '../world/plan.ts';

export interface Change {
  readonly name: string;
  /** From src/core. If the code has moved, it is looked for in the other files. */
  readonly file: string;
  readonly find: string;
  readonly replace: string;
}

export interface Mutant extends Change {
  /** A seed that is known to show the bug, with 6 nodes and 5000 events. It is tried first. */
  readonly seed?: number;
  /** The settings that a plan must have for the bug to matter. */
  readonly needs?: Needs;
  /** A file with a test that shows the bug, if hardly any run of the simulator does. */
  readonly test?: string;
  /** If set, the seeds are those of `histories`. */
  readonly inHistories?: InHistories;
}

export interface InHistories {
  /** The check that must find the bug. */
  readonly check: string;
  /** The title of a story, if few seeded histories show the bug. */
  readonly story?: string;
  /** If true, the seeds are those of `--rescues`. */
  readonly rescues?: boolean;
  /** If true, the seeds are those of `--everyday`. */
  readonly everyday?: boolean;
}

export interface Needs {
  readonly nodes?: number;
  readonly events?: number;
  /** One or two members lie in these ways. */
  readonly lies?: readonly LieKind[];
  /** In addition to the faults of the plan. */
  readonly faults?: readonly FaultKind[];
  readonly plan?: Partial<
    Pick<
      Plan,
      | 'diskLatency'
      | 'keysAtOnce'
      | 'faultEvery'
      | 'operationEvery'
      | 'workloads'
      | 'keys'
      | 'zones'
      | 'mixed'
      | 'isBusy'
      | 'hasCollections'
    >
  >;
  readonly node?: Partial<Omit<Plan['node'], 'limits' | 'times'>>;
  readonly limits?: Partial<Plan['node']['limits']>;
  readonly times?: Partial<Plan['node']['times']>;
}
