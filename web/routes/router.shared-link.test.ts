/** Links as people, mail programs and social networks change them: each leads into the room of the original link. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { tidied } from '../../src/room/invitations/room-names.ts';
import { cutShort, formatRoute, parseRoute } from './router.ts';

const secret = 'AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8';
const page = 'https://a.example/shop/';
const link = `${page}#/r/~calm-cove-x2f7/cart/main?s=${secret}`;
const room = { page: 'cart', room: '~calm-cove-x2f7', cart: 'main', secret };

/** The hash that the page reads: browsers strip and escape parts of an address. */
const opened = (address: string): string => new URL(address).href;
/** The address after a redirect by the server, the service worker or the page of a static host. */
const sentOn = (address: string): string => opened(address).replace(/%(?:25)*23/i, '#');

const behind = [
  '.',
  ',',
  ';',
  ':',
  '!',
  '?',
  ')',
  ']',
  '}',
  '>',
  '"',
  "'",
  '»',
  '”',
  '…',
  '*',
  '|',
  '\\',
  '/',
  '。',
  '）.',
  '%3E',
  ' ',
  '%20',
  '%0A',
  '\u00A0',
  '\u200B',
  '\u200D',
  '\uFEFF',
  '\u2060',
  ' see you there',
  '_',
  '_ and',
  '**',
  '~~',
  '</a>',
  '?fbclid=IwAR0x',
  '&utm_source=mail&utm_medium=x',
  '&amp;utm_source=x',
  '#fbclid=1',
  '?s=20',
  '&s=20',
  '&gclid=a?ref=b',
];
const middle = secret.length - 9;
const anyhow: Record<string, (text: string) => string> = {
  ...Object.fromEntries(behind.map((end) => [`with ${JSON.stringify(end)} behind it`, (text: string) => text + end])),
  'within <>': (text) => `<${text}>`,
  'encoded once more': encodeURI,
  'encoded twice more': (text) => encodeURI(encodeURI(text)),
  'with an encoded #': (text) => text.replace('#', '%23'),
  'with a # encoded twice': (text) => text.replace('#', '%2523'),
  'with an encoded #, and encoded once more': (text) => encodeURI(text.replace('#', '%23')),
  'with all behind the # encoded': (text) => text.replace(/#(.*)/, (_, own: string) => `#${encodeURIComponent(own)}`),
  'with all from the # on encoded': (text) => text.replace(/#.*/, encodeURIComponent),
  'with all behind #/ encoded': (text) => text.replace(/#\/(.*)/, (_, own: string) => `#/${encodeURIComponent(own)}`),
  'with an encoded question mark': (text) => text.replace(/\?(?=[^?]*$)/, '%3F'),
  'with an encoded query': (text) => text.replace(/\?[^?]*$/, encodeURIComponent),
  'with lower-case escapes': (text) => text.replace(/%../g, (escaped) => escaped.toLowerCase()),
  'broken by a line end': (text) => `${text.slice(0, -middle)}\r\n${text.slice(-middle)}`,
  'broken by a space': (text) => `${text.slice(0, -middle)} ${text.slice(-middle)}`,
  'broken in a quoted mail': (text) => `${text.slice(0, -middle)}\n> ${text.slice(-middle)}`,
  'broken by an invisible space': (text) => `${text.slice(0, -middle)}\u200B${text.slice(-middle)}`,
  'as mail is sent': (text) => text.replaceAll('=', '=3D'),
  'with parameters before the #': (text) => text.replace('#', '?fbclid=1&ref=2#'),
};

describe('a link leads into its room', () => {
  test.each(Object.entries(anyhow))('%s', (_, decorate) => {
    expect(parseRoute(decorate(link))).toEqual(room);
    const address = decorate(link).replace(/^</, '');
    expect(parseRoute(sentOn(address).replace(/^[^#]*/, ''))).toEqual(room);
  });

  test('whatever its room is called, and however it was passed on', async () => {
    const names = fc.oneof(
      fc.string({ unit: 'binary', minLength: 1, maxLength: 120 }),
      fc.string({ unit: 'grapheme', minLength: 1, maxLength: 60 }).filter(({ length }) => length < 127),
      fc.string({ unit: fc.constantFrom(...'a.)]>?&%#=/+ 2F35~'), minLength: 1, maxLength: 127 }),
    );
    const decorations = fc.constantFrom(...Object.values(anyhow));
    const check = (name: string, cart: string, decorate: (text: string) => string): void => {
      const route = { page: 'cart', room: `~${name}`, cart, secret } as const;
      const copied = page + formatRoute(route);
      expect(parseRoute(formatRoute(route))).toEqual(route);
      expect(parseRoute(decorate(copied))).toMatchObject(route);
    };
    await fc.assert(fc.property(names, names, decorations, check), { seed: 42, numRuns: 1500 });
  });

  test('also if it has no secret', async () => {
    const names = fc.string({ unit: 'binary', minLength: 1, maxLength: 120 }).filter((name) => !name.startsWith('~'));
    const check = (name: string): void => {
      const route = { page: 'cart', room: name, cart: 'main' } as const;
      expect(parseRoute(formatRoute(route))).toEqual(route);
      for (const end of ['.', ')', '%20', '\u200B', '?fbclid=1', '&utm_source=x'])
        expect(parseRoute(page + formatRoute(route) + end)).toEqual(route);
    };
    await fc.assert(fc.property(names, check), { seed: 42, numRuns: 500 });
  });

  test('but says so if it was cut short, wherever that was', () => {
    const from = link.indexOf('~') + 2;
    for (let length = from; length < link.length; length++) {
      const cut = parseRoute(link.slice(0, length));
      // Without any part of the secret, only this browser can know whether it has been in the room.
      if (cut.page === 'cart') expect(cut).not.toHaveProperty('secret');
      else expect(cut).toMatchObject({ page: 'wrong', why: cutShort() });
    }
    expect(parseRoute(`${link.slice(0, -20)} see you there`)).toMatchObject({ why: cutShort() });
  });
});

describe('names that look the same are one name', () => {
  test.each([
    ['caf\u00E9', 'cafe\u0301'],
    ['kitchen', 'kitchen '],
    ['kitchen', '\u200Bkit\u00ADchen\uFEFF'],
    ['our flat', ' our \u00A0\u3000 flat\n'],
    ['Team 1', 'Ｔｅａｍ　１'],
    ['ガス', 'ｶﾞｽ'],
    ['מטבח', '\u200Fמטבח'],
  ])('%j and %j', (one, other) => {
    const [first, second] = [one, other].map((name) => parseRoute(`#/r/${encodeURIComponent(name)}`));
    expect(first).toEqual({ page: 'cart', room: one, cart: 'main' });
    expect(second).toEqual({ page: 'cart', room: one, cart: 'main', spelled: other });
  });

  test.each(['👩‍👩‍👧', '🏴󠁧󠁢󠁥󠁮󠁧󠁿', '❤️', 'می‌خواهم', '100% ours', 'm²', '../..', '?s=x', '#1', '(ours)'])(
    '%j stays as it is',
    (name) => {
      expect(tidied(name)).toBe(name);
    },
  );

  test('a tidy name stays as it is', async () => {
    const twice = (name: string): void => {
      expect(tidied(tidied(name))).toBe(tidied(name));
    };
    await fc.assert(fc.property(fc.string({ unit: 'binary' }), twice), { seed: 42, numRuns: 1500 });
  });
});
