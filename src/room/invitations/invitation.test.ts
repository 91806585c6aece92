import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { createSealedSecret, keeperSecretOf } from '../secret/sealed-secret.ts';
import { createInvitation, formatInvitation, InvitationError, readInvitation } from './invitation.ts';

function outcomeOf(text: string): unknown {
  try {
    return readInvitation(text);
  } catch (error) {
    return error;
  }
}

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
    ['without a checksum', link.replace(/check=\w+&/, '')],
    ['without a checksum, and with a tracker of that name', `${link.replace(/check=\w+&/, '')}&check=01234567`],
    ['with a tracking parameter first', link.replace('?', '?fbclid=IwAR&')],
    ['from HTML', `<a href="${link.replace('&', '&amp;')}">`],
    ['from the source of a mail', link.replaceAll('=', '=3D')],
    ['with an encoded query', link.replace(/\?.*/, encodeURIComponent)],
    ['in curly quotes', `“${link}”!`],
    ['in two lines', `${link.slice(0, -20)}\r\n${link.slice(-20)}`],
    ['in a quoted mail', `> ${link.slice(0, -20)}\n> ${link.slice(-20)}`],
  ])('[INV-1] a link is read %s', (_, text) => {
    expect(readInvitation(text)).toEqual({ room: '~board', secret: made.secret, invited: true });
  });

  test.each(['\n', '\r\n> > ', '=\r\n', '=\r\n> ', ' ', '%20'])('[INV-1] a mail may break a link by %j', (end) => {
    for (let at = link.indexOf('~') + 1; at < link.length; at++) {
      const broken = link.slice(0, at) + end + link.slice(at);
      expect(outcomeOf(broken), broken).toMatchObject(made);
    }
  });

  test('[INV-1] no changed, missing or doubled character leads to another room', () => {
    for (let at = link.indexOf('~'); at < link.length; at++) {
      for (const typed of ['', 'x', '0', 'I', link.charAt(at).repeat(2)]) {
        const changed = link.slice(0, at) + typed + link.slice(at + 1);
        expect(outcomeOf(changed), changed).toBeOneOf([expect.any(InvitationError), { ...made, invited: true }]);
      }
    }
  });

  test('[INV-1] the words after a cut link do not complete its secret', () => {
    expect(() => readInvitation(`${link.slice(0, -6)} see you`)).toThrow(InvitationError);
  });

  test('[INV-1] a link in small or capital letters is refused, also without a checksum', () => {
    for (const each of [link, link.replace(/check=\w+&/, '')]) {
      expect(() => readInvitation(each.toLowerCase())).toThrow('the link was altered');
      expect(() => readInvitation(each.toUpperCase())).toThrow('the link was altered');
    }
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

test('[INV-1] a link leads to the room for which it was written, whatever its name', async () => {
  const names = fc.string({ unit: 'grapheme', minLength: 1, maxLength: 12 }).filter((name) => name !== '~');
  const isSame = (name: string, isOpen: boolean): void => {
    const { invited: _, ...made } = createInvitation(name, { sealed: false });
    const room = isOpen && !name.startsWith('~') ? { room: name } : made;
    expect(readInvitation(new URL(formatInvitation(room, 'https://a.example/')))).toEqual({ ...room, invited: true });
  };
  await fc.assert(fc.property(names, fc.boolean(), isSame), { seed: 1, numRuns: 300 });
});

test('[INV-1] no link is written that could not be read', () => {
  const { secret } = createInvitation('board');
  for (const wrong of [{ room: '~board' }, { room: 'board', secret }, { room: '' }, { room: '~board', secret: 'x' }])
    expect(() => formatInvitation(wrong)).toThrow(TypeError);
  expect(() => createInvitation('')).toThrow(TypeError);
});

test('[INV-1] an invisible line break in the query hides neither the secret nor the checksum', () => {
  const made = createInvitation('list');
  const broken = formatInvitation(made).replace(/[?&=]/g, '$&\u200B');
  expect(readInvitation(broken).secret).toBe(made.secret);
  expect(() => readInvitation(broken.replace('~list', '~lost'))).toThrow('was altered');
});
