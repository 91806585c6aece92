/** Pages that end without a goodbye. Playwright calls a crashed page open, although no call into it works. */
import type { Page } from '@playwright/test';
import { withTimeout } from '../../async/timeout.ts';

/** In ms. How long each way to end a renderer may take. */
const deathMs = 5000;

const states = new WeakMap<Page, 'alive' | 'crashed'>();

export function watchForCrash(page: Page): void {
  if (states.has(page)) return;
  states.set(page, 'alive');
  page.once('crash', () => states.set(page, 'crashed'));
}

export const hasCrashed = (page: Page): boolean => states.get(page) === 'crashed';

export const isGone = (page: Page): boolean => page.isClosed() || hasCrashed(page);

/** Rejects when the page crashes. Older versions of Playwright leave a call that is under way pending for ever. */
export function untilCrash<R>(page: Page, call: Promise<R>): Promise<R> {
  return new Promise((resolve, reject) => {
    const fail = (): void => reject(new Error('Page crashed'));
    page.once('crash', fail);
    void call.then(resolve, reject).finally(() => page.off('crash', fail));
    if (hasCrashed(page)) fail();
  });
}

/** Resolves with undefined if the page ends before it answers. The call's rejection may come before the page's event. */
export function unlessGone<R>(page: Page, call: Promise<R>): Promise<R | undefined> {
  return untilCrash(page, call).catch((error: unknown) => {
    if (isGone(page) || /(Target|Page) (crashed|closed)|has been closed/.test(String(error))) return undefined;
    throw error;
  });
}

/**
 * Kills the page's renderer, so no handler of the page runs. Calls `before` once that is certain. Resolves when the browser has reported the
 * crash, or the page no longer answers: some systems never report it.
 */
export async function crash(page: Page, before: () => void): Promise<void> {
  const session = await page
    .context()
    .newCDPSession(page)
    .catch((cause: unknown) => {
      throw new Error('ring.crash needs Chromium: skip this test in other browsers', { cause });
    });
  before();
  const crashed = new Promise<boolean>((resolve) => page.once('crash', () => resolve(true)));
  // The renderer never answers. This URL ends it without a core dump, but needs its main thread.
  session.send('Page.navigate', { url: 'chrome://kill' }).catch(() => undefined);
  if (await withTimeout(deathMs, crashed, () => false)) return;
  session.send('Page.crash').catch(() => undefined);
  if (await withTimeout(deathMs, crashed, () => false)) return;
  const answered = page.evaluate('true').catch(() => false);
  if (await withTimeout(deathMs, answered, () => false))
    throw new Error('ring.crash: the browser has not ended the page');
  states.set(page, 'crashed');
}
