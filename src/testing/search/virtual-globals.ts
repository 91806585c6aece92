/** Replaces the global clocks, timers and random numbers with those of the page that runs, for the time of one history. */

import { promisify } from 'node:util';
import { dateAt } from './date-at.ts';
import { thrown } from './failure.ts';
import type { Peers } from './peers.ts';
import { realNextTick } from './real-process.ts';
import type { VirtualTime } from './virtual-time.ts';
import type { Watchdog } from './watchdog.ts';

export class VirtualGlobals {
  /** The real services that the pages have used. */
  readonly used = new Set<string>();
  readonly #time: VirtualTime;
  /** By their ids. A timer that is cleared during a stall may be in its page's backlog already. */
  readonly #timers = new Map<number, { isCleared: boolean }>();
  readonly #undo: (() => void)[] = [];
  readonly #watchdog: Watchdog;

  constructor(time: VirtualTime, watchdog: Watchdog, { yjs }: Peers) {
    this.#watchdog = watchdog;
    this.#time = time;
    this.#replaceTimers();
    this.#replaceClocks();
    this.#replaceChance(yjs);
    this.#watchServices();
    this.#freeListeners();
  }

  restore(): void {
    for (const undo of this.#undo.splice(0).reverse()) undo();
  }

  #define(owner: object, name: string, descriptor: PropertyDescriptor): void {
    const before = Object.getOwnPropertyDescriptor(owner, name);
    Object.defineProperty(owner, name, { configurable: true, ...descriptor });
    this.#undo.push(() => (before ? Object.defineProperty(owner, name, before) : Reflect.deleteProperty(owner, name)));
  }

  #replace(owner: object, members: Readonly<Record<string, unknown>>): void {
    for (const [name, value] of Object.entries(members)) this.#define(owner, name, { value, writable: true });
  }

  #replaceTimers(): void {
    const time = this.#time;
    const { clock } = time;
    const setter =
      (set: typeof clock.setTimeout) =>
      (call: (...given: unknown[]) => void, ms = 0, ...given: unknown[]) => {
        const [{ page }, timer] = [time, { isCleared: false }];
        // The clock would repeat an interval of 0 ms without any time passing.
        const handle = set(() => time.enter(page, () => timer.isCleared || call(...given)), Math.max(1, ms || 0));
        this.#timers.set(Number(handle), timer);
        return handle;
      };
    const clearer = (clearReal: (handle: never) => void) => (handle: never) => {
      const timer = this.#timers.get(Number(handle));
      if (!timer) return clearReal(handle);
      timer.isCleared = true;
      clock.clearTimeout(handle);
    };
    const setVirtual = setter(clock.setTimeout);
    // A test runner's fake timers hold back ticks and microtasks until the test moves their clock.
    this.#replace(process, { nextTick: realNextTick() });
    this.#replace(globalThis, {
      setTimeout: Object.assign(setVirtual, { [promisify.custom]: (ms: number) => time.sleep(ms, time.page) }),
      setInterval: setter(clock.setInterval),
      setImmediate: (call: () => void, ...given: unknown[]) => setVirtual(call, 0, ...given),
      clearTimeout: clearer(clearTimeout),
      clearInterval: clearer(clearInterval),
      clearImmediate: clearer(globalThis.clearImmediate),
      queueMicrotask: (call: () => void) => void (this.#watchdog.isSpinning() || Promise.resolve().then(call)),
      MessageChannel: class {
        readonly port1: VirtualPort = new VirtualPort(() => this.port2);
        readonly port2: VirtualPort = new VirtualPort(() => this.port1);
      },
      // A store reports the errors of listeners by it.
      reportError: (error: unknown) => time.fail(thrown(`A listener of ${time.page.name}`, error)),
    });
    this.#replace(AbortSignal, {
      timeout(ms: number) {
        const aborter = new AbortController();
        time.post(time.page, ms, () => aborter.abort(new DOMException('The operation timed out', 'TimeoutError')));
        return aborter.signal;
      },
    });
  }

  #replaceClocks(): void {
    const time = this.#time;
    const read = (ms: number): number => {
      if (this.#watchdog.isSpinning()) throw new Error('the search has ended an endless loop');
      return ms;
    };
    this.#replace(globalThis, { Date: dateAt(Date, () => read(time.clock.now + time.page.skewMs)) });
    // Yjs and other libraries tell a date by its constructor.
    this.#replace(Date.prototype, { constructor: Date });
    this.#replace(performance, { now: () => read(time.now) });
  }

  #replaceChance(yjs: Peers['yjs']): void {
    const next = (): number => this.#time.page.chance.next();
    const hex = (digit: string): string => (digit === 'y' ? 8 + (next() >>> 30) : next() >>> 28).toString(16);
    this.#replace(Math, { random: () => next() / 2 ** 32 });
    this.#replace(crypto, {
      getRandomValues(array: ArrayBufferView) {
        const bytes = new Uint8Array(array.buffer, array.byteOffset, array.byteLength);
        for (let at = 0; at < bytes.length; at++) bytes[at] = next() >>> 24;
        return array;
      },
      randomUUID: () => 'xxxxxxxx-xxxx-4xxx-yxxx-xxxxxxxxxxxx'.replace(/[xy]/g, hex),
    });
    // Yjs orders concurrent edits by the id of each document, and has bound the real source of those when it was loaded.
    const seedId = (doc: object) =>
      Object.defineProperty(doc, 'clientID', { value: next(), writable: true, enumerable: true, configurable: true });
    if (yjs)
      this.#define(yjs.Doc.prototype, 'clientID', {
        set(this: object) {
          seedId(this);
        },
      });
  }

  /** They stay as they are, since the test may have mocked them. */
  #watchServices(): void {
    const [{ subtle }, { fetch }] = [crypto, globalThis];
    this.#define(crypto, 'subtle', { get: () => this.used.add('crypto.subtle') && subtle });
    const apply: ProxyHandler<typeof fetch>['apply'] = (...call) => this.used.add('fetch') && Reflect.apply(...call);
    if (fetch) this.#replace(globalThis, { fetch: new Proxy(fetch, { apply }) });
  }

  /** Node.js keeps a listener with a signal in memory until that aborts, with all that it refers to. The signals of an ended page never do. */
  #freeListeners(): void {
    const add = EventTarget.prototype.addEventListener;
    this.#replace(EventTarget.prototype, {
      addEventListener(this: EventTarget, ...[type, listener, options]: Parameters<typeof add>): void {
        const { signal, ...others }: AddEventListenerOptions = Object(options);
        if (signal?.aborted) return;
        add.call(this, type, listener, signal ? others : options);
        signal?.addEventListener('abort', () => this.removeEventListener(type, listener, others));
      },
    });
  }
}

/** The store yields by a message to itself. */
class VirtualPort extends EventTarget {
  onmessage: ((event: MessageEvent) => void) | null = null;
  readonly #other: () => VirtualPort;

  constructor(other: () => VirtualPort) {
    super();
    this.#other = other;
  }

  postMessage(data: unknown): void {
    setTimeout(() => {
      const event = new MessageEvent('message', { data });
      this.#other().onmessage?.(event);
      this.#other().dispatchEvent(event);
    });
  }

  start(): void {}
  close(): void {}
}
