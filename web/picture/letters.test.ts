import { expect, test } from 'vitest';
import { initialsOf } from './letters.ts';

test.each([
  ['Ada Lovelace', 'AL'],
  ['  ada  king lovelace ', 'AL'],
  ['Ms Rossi (teacher)', 'MR'],
  ['Helper 2', 'H2'],
  ['Otter 47', 'O'],
  ['“Bo”', 'B'],
  ['e\u0301mile', 'E\u0301'],
  ['ßen', 'S'],
  ['👩‍👩‍👧‍👦 family', '👩‍👩‍👧‍👦'],
  ['🇩🇪🇫🇷', '🇩🇪'],
  ['Ana 🦊', 'A'],
  ['?!', '?'],
  ['', ''],
])('the initials of “%s” are “%s”', (name, initials) => {
  expect(initialsOf(name)).toBe(initials);
});
