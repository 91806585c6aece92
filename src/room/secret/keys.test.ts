import { hkdfSync } from 'node:crypto';
import { describe, expect, test } from 'vitest';
import { createSecret, isSecret, keysOf } from './keys.ts';

const secret = 'AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8';
const hex = (bytes: Uint8Array): string => Buffer.from(bytes).toString('hex');

describe('[SEC-1] the keys of a closed room', () => {
  test('are these, in every build', () => {
    const { room, presence, signal, link } = keysOf(secret, 'shop', 'kitchen');
    expect({ room, presence: hex(presence), signal: hex(signal), link: hex(link) }).toMatchInlineSnapshot(`
      {
        "link": "2a7053acbf532852d19d582927bdd33dfa80d0800fbcf7b0657c1cf4c00f758d",
        "presence": "5d9828b97ffe3a355025cced67c06b231e5fe749ad54de655a3e16e7791f7ecb",
        "room": "1KiMQlP2Dv90sRr_VXC7rA",
        "signal": "f8f6f14e6c668cc25701e7164e0ccd7f56141f015fc307d450a8168b3a063985",
      }
    `);
  });

  test('follow by HKDF, as Node has it', () => {
    const ikm = Buffer.from(secret, 'base64url');
    const key = (use: string, length: number) =>
      Buffer.from(hkdfSync('sha256', ikm, 'tabring/1', JSON.stringify([use, 'shop', 'kitchen']), length));
    const { room, presence, signal, link } = keysOf(secret, 'shop', 'kitchen');
    expect(room).toBe(key('room', 16).toString('base64url'));
    expect([presence, signal, link].map(hex)).toEqual(['presence', 'signal', 'link'].map((use) => hex(key(use, 32))));
  });

  test('differ for another secret, application or room, and for each use', () => {
    const places = [
      keysOf(secret, '', 'kitchen'),
      keysOf(secret, '', 'bath'),
      keysOf(secret, 'shop', 'kitchen'),
      keysOf(secret, 'kitchen', ''),
      keysOf(createSecret(), '', 'kitchen'),
    ];
    const all = places.flatMap(({ room, presence, signal, link }) => [room, hex(presence), hex(signal), hex(link)]);
    expect(new Set(all).size).toBe(all.length);
  });

  test('a secret has 256 random bits, as 43 characters for an address; a password is none', () => {
    const made = Array.from({ length: 100 }, createSecret);
    expect(new Set(made).size).toBe(100);
    for (const each of made) {
      expect(isSecret(each)).toBe(true);
      expect(encodeURIComponent(each)).toBe(each);
    }
    for (const each of [
      '',
      'password',
      'a'.repeat(42),
      'a'.repeat(44),
      `${'a'.repeat(42)}=`,
      `${'a'.repeat(42)}\n`,
      43,
    ])
      expect(isSecret(each)).toBe(false);
  });
});
