import { createCipheriv, createHmac, hkdfSync } from 'node:crypto';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { limits } from '../../core/limits.ts';
import { createSealedSecret, keeperSecretOf, rootOf } from '../secret/sealed-secret.ts';
import { sealingOf } from './sealing.ts';

const secret = createSealedSecret();
/** Each call has empty caches. */
const newNames = (room = 'kitchen') => sealingOf({ secret, app: 'shop', room }).names;

const pieces = [
  '/',
  '/',
  '/',
  'a',
  'é',
  '😀',
  '\ufeff',
  '\0',
  '~',
  '!',
  'y',
  'yjs',
  'yjs/',
  'tabring.files',
  'tabring.files/',
];
const texts = fc.array(fc.constantFrom(...pieces), { maxLength: 50, size: 'max' });
const seeded = { seed: 1, numRuns: 300 };

describe('[SEAL-6] hidden names', () => {
  test('are SIV of HMAC-SHA-256 and ChaCha20, segment by segment', () => {
    const info = JSON.stringify(['sealed names', 'shop', 'kitchen']);
    const key = Buffer.from(hkdfSync('sha256', rootOf(secret) ?? '', 'tabring/1', info, 64));
    const segment = (path: string, text: string): string => {
      const iv = createHmac('sha256', key.subarray(0, 32)).update(path).digest().subarray(0, 12);
      const cipher = createCipheriv('chacha20', key.subarray(32), Buffer.concat([Buffer.alloc(4), iv]));
      return Buffer.concat([iv, cipher.update(text)]).toString('base64url');
    };
    const names = newNames();
    expect(names.stored('todo/té')).toBe(`~${segment('todo', 'todo')}/${segment('todo/té', 'té')}`);
    expect(names.stored('yjs/notes/')).toBe(`yjs/${segment('yjs/notes', 'notes')}/`);
    expect(names.stored('tabring.files/chunk/a.1/0000')).toBe('tabring.files/chunk/a.1/0000');
    expect(newNames('garden').stored('todo')).not.toBe(names.stored('todo'));
  });

  test('lead back to their keys, and begin with the stored form of each prefix', async () => {
    const property = fc.property(texts, (parts) => {
      const [key, names] = [parts.join(''), newNames()];
      fc.pre(key !== '');
      const stored = names.stored(key);
      expect(newNames().plain(stored)).toBe(key);
      const letters = [...key];
      const prefixes = letters.map((_, end) => letters.slice(0, end).join('')).concat(key);
      expect(prefixes.filter((prefix) => !stored.startsWith(names.storedPrefix(prefix)))).toEqual([]);
    });
    await fc.assert(property, seeded);
  });

  test('fit a message for each key of 1,024 bytes', () => {
    const keys = ['k', 'k/', 'kk/', 'kkk/', '/', `${'k'.repeat(61)}/`].map((part) => ''.padEnd(limits.keyBytes, part));
    for (const key of keys) {
      const stored = newNames().stored(key);
      expect(stored.length).toBeLessThan(limits.storedKeyBytes);
      expect(newNames().plain(stored)).toBe(key);
    }
  });

  test('cannot be changed, moved or put together anew', () => {
    const names = newNames();
    const [todo = '', tea = ''] = names.stored('todo/tea').split('/');
    const flipped = tea.slice(0, 17) + (tea[17] === 'A' ? 'B' : 'A') + tea.slice(18);
    const forged = [
      ...['~', 'todo/tea', '~/x', `${todo}/${flipped}`, `${todo}/${tea}=`, `${todo}/${tea.slice(0, 16)}`, `~${tea}`],
      `${names.stored('done')}/${tea}`,
      `${names.stored('yjs')}/${names.stored('yjs/a').slice(4)}`,
      `${names.stored('tabring.files')}/`,
      `${names.stored('a/'.repeat(15).concat('a'))}/`,
      newNames('garden').stored('todo/tea'),
    ];
    expect(forged.map((stored) => newNames().plain(stored))).toEqual(forged.map(() => undefined));
  });

  test('are not taken for a key that has the replacement character, if they decrypt to malformed text', () => {
    const bytes = Buffer.from(newNames().stored('\uFFFD').slice(1), 'base64url');
    // EF BF BD becomes F0 9F 98, the beginning of a longer character.
    bytes.writeUIntBE(bytes.readUIntBE(12, 3) ^ 0xefbfbd ^ 0xf09f98, 12, 3);
    expect(newNames().plain(`~${bytes.toString('base64url')}`)).toBeUndefined();
  });

  test("stay plain for an earlier secret, and a keeper's secret does not tell the two apart", () => {
    const earlier = secret.replace('sealed.A', 'sealed.');
    for (const each of [earlier, keeperSecretOf(secret)])
      expect(sealingOf({ secret: each, room: 'kitchen' }).names.stored('todo/tea')).toBe('todo/tea');
    expect(keeperSecretOf(earlier)).not.toBe(keeperSecretOf(secret));
  });
});
