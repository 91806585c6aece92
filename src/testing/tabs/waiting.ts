/** Waits for the data of tabs, and says what is missing if the time runs out. */
import { withTimeout } from '../../async/timeout.ts';
import { excerptOf, shownValue } from './excerpts.ts';
import { roomMismatch, roomsOf, storesOf, syncedStoresOf } from './open-stores.ts';
import {
  alarmsOf,
  isCutFromWitnesses,
  keysOf,
  readOtherTabs,
  ringOf,
  staleKeysOf,
  syncStateOf,
  unsyncedKeysOf,
  valuesOf,
  versionsOf,
} from './readings.ts';
import type { NamedTab } from './tab.ts';

interface Difference {
  readonly key: string;
  /** The tabs that have the same versions, and the names of those. */
  readonly parties: readonly { readonly dots: string; readonly tabs: readonly NamedTab[] }[];
}

/** In ms. Each poll takes CPU time from the tabs, so the pause doubles up to the longest. */
const pollMs = { first: 50, longest: 200 };
/** In ms. A longer timer would fire at once. */
const longestTimerMs = 2 ** 31 - 1;
/** In ms. The time for the last poll, and for a tab's part of the report. */
export const answerMs = 5000;
const mostLines = 20;

const namesOf = (tabs: readonly NamedTab[]): string => tabs.map(({ name }) => name).join(', ');

export function listed(heading: string, lines: readonly string[]): string {
  const rest = lines.length > mostLines ? [`and ${lines.length - mostLines} more`] : [];
  return [heading, ...lines.slice(0, mostLines), ...rest].join('\n  ');
}

/** The alarms often name the cause, such as a limit of the server. A tab that does not answer has none. */
async function quotedAlarms(tabs: readonly NamedTab[]): Promise<string[]> {
  const ofStore = async (each: NamedTab) => (await each.store.evaluate(alarmsOf)).map((text) => ({ ...each, text }));
  const ofTab = async (tab: NamedTab) => (await Promise.all((await storesOf(tab)).map(ofStore))).flat();
  const answers = tabs.map((tab) => withTimeout(answerMs, ofTab(tab), () => []).catch(() => []));
  const alarms = (await Promise.all(answers)).flat();
  const lines = [...new Set(alarms.map(({ text }) => text))].map(
    (text) => `${namesOf(alarms.filter((alarm) => alarm.text === text))}: ${text}`,
  );
  return lines.length > 0 ? [listed('Their alarms:', lines)] : [];
}

/** Polls until `problems` finds none. Rejects with the heading, the last problems, the details and the alarms of the tabs. */
async function untilNone(
  heading: string,
  tabs: () => readonly NamedTab[],
  withinMs: number,
  problems: () => Promise<string[]>,
  details = async (): Promise<string[]> => [],
): Promise<void> {
  if (typeof withinMs !== 'number' || !(withinMs >= 0))
    throw new RangeError('timeout must be a number of milliseconds');
  const end = performance.now() + withinMs;
  let found = ['a tab does not answer, or its page has not set `globalThis.tabring = store`'];
  let pauseMs = pollMs.first;
  do {
    // A page may be reloading.
    const asked = problems().catch((error: unknown) => [String(error)]);
    found = await withTimeout(
      Math.min(longestTimerMs, Math.max(answerMs, end - performance.now())),
      asked,
      () => found,
    );
    if (found.length === 0) return;
    await new Promise((resolve) => setTimeout(resolve, pauseMs));
    pauseMs = Math.min(2 * pauseMs, pollMs.longest);
  } while (performance.now() < end);
  const further = await Promise.all([details(), quotedAlarms(tabs())]);
  throw new Error([listed(`${heading} after ${withinMs} ms:`, found), ...further.flat()].join('\n'));
}

/** As in Playwright, 0 ms means no limit. */
export function untilAgreed(running: () => readonly NamedTab[], withinMs: number): Promise<void> {
  const problems = async (): Promise<string[]> => {
    const read = async ({ store, name }: NamedTab) => ({ name, ...(await store.evaluate(ringOf, withinMs)) });
    const rings = await Promise.all(running().map(read));
    if (rings.length === 0) return ['no tab is running'];
    const textOf = (ids: readonly string[]): string =>
      ids
        .toSorted()
        .map((id) => rings.find(({ self }) => self === id)?.name ?? id)
        .join(', ');
    const expected = textOf(rings.filter(({ staysVisitor }) => !staysVisitor).map(({ self }) => self));
    const wrong = rings.filter(({ up }) => textOf(up) !== expected);
    if (wrong.length > 0) return wrong.map(({ name, up }) => `${name} reaches [${textOf(up)}], not [${expected}]`);
    return new Set(rings.map(({ hash }) => hash)).size === 1 ? [] : ['their histories of the ring differ'];
  };
  const details = async () =>
    [(await withTimeout(answerMs, roomMismatch(running()), () => undefined).catch(String)) ?? []].flat();
  return untilNone('The tabs are not one ring', running, withinMs || Number.POSITIVE_INFINITY, problems, details);
}

