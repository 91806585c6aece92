import type { Page } from '@playwright/test';

/** Stops the page's scripts between two tasks, without any event, as a phone may. Its locks and connections stay. Returns the function that wakes it. */
export async function pause(page: Page): Promise<() => Promise<unknown>> {
  const session = await page.context().newCDPSession(page);
  await session.send('Debugger.enable');
  const paused = new Promise((resolve) => session.once('Debugger.paused', resolve));
  // A request to pause would at times stop the page within a transaction. src/browser/frozen-tabs.test.ts has that case.
  session.send('Runtime.evaluate', { expression: 'debugger' }).catch(() => undefined);
  await paused;
  return () => session.send('Debugger.resume');
}
