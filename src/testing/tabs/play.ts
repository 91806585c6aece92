/** Plays the steps of a search in real tabs. A page takes one action at a time, since Playwright's calls would mix. */
import { sleep } from '../../async/sleep.ts';
import { withTimeout } from '../../async/timeout.ts';
import type { HistoryOptions, Model, Step } from '../search/api.ts';
import { ActionCall, callsOf, checkModel, isBug, runCheck } from '../search/calls.ts';
import { checkCalls, triedOf } from '../search/coverage.ts';
import { dateAt } from '../search/date-at.ts';
import { disagreementOf, errorOf, type Failure, thrown } from '../search/failure.ts';
import { type History, historyOf, textOf } from '../search/steps.ts';
import { syncStateOf } from './readings.ts';
import type { RingLog } from './ring-log.ts';
import { runningTest } from './steps.ts';
import type { RingTab } from './tab.ts';

type Tabs<T> = readonly T[];

/** The calls of `TabRing` that the steps need. */
export interface Stage<T> {
  readonly tabs: Tabs<T>;
  open(count: number, options?: { url: string }): Promise<unknown>;
  agreed(withinMs: number): Promise<unknown>;
  converged(options: { timeout: number }): Promise<void>;
  cut(...groups: Tabs<T>[]): Promise<void>;
  cutOneWay(from: Tabs<T>, to: Tabs<T>): Promise<void>;
  slow(ms: number, ...groups: Tabs<T>[]): Promise<void>;
  heal(): Promise<void>;
  reload(tab: T): Promise<void>;
  crash(tab: T): Promise<void>;
  reopen(tab: T): Promise<void>;
  freeze(tab: T, options: { silent: boolean }): Promise<void>;
  resume(tab: T): Promise<void>;
}

/** In ms. */
const times = {
  /** The longest wait for an action, and for the tabs to sync. */
  wait: 60_000,
  /** After a step, if a fault keeps the tabs from syncing. */
  pause: 1000,
  /** How long the pages may take to show what their stores have. */
  show: 5000,
  poll: 100,
};

let skews = 0;

/** Runs in a page. A new document runs all earlier calls again, in any order. The highest `version` counts. */
function skewClock(dateWith: typeof dateAt, given: { readonly ms: number; readonly version: number }): void {
  const key = Symbol.for('tabring.skew');
  const skew: typeof given | undefined = Reflect.get(globalThis, key);
  if (given.version > (skew?.version ?? 0)) Reflect.set(globalThis, key, given);
  const { now } = Date;
  if (skew) return;
  globalThis.Date = dateWith(Date, () => now() + Reflect.get(globalThis, key).ms);
  Date.prototype.constructor = Date;
}

export async function play<T extends RingTab, State>(
  ring: Stage<T>,
  log: RingLog<T>,
  options: Model<T, State> & HistoryOptions,
): Promise<void> {
  const actions = checkModel('ring.play', options, [], []);
  const { length } = ring.tabs;
  const history = historyOf('ring.play', { ...options, tabs: options.tabs ?? (length > 1 ? length : 3) }, actions);
  if (length > history.tabs)
    throw new Error(`ring.play: the steps are for ${history.tabs} tabs, but ${length} are open. Open fewer, or none`);
  if (length === 0) await ring.open(1);
  await ring.open(history.tabs - ring.tabs.length, { url: ring.tabs[0]?.page.url() ?? '/' });
  await ring.agreed(times.wait);

  const player = new Player(ring, log, options, history);
  const failure = await player.play();
  if (failure) throw errorOf(`Seed ${history.seed} fails in real tabs.`, history, failure, log.timeline(player.state));
  for (const { state, text } of player.calls)
    if (state === 'thrown') runningTest()?.annotations.push({ type: 'tabring', description: text });
  checkCalls('ring.play', player.calls.map(triedOf));
}

interface Seat<T> {
  readonly tab: T;
  /** Resolves when its actions and stalls so far have ended. */
  queue: Promise<unknown>;
  loads: number;
}

class Player<T extends RingTab, State> {
  readonly calls: ActionCall[] = [];
  state: State | undefined;
  readonly #ring: Stage<T>;
  readonly #log: RingLog<T>;
  readonly #model: Model<T, State>;
  readonly #history: History;
  readonly #seats: readonly Seat<T>[];
  readonly #saves: Promise<unknown>[] = [];
  #hasPathFault = false;
  #failure: Failure | undefined;

  constructor(ring: Stage<T>, log: RingLog<T>, model: Model<T, State>, history: History) {
    this.#ring = ring;
    this.#log = log;
    this.#model = model;
    this.#history = history;
    this.#seats = log.tabs
      .filter((tab) => ring.tabs.includes(tab))
      .map((tab) => ({ tab, queue: Promise.resolve(), loads: 0 }));
  }

