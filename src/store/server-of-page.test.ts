import { expect, test } from 'vitest';
import { serverNamed } from './server-of-page.ts';

const serverFor = (named: string | undefined) =>
  serverNamed(named, 'https://shop.example', 'https://shop.example/list/index.html?a=1#/r/x');

test.each([
  [undefined, 'wss://shop.example/'],
  ['', 'wss://shop.example/'],
  ['./', 'wss://shop.example/list/'],
  ['/', 'wss://shop.example/'],
  ['wss://signal.example', 'wss://signal.example/'],
])('a page below a path that names %j dials %s', (named, server) => {
  expect(serverFor(named)).toBe(server);
});

test('a page that names no address is told where to mend it', () => {
  expect(() => serverFor('wss://')).toThrow('<meta name="tabring-signaling">');
});
