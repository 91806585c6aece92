/**
 * A tab or a server process. All programs share the product's modules, and the globals answer for the program that runs.
 * Invariant: the platform calls a program only through `step`, so a killed program runs no further, and a frozen one waits.
 */
import { AsyncLocalStorage } from 'node:async_hooks';
import { clock } from './clock.ts';
import type { Connection } from './connection.ts';

export interface Machine {
  readonly connection: Connection;
  /** By how many ms its wall clock is ahead. */
  skewMs: number;
}

const running = new AsyncLocalStorage<Program | undefined>();

/** Undefined in the code of the history itself. */
export const runningProgram = (): Program | undefined => running.getStore();

export const outsidePrograms = <T>(work: () => T): T => running.run(undefined, work);

export function callingProgram(): Program {
  const program = running.getStore();
  if (program === undefined) throw new Error('the product was called outside of a tab: wrap the call in `tab.do`');
  return program;
}

export class Program {
  readonly name: string;
  readonly machine: Machine;
  readonly startedAt = clock.now;
  /** The globals that only a tab has. */
  globals: Readonly<Record<string, unknown>> = {};
  /** Since when it has run without a break. */
  resumedAt = clock.now;
  #state: 'running' | 'frozen' | 'ended' = 'running';
  #stepsLeft = Number.POSITIVE_INFINITY;
  #interrupt = (): void => undefined;
  readonly #waiting: (() => void)[] = [];
  readonly #cleanUps: (() => void)[] = [];
  readonly ended = new Promise<undefined>((resolve) => this.atEnd(() => resolve(undefined)));

  constructor(name: string, machine: Machine) {
    this.name = name;
    this.machine = machine;
  }

  get state(): 'running' | 'frozen' | 'ended' {
    return this.#state;
  }

  /** Calls the product as this program. */
  call<T>(work: () => T): T {
    return running.run(this, work);
  }

  /** Like `call`. Resolves with undefined if the program ends first. */
  async do<T>(work: () => T | Promise<T>): Promise<T | undefined> {
    if (this.#state === 'ended') return undefined;
    // The result of `putMany` begins its work in `then`, which must run as this program too.
    return Promise.race([this.call(() => Promise.resolve(work())), this.ended]);
  }

  /** One timer, message or event of the disk. */
  step(task: () => void): void {
    if (this.#state === 'frozen') this.#waiting.push(task);
    if (this.#state !== 'running') return;
    if (--this.#stepsLeft === 0) clock.after(0, this.#interrupt);
    running.run(this, task);
  }

  after(ms: number, task: () => void): void {
    clock.after(ms, () => this.step(task));
  }

  /** Interrupts the program after so many further steps, at least 1. */
  afterSteps(steps: number, interrupt = (): void => this.kill()): void {
    this.#stepsLeft = steps;
    this.#interrupt = interrupt;
  }

  freeze(): void {
    if (this.#state !== 'running') return;
    this.#state = 'frozen';
  }

  resume(): void {
    if (this.#state !== 'frozen') return;
    this.#state = 'running';
    this.resumedAt = clock.now;
    for (const task of this.#waiting.splice(0)) this.after(0, task);
  }

  /** The system frees a resource of the program. */
  atEnd(cleanUp: () => void): void {
    if (this.#state === 'ended') outsidePrograms(cleanUp);
    else this.#cleanUps.push(cleanUp);
  }

  /** The program gets no last event. */
  kill(): void {
    this.#state = 'ended';
    for (const cleanUp of this.#cleanUps.splice(0)) outsidePrograms(cleanUp);
  }
}

/**
 * Stands for one object in each program.
 * @public bundle.ts writes its calls into the product.
 */
export function perProgram(create: () => object): object {
  const objects = new WeakMap<object, object>();
  const own = (): object => {
    const owner = runningProgram() ?? objects;
    const object = objects.get(owner) ?? create();
    objects.set(owner, object);
    return object;
  };
  const get = (_: object, name: PropertyKey): unknown => {
    const member = Reflect.get(own(), name);
    return typeof member === 'function' ? member.bind(own()) : member;
  };
  return new Proxy({}, { get, set: (_, name, value) => Reflect.set(own(), name, value) });
}

/** Dispatches an event with these fields, also to a handler such as `onmessage`. */
export function emit(target: EventTarget, type: string, fields: object = {}): void {
  const event = Object.assign(new Event(type), fields);
  Reflect.get(target, `on${type}`)?.call(target, event);
  target.dispatchEvent(event);
}
