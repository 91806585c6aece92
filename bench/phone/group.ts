/** One tab's works in a group, and their traffic. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Page } from '@playwright/test';
import type { Connection } from './connection.ts';

export interface Group {
  readonly size: number;
  readonly items: number;
  /** Opens a tab on the device that works. */
  own(): Promise<Page>;
  /** Opens a tab on a new device. */
  other(): Promise<Page>;
  readonly measure: Connection['measure'];
}

const edits = 20;
const letters = 100;

export async function groupCosts({ size, items, own, other, measure }: Group) {
  const first = await other();
  const pages = [first];
  const allShow = async (items: number, letters: number, tabs = pages): Promise<void> => {
    const shows = (wanted: string): boolean => [phoneList.size(), phoneText.length()].join() === wanted;
    await Promise.all(tabs.map((page) => page.waitForFunction(shows, `${items},${letters}`, { polling: 200 })));
    await sleep(1000);
  };
  const earlier = await own();
  await first.evaluate((length) => phoneList.add(Array.from({ length }, (_, at) => `item ${at}`)), items);
  await allShow(items, 0, [earlier]);
  await sleep(5000);
  await earlier.close();
  while (pages.length < size - 1) pages.push(await other());
  await allShow(items, 0);
  await sleep(4000);

  const typist = pages.at(-1) ?? first;
  let page = first;
  const type = (tab: Page) => tab.evaluate((count) => phoneText.type(count), letters);
  const rows = {
    'a visit of 20 s': await measure(async () => {
      page = await own();
      pages.push(page);
      await sleep(20_000);
    }),
    '30 s at rest': await measure(() => sleep(30_000)),
    '20 edits': await measure(async () => {
      for (let at = 0; at < edits; at++)
        await Promise.all([page.evaluate((id) => phoneList.add([id]), `edit ${at}`), sleep(500)]);
      await allShow(items + edits, 0);
    }),
    'typing 100 letters': await measure(() => type(page).then(() => allShow(items + edits, letters))),
    'watching 100 letters': await measure(() => type(typist).then(() => allShow(items + edits, 2 * letters))),
  };
  await Promise.all(pages.map((tab) => tab.close()));
  return rows;
}
