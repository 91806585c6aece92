/** Freezes a page with Chromium's debugger. The browser's own freezing ignores Playwright's pages, which always count as visible. */
import type { Page } from '@playwright/test';

/** Runs the script in the frozen page, and then lets the page continue. */
export type Resume = (script: string) => Promise<void>;

/** The page stops between two tasks. Its locks and connections stay. */
export async function freeze(page: Page, isSilent: boolean): Promise<Resume> {
  const session = await page
    .context()
    .newCDPSession(page)
    .catch((cause: unknown) => {
      throw new Error('ring.freeze needs Chromium: skip this test in other browsers', { cause });
    });
  await session.send('Debugger.enable');
  if (!isSilent) await page.evaluate(hide);
  const paused = new Promise((resolve) => session.once('Debugger.paused', resolve));
  // A request to pause could stop the page within a task, which no browser does.
  const ended = session.send('Runtime.evaluate', { expression: `debugger; ${isSilent ? '' : `(${show})()`}` });
  await Promise.race([paused, ended]);
  return async (expression) => {
    await session.send('Runtime.evaluate', { expression });
    await session.send('Debugger.resume');
    await ended;
    await session.detach();
  };
}

function hide(): void {
  Object.defineProperty(document, 'hidden', { value: true, configurable: true });
  Object.defineProperty(document, 'visibilityState', { value: 'hidden', configurable: true });
  document.dispatchEvent(new Event('visibilitychange', { bubbles: true }));
  document.dispatchEvent(new Event('freeze'));
}

function show(): void {
  document.dispatchEvent(new Event('resume'));
  for (const name of ['hidden', 'visibilityState']) Reflect.deleteProperty(document, name);
  document.dispatchEvent(new Event('visibilitychange', { bubbles: true }));
}
