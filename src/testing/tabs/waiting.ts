/** Waits for the data of tabs, and says what is missing if the time runs out ([FIX-3]). */
import { withTimeout } from '../../async/timeout.ts';
import {
  isCutFromWitnesses,
  keysOf,
  readOtherTabs,
  staleKeysOf,
  syncStateOf,
  unsyncedKeysOf,
  versionsOf,
} from './readings.ts';
import type { RingTab } from './tab.ts';

export type NamedTab = Pick<RingTab, 'store'> & { readonly name: string };

/** In ms. */
const pollMs = 100;
/** In ms. The time for the last poll, and for a tab's part of the report. */
export const answerMs = 5000;
const mostLines = 20;

/** Polls until `problems` finds none. Rejects with the heading and the last problems. */
export async function untilNone(heading: string, withinMs: number, problems: () => Promise<string[]>): Promise<void> {
  if (typeof withinMs !== 'number' || !(withinMs >= 0))
    throw new RangeError('timeout must be a number of milliseconds');
  const end = performance.now() + withinMs;
  let found = ['a tab does not answer'];
  do {
    // A page may be reloading.
    const asked = problems().catch((error: unknown) => [String(error)]);
    found = await withTimeout(Math.max(answerMs, end - performance.now()), asked, () => found);
    if (found.length === 0) return;
    await new Promise((resolve) => setTimeout(resolve, pollMs));
  } while (performance.now() < end);
  const rest = found.length > mostLines ? [`and ${found.length - mostLines} more`] : [];
  throw new Error([`${heading} after ${withinMs} ms:`, ...found.slice(0, mostLines), ...rest].join('\n  '));
}

export async function differences(tabs: readonly NamedTab[]): Promise<string[]> {
  const busy = await Promise.all(tabs.map(workOf));
  const keys = [...new Set((await Promise.all(tabs.map(({ store }) => store.evaluate(keysOf)))).flat())].sort();
  const versions = await Promise.all(tabs.map(({ store }) => store.evaluate(versionsOf, keys)));
  const differing = keys.flatMap((key, at) => {
    const ofTabs = versions.map((all) => all[at]);
    const parties = [...new Set(ofTabs)].map((dots) => {
      const names = tabs.filter((_, tab) => ofTabs[tab] === dots).map(({ name }) => name);
      return `${dots ? `version ${dots}` : 'no value'} in ${names.join(', ')}`;
    });
    return parties.length > 1 ? [`${JSON.stringify(key)}: ${parties.join('; ')}`] : [];
  });
  return [...busy.flat(), ...differing];
}

async function workOf({ store, name }: NamedTab): Promise<string[]> {
  await store.evaluate(readOtherTabs);
  const { saving, saved, freshness } = await store.evaluate(syncStateOf);
  if (saving) return [`${name} is still saving`];
  return saved === 'checking' || freshness === 'receiving' ? [`${name} is still loading`] : [];
}

export async function unsynced(tab: NamedTab): Promise<string[]> {
  const busy = await workOf(tab);
  const keys = await tab.store.evaluate(unsyncedKeysOf);
  const { freshness, reach, keeper } = await tab.store.evaluate(syncStateOf);
  const behind = freshness === 'current' ? [] : [`it is not up to date (reach: ${reach}, keeper: ${keeper})`];
  const cut = (await tab.store.evaluate(isCutFromWitnesses)) ? ['it is offline or cut off'] : [];
  const known = [...busy, ...cut, ...behind, ...keys.map((key) => `${JSON.stringify(key)} is unsynced`)];
  if (known.length > 0) return known;
  return (await tab.store.evaluate(staleKeysOf)).map((key) => `${JSON.stringify(key)} has yet to arrive`);
}
