/** The file that a static host shows for unknown addresses. */
import { readFileSync } from 'node:fs';
import { expect, test, vi } from 'vitest';

const [, script = ''] = /<script>(.*)<\/script>/s.exec(readFileSync('web/public/404.html', 'utf8')) ?? [];

test.each([
  ['/%23/r/~calm-cove-x2f7/cart/main?s=abc', '/#/r/~calm-cove-x2f7/cart/main?s=abc'],
  ['/shop/%2523/r/caf%25C3%25A9', '/shop/#/r/caf%25C3%25A9'],
  ['/nothing', undefined],
])('%s leads to %s', (address, page) => {
  const { pathname, search } = new URL(address, 'https://a.example');
  const replace = vi.fn();
  new Function('location', script)({ pathname, search, replace });
  expect(replace.mock.calls).toEqual(page === undefined ? [] : [[page]]);
});
