/**
 * The script of a page under load. Each request starts when it is due, whether earlier ones have ended or not, and is timed from that
 * moment. So a slow ring does not get fewer requests, and its delays count ("coordinated omission").
 */
import type { Arrival } from '../peers/contender.ts';
import { level, type Misses } from './level.ts';

export interface Member {
  /** The number of tabs in its ring, itself included. */
  tabs(): number;
  get(key: string): Promise<unknown>;
  put(key: string, value: string): Promise<unknown>;
}

export interface Load {
  /** Requests per second of this tab. Every second one is a put of a new key. */
  readonly rate: number;
  /** In seconds. The measured time follows the warm-up without a break. */
  readonly warmUp: number;
  readonly measured: number;
}

type Kind = 'get' | 'put';

interface Request {
  readonly kind: Kind;
  readonly due: number;
}

declare global {
  /** Of `offerLoad`. */
  var load: {
    tabs(): number;
    /** Puts the keys that the gets of this tab ask for. */
    fill(): Promise<void>;
    start(load: Load): void;
    /** `isOver`: every request has ended or is late. */
    progress(): Misses & { readonly isOver: boolean };
    /** The ms of each measured request. One that is under way counts with its age. */
    times(kind: Kind): number[];
  };
}

const stockKeys = 25;
/** JSON's quotes make it 300 bytes. */
const valueFor = (key: string): string => key.padEnd(298, '.');

export function offerLoad(member: Member): void {
  const stock = Array.from({ length: stockKeys }, () => `stock-${crypto.randomUUID()}`);
  const underWay = new Set<Request>();
  const times: Record<Kind, number[]> = { get: [], put: [] };
  const late = { get: 0, put: 0 };
  let failed = 0;
  let hasAskedAll = false;

  function ask(kind: Kind): Promise<unknown> {
    if (kind === 'get') return member.get(stock[Math.floor(Math.random() * stock.length)] ?? '');
    const key = `load-${crypto.randomUUID()}`;
    return member.put(key, valueFor(key));
  }

  async function measure(request: Request): Promise<void> {
    underWay.add(request);
    try {
      await ask(request.kind);
      const ms = performance.now() - request.due;
      times[request.kind].push(ms);
      if (ms > level.ms) late[request.kind] += 1;
    } catch {
      failed += 1;
    }
    underWay.delete(request);
  }

  async function run({ rate, warmUp, measured }: Load): Promise<void> {
    const start = performance.now();
    for (let at = 0; at < rate * (warmUp + measured); at++) {
      const due = start + (1000 * at) / rate;
      const early = due - performance.now();
      if (early > 0) await new Promise((resolve) => setTimeout(resolve, Math.ceil(early)));
      const kind = at % 2 === 0 ? 'get' : 'put';
      if (at < rate * warmUp) ask(kind).catch(() => undefined);
      else void measure({ kind, due });
    }
    hasAskedAll = true;
  }

  const agesOf = (wanted: Kind): number[] =>
    [...underWay].filter(({ kind }) => kind === wanted).map(({ due }) => performance.now() - due);

  globalThis.load = {
    tabs: member.tabs,
    async fill() {
      await Promise.all(stock.map((key) => member.put(key, valueFor(key))));
    },
    start: (load) => void run(load),
    progress() {
      const gets = agesOf('get').filter((ms) => ms > level.ms).length;
      const puts = agesOf('put').filter((ms) => ms > level.ms).length;
      const isOver = hasAskedAll && gets + puts === underWay.size;
      return { lateGets: late.get + gets, latePuts: late.put + puts, failed, isOver };
    },
    times: (kind) => [...times[kind], ...agesOf(kind)],
  };
  console.log(JSON.stringify({ script: performance.now(), all: null } satisfies Arrival));
}
