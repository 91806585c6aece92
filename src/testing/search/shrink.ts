/**
 * Makes a failing history smaller. fast-check chooses the steps to remove. Real tabs cannot repeat a race of milliseconds, so a
 * history in which a cut has the same effect counts as simpler.
 */
import type { Step } from './api.ts';
import type { Peers } from './peers.ts';
import { type History, hitsAnyPath, numbersTo } from './steps.ts';

/** `fails` resolves with false for any history once it has had enough. */
export async function shrink(failing: History, fails: (history: History) => Promise<boolean>, { fc }: Peers) {
  function* smallerThan(history: History): Generator<History> {
    for (const tab of numbersTo(history.tabs > 2 ? history.tabs : 0).reverse()) yield withoutTab(history, tab);
    const steps = [...history.steps];
    for (const { value } of fc.subarray(steps).shrink(steps, undefined)) yield { ...history, steps: value };
    for (const [at, step] of steps.entries())
      if (step.nextMs !== undefined) yield { ...history, steps: steps.with(at, withoutOverlap(step)) };
  }

  const tried = new Set<string>();
  async function firstFailing(histories: Iterable<History>): Promise<History | undefined> {
    for (const history of histories) {
      const name = JSON.stringify(history);
      if (history.steps.length === 0 || tried.has(name)) continue;
      tried.add(name);
      if (await fails(history)) return history;
    }
    return undefined;
  }

  async function smallest(history: History): Promise<History> {
    const smaller = await firstFailing(smallerThan(history));
    return smaller ? smallest(smaller) : history;
  }

  const small = await smallest(failing);
  const calm = small.steps.some(isRace) ? await firstFailing(withCutFor(small)) : undefined;
  return calm ? smallest(calm) : small;
}

const withoutOverlap = ({ nextMs: _, ...step }: Step): Step => step;

const isRace = (step: Step): boolean =>
  step.nextMs !== undefined || ('fault' in step && ['slow', 'stall', 'cutOneWay'].includes(step.fault));

/** The steps one after the other, with all tabs cut from each other for some of them. */
function* withCutFor(history: History): Generator<History> {
  const cut: Step = { fault: 'cut', groups: numbersTo(history.tabs).map((tab) => [tab]) };
  const steps = history.steps
    .filter((step) => 'action' in step || ['reload', 'crash', 'clock'].includes(step.fault))
    .map(withoutOverlap);
  for (let from = 0; from < steps.length; from++)
    for (let to = steps.length; to > from; to--)
      yield { ...history, steps: steps.toSpliced(to, 0, { fault: 'heal' }).toSpliced(from, 0, cut) };
}

function withoutTab({ seed, tabs, steps }: History, gone: number): History {
  const renumbered = (tab: number): number => (tab > gone ? tab - 1 : tab);
  const left = steps.flatMap((step): Step[] => {
    if ('tab' in step) return step.tab === gone ? [] : [{ ...step, tab: renumbered(step.tab) }];
    if (!('groups' in step)) return [step];
    const groups = step.groups.map((group) => group.filter((tab) => tab !== gone).map(renumbered));
    return hitsAnyPath(groups) ? [{ ...step, groups: groups.filter((group) => group.length > 0) }] : [];
  });
  return { seed, tabs: tabs - 1, steps: left };
}
