/**
 * An open-loop load: each request starts when it is due, whether earlier ones have ended or not, and is timed from that
 * moment. So a slow ring does not get fewer requests, and its delays count ("coordinated omission").
 */
import type { Page } from '@playwright/test';
import { type Costs, meter } from './costs.ts';
import { type Quantiles, quantiles } from './figures.ts';
import './floors.ts';
import '../e2e/support/tab.ts';

declare global {
  /** The keys that the gets of this page ask for. */
  var stock: readonly string[];
}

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
  /** Hints in all tabs, after the rest that follows the load. */
  readonly hints: number;
  /** Of all tabs, for each request. */
  readonly costs: Costs;
}

/** The answers that one tab got. */
interface Answers {
  readonly get: number[];
  readonly put: number[];
  readonly inTime: number;
  readonly failed: Record<string, number>;
}

/** The number of keys for the gets. */
const stockKeys = 100;

/** Puts the keys that the gets of each tab ask for. */
export async function fillStock(pages: readonly Page[]): Promise<void> {
  const fill = async (count: number): Promise<void> => {
    globalThis.stock = Array.from({ length: count }, () => `stock-${crypto.randomUUID()}`);
    for (const key of stock) await tabring.put(key, key.padEnd(298, '.'));
  };
  await Promise.all(pages.map((page) => page.evaluate(fill, stockKeys)));
}

/** Needs `fillStock`. Hints are counted `restMs` after the load: those that are left then are a lasting effect of it. */
export async function openLoop(pages: readonly Page[], load: Load, restMs = 0): Promise<LoadFigures> {
  const costsOf = await meter(pages);
  const answers = await Promise.all(
    pages.map((page) => page.evaluate(ask, { ...load, rate: load.rate / pages.length })),
  );
  const costs = await costsOf(load.rate * load.seconds);
  const sum = (of: (answers: Answers) => number): number => answers.reduce((total, each) => total + of(each), 0);
  const failed: Record<string, number> = {};
  for (const each of answers)
    for (const [name, count] of Object.entries(each.failed)) failed[name] = (failed[name] ?? 0) + count;
  await pages[0]?.waitForTimeout(restMs);
  const held = await Promise.all(pages.map((page) => page.evaluate(() => tabring.view().hints.held)));
  return {
    ...load,
    get: quantiles(answers.flatMap(({ get }) => get)),
    put: quantiles(answers.flatMap(({ put }) => put)),
    goodput: sum(({ inTime }) => inTime) / load.seconds,
    failed,
    hints: held.reduce((total, hints) => total + hints, 0),
    costs,
  };
}

/** In a page. */
export async function ask({ rate, puts, seconds, bare }: Load): Promise<Answers> {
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
    const key = `${kind === 'get' ? stock[Math.floor(Math.random() * stock.length)] : `load-${crypto.randomUUID()}`}`;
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
  return answers;
}
