/** The works of the contest on a Yjs text. Each is done once by one provider, and gives the figures of its rows. */
import { setTimeout as sleep } from 'node:timers/promises';
import { quantiles } from '../figures.ts';
import { type Entrant, newRoom, type Rows, type Work } from './works.ts';

const rallies = { warming: 10, measured: 40 };
/** In ms. Within this time a provider has ended its compaction. */
const restMs = 1500;

/** Two tabs type in turns, each when it has seen the other's key. Between the rounds is a pause, as between a person's keys. */
async function keystroke({ devices, port }: Entrant): Promise<Rows> {
  const rally = async ([side, count]: readonly [number, number]): Promise<number[]> => {
    const times: number[] = [];
    for (let at = 0; at < count; at++) {
      if (side === 0) await new Promise((resolve) => setTimeout(resolve, 100));
      const start = performance.now();
      if (side === 0) typing.text.insert(2 * at, 'a');
      if (!(await typing.until(2 * at + 2 - side))) throw new Error('a keystroke was not seen');
      if (side === 1) typing.text.insert(2 * at + 1, 'b');
      times.push((performance.now() - start) / 2);
    }
    return times;
  };
  const pages = await devices.linked(newRoom(port), 2);
  const count = rallies.warming + rallies.measured;
  const [times = []] = await Promise.all(pages.map((page, side) => page.evaluate(rally, [side, count] as const)));
  return { 'a keystroke is seen in another tab, ms': quantiles(times.slice(rallies.warming)).p50 };
}

/** One tab has the text, in 100 pieces. Then a tab comes with an empty profile. */
const newTab =
  (length: number, size: string) =>
  async ({ devices, port }: Entrant): Promise<Rows> => {
    const room = newRoom(port);
    const { page } = await devices.open(room);
    await page.evaluate(async (length) => {
      for (let at = 0; at < 100; at++) typing.text.insert(0, `piece ${at} `.padEnd(length / 100, 'of the text '));
      await typing.stored();
    }, length);
    await sleep(restMs);
    const { arrival } = await devices.open({ ...room, keys: length });
    return { [`a new tab has a text of ${size}, ms`]: arrival.all ?? Number.POSITIVE_INFINITY };
  };

/** In a page. Every tenth key deletes a character, and after 50 keys the caret moves and the page gets a turn. */
async function type(count: number): Promise<void> {
  const { text } = typing;
  let caret = 0;
  for (let at = 1; at <= count; at++) {
    if (at % 10 === 5) text.delete(--caret, 1);
    else text.insert(caret++, 'etaoin shrdlu'.charAt(at % 13));
    if (at % 50 !== 0) continue;
    caret = (at * 7919) % text.length;
    await new Promise((resolve) => setTimeout(resolve));
  }
  await typing.stored();
}

/** In a page. All keys and records of all its databases: a byte for each byte and character, and 8 for a number. */
async function storedBytes(): Promise<number> {
  const sizeOf = (value: unknown): number => {
    if (typeof value === 'string') return value.length;
    if (typeof value !== 'object' || value === null) return 8;
    if ('byteLength' in value) return Number(value.byteLength);
    const members = Array.isArray(value) || value instanceof Map ? [...value] : Object.entries(value).flat();
    return members.reduce((sum, member) => sum + sizeOf(member), 0);
  };
  const resultOf = <T>(request: IDBRequest<T>): Promise<T> =>
    new Promise((resolve) => request.addEventListener('success', () => resolve(request.result)));
  let bytes = 0;
  for (const { name = '' } of await indexedDB.databases()) {
    const database = await resultOf(indexedDB.open(name));
    for (const storeName of database.objectStoreNames) {
      const store = database.transaction(storeName).objectStore(storeName);
      bytes += sizeOf(await Promise.all([resultOf(store.getAllKeys()), resultOf(store.getAll())]));
    }
    database.close();
  }
  return bytes;
}

async function keystrokes({ devices, port }: Entrant): Promise<Rows> {
  const { page } = await devices.open(newRoom(port));
  await page.evaluate(type, 100_000);
  await sleep(restMs);
  const [stored, encoded] = [await page.evaluate(storedBytes), await page.evaluate(() => typing.encoded())];
  return {
    'after 100,000 keystrokes: stored, kB': stored / 1e3,
    "after 100,000 keystrokes: stored / the document's encoding": stored / encoded,
  };
}

export const textWorks: Readonly<Record<string, Work>> = {
  keystroke: { page: 'text', run: keystroke, times: 1 },
  'text-100k': { page: 'text', run: newTab(100_000, '100 kB'), times: 3 },
  'text-5m': { page: 'text', run: newTab(5_000_000, '5 MB'), times: 1 },
  'keystrokes-100k': { page: 'text', run: keystrokes, times: 1 },
};
