/** Plays one history on real stores in virtual time: opens the tabs, takes the steps, heals, and waits until all tabs agree. */

import { covers, includes } from '../../core/dynamo/version/seen.ts';
import { type KeyState, versionAt } from '../../core/dynamo/version/state.ts';
import { faultPortOf, internalsOf } from '../../store/internals.ts';
import type { OwnWrite } from '../timeline/own-writes.ts';
import { type Happening, type IsStored, timelineOf } from '../timeline/timeline.ts';
import type { Step } from './api.ts';
import { ActionCall, callsOf, isBug, runCheck } from './calls.ts';
import type { Concurrency } from './coverage.ts';
import { disagreementOf, type Failure, thrown } from './failure.ts';
import { isolated, type Traces } from './isolation.ts';
import type { Peers } from './peers.ts';
import { type History, numbersTo, textOf } from './steps.ts';
import { VirtualGlobals } from './virtual-globals.ts';
import { type PathFault, VirtualPorts } from './virtual-ports.ts';
import { type Application, VirtualTab, type World } from './virtual-tab.ts';
import { VirtualTime } from './virtual-time.ts';
import { Watchdog } from './watchdog.ts';

export interface Outcome {
  readonly failure: Failure | undefined;
  readonly calls: readonly ActionCall[];
  readonly concurrency: Concurrency;
  /** A measure of the history's cost that is the same on every machine. */
  readonly tasks: number;
  timeline(): string;
}

/** In virtual ms. */
const times = {
  /** The longest wait for a step, and then for the tabs to sync. */
  step: 20_000,
  /** After a step, if a fault keeps the tabs from syncing. */
  pause: 1000,
  /** The tabs are at rest if their data has not changed for this time. So delayed saves and renders come before the check. */
  rest: 10_000,
  /** An application that writes at intervals never comes to rest, and is checked after this time. */
  restless: 60_000,
  /** The longest wait for an opening, and for the tabs to come to rest. */
  end: 120_000,
  longestPoll: 1000,
};

/** Since the last step. Beyond these, the tabs are taken to be in an endless loop. `writesPerSecond`: of one key by each tab, without rest. */
const most = { writesOfKey: 1000, writesPerSecond: 2, tasks: 200_000 };

/** A document's edits have a key each. */
const subjectOf = (key: string): string => /^yjs\/[^/]*/.exec(key)?.[0] ?? key;

/** `seed` chooses the node ids, the latencies and the pages' random numbers. The picks follow the history's own seed. */
export async function play(
  application: Application,
  history: History,
  peers: Peers,
  seed = history.seed,
): Promise<Outcome> {
  const ring = new VirtualRing(application, history, peers, seed);
  const traces = await isolated(() => ring.play());
  const { calls, concurrency, time, state } = ring;
  const failure = ring.failureWith(traces) ?? (await runCheck(application, state, callsOf(calls)));
  return { failure, calls, concurrency, tasks: time.tasks, timeline: () => ring.timeline() };
}

class VirtualRing implements World {
  readonly application: Application;
  readonly seed: number;
  readonly time: VirtualTime;
  readonly ports: VirtualPorts;
  readonly calls: ActionCall[] = [];
  readonly concurrency = { ofAnyKey: false, ofOneKey: false };
  /** On which the tabs agree in the end. */
  state: unknown;
  readonly #history: History;
  readonly #peers: Peers;
  readonly #watchdog: Watchdog;
  readonly #tabs: VirtualTab[] = [];
  readonly #happenings: (Happening | { readonly ms: number; readonly call: ActionCall })[] = [];
  /** The last write of each key by each tab. */
  readonly #latest = new Map<string, Map<VirtualTab, OwnWrite>>();
  #sinceStep = { tasks: 0, writes: new Map<string, number>() };
  /** When a tab has last made or stored a change. */
  #busyAt = 0;
  #globals: VirtualGlobals | undefined;

  constructor(application: Application, history: History, peers: Peers, seed: number) {
    this.application = application;
    this.#history = history;
    this.#peers = peers;
    this.seed = seed;
    this.time = new VirtualTime(peers, seed);
    this.#watchdog = new Watchdog(this.time);
    this.ports = new VirtualPorts(this.time, seed);
  }

