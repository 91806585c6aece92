/**
 * The settings of a run besides its seed, and the command that repeats the run. Invariant: the command has all
 * settings, and parsing it gives the same settings.
 */
import { RingNode } from '../../src/core/node.ts';
import { drawnDevices } from '../histories/everyday/size.ts';
import type { CreateCore } from '../world/host.ts';
import {
  allFaultKinds,
  crowdNodes,
  drawnNodes,
  type FaultKind,
  makePlan,
  type Plan,
  sometimesBulk,
  sometimesBusy,
  withChurn,
  withCollections,
  withCrowd,
  withLiars,
  withMesh,
} from '../world/plan.ts';
import { type Outcome, simulate } from './run.ts';

export interface RunSettings {
  /** `drawn`: each seed has its own number. */
  readonly nodes: number | 'drawn';
  /** Steps of nodes after which the faults end. */
  readonly events: number;
  /** Kinds of faults to leave out. */
  readonly without: readonly FaultKind[];
  /** If set, all other faults are left out. */
  readonly onlyFaults: readonly number[] | undefined;
  readonly onlyOperations: readonly number[] | undefined;
  /** Whether some members lie. */
  readonly liars: boolean;
  /** Whether tabs come and go all the time. */
  readonly churn: boolean;
  /** Whether the room is a crowd. */
  readonly crowd?: boolean;
  /** Whether some pairs of nodes can never link. */
  readonly mesh?: boolean;
  /** Whether each tab also edits a collection. */
  readonly collections?: boolean;
  /** Whether the run is a history, which sim/histories/everyday plays. Then `nodes` counts devices, and no other setting applies. */
  readonly everyday?: boolean;
}

/** The settings of a run whose ring has a known size. */
export interface SizedSettings extends RunSettings {
  readonly nodes: number;
}

/** An option that makes no sense: the message is for the user. */
export class UsageError extends Error {}

export function outcomeOf(seed: number, settings: RunSettings, trace?: (line: string) => void): Outcome {
  const create: CreateCore = (options) => new RingNode(options);
  return simulate(planOf(seed, settings), create, trace);
}

export function planOf(seed: number, settings: RunSettings): Plan {
  const { events, without, onlyFaults, onlyOperations, liars, churn, crowd } = settings;
  const drawn = sometimesBulk(sometimesBusy(makePlan(seed, nodesOf(seed, settings), events, without)));
  const linked = settings.mesh ? withMesh(drawn) : drawn;
  const calm = crowd ? withCrowd(linked) : linked;
  const honest = churn ? withChurn(calm) : calm;
  const room = liars ? withLiars(honest) : honest;
  const plan = settings.collections ? withCollections(room) : room;
  const faults = plan.faults.filter((kind) => !without.includes(kind));
  return { ...plan, faults, ...(onlyFaults && { onlyFaults }), ...(onlyOperations && { onlyOperations }) };
}

export function nodesOf(seed: number, { nodes, everyday }: RunSettings): number {
  if (nodes !== 'drawn') return nodes;
  return everyday ? drawnDevices(seed) : drawnNodes(seed);
}

export function commandOf(seed: number, settings: RunSettings): string {
  const { events, without, onlyFaults, onlyOperations, liars, churn } = settings;
  const parts = [`npm run sim -- --seed ${seed} --nodes ${nodesOf(seed, settings)}`];
  parts.push(settings.everyday ? '--everyday' : `--events ${events}`);
  if (liars) parts.push('--liars');
  if (churn) parts.push('--churn');
  if (settings.crowd) parts.push('--crowd');
  if (settings.mesh) parts.push('--mesh');
  if (settings.collections) parts.push('--collections');
  if (without.length > 0) parts.push(`--without ${without}`);
  if (onlyFaults) parts.push(`--only-faults ${formatList(onlyFaults)}`);
  if (onlyOperations) parts.push(`--only-operations ${formatList(onlyOperations)}`);
  return [...parts, '--trace'].join(' ');
}

/** The text of each option on the command line. */
export interface SettingTexts {
  readonly nodes: string;
  readonly events: string;
  readonly without: string;
  readonly 'only-faults'?: string | undefined;
  readonly 'only-operations'?: string | undefined;
  readonly liars?: boolean | undefined;
  readonly churn?: boolean | undefined;
  readonly crowd?: boolean | undefined;
  readonly mesh?: boolean | undefined;
  readonly collections?: boolean | undefined;
  readonly everyday?: boolean | undefined;
}

export function parseSettings(texts: SettingTexts): RunSettings {
  return {
    nodes: texts.nodes !== 'drawn' ? whole('nodes', texts.nodes) : texts.crowd ? crowdNodes : 'drawn',
    events: whole('events', texts.events),
    without: parseKinds(texts.without),
    onlyFaults: parseList('only-faults', texts['only-faults']),
    onlyOperations: parseList('only-operations', texts['only-operations']),
    liars: texts.liars ?? false,
    churn: texts.churn ?? false,
    ...(texts.crowd && { crowd: true }),
    ...(texts.mesh && { mesh: true }),
    ...(texts.collections && { collections: true }),
    ...(texts.everyday && { everyday: true }),
  };
}

export function whole(name: string, text: string): number {
  const number = Number(text);
  if (Number.isSafeInteger(number) && number >= 1) return number;
  throw new UsageError(`--${name} must be a whole number from 1 on, not '${text}'`);
}

function parseKinds(text: string): FaultKind[] {
  const names = text.split(',').filter((name) => name !== '');
  const unknown = names.find((name) => !allFaultKinds.some((kind) => kind === name));
  if (unknown !== undefined) throw new UsageError(`--without: there is no fault '${unknown}', only ${allFaultKinds}`);
  return allFaultKinds.filter((kind) => names.includes(kind));
}

/** `1-3,7`, or `none`. */
function parseList(name: string, text: string | undefined): number[] | undefined {
  if (text === undefined) return undefined;
  if (text === 'none') return [];
  return text.split(',').flatMap((part) => {
    const [first = 0, last = first] = part.split('-').map((number) => whole(name, number));
    if (last < first) throw new UsageError(`--${name}: '${part}' ends before it begins`);
    return Array.from({ length: last - first + 1 }, (_, at) => first + at);
  });
}

function formatList(numbers: readonly number[]): string {
  const ranges: { first: number; last: number }[] = [];
  for (const number of [...numbers].sort((a, b) => a - b)) {
    const range = ranges.at(-1);
    if (range !== undefined && number <= range.last + 1) range.last = number;
    else ranges.push({ first: number, last: number });
  }
  return ranges.map(({ first, last }) => (first === last ? `${first}` : `${first}-${last}`)).join(',') || 'none';
}
