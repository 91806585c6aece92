/** The script of a measured page: opens the room of its address at once, and reports how long that took. */
import type { Arrival, Contender, Visit } from './contender.ts';

/** Bytes of a value. They are random, so that compression gains nothing. */
const valueBytes = 300;
const pollMs = 5;

const newValue = (): string => btoa(String.fromCharCode(...crypto.getRandomValues(new Uint8Array(valueBytes * 0.75))));

async function timeOf(isSo: () => boolean | Promise<boolean>): Promise<number> {
  while (!(await isSo())) await new Promise((resolve) => setTimeout(resolve, pollMs));
  return performance.now();
}

export async function measure(open: Contender): Promise<void> {
  const script = performance.now();
  const { room, signaling, keys }: Visit = JSON.parse(decodeURIComponent(location.hash.slice(1)));
  const awaited = new Map<string, () => void>();
  const replica = await open(room, signaling, (key) => awaited.get(key)?.());
  const [first, all, put] = await Promise.all([
    timeOf(() => keys === 0 || replica.finds('there 0')),
    timeOf(() => keys === 0 || replica.held() > keys),
    replica.put('own', newValue()).then(() => performance.now()),
  ]);
  globalThis.contest = {
    replica,
    write: (prefix, count) => replica.putAll(Array.from({ length: count }, (_, at) => [`${prefix} ${at}`, newValue()])),
    changeOf: (key) => new Promise((resolve) => awaited.set(key, resolve)),
  };
  console.log(JSON.stringify({ script, put, first, all } satisfies Arrival));
}
