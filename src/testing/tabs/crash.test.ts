import { EventEmitter } from 'node:events';
import type { Page } from '@playwright/test';
import { expect, onTestFinished, test, vi } from 'vitest';
import { crash, hasCrashed, unlessGone, untilCrash, watchForCrash } from './crash.ts';

test('a call into a page ends with its crash, even if Playwright never answers', async () => {
  const events = new EventEmitter();
  const page: Page = Object.assign(Object(events), { isClosed: () => false });
  const unanswered = new Promise(() => undefined);
  watchForCrash(page);
  await expect(unlessGone(page, Promise.reject(new Error('of the page')))).rejects.toThrow('of the page');
  const underWay = unlessGone(page, unanswered);
  events.emit('crash');
  expect(await underWay).toBeUndefined();
  await expect(untilCrash(page, unanswered)).rejects.toThrow('Page crashed');
});

test.each([false, true])('the wait for a crash ends without its event (the page answers: %s)', async (answers) => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const never = () => new Promise(() => undefined);
  const send = vi.fn(never);
  const context = () => ({ newCDPSession: async () => ({ send }) });
  const page: Page = Object.assign(Object(new EventEmitter()), {
    context,
    evaluate: answers ? async () => true : never,
  });
  const outcome = crash(page, () => undefined).catch(String);
  await vi.advanceTimersByTimeAsync(15_000);
  expect(await outcome).toEqual(answers ? expect.stringContaining('has not ended the page') : undefined);
  expect([hasCrashed(page), send.mock.calls[0]]).toEqual([!answers, ['Page.navigate', { url: 'chrome://kill' }]]);
});
