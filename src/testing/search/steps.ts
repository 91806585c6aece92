/** The steps of a history: drawn from a seed, checked when a test lists them, and put into words. */
import { inspect } from 'node:util';
import type { HistoryOptions, Step } from './api.ts';
import { Chance } from './chance.ts';

export interface History {
  readonly seed: number;
  readonly tabs: number;
  readonly steps: readonly Step[];
}

export type Groups = Extract<Step, { groups: unknown }>['groups'];

const tabLimits = { least: 2, most: 8 };
/** In ms. The fixture delays no message for longer. */
const longestMs = 60_000;

/** An entry that is there twice is drawn twice as often. */
const faults = ['cut', 'cut', 'cut', 'bridge', 'cutOneWay', 'slow', 'stall', 'reload', 'crash', 'clock'] as const;
const overlapsMs = [0, 0, 3, 20, 100, 1000];
const delaysMs = [200, 1000, 3000];
const stallsMs = [300, 2000, 8000];
const skewsMs = [5000, 600_000, 86_400_000].flatMap((ms) => [ms, -ms]);

export const numbersTo = (last: number): number[] => Array.from({ length: last }, (_, at) => at + 1);

/** Whether a fault of these groups hits the messages from one tab to the other. */
export function separates(groups: Groups, isOneWay: boolean, from: number, to: number): boolean {
  const [near = [], far = []] = [from, to].map((tab) => groups.filter((group) => group.includes(tab)));
  const isApart = near.length > 0 && far.length > 0 && !near.some((group) => far.includes(group));
  return isApart && (!isOneWay || near[0] === groups[0]);
}

export const hitsAnyPath = (groups: Groups): boolean =>
  groups.flat().some((from) => groups.flat().some((to) => separates(groups, false, from, to)));

/** `caller` begins the message of a wrong option. */
export function historyOf(caller: string, options: HistoryOptions, actions: readonly string[]): History {
  const { seed = 1, tabs = 3, steps = 12 } = options;
  if (!Number.isSafeInteger(seed)) throw new TypeError(`${caller}: seed must be a whole number, not ${inspect(seed)}`);
  if (!isBetween(tabs, tabLimits.least, tabLimits.most))
    throw new RangeError(`${caller}: tabs must be from ${tabLimits.least} to ${tabLimits.most}, not ${inspect(tabs)}`);
  if (isBetween(steps, 1)) return { seed, tabs, steps: drawnSteps(new Chance(seed, 'steps'), tabs, steps, actions) };
  if (!Array.isArray(steps) || steps.length === 0)
    throw new RangeError(`${caller}: steps must be a number above 0 or a list of steps, not ${inspect(steps)}`);
  for (const step of steps) {
    const flaw = flawOf(step, tabs, actions);
    if (flaw) throw new TypeError(`${caller}: the step ${sourceOf(step)} ${flaw}`);
  }
  return { seed, tabs, steps };
}

export const isBetween = (value: unknown, least: number, most = Number.MAX_SAFE_INTEGER): value is number =>
  Number.isInteger(value) && Number(value) >= least && Number(value) <= most;

function flawOf(step: unknown, tabs: number, actions: readonly string[]): string | undefined {
  const { action, fault, tab, id, groups, ms, nextMs = 0 } = Object(step);
  const isTab = (each: unknown) => isBetween(each, 1, tabs);
  if (!isBetween(nextMs, 0, longestMs)) return `needs a \`nextMs\` from 0 to ${longestMs}`;
  if (['slow', 'stall'].includes(fault) && !isBetween(ms, 1, longestMs)) return `needs \`ms\` from 1 to ${longestMs}`;
  if (fault === 'clock' && !Number.isSafeInteger(ms)) return 'needs a whole number as `ms`';
  if (fault === 'heal') return undefined;
  if (['cut', 'cutOneWay', 'slow'].includes(fault)) {
    const areGroups = Array.isArray(groups) && groups.every((group) => Array.isArray(group) && group.every(isTab));
    const fits = areGroups && hitsAnyPath(groups) && (fault !== 'cutOneWay' || groups.length === 2);
    return fits ? undefined : `needs \`groups\` that separate some of the tabs 1 to ${tabs}, as in [[1], [2]]`;
  }
  if (action === undefined && !['reload', 'crash', 'stall', 'clock'].includes(fault))
    return 'is neither an action nor a fault';
  if (action !== undefined && !actions.includes(action)) return `names none of the actions ${actions.join(', ')}`;
  if (action !== undefined && !isBetween(id, 0)) return 'needs a whole number as `id`';
  return isTab(tab) ? undefined : `needs a \`tab\` from 1 to ${tabs}`;
}

function drawnSteps(chance: Chance, tabs: number, count: number, actions: readonly string[]): Step[] {
  let hasPathFault = false;
  return numbersTo(count).map((id) => {
    const tab = chance.between(1, tabs);
    const percent = chance.between(1, 100);
    const heals = hasPathFault && percent > 85;
    const other: Step = heals ? { fault: 'heal' } : drawnFault(chance, tab, tabs);
    const step = percent <= 60 ? { action: chance.pick(actions), tab, id } : other;
    if ('fault' in step) hasPathFault = 'groups' in step || (hasPathFault && !heals);
    const overlaps = chance.between(1, 100) <= 60 || ('fault' in step && step.fault === 'stall');
    return overlaps ? { ...step, nextMs: chance.pick(overlapsMs) } : step;
  });
}

function drawnFault(chance: Chance, tab: number, tabs: number): Step {
  const fault = chance.pick(faults);
  if (fault === 'reload' || fault === 'crash') return { fault, tab };
  if (fault === 'stall' || fault === 'clock')
    return { fault, tab, ms: chance.pick(fault === 'stall' ? stallsMs : skewsMs) };
  const others = numbersTo(tabs).filter((each) => each !== tab);
  const far = chance.pick(others);
  const rest = others.filter((each) => each !== far);
  const bridge = fault === 'bridge' && rest.length > 0 ? chance.pick(rest) : undefined;
  const near = [tab, ...rest.filter((each) => each === bridge || chance.between(0, 1) === 0)];
  const groups = [near.sort(), others.filter((each) => each === bridge || !near.includes(each))];
  if (fault === 'slow') return { fault, groups, ms: chance.pick(delaysMs) };
  return { fault: fault === 'bridge' ? 'cut' : fault, groups };
}

/** A fault in the words of the fixture's reports. */
export function textOf(step: Exclude<Step, { action: string }>): string {
  const amount = 'ms' in step ? ` ${step.ms} ms` : '';
  const groups = 'groups' in step ? step.groups : 'tab' in step ? [[step.tab]] : [];
  const names = groups.map((group) => group.map((tab) => `tab ${tab}`).join(', '));
  return `${step.fault}${amount} ${names.join(' | ')}`.trimEnd();
}

export const sourceOf = (value: unknown): string =>
  inspect(value, { breakLength: Number.POSITIVE_INFINITY, compact: true, depth: 4, maxStringLength: 200 });
