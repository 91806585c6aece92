/** Replaces the time, the chance and the browser's globals of this process. It must load before the product and its libraries. */
import nodeCrypto from 'node:crypto';
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { Readable, Writable } from 'node:stream';
import timers from 'node:timers/promises';
import threads from 'node:worker_threads';
import { SeededRandom } from '../../world/random.ts';
import { clock } from './clock.ts';
import { runningProgram } from './program.ts';

/** The wall time at which each run begins. */
const epoch = 1_800_000_000_000;

/** In ms. Each task takes some time, so that a loop of tasks reaches its deadline. */
const taskMs = 0.125;

let random = new SeededRandom(0);

export function seedPlatform(seed: number): void {
  random = new SeededRandom(seed);
}

class Timer {
  readonly #program = runningProgram();
  readonly #ring: () => void;
  readonly #ms: number;
  /** Only the task of the latest start rings. */
  #starts = 0;

  constructor(ring: () => void, ms = 0) {
    this.#ring = ring;
    this.#ms = Math.max(ms, taskMs);
    this.refresh();
  }

  refresh(): this {
    const start = ++this.#starts;
    const ring = (): unknown => start === this.#starts && this.#ring();
    clock.after(this.#ms, () => start === this.#starts && (this.#program ? this.#program.step(ring) : ring()));
    return this;
  }

  close(): void {
    this.#starts++;
  }

  ref(): this {
    return this;
  }

  unref(): this {
    return this;
  }
}

const later = <T>(ms: number, result?: T) => new Promise((resolve) => new Timer(() => resolve(result), ms));
const clear = (timer: Timer | undefined): void => timer?.close?.();
const wallTime = (): number => epoch + Math.floor(clock.now) + (runningProgram()?.machine.skewMs ?? 0);

function fill<T extends ArrayBufferView>(array: T): T {
  const bytes = new Uint8Array(array.buffer, array.byteOffset, array.byteLength);
  for (let at = 0; at < bytes.length; at++) bytes[at] = 256 * random.fraction();
  return array;
}

Date.now = wallTime;
performance.now = () => clock.now - (runningProgram()?.startedAt ?? 0);
Math.random = () => random.fraction();
AbortSignal.timeout = (ms) => {
  const controller = new AbortController();
  new Timer(() => controller.abort(new DOMException('The operation timed out.', 'TimeoutError')), ms);
  return controller.signal;
};

Object.assign(globalThis, {
  Date: new Proxy(Date, {
    construct: (real, given) => Reflect.construct(real, given.length > 0 ? given : [wallTime()]),
  }),
  setTimeout: (ring: (...given: unknown[]) => void, ms?: number, ...given: unknown[]) =>
    new Timer(() => ring(...given), ms),
  setInterval(ring: () => void, ms: number) {
    const timer: Timer = new Timer(() => timer.refresh() && ring(), ms);
    return timer;
  },
  // In a tab, only fake-indexeddb calls this. Its tasks are the browser's, and outlast the tab.
  setImmediate: (task: () => void) => (globalThis.document ? clock.after(taskMs, task) : new Timer(task)),
  clearTimeout: clear,
  clearInterval: clear,
  clearImmediate: clear,
  fetch: () => Promise.reject(new TypeError('a history has no HTTP')),
  MessageChannel: class {
    readonly port1 = { onmessage() {}, close() {} };
    readonly port2 = { postMessage: () => new Timer(() => this.port1.onmessage()), close() {} };
  },
});

Object.assign(crypto, { getRandomValues: fill });
Object.assign(crypto.subtle, {
  digest: (algorithm: string, bytes: Uint8Array) =>
    later(1, new Uint8Array(nodeCrypto.createHash(algorithm).update(bytes).digest()).buffer),
});
Object.assign(nodeCrypto, { randomBytes: (length: number) => fill(Buffer.alloc(length)) });
Object.assign(timers, { setTimeout: later, setImmediate: () => later(0) });
// The keeper checks a large file on a real thread, which the virtual clock would leave far behind.
threads.Worker = class extends threads.Worker {
  constructor(...given: ConstructorParameters<typeof threads.Worker>) {
    super(...given);
    clock.waitFor(new Promise((resolve) => this.once('exit', resolve)));
  }
};
// Backups stream their files, which must not depend on the real machine's threads either.
Object.assign(fs, {
  createReadStream: (path: string) => Readable.from([fs.readFileSync(path)]),
  createWriteStream: (path: string) =>
    new Writable({ write: (bytes, _, done) => done(void fs.appendFileSync(path, bytes)) }),
});
syncBuiltinESMExports();

const { arrayBuffer } = Blob.prototype;
Blob.prototype.arrayBuffer = function () {
  const reading = arrayBuffer.call(this);
  clock.waitFor(reading);
  return later(2).then(() => reading);
};

// Node keeps a listener with a `signal` in a global registry. A killed tab never aborts that, so its whole history would stay in memory.
const { addEventListener } = EventTarget.prototype;
EventTarget.prototype.addEventListener = function (type, listener, options) {
  if (typeof options !== 'object' || !options.signal) return addEventListener.call(this, type, listener, options);
  const { signal, ...rest } = options;
  if (signal.aborted) return;
  addEventListener.call(this, type, listener, rest);
  signal.addEventListener('abort', () => this.removeEventListener(type, listener, rest), { once: true });
};

export const tabGlobals = [
  'addEventListener',
  'removeEventListener',
  'dispatchEvent',
  'document',
  'navigator',
  'location',
  'history',
  'localStorage',
  'sessionStorage',
  'indexedDB',
  'BroadcastChannel',
  'WebSocket',
  'RTCPeerConnection',
  'RTCSessionDescription',
  'RTCIceCandidate',
] as const;

for (const name of tabGlobals) Object.defineProperty(globalThis, name, { get: () => runningProgram()?.globals[name] });
