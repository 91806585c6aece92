import { expect, test } from 'vitest';
import { fileNameOf } from './file-name.ts';

test.each([
  ['kitchen', 'tabring-kitchen-2026-02-03.jsonl'],
  ['Café 👩‍🍳', 'tabring-Café-👩‍🍳-2026-02-03.jsonl'],
  ['../../etc/passwd', 'tabring-etc-passwd-2026-02-03.jsonl'],
  ['a\u202Egnp.exe', 'tabring-a-gnp.exe-2026-02-03.jsonl'],
  ['C:\\con|"x"?', 'tabring-C-con-x-2026-02-03.jsonl'],
  ['...', 'tabring-2026-02-03.jsonl'],
  ['聯'.repeat(128), `tabring-${'聯'.repeat(40)}-2026-02-03.jsonl`],
])('[FILE-1] the file of the room %j is %s', (room, name) => {
  expect(fileNameOf(room, new Date(2026, 1, 3))).toBe(name);
});

test('a long name ends before an emoji that does not fit', () => {
  expect(fileNameOf(`${'a'.repeat(38)}👨‍👩‍👧`, new Date(2026, 0, 2))).toBe(
    `tabring-${'a'.repeat(38)}-2026-01-02.jsonl`,
  );
});
