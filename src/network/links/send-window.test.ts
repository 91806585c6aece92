import { expect, test } from 'vitest';
import { paceOfSctp, SendWindow } from './send-window.ts';

/** Sends 100 frames of 1,000 bytes to a peer that echoes nothing. Returns the number of marks. */
function marksOf(window: SendWindow, everyMs: number): number {
  let marks = 0;
  for (let now = 0; now < 100 * everyMs; now += everyMs) if (window.sent(1000, now, true)) marks = window.mark(now);
  return marks;
}

test('[NET-15] a trickle that the slowest connection carries needs no mark, and leaves room for bulk', () => {
  const window = new SendWindow(paceOfSctp);
  expect([marksOf(window, 80), window.hasRoom('bulk', 8000)]).toEqual([0, true]);
});

test('[NET-15] faster frames fill the window until their mark has its echo', () => {
  const window = new SendWindow(paceOfSctp);
  const lastMark = marksOf(window, 20);
  expect(window.hasRoom('bulk', 2000)).toBe(false);
  window.echoed(lastMark, 2000);
  expect(window.hasRoom('bulk', 2000)).toBe(true);
});

test('[NET-15] a trickle counts while the peer owes an echo', () => {
  const window = new SendWindow(paceOfSctp);
  window.mark(0);
  marksOf(window, 80);
  expect(window.hasRoom('bulk', 8000)).toBe(false);
});