/** `compared` is asked at each poll, since a page may end meanwhile. */
export function untilConverged(compared: () => readonly NamedTab[], withinMs: number): Promise<void> {
  let differing: Difference[] = [];
  let tabs: readonly NamedTab[] = [];
  const problems = async (): Promise<string[]> => {
    tabs = compared();
    const mismatch = await roomMismatch(tabs);
    if (mismatch) return [mismatch];
    const rooms = await roomsOf(tabs);
    const busy = await Promise.all(rooms.flat().map(workOf));
    differing = (await Promise.all(rooms.map(differences))).flat();
    return [...busy.flat(), ...differing.map(versionLine)];
  };
  const details = async (): Promise<string[]> => {
    const lines = (await Promise.all(differing.slice(0, mostLines).map(valueLines))).flat();
    return lines.length > 0 ? [listed('Their values:', lines)] : [];
  };
  return untilNone('The tabs do not have the same data', () => tabs, withinMs, problems, details);
}

export function untilSynced(tab: NamedTab, ofOtherDevices: () => readonly NamedTab[], withinMs: number): Promise<void> {
  const tabs = () => [tab, ...ofOtherDevices()];
  return untilNone(`${tab.name} is not synced`, tabs, withinMs, async () => {
    const linesOf = async (each: NamedTab): Promise<string[]> =>
      (await unsynced(each)).map((line) => (each.store === tab.store ? line : `${each.name}: ${line}`));
    return (await Promise.all((await syncedStoresOf(tab, ofOtherDevices())).map(linesOf))).flat();
  });
}

async function differences(tabs: readonly NamedTab[]): Promise<Difference[]> {
  const keys = [...new Set((await Promise.all(tabs.map(({ store }) => store.evaluate(keysOf)))).flat())].sort();
  const versions = await Promise.all(tabs.map(({ store }) => store.evaluate(versionsOf, keys)));
  return keys.flatMap((key, at) => {
    const ofTabs = versions.map((all) => all[at] ?? '');
    const parties = [...new Set(ofTabs)].map((dots) => ({ dots, tabs: tabs.filter((_, tab) => ofTabs[tab] === dots) }));
    return parties.length > 1 ? { key, parties } : [];
  });
}

function versionLine({ key, parties }: Difference): string {
  const parts = parties.map(({ dots, tabs }) => `${dots ? `version ${dots}` : 'no value'} in ${namesOf(tabs)}`);
  return `${JSON.stringify(key)}: ${parts.join('; ')}`;
}

async function valueLines({ key, parties }: Difference): Promise<string[]> {
  const reads = parties
    .filter(({ dots }) => dots !== '')
    .map(async ({ dots, tabs }) => {
      const asked = Promise.any(tabs.map(({ store }) => store.evaluate(valuesOf, key)));
      const versions = await withTimeout(answerMs, asked, () => []).catch(() => []);
      const values = new Map(versions.map(({ dot, text, size }) => [dot, shownValue(text, size)]));
      const texts = dots.split(', ').map((dot) => values.get(dot) ?? `(${dot} could not be read)`);
      return { tabs, texts };
    });
  const found = await Promise.all(reads);
  const all = found.flatMap(({ texts }) => texts);
  return found.map(
    ({ tabs, texts }) =>
      `${JSON.stringify(key)} in ${namesOf(tabs)}: ${texts.map((text) => excerptOf(text, all)).join(' and ')}`,
  );
}

async function workOf({ store, name }: NamedTab): Promise<string[]> {
  if (await store.evaluate(({ closed }) => closed.aborted))
    return [`${name} has closed its store. If it has opened another, set \`globalThis.tabring\` again`];
  await store.evaluate(readOtherTabs);
  const { saving, saved, freshness } = await store.evaluate(syncStateOf);
  if (saving) return [`${name} is still saving`];
  return saved === 'checking' || freshness === 'receiving' ? [`${name} is still loading`] : [];
}

async function unsynced(tab: NamedTab): Promise<string[]> {
  const busy = await workOf(tab);
  const keys = await tab.store.evaluate(unsyncedKeysOf);
  const { freshness, reach, keeper } = await tab.store.evaluate(syncStateOf);
  const behind = freshness === 'current' ? [] : [`it is not up to date (reach: ${reach}, keeper: ${keeper})`];
  const cut = (await tab.store.evaluate(isCutFromWitnesses)) ? ['it is offline or cut off'] : [];
  const known = [...busy, ...cut, ...behind, ...keys.map((key) => `${JSON.stringify(key)} is unsynced`)];
  if (known.length > 0) return known;
  return (await tab.store.evaluate(staleKeysOf)).map((key) => `${JSON.stringify(key)} has yet to arrive`);
}