  async play(): Promise<Failure | undefined> {
    for (const step of this.#history.steps) {
      await this.#begin(step);
      // Even a timer of 0 ms would let one action get ahead of the next.
      if (step.nextMs !== 0) await (step.nextMs === undefined ? this.#finishStep() : sleep(step.nextMs));
      if (this.#failure) return this.#failure;
    }
    if (this.#hasPathFault) await this.#begin({ fault: 'heal' });
    await this.#finishStep();
    return this.#failure ?? this.#check();
  }

  async #begin(step: Step): Promise<void> {
    const ring = this.#ring;
    if ('action' in step) return this.#act(step);
    if ('tab' in step) return this.#hitTab(step);
    this.#hasPathFault = step.fault !== 'heal';
    if (!('groups' in step)) return ring.heal();
    const groups = step.groups.map((group) => group.map((tab) => this.#seatOf(tab).tab));
    if (step.fault === 'slow') return ring.slow(step.ms, ...groups);
    return step.fault === 'cut' ? ring.cut(...groups) : ring.cutOneWay(groups[0] ?? [], groups[1] ?? []);
  }

  #act(step: Extract<Step, { action: string }>): void {
    const seat = this.#seatOf(step.tab);
    seat.queue = seat.queue.then(async () => {
      const call = new ActionCall(this.#history.seed, step);
      this.calls.push(call);
      this.#log.addAction(call);
      await call.run(this.#model, seat.tab);
      const { error } = call.call;
      if (isBug(error)) this.#failure ??= thrown(`The action ${step.action} of tab ${step.tab}`, error);
      if (call.state === 'returned') this.#saves.push(this.#acknowledge(call, seat));
    });
  }

  async #acknowledge(call: ActionCall, seat: Seat<T>): Promise<void> {
    const { loads, tab } = seat;
    const end = performance.now() + times.wait;
    while (seat.loads === loads && performance.now() < end) {
      const state = await tab.store.evaluate(syncStateOf).catch(() => undefined);
      if (!state || seat.loads !== loads) return;
      if (!state.saving) call.state = 'acknowledged';
      if (!state.saving) return;
      await sleep(times.poll);
    }
  }

  async #hitTab(step: Extract<Step, { fault: string; tab: number }>): Promise<void> {
    const [ring, seat] = [this.#ring, this.#seatOf(step.tab)];
    const { tab } = seat;
    if (!(await this.#within(seat.queue))) return;
    if (!('ms' in step)) {
      seat.loads += 1;
      return step.fault === 'reload' ? ring.reload(tab) : ring.crash(tab).then(() => ring.reopen(tab));
    }
    if (step.fault === 'stall') {
      await ring.freeze(tab, { silent: true });
      seat.queue = sleep(step.ms).then(() => ring.resume(tab));
      // The test may end first.
      return void seat.queue.catch(() => undefined);
    }
    this.#log.add(textOf(step));
    const script = `(${skewClock})(${dateAt}, ${JSON.stringify({ ms: step.ms, version: ++skews })})`;
    await tab.page.context().addInitScript(script);
    await tab.page.evaluate(script);
  }

  async #finishStep(): Promise<void> {
    const ended = Promise.all(this.#seats.map(({ queue }) => queue)).then(() => Promise.all(this.#saves));
    if (!(await this.#within(ended))) return;
    await (this.#hasPathFault ? sleep(times.pause) : this.#ring.converged({ timeout: times.wait }));
  }

  /** Fails the history if an action does not end. */
  async #within(ended: Promise<unknown>): Promise<boolean> {
    if (
      await withTimeout(
        times.wait,
        ended.then(() => true),
        () => false,
      )
    )
      return true;
    const advice = "See the timeline. If it waits for an element that may be gone, give Playwright's call a timeout.";
    this.#failure ??= { kind: 'wait', message: `An action has not ended after ${times.wait / 1000} s. ${advice}` };
    return false;
  }

  async #check(): Promise<Failure | undefined> {
    const end = performance.now() + times.show;
    for (;;) {
      const failure = await this.#checkOnce().catch((error: unknown) => thrown('read', error));
      if (!failure || performance.now() > end) return failure;
      await sleep(times.poll);
    }
  }

  async #checkOnce(): Promise<Failure | undefined> {
    const states = await Promise.all(this.#seats.map(async ({ tab }) => this.#model.read(tab)));
    const state = states[0] as State;
    this.state = state;
    return disagreementOf(states) ?? runCheck(this.#model, state, callsOf(this.calls));
  }

  #seatOf(tab: number): Seat<T> {
    return this.#seats[tab - 1] as Seat<T>;
  }
}
