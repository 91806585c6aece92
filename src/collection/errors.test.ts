import { expect, test } from 'vitest';
import { InvalidItemError } from './errors.ts';

test('the error of an unreadable item advises no write, because the store may only lack the key', () => {
  const { message } = new InvalidItemError('tea', [{ message: 'does not decrypt', path: [] }]);
  expect(message).not.toMatch(/delete|write/);
  expect(message).toMatch(/recovery link.*tabring invitation .*--old/);
});

test('the error of an item with refused fields advises a repair', () => {
  const { message } = new InvalidItemError('tea', [{ message: 'is missing', path: ['name'] }], {});
  expect(message).toContain('write valid fields, or delete it');
});
