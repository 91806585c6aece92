import fc from 'fast-check';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { createSealedSecret, keeperSecretOf } from '../secret/sealed-secret.ts';
import { createInvitation, formatInvitation, InvitationError, readInvitation } from './invitation.ts';
import { pageInvitation } from './page-invitation.ts';

describe.each([
  ['an ordinary', createInvitation('board', { sealed: false }).secret],
  ['a sealed', createInvitation('board').secret],
  ["a keeper's", keeperSecretOf(createSealedSecret())],
])('with %s secret', (_, secret) => {
  const made = { room: '~board', secret };
  const link = formatInvitation(made, 'https://a.example/app/#old');

  test.each<[string, string | URL]>([
    ['whole', link],
    ['as a URL', new URL(link)],
    ['as a hash', new URL(link).hash],
    ['in a message', `Our list #2, join me: <${link}>, I am there.`],
    ['at the end of a sentence', `Join me at ${link}.`],
    ['in Markdown', `[list](${link})`],
    ['with a tracking parameter', `${link}&utm_source=chat`],
    ['behind a redirect', `https://l.example/l.php?u=${encodeURIComponent(link)}&h=AT0`],
    ['in two lines', `${link.slice(0, -20)}\r\n${link.slice(-20)}`],
    ['in a quoted mail', `> ${link.slice(0, -20)}\n> ${link.slice(-20)}`],
  ])('[INV-1] a link is read %s', (_, text) => {
    expect(readInvitation(text)).toEqual({ room: '~board', secret: made.secret, invited: true });
  });

  test('[INV-1] a mail may break a link anywhere in its secret', () => {
    for (let at = link.indexOf('s=') + 2; at < link.length; at++)
      expect(readInvitation(`${link.slice(0, at)}=\r\n> ${link.slice(at)}`).secret).toBe(secret);
  });

  test('[INV-1] a link that is cut anywhere in its secret is refused, and not quoted', () => {
    for (let end = link.indexOf('?'); end < link.length; end++) {
      const read = () => readInvitation(link.slice(0, end));
      expect(read).toThrow(new InvitationError('cut'));
    }
  });
});

test.each([
  ['', 'no-link'],
  ['our list #2', 'no-link'],
  ['#'.repeat(1_000_000), 'no-link'],
  ['https://a.example/#/r/', 'nameless'],
  [`#/r/${'k'.repeat(200)}`, 'long'],
  [formatInvitation(createInvitation('board')).replace('~', ''), 'open'],
] as const)('[INV-1] wrong text %# is refused with its reason', (text, reason) => {
  expect(() => readInvitation(text)).toThrow(expect.objectContaining({ name: 'InvitationError', reason }));
});

test('[INV-1] a link leads to the room for which it was written, whatever its name', () => {
  const names = fc.string({ unit: 'grapheme', minLength: 1, maxLength: 12 }).filter((name) => name !== '~');
  const isSame = (name: string, isOpen: boolean): void => {
    const { invited: _, ...made } = createInvitation(name, { sealed: false });
    const room = isOpen && !name.startsWith('~') ? { room: name } : made;
    expect(readInvitation(new URL(formatInvitation(room, 'https://a.example/')))).toEqual({ ...room, invited: true });
  };
  fc.assert(fc.property(names, fc.boolean(), isSame), { seed: 1, numRuns: 300 });
});

test('[INV-1] no link is written that could not be read', () => {
  const { secret } = createInvitation('board');
  for (const wrong of [{ room: '~board' }, { room: 'board', secret }, { room: '' }, { room: '~board', secret: 'x' }])
    expect(() => formatInvitation(wrong)).toThrow(TypeError);
  expect(() => createInvitation('')).toThrow(TypeError);
});

describe('in a page', () => {
  const address = new URL('https://a.example/app/?lang=de');
  const newBrowser = (): void => {
    const items = new Map<string, string>();
    vi.stubGlobal('localStorage', { getItem: items.get.bind(items), setItem: items.set.bind(items) });
  };

  beforeEach(() => {
    address.hash = '';
    newBrowser();
    vi.stubGlobal('location', address);
    const replaceState = (_: unknown, __: string, to: string): void => {
      address.href = new URL(to, address).href;
    };
    vi.stubGlobal('history', { replaceState });
  });
  afterEach(() => void vi.unstubAllGlobals());

  test('[INV-2] the maker of a room is not invited after a reload, and another browser is', () => {
    const { room, secret, invited } = pageInvitation('board');
    expect([room, invited]).toEqual(['~board', false]);
    expect(address.href).toBe(`https://a.example/app/?lang=de#/r/~board?s=${secret}`);
    expect(pageInvitation('board')).toMatchObject({ secret, invited: false });
    newBrowser();
    expect(pageInvitation('board')).toMatchObject({ secret, invited: true });
  });

  test.each(['', '#/', '#settings'])('[INV-2] the hash %j leads to the last room, with its newest secret', (hash) => {
    const { secret = '' } = createInvitation('board');
    pageInvitation('board').onSecret(secret);
    expect(address.hash).toBe(`#/r/~board?s=${secret}`);
    address.hash = hash;
    expect(pageInvitation('board')).toMatchObject({ secret });
  });

  test.each(['#/r/~board?s=abc', '#/r/~board', '#/r/'])('[INV-2] the damaged link %s opens no other room', (hash) => {
    pageInvitation('board');
    address.hash = hash;
    expect(() => pageInvitation('board')).toThrow(InvitationError);
  });

  test('[INV-2] a browser without storage makes a room', () => {
    vi.stubGlobal('localStorage', undefined);
    expect(pageInvitation('board').invited).toBe(false);
  });
});
