/** The works of the contest in which a lone device opens its list. Their times count from the start of the page's script. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Page } from '@playwright/test';
import { createSealedSecret } from '../../src/room/secret/sealed-secret.ts';
import { quantiles } from '../figures.ts';
import type { Visit } from './contender.ts';
import type { Devices } from './devices.ts';
import { newRoom, type Work } from './works.ts';

const openings = 7;
/** In ms. Within this time a store has written its last changes to the disk. */
const restMs = 1500;

async function medianOpening(devices: Devices, page: Page, visit: Visit): Promise<number> {
  await sleep(restMs);
  const times: number[] = [];
  while (times.length < openings) {
    await page.goto('about:blank');
    const { script, all } = await devices.load(page, visit);
    times.push((all ?? Number.POSITIVE_INFINITY) - script);
  }
  return quantiles(times).p50;
}

interface Opening {
  readonly items: number;
  readonly isSealed?: boolean;
  /** What has happened on the device besides, and its words in the row. */
  readonly past?: readonly [words: string, inPage: () => Promise<unknown>];
  readonly without?: readonly string[];
}

const opening = ({ items, isSealed, past, without = [] }: Opening): Work => ({
  page: 'list',
  times: 1,
  without,
  async run({ devices, port }) {
    const room = { ...newRoom(port), ...(isSealed && { secret: createSealedSecret() }) };
    const { page } = await devices.open(room);
    await page.evaluate((items) => todos.fill(items), items);
    if (past) await page.evaluate(past[1]);
    const what = [items.toLocaleString('en'), isSealed && 'sealed', 'items', past?.[0]].filter(Boolean).join(' ');
    return { [`opening ${what}, ms`]: await medianOpening(devices, page, { ...room, keys: items }) };
  },
});

const withOnlyLists = ['floor', 'y-webrtc'];

export const openingWorks: Readonly<Record<string, Work>> = {
  'open-50': opening({ items: 50 }),
  'open-sealed': opening({ items: 200, isSealed: true }),
  'open-1000': opening({ items: 1000 }),
  'open-10000': opening({ items: 10_000 }),
  'open-beside-10000': opening({
    items: 50,
    past: ['beside 10,000 other keys', async () => todos.list.putOthers?.(10_000)],
    without: withOnlyLists,
  }),
  'open-beside-40000': opening({
    items: 50,
    past: ['beside 40,000 other keys', async () => todos.list.putOthers?.(40_000)],
    without: withOnlyLists,
  }),
  'open-deleted': opening({ items: 50, past: ['after 10,000 were deleted', () => todos.addAndRemove(10_000, 50)] }),
};
