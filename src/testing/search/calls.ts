/** Calls the actions of a history, and keeps what the check may assume of each. */
import type { Call, Calls, Model, Step } from './api.ts';
import { Chance } from './chance.ts';
import { type Failure, failedCheck } from './failure.ts';
import { sourceOf } from './steps.ts';

type ActionStep = Extract<Step, { action: string }>;

/** `pick` ends an action with it. */
class NothingToPick extends Error {
  override readonly message = 'pick was given nothing to choose from';
}

/** In one line. An action may throw any value. */
export const errorText = (error: unknown): string =>
  (typeof Object(error).stack === 'string' ? String(error) : sourceOf(error)).replace(/\n.*/s, '');

export class ActionCall {
  /** `returned`: its tab has yet to save its writes. */
  state: 'running' | 'skipped' | 'thrown' | 'returned' | 'acknowledged' = 'running';
  readonly step: ActionStep;
  #outcome: Pick<Call, 'result' | 'error'> = {};
  readonly #picks: unknown[] = [];
  readonly #chance: Chance;

  constructor(seed: number, step: ActionStep) {
    this.step = step;
    this.#chance = new Chance(seed, `action ${step.id}`);
  }

  get call(): Call {
    const { action, id, tab } = this.step;
    return { action, id, tab, picks: this.#picks, ...this.#outcome };
  }

  /** "tab 1: add('tea'), id 4" */
  get text(): string {
    const { action, id, tab } = this.step;
    const end = {
      running: ', never returns',
      skipped: ', has nothing to pick',
      thrown: `, throws ${errorText(this.#outcome.error)}`,
      returned: ', not acknowledged',
      acknowledged: '',
    }[this.state];
    return `tab ${tab}: ${action}(${this.#picks.map(sourceOf).join(', ')}), id ${id}${end}`;
  }

  /** Never rejects. */
  async run<App>({ actions }: Pick<Model<App, unknown>, 'actions'>, app: App): Promise<void> {
    const { action, id, tab } = this.step;
    try {
      this.#outcome = { result: await actions[action]?.(app, { id, tab, pick: this.#pick }) };
      this.state = 'returned';
    } catch (error) {
      this.#outcome = { error };
      this.state = error instanceof NothingToPick ? 'skipped' : 'thrown';
    }
  }

  readonly #pick = <E>(choices: Iterable<E>): E => {
    if (typeof Object(choices)[Symbol.iterator] !== 'function')
      throw new TypeError(`pick takes a list of choices, as in pick(['tea', 'milk']), not ${sourceOf(choices)}`);
    const all = [...choices];
    if (all.length === 0) throw new NothingToPick();
    const picked = this.#chance.pick(all);
    this.#picks.push(picked);
    return picked;
  };
}

export const callsOf = (all: readonly ActionCall[]): Calls => ({
  acknowledged: all.filter(({ state }) => state === 'acknowledged').map(({ call }) => call),
  uncertain: all.filter(({ state }) => state !== 'acknowledged' && state !== 'skipped').map(({ call }) => call),
});

/** Whether the error is a mistake in the code or a failed assertion. An application may refuse an action with any other error. */
export function isBug(error: unknown): boolean {
  const { name, matcherResult } = Object(error);
  // The assertions of Jest and Playwright are plain errors with a `matcherResult`.
  return /^(Type|Reference|Syntax|Assertion)Error$/.test(name) || matcherResult !== undefined;
}

export async function runCheck<State>(
  { check }: Pick<Model<never, State>, 'check'>,
  state: State,
  calls: Calls,
): Promise<Failure | undefined> {
  try {
    return (await check(state, calls)) === false ? failedCheck(state, new Error('it returned false')) : undefined;
  } catch (error) {
    return failedCheck(state, error);
  }
}

/** Returns the names of the actions. `functions` and `others`: the caller's further options. */
export function checkModel(caller: string, options: object, functions: string[], others: string[]): string[] {
  const given = Object(options);
  const known = [...functions, 'actions', 'read', 'check', 'seed', 'tabs', 'steps', ...others];
  const unknown = Object.keys(given).find((name) => !known.includes(name));
  if (unknown) throw new TypeError(`${caller}: there is no option ${unknown}. The options are ${known.join(', ')}`);
  const missing = [...functions, 'read', 'check'].find((name) => typeof given[name] !== 'function');
  if (missing) throw new TypeError(`${caller}: the option ${missing} must be a function`);
  const actions = Object.entries(given.actions ?? {});
  if (actions.length === 0 || actions.some(([, action]) => typeof action !== 'function'))
    throw new TypeError(`${caller}: actions must be an object with at least one function, as in { add: (app) => … }`);
  return actions.map(([name]) => name);
}
