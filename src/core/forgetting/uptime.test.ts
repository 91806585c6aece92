import { expect, test } from 'vitest';
import { Uptime } from './uptime.ts';

const day = 86_400_000;

/** A node that was away for two days, and hears that the room has run for so long. */
function returned(uptime: number) {
  const node = new Uptime();
  node.opened(0, { uptime: 5 * day, at: 20 * day });
  node.wallIs(0, 22 * day);
  const most = node.atMost(1000, 30 * day);
  const jump = node.learnt(uptime, 1000, 60_000);
  return { jump, uptime: node.at(1000), most, mostAfter: node.atMost(1000, 30 * day) };
}

test('[DEL-2] an absent node learns the room’s time', () => {
  const now = 5 * day + 1000;
  expect(returned(6 * day)).toMatchObject({ jump: 0, uptime: 6 * day });
  expect(returned(now + 30_000)).toMatchObject({ jump: undefined, uptime: now });
  expect(returned(14 * day)).toMatchObject({ jump: 7 * day - 1000, uptime: 14 * day });
});

test('[DEL-2] a node that may have missed time dates a replacement rather too late', () => {
  expect(returned(6 * day)).toMatchObject({ most: 7 * day + 1000, mostAfter: 7 * day + 1000 });
  const node = new Uptime();
  node.opened(0, undefined);
  node.wallIs(0, 20 * day);
  node.stalled(3 * day);
  const noted = node.note(4 * day);
  expect([node.atMost(4 * day, 30 * day), node.atMost(4 * day, day)]).toEqual([4 * day, 2 * day]);
  const again = new Uptime();
  again.opened(0, noted);
  expect(again.atMost(0, 30 * day)).toBe(4 * day);
});
