import { afterEach, expect, test, vi } from 'vitest';
import { forgetRoom } from './room-notes.ts';

afterEach(() => void vi.unstubAllGlobals());

test('a logout removes what the inspector has noted of the room, and of no other room', () => {
  const kept = {
    'tabring:shed/': 'bbbbbbbbbbbb',
    'tabring-inspector/introductions/bbbbbbbbbbbb': 'Ben',
    'tabring-inspector/panel/0': 'docked',
    'application/aaaaaaaaaaaa': 'draft',
  };
  const notes = new Map(
    Object.entries({
      ...kept,
      'tabring:kitchen/': 'aaaaaaaaaaaa',
      'tabring-inspector/introductions/aaaaaaaaaaaa': 'Ann',
      'tabring-inspector/data/aaaaaaaaaaaa': 'a search',
      'tabring-inspector/introductions/cccccccccccc': 'of the tab from which this one was duplicated',
    }),
  );
  vi.stubGlobal('sessionStorage', {
    length: notes.size,
    key: (at: number) => [...notes.keys()][at],
    getItem: (key: string) => notes.get(key) ?? null,
    removeItem: (key: string) => notes.delete(key),
  });
  forgetRoom({ prefixes: ['tabring:kitchen/'] });
  expect(Object.fromEntries(notes)).toEqual(kept);
});