  async play(): Promise<void> {
    this.#watchdog.beginStep();
    this.#globals = new VirtualGlobals(this.time, this.#watchdog, this.#peers);
    const checkLoop = () => this.time.tasks - this.#sinceStep.tasks > most.tasks && this.time.fail(this.#loop());
    await this.time.run(() => this.#main(), checkLoop).finally(() => this.#globals?.restore());
  }

  timeline(): string {
    const happenings = this.#happenings.map((each) => ('call' in each ? { ms: each.ms, text: each.call.text } : each));
    const isStored: IsStored = (key, dot) => this.#tabs.some((tab) => versionAt(stateOf(tab, key).live, dot));
    return timelineOf(happenings, isStored, this.state);
  }

  /** A wait for the real world never ends in virtual time, so that is the better explanation. */
  failureWith({ uncaught, io, hasRealTimer }: Traces): Failure | undefined {
    const { failure } = this.time;
    const suspects = [...(this.#globals?.used ?? []), ...(hasRealTimer ? ['a timer of node:timers'] : [])];
    const used = failure?.kind === 'wait' ? [...io, ...suspects] : io;
    const advice = 'Real I/O never ends in virtual time. Replace it with a mock, or do it before the search.';
    const message = `The application uses real I/O: ${used.join(', ')}. ${advice}`;
    if (used.length > 0) return { kind: 'io', message: [message, failure?.message.split('\n')[0]].join('\n').trim() };
    return uncaught.length > 0 && failure?.kind !== 'spin'
      ? thrown('A promise or a listener without a handler', uncaught[0])
      : failure;
  }

  changed(): void {
    this.#busyAt = this.time.now;
  }

  wrote(tab: VirtualTab, write: OwnWrite): void {
    const { key } = write;
    this.changed();
    this.#happenings.push({ ms: this.time.now, tab: tab.name, write });
    if (this.calls.length > 0 && !this.concurrency.ofOneKey) this.#noteConcurrency(tab, write);
    this.#latest.getOrInsert(key, new Map()).set(tab, write);
    const { writes } = this.#sinceStep;
    const count = (writes.get(subjectOf(key)) ?? 0) + 1;
    writes.set(subjectOf(key), count);
    if (count > most.writesOfKey) this.time.fail(this.#loop());
  }

  #noteConcurrency(tab: VirtualTab, { key, context }: OwnWrite): void {
    // Many keys would make each write slow.
    const related = this.concurrency.ofAnyKey && subjectOf(key) === key ? [key] : this.#latest.keys();
    for (const other of related) {
      const seen = other === key ? context : stateOf(tab, other).seen;
      const isLacking = [...(this.#latest.get(other) ?? [])].some(([by, { dot }]) => by !== tab && !covers(seen, dot));
      this.concurrency.ofAnyKey ||= isLacking;
      this.concurrency.ofOneKey ||= isLacking && subjectOf(other) === subjectOf(key);
    }
  }

  async #main(): Promise<void> {
    for (const number of numbersTo(this.#history.tabs)) {
      this.#tabs.push(new VirtualTab(number, this));
      if (!(await this.#until(() => this.#tabs.every(({ store }) => store), times.end))) return this.#failWaiting();
    }
    if (!(await this.#until(this.#areIdle, times.end))) return this.#failWaiting();
    await this.#until(this.#areSynced, times.step);
    for (const step of this.#history.steps) {
      this.#begin(step);
      await (step.nextMs === undefined ? this.#finishStep() : this.time.sleep(step.nextMs));
    }
    if (this.ports.faults.length > 0) this.#begin({ fault: 'heal' });
    await this.#agree();
  }

  #begin(step: Step): void {
    const { time, ports } = this;
    const tab = 'tab' in step ? this.#tabs[step.tab - 1] : undefined;
    this.#watchdog.beginStep();
    this.#sinceStep = { tasks: time.tasks, writes: new Map() };
    if ('action' in step) return tab?.act(step.action, () => this.#noted(new ActionCall(this.#history.seed, step)));
    this.#happenings.push({ ms: time.now, text: textOf(step) });
    if ('groups' in step || step.fault === 'heal') this.#setFaults('groups' in step ? [...ports.faults, step] : []);
    else if (!tab) return;
    else if (step.fault === 'clock') tab.page.skewMs = step.ms;
    else if (step.fault === 'stall') tab.page.stalledUntil = Math.max(tab.page.stalledUntil, time.now + step.ms);
    else tab.restart(step.fault === 'crash');
  }

  #noted(call: ActionCall): ActionCall {
    this.calls.push(call);
    this.#happenings.push({ ms: this.time.now, call });
    return call;
  }

  #setFaults(faults: readonly PathFault[]): void {
    this.ports.faults = faults;
    for (const tab of this.#tabs) tab.followCuts();
  }

  async #finishStep(): Promise<void> {
    await this.#until(this.#areIdle, times.step);
    await (this.ports.faults.length > 0 ? this.time.sleep(times.pause) : this.#until(this.#areSynced, times.step));
  }

  async #agree(): Promise<void> {
    const { time } = this;
    if (!(await this.#until(this.#areIdle, times.end))) return this.#failWaiting();
    const end = time.now + times.end;
    this.#busyAt = time.now;
    const restless = time.now + times.restless;
    const mostWrites = (most.writesPerSecond * this.#tabs.length * times.restless) / 1000;
    const isCalm = () => time.now >= restless && this.#busiestKey()[1] <= mostWrites;
    const isAtRest = () => (time.now >= this.#busyAt + times.rest || isCalm()) && this.#areIdle();
    let failure: Failure | undefined;
    while (time.now < end) {
      if (!(await this.#until(isAtRest, end - time.now))) return time.fail(failure ?? this.#loop());
      const wasSynced = this.#areSynced();
      failure = await this.#readAll();
      if (!failure && wasSynced) return;
      this.#busyAt = time.now;
      await time.sleep(times.pause);
    }
    time.fail(failure?.kind === 'error' || this.#areSynced() ? (failure ?? this.#loop()) : this.#unsynced());
  }

  async #readAll(): Promise<Failure | undefined> {
    const outcomes: PromiseSettledResult<unknown>[] = [];
    for (const [at, tab] of this.#tabs.entries())
      tab.read((outcome) => {
        outcomes[at] = outcome;
      });
    if (!(await this.#until(this.#areIdle, times.end))) this.#failWaiting();
    const states = outcomes.map((outcome) => (outcome.status === 'fulfilled' ? outcome.value : undefined));
    [this.state] = states;
    for (const [at, outcome] of outcomes.entries()) {
      if (outcome?.status !== 'rejected') continue;
      const failure = thrown(`The read of tab ${at + 1}`, outcome.reason);
      if (isBug(outcome.reason)) this.time.fail(failure);
      return failure;
    }
    return disagreementOf(states);
  }

  /** Resolves with false if the time runs out. */
  async #until(isSo: () => boolean, withinMs: number): Promise<boolean> {
    const end = this.time.now + withinMs;
    for (let waited = 0; !isSo();) {
      if (this.time.now >= end) return false;
      const ms = Math.min(times.longestPoll, 10 + Math.ceil(waited / 4));
      await this.time.sleep(ms);
      waited += ms;
    }
    return true;
  }

  readonly #areIdle = (): boolean => this.#tabs.every(({ isIdle }) => isIdle);

  readonly #areSynced = (): boolean => [...this.#latest.keys()].every(this.#isSynced);

  /** Whether each tab that owns or holds the key has all writes of it that any tab has. */
  readonly #isSynced = (key: string): boolean => {
    const clocks = this.#tabs.map((tab) => stateOf(tab, key).seen);
    const isBehind = (at: number) => !clocks.every((seen) => includes(clocks[at] ?? [], seen));
    return this.#tabs.every(({ store }, at) => store && !(isBehind(at) && faultPortOf(store).versions(key)));
  };

  #failWaiting(): void {
    const tab = this.#tabs.find(({ isIdle }) => !isIdle);
    const [wait] = tab?.waits ?? [];
    if (wait === undefined) return this.time.fail(this.#loop());
    const message = `In ${tab?.name}, ${wait} has not ended after ${times.end / 1000} s of virtual time without faults.`;
    const causes = 'It waits for a promise that nothing resolves, or for real work such as import() or reading a Blob.';
    this.time.fail({ kind: 'wait', message: `${message}\n${causes}` });
  }

  #busiestKey(): readonly [key: string, writes: number] {
    return [...this.#sinceStep.writes].reduce((most, each) => (each[1] > most[1] ? each : most), ['', 0]);
  }

  #loop(): Failure {
    const [key, count] = this.#busiestKey();
    const total = [...this.#sinceStep.writes.values()].reduce((sum, each) => sum + each, 0);
    const cause =
      total > 10
        ? `They have written ${total} times since the last step, ${count} times to ${JSON.stringify(key)}. Look for code that answers each change with a write.`
        : 'They hardly write, so look for a timer or a read that repeats at once. If there is none, report this as a bug in Tabring.';
    return { kind: 'loop', message: `The tabs are in an endless loop of messages. ${cause}` };
  }

  #unsynced(): Failure {
    const keys = [...this.#latest.keys()].filter((key) => !this.#isSynced(key));
    const message = `The stores have different versions of ${JSON.stringify(keys)} after ${times.end / 1000} s without faults`;
    return { kind: 'disagreement', message: `${message}. Please report this as a bug in Tabring.` };
  }
}

const stateOf = ({ store }: VirtualTab, key: string): KeyState =>
  store ? internalsOf(store).steps().state(key) : { seen: [], live: [] };
