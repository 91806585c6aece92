/**
 * The event loop of a history. Each task belongs to one page, and so do the microtasks that follow it. That page's clock, random
 * numbers and timers are then the global ones. Invariant: a history never yields to the real event loop, so no other code sees virtual time, and
 * no real event reaches a page.
 */

import { swapLastIdTime } from '../../collection/editing/new-id.ts';
import { Chance } from './chance.ts';
import { type Failure, thrown } from './failure.ts';
import type { Peers } from './peers.ts';
import { realNextTick } from './real-process.ts';

/** A history begins at this wall time on every machine. */
const epoch = Date.UTC(2027, 0, 4, 12);

type Task = () => void;

/** One load of a tab. When it has ended, none of its code runs again, as in a browser. */
export class VirtualPage {
  readonly name: string;
  readonly chance: Chance;
  hasEnded = false;
  /** How far its wall clock is ahead. */
  skewMs = 0;
  stalledUntil = 0;
  /** The tasks that came during a stall. */
  readonly backlog: Task[] = [];
  /** The state of `collection.newId`, which a browser has for each page. */
  lastIdTime = 0;

  constructor(name: string, chance: Chance) {
    this.name = name;
    this.chance = chance;
  }
}

export class VirtualTime {
  /** The page whose code runs. */
  page: VirtualPage;
  /** The first one. It ends the history. */
  failure: Failure | undefined;
  /** How many tasks have run. */
  tasks = 0;
  readonly clock: ReturnType<Peers['timers']['createClock']>;
  readonly #test: VirtualPage;

  constructor({ timers }: Peers, seed: number) {
    this.clock = timers.createClock(epoch);
    this.#test = new VirtualPage('the test', new Chance(seed, 'test'));
    this.page = this.#test;
  }

  /** In ms since the history began. */
  get now(): number {
    return this.clock.now - epoch;
  }

  fail(failure: Failure): void {
    this.failure ??= failure;
  }

  /** Runs a task of the page after `ms`. Tasks for the same time keep their order. */
  post(page: VirtualPage, ms: number, task: Task) {
    return this.clock.setTimeout(() => this.enter(page, task), ms);
  }

  /** Call it only as the clock's task. */
  enter(page: VirtualPage, task: Task): void {
    if (page.hasEnded) return;
    if (page.stalledUntil <= this.now && page.backlog.length === 0) return this.#run(page, task);
    if (page.backlog.push(task) === 1) this.#catchUp(page);
  }

  /** Resolves in a task of the page, or never if the page ends. */
  sleep(ms: number, page = this.#test): Promise<void> {
    return new Promise((resolve) => this.post(page, ms, resolve));
  }

  /** Lets time pass until `main` has ended, or the history has failed. `onTask` runs before each task. */
  async run(main: () => Promise<void>, onTask: () => void): Promise<void> {
    let hasEnded = false;
    const ending = main().finally(() => {
      hasEnded = true;
    });
    const realIdTime = swapLastIdTime(0);
    const nextTick = realNextTick();
    // Node.js runs a tick once there is no microtask left.
    for (await new Promise(nextTick); !hasEnded && !this.failure; await new Promise(nextTick)) {
      this.tasks += 1;
      onTask();
      this.clock.next();
    }
    swapLastIdTime(realIdTime);
    if (hasEnded) await ending;
  }

  #catchUp(page: VirtualPage): void {
    this.clock.setTimeout(() => {
      const task = page.stalledUntil <= this.now && !page.hasEnded ? page.backlog.shift() : undefined;
      if (page.backlog.length > 0 && !page.hasEnded) this.#catchUp(page);
      if (task) this.#run(page, task);
    }, page.stalledUntil - this.now);
  }

  #run(page: VirtualPage, task: Task): void {
    if (page !== this.page) this.page.lastIdTime = swapLastIdTime(page.lastIdTime);
    this.page = page;
    try {
      task();
    } catch (error) {
      this.fail(thrown(`A timer of ${page.name}`, error));
    }
  }
}
