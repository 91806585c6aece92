import { expect, test } from 'vitest';
import { linksIn, readInvitation } from './invitation.ts';

const secret = 'AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8';
const link = `https://a.example/shop/#/r/~calm-cove-x2f7/cart/main?s=${secret}`;
const read = (text: string): unknown => {
  const { page, ...room } = readInvitation(text);
  return { ...room, page: page.href };
};
const invited = { room: '~calm-cove-x2f7', secret, page: 'https://a.example/shop/' };

test.each([
  link,
  `  ${link}\n`,
  `"${link}"`,
  `'${link}'`,
  `“${link}”`,
  `<${link}>`,
  `[our list](${link})`,
  `Join me: ${link}, I am there.`,
  link.slice(8),
  link.replace('#', '%23'),
  encodeURIComponent(link),
  `https://l.example/l.php?u=${encodeURIComponent(link)}&h=AT0`,
  link.replace('cove', 'co\r\nve'),
  `${link.slice(0, 80)}\n${link.slice(80)}`,
])('an invitation is read as people paste it: %j', (text) => {
  expect(read(text)).toEqual(invited);
});

test.each([
  ['http://127.0.0.1:7420/#/r/kitchen/cart/main', 'kitchen', 'http://127.0.0.1:7420/'],
  ['localhost:7420/#/r/kitchen', 'kitchen', 'http://localhost:7420/'],
  ['[::1]:7420/#/r/our%20flat/ring?key=a', 'our flat', 'http://[::1]:7420/'],
  ['capacitor://localhost/#/r/kitchen', 'kitchen', 'capacitor://localhost/'],
])('so is a link to an open room: %s', (text, room, page) => {
  expect(read(text)).toEqual({ room, page });
});

test.each([
  ['', /no link/],
  ['~calm-cove-x2f7', /is not a link/],
  ['r/kitchen', /is not a link/],
  ['https://a.example/shop/', /ends before its #/],
  ['https://a.example/shop/#/', /names no room/],
  ['https://a.example/shop/#/learn/siblings', /names no room/],
  [`https://a.example/#/r/${'k'.repeat(200)}`, /longer than 128/],
  [link.slice(0, -1), /cut short/],
  [link.slice(0, -45), /cut short/],
  [link.replace('~', ''), /does not begin with ~/],
])('what is wrong with a link is said, and never its secret: %j', (text, cause) => {
  expect(() => readInvitation(text)).toThrow(cause);
  expect(() => readInvitation(text)).not.toThrow(/AAEC/);
});

test('a text may have several links, each perhaps in two lines', () => {
  const other = 'localhost:7420/#/r/kitchen';
  const rooms = (text: string) => linksIn(text).map((link) => readInvitation(link).room);
  expect(rooms(`${link}\n${other}\n`)).toEqual(['~calm-cove-x2f7', 'kitchen']);
  expect(rooms(`Our rooms: ${other}\n<${link.slice(0, 60)}\n${link.slice(60)}>`)).toEqual([
    'kitchen',
    '~calm-cove-x2f7',
  ]);
  expect(rooms(other)).toEqual(['kitchen']);
  expect(linksIn('')).toEqual(['']);
});
