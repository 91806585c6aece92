import { expect, test } from 'vitest';
import { excerptOf } from './excerpts.ts';

test('long values are shown where they differ, even beside an unrelated one', () => {
  const note = 'n'.repeat(300);
  const texts = [`${note} open ${note}`, `${note} done ${note}`, 'two\nlines'];
  expect(texts.map((text) => excerptOf(text, texts))).toEqual([
    expect.stringMatching(/^…n+ open n+…$/),
    expect.stringMatching(/^…n+ done n+…$/),
    'two\\nlines',
  ]);
});

test('a long value without a different one is shown from its start', () => {
  const text = 'n'.repeat(300);
  expect(excerptOf(text, [text, text])).toBe(`${'n'.repeat(200)}…`);
});
