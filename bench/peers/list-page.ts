/** The script of a page with a list: opens the room of its address at once, and reports when it shows all items. */
import { sleep } from '../../src/async/sleep.ts';
import type { Arrival, Visit } from './contender.ts';

/** An item of a to-do list. Each store merges its fields one by one. */
export type Todo = { title: string; done: boolean; likes: number };

export interface List {
  /** Resolves when the store takes the items as added. */
  add(items: readonly (readonly [id: string, item: Todo])[]): Promise<unknown>;
  remove(ids: readonly string[]): Promise<unknown>;
  /** Stores so many keys that are no items. */
  putOthers?(count: number): Promise<void>;
  rename(id: string, title: string): Promise<unknown>;
  titleOf(id: string): unknown;
  size(): number;
  /** All items as plain objects, as a view needs them. */
  items(): readonly Todo[];
}

/** `changed` is called when the list may have changed. */
type ListContender = (visit: Visit, changed: () => void) => Promise<List>;

declare global {
  /** Of `measureList`. */
  var todos: {
    readonly list: List;
    /** Adds so many items. Their ids are the numbers from `first`, or from 0. */
    fill(count: number, first?: number): Promise<void>;
    /** Adds the items in one loop. Resolves with the ms of that loop, of all the work, and of the longest task without the loop. */
    fillAtOnce(count: number): Promise<{ loop: number; all: number; task: number }>;
    addAndRemove(count: number, first: number): Promise<void>;
    /** Resolves with true at the change after which `isSo` holds, or with false after `patienceMs`. */
    until(isSo: () => boolean): Promise<boolean>;
  };
}

const patienceMs = 45_000;
/** Items that are added at once. y-webrtc sends them in one message, which a channel must take. */
const batch = 250;

/** 40 random characters. */
const newTitle = (): string => btoa(String.fromCharCode(...crypto.getRandomValues(new Uint8Array(30))));
const newTodo = (): Todo => ({ title: newTitle(), done: false, likes: 0 });

async function fill(list: List, count: number, first: number, isRemoved = false): Promise<void> {
  for (let from = 0; from < count; from += batch) {
    const ids = Array.from({ length: Math.min(batch, count - from) }, (_, at) => `${first + from + at}`);
    await list.add(ids.map((id) => [id, newTodo()]));
    if (isRemoved) await list.remove(ids);
  }
}

async function fillAtOnce(list: List, count: number): ReturnType<typeof todos.fillAtOnce> {
  const items = Array.from({ length: count }, (_, at) => [`${at}`, newTodo()] as const);
  // The browser reports no task that the debugger has started.
  await sleep(0);
  const tasks: PerformanceEntry[] = [];
  const observer = new PerformanceObserver((found) => tasks.push(...found.getEntries()));
  observer.observe({ type: 'longtask' });
  const start = performance.now();
  const adding = list.add(items);
  const loop = performance.now() - start;
  await adding;
  const all = performance.now() - start;
  await sleep(1000);
  observer.disconnect();
  const afterLoop = tasks.map(({ startTime, duration }) => Math.min(duration, startTime + duration - start - loop));
  return { loop, all, task: Math.max(0, ...afterLoop) };
}

export async function measureList(open: ListContender): Promise<void> {
  const script = performance.now();
  const visit: Visit = JSON.parse(decodeURIComponent(location.hash.slice(1)));
  const checks = new Set<() => void>();
  const until = (isSo: () => boolean): Promise<boolean> =>
    new Promise((resolve) => {
      const end = (result: boolean): void => {
        checks.delete(check);
        clearTimeout(timer);
        resolve(result);
      };
      const check = (): void => void (isSo() && end(true));
      const timer = setTimeout(() => end(false), patienceMs);
      checks.add(check);
      check();
    });
  const list = await open(visit, () => {
    for (const check of checks) check();
  });
  const isShown = (await until(() => list.size() >= visit.keys)) && list.items().length >= visit.keys;
  const all = isShown ? performance.now() : null;
  globalThis.todos = {
    list,
    fill: (count, first = 0) => fill(list, count, first),
    fillAtOnce: (count) => fillAtOnce(list, count),
    addAndRemove: (count, first) => fill(list, count, first, true),
    until,
  };
  console.log(JSON.stringify({ script, all } satisfies Arrival));
}
