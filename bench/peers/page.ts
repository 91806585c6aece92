/** The script of a measured page: opens the room of its address at once, and reports how long that took. */
import type { Contender, KeysArrival, Visit } from './contender.ts';

/** Bytes of a value. They are random, so that compression gains nothing. */
const valueBytes = 300;
const pollMs = 5;

const newValue = (): string => btoa(String.fromCharCode(...crypto.getRandomValues(new Uint8Array(valueBytes * 0.75))));

const entries = (prefix: string, count: number) =>
  Array.from({ length: count }, (_, at) => [`${prefix} ${at}`, newValue()] as const);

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
    entries,
    write: (prefix, count) => replica.putAll(entries(prefix, count)),
    changeOf: (key) => new Promise((resolve) => awaited.set(key, resolve)),
  };
  console.log(JSON.stringify({ script, put, first, all } satisfies KeysArrival));
}
