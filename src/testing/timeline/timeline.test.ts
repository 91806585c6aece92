import { expect, test } from 'vitest';
import type { Seen } from '../../core/dynamo/version/seen.ts';
import { type Happening, timelineOf } from './timeline.ts';

/** In each round, all tabs replace the writes of the round before, and keep only their own item. */
function rounds(tabs: number, count: number): Happening[] {
  const names = Array.from({ length: tabs }, (_, at) => `tab ${at}`);
  return Array.from({ length: count }, (_, round) => {
    const context: Seen = round === 0 ? [] : names.map((name) => [name, 0, [1, round]]);
    return names.map((tab): Happening => {
      const json = JSON.stringify([`${tab}, round ${round}`]);
      return {
        ms: round,
        tab,
        write: { room: '', key: 'list', dot: [tab, round + 1], context, isDelete: false, json },
      };
    });
  }).flat();
}

test('a timeline of very many merges compares only the first ones, and says so', () => {
  const lines = timelineOf(rounds(10, 40), () => true).split('\n');
  const end = lines.findIndex((line) => line.includes('not compared'));
  expect(lines.slice(0, end).join()).toContain('DROPPED');
  expect(lines.slice(end).join()).not.toContain('DROPPED');
  expect(lines.filter((line) => line.includes(' merges "list"'))).toHaveLength(390);
});

test('a timeline of a few merges compares all of them', () => {
  const timeline = timelineOf(rounds(3, 20), () => true);
  expect(timeline).toContain('DROPPED "tab 2, round 18"');
  expect(timeline).not.toContain('not compared');
});
