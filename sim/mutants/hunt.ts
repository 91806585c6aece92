/**
 * Runs seeds over a core with a bug until a checker finds it. Invariant: the bug causes the violation, since the sound
 * core has none with the same plan.
 */
import { RingNode } from '../../src/core/node.ts';
import { simulate } from '../run/run.ts';
import type { CreateCore } from '../world/host.ts';
import { makePlan, type Plan, withLiars } from '../world/plan.ts';
import type { Mutant, Needs } from './mutant.ts';

export interface Hunt {
  readonly seeds: number;
  readonly nodes: number;
  readonly events: number;
}

export interface HuntResult {
  readonly killed: boolean;
  /** Seeds that were needed, or tried. */
  readonly seeds: number;
  /** The seed that shows the bug. */
  readonly seed?: number;
  /** The first checker that found it, `hang`, or the file of the test; '' if none did. */
  readonly by: string;
  /** Of the test that found it. */
  readonly title?: string;
}

export function hunt(mutant: Mutant, core: CreateCore, about: Hunt, progress?: () => void): HuntResult {
  const all = Array.from({ length: about.seeds }, (_, at) => at + 1);
  const first = mutant.seed === undefined ? [] : [mutant.seed];
  let tried = 0;
  for (const seed of new Set([...first, ...all])) {
    tried += 1;
    progress?.();
    const plan = { ...planFor(seed, about, mutant.needs), endsAtViolation: true };
    const by = firstObjection(plan, core);
    if (by !== undefined && isSound(plan)) return { killed: true, seeds: tried, seed, by };
  }
  return { killed: false, seeds: tried, by: '' };
}

/** If a planted bug uses a name that does not exist, that is an error in its text, and no kill. */
function firstObjection(plan: Plan, core: CreateCore): string | undefined {
  const [violation] = simulate(plan, core).violations;
  if (violation?.text.startsWith('ReferenceError')) throw new Error(violation.text);
  return violation?.checker;
}

const soundness = new Map<string, boolean>();

function isSound(plan: Plan): boolean {
  const name = JSON.stringify(plan);
  const known = soundness.get(name) ?? firstObjection(plan, (options) => new RingNode(options)) === undefined;
  soundness.set(name, known);
  return known;
}

export function planFor(seed: number, about: Hunt, needs: Needs = {}): Plan {
  const honest = makePlan(seed, needs.nodes ?? about.nodes, needs.events ?? about.events);
  const plan = needs.lies ? withLiars(honest, needs.lies) : honest;
  return {
    ...plan,
    ...needs.plan,
    faults: [...new Set([...plan.faults, ...(needs.faults ?? [])])],
    node: {
      ...plan.node,
      ...needs.node,
      limits: { ...plan.node.limits, ...needs.limits },
      times: { ...plan.node.times, ...needs.times },
    },
  };
}
