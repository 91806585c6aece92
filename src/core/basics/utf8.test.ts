import { expect, test } from 'vitest';
import { borrowedUtf8Of } from './utf8.ts';

test.each([0, 3, 4095, 4096, 4097])(
  'borrowed bytes are the UTF-8 of %i ASCII characters and of any that follow',
  (length) => {
    for (const end of ['', '\x7f', '\x80', 'é', '🛒']) {
      const text = 'a'.repeat(length) + end;
      expect(borrowedUtf8Of(text)).toEqual(new TextEncoder().encode(text));
    }
  },
);
