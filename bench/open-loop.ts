/**
 * An open-loop load: each request starts when it is due, whether earlier ones have ended or not, and is timed from that
 * moment. So a slow ring does not get fewer requests, and its delays count ("coordinated omission").
 */
import type { Page } from '@playwright/test';
import { type Quantiles, quantiles } from './figures.ts';
import './floors.ts';
import '../e2e/support/tab.ts';

export interface Load {
  /** Requests per second of all tabs together. */
  readonly rate: number;
  /** The share of them that are puts, of new keys; the others get what is there. */
  readonly puts: number;
  readonly seconds: number;
  /** Over bare channels in place of the store: a get asks one other tab, a put is a bare put (see floors.ts). */
  readonly bare: boolean;
}

export interface LoadFigures extends Load {
  readonly get: Quantiles;
  readonly put: Quantiles;
  /** Requests per second that had succeeded when the time was over. */
  readonly goodput: number;
  /** The number of failed requests, by the name of their error. */
  readonly failed: Readonly<Record<string, number>>;
  /** Hints in all tabs, 5 s after the last request has ended. */
  readonly hints: number;
  /** Bytes and messages that all tabs sent over data channels, per request. */
  readonly bytes: number;
  readonly sends: number;
}

/** The answers that one tab got. */
interface Answers {
  readonly get: number[];
  readonly put: number[];
  readonly inTime: number;
  readonly failed: Record<string, number>;
  readonly bytes: number;
  readonly sends: number;
}

/** For each tab before its page is loaded: counts what its channels send. */
export function countSends(): void {
  const counted = { bytes: 0, sends: 0 };
  RTCDataChannel.prototype.send = new Proxy(RTCDataChannel.prototype.send, {
    apply(send, channel, [data]: [ArrayBufferView]) {
      counted.bytes += data.byteLength;
      counted.sends += 1;
      Reflect.apply(send, channel, [data]);
    },
  });
  Object.assign(globalThis, { counted });
}

/** The number of keys for the gets. */
const stock = 100;
/** The pause before hints are counted. Hints that are left then are a lasting effect of the load. */
const restMs = 5000;

export async function openLoop(pages: readonly Page[], load: Load): Promise<LoadFigures> {
  const answers = await Promise.all(
    pages.map((page) => page.evaluate(ask, { ...load, rate: load.rate / pages.length, stock })),
  );
  const sum = (of: (answers: Answers) => number): number => answers.reduce((total, each) => total + of(each), 0);
  const failed: Record<string, number> = {};
  for (const each of answers)
    for (const [name, count] of Object.entries(each.failed)) failed[name] = (failed[name] ?? 0) + count;
  await pages[0]?.waitForTimeout(restMs);
  const held = await Promise.all(pages.map((page) => page.evaluate(() => tabring.view().hints.held)));
  const requests = load.rate * load.seconds;
  return {
    ...load,
    get: quantiles(answers.flatMap(({ get }) => get)),
    put: quantiles(answers.flatMap(({ put }) => put)),
    goodput: sum(({ inTime }) => inTime) / load.seconds,
    failed,
    hints: held.reduce((total, hints) => total + hints, 0),
    bytes: sum(({ bytes }) => bytes) / requests,
    sends: sum(({ sends }) => sends) / requests,
  };
}

/** In a page. */
async function ask({ rate, puts, seconds, bare, stock }: Load & { readonly stock: number }): Promise<Answers> {
  const counted = (globalThis as { counted?: { bytes: number; sends: number } }).counted ?? { bytes: 0, sends: 0 };
  const names = Array.from({ length: stock }, () => `stock-${crypto.randomUUID()}`);
  for (const name of names) await tabring.put(name, name.padEnd(298, '.'));
  const before = { ...counted };
  const answers = { get: [] as number[], put: [] as number[], inTime: 0, failed: {} as Record<string, number> };
  const start = performance.now();
  const end = start + seconds * 1000;
  const askStore = (kind: 'get' | 'put', key: string): Promise<unknown> =>
    kind === 'get' ? tabring.get(key) : tabring.put(key, key.padEnd(298, '.'));
  const askFloor = (kind: 'get' | 'put'): Promise<unknown> => {
    const value = new Uint8Array(300);
    return kind === 'get'
      ? floor.ask('echo', value, 1)
      : Promise.all([floor.ask('commit', value, 2), floor.commit(value)]);
  };
  const request = async (kind: 'get' | 'put', due: number): Promise<void> => {
    const key = `${kind === 'get' ? names[Math.floor(Math.random() * names.length)] : `load-${crypto.randomUUID()}`}`;
    try {
      await (bare ? askFloor(kind) : askStore(kind, key));
      const now = performance.now();
      answers[kind].push(now - due);
      if (now <= end) answers.inTime += 1;
    } catch (error) {
      const name = error instanceof Error ? error.name : String(error);
      answers.failed[name] = (answers.failed[name] ?? 0) + 1;
    }
  };
  const all: Promise<void>[] = [];
  const count = Math.round(rate * seconds);
  for (let asked = 0; asked < count; ) {
    for (; asked < count && start + (asked * 1000) / rate <= performance.now(); asked++) {
      const isPut = Math.floor((asked + 1) * puts) > Math.floor(asked * puts);
      all.push(request(isPut ? 'put' : 'get', start + (asked * 1000) / rate));
    }
    const next = start + (asked * 1000) / rate - performance.now();
    await new Promise((resolve) => setTimeout(resolve, next));
  }
  await Promise.all(all);
  return { ...answers, bytes: counted.bytes - before.bytes, sends: counted.sends - before.sends };
}
