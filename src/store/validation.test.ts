import { expect, test } from 'vitest';
import { KeyError, ValueTooLargeError } from '../api/errors.ts';
import { describeValue } from '../api/options.ts';
import { checkKey, checkQuorums, checkValue } from './validation.ts';

test.each(['a', '\0', 'k'.repeat(1024), '💡'.repeat(256), '\ufeffbom', `\ufeff${'k'.repeat(200)}`, 'ключ'])(
  '[KEY-1] a key of 1–1024 bytes passes: %j',
  (key) => expect(() => checkKey(key)).not.toThrow(),
);

test.each(['', 'k'.repeat(1025), 'é'.repeat(513), '\ud800', 'a\udc00b', '\udc00\ud800'])(
  '[KEY-1] any other key is a KeyError: %j',
  (key) => expect(() => checkKey(key)).toThrow(KeyError),
);

test('[KEY-1] a value has at most 1,048,576 bytes', () => {
  expect(() => checkValue(new Uint8Array(1_048_576))).not.toThrow();
  expect(() => checkValue(new Uint8Array(1_048_577))).toThrow(ValueTooLargeError);
});

test('r and w are from 1 to n', () => {
  for (const good of [1, 3]) expect(() => checkQuorums('', { n: 3, r: good, w: 1 })).not.toThrow();
  for (const bad of [0, 4, 1.5, Number.NaN]) expect(() => checkQuorums('', { n: 3, r: 1, w: bad })).toThrow(TypeError);
});

test('an error message shortens a long text without half an emoji', () => {
  expect(describeValue(`${'a'.repeat(99)}💡💡`)).toBe(`"${'a'.repeat(99)}…"`);
});
