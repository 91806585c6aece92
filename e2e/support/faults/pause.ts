import type { Page } from '@playwright/test';

/** Stops the page's scripts without any event, as a phone may. Its locks and connections stay. Returns the function that wakes it. */
export async function pause(page: Page): Promise<() => Promise<unknown>> {
  const session = await page.context().newCDPSession(page);
  await session.send('Debugger.enable');
  const paused = new Promise((resolve) => session.once('Debugger.paused', resolve));
  await session.send('Debugger.pause');
  await paused;
  return () => session.send('Debugger.resume');
}
