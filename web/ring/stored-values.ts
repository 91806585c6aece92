/** Reads and writes the values of a key for the view, whatever the store's codec. */
import type { Store } from '../../src/index.ts';
import type { Inspected } from './inspected.ts';

/**
 * The values by the dots of their versions. It uses an inspection, because a get would repair a lagging replica before the view could
 * show it. Only values that the codec refuses are read by a get, as bytes.
 */
export async function valuesOf(store: Store<unknown>, key: string): Promise<ReadonlyMap<string, unknown>> {
  const versions = (await store.inspect(key, { values: true })).flatMap((replica) => replica.versions);
  const values = new Map<string, unknown>(
    versions.flatMap(({ dot, value }) => (value === undefined ? [] : [[dot, value]])),
  );
  if (versions.every(({ dot, deleted }) => deleted || values.has(dot))) return values;
  const copy = await store.getCopy(key).catch(() => undefined);
  for (const [at, dot] of copy?.dots.entries() ?? []) if (!values.has(dot)) values.set(dot, copy?.values[at]);
  return values;
}

/** For writing a value again as it was read. An application's codec may refuse or change a value that another codec has written. */
export const verbatim = ({ store, embedded }: Inspected): Pick<Store<unknown>, 'get' | 'put'> =>
  embedded ? store.bytes : store;

/** Of the `shown` dots of a get, the one that stands for this version: a get gives equal repeats as one value ([REPEAT-1]). */
export async function shownAs(store: Store<unknown>, key: string, dot: string, shown: readonly string[]) {
  if (shown.includes(dot)) return dot;
  const { dots, values } = await store.getCopy(key);
  const textOf = (each: string) => values[dots.indexOf(each)]?.join();
  return shown.find((each) => dots.includes(dot) && textOf(each) === textOf(dot)) ?? dot;
}
