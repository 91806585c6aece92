/** The CPU time of a whole browser: its pages, their compilers and garbage collectors, IndexedDB and the network. */
import type { Page } from '@playwright/test';

/** Seconds by process id. */
async function timesOf(page: Page): Promise<Map<number, number>> {
  const session = await page.context().browser()?.newBrowserCDPSession();
  if (session === undefined) throw new Error('the page has no browser');
  const { processInfo } = await session.send('SystemInfo.getProcessInfo');
  await session.detach();
  return new Map(processInfo.map(({ id, cpuTime }) => [id, cpuTime]));
}

/** Returns a function that gives the ms that the page's browser has used since this call. A process that has ended does not count. */
export async function meterCpu(page: Page): Promise<() => Promise<number>> {
  const before = await timesOf(page);
  return async () =>
    1000 * [...(await timesOf(page))].reduce((sum, [id, seconds]) => sum + seconds - (before.get(id) ?? 0), 0);
}
