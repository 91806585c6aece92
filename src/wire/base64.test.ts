import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { fromBase64, toBase64 } from './base64.ts';
import { fromBase64Url, toBase64Url } from './base64-url.ts';

test('bytes are written as Node.js writes them, and read again', async () => {
  await fc.assert(
    fc.property(fc.uint8Array(), (bytes) => {
      const [plain, forUrls] = [Buffer.from(bytes).toString('base64'), Buffer.from(bytes).toString('base64url')];
      expect([toBase64(bytes), toBase64Url(bytes)]).toEqual([plain, forUrls]);
      expect([fromBase64(plain), fromBase64Url(forUrls)]).toEqual([bytes, bytes]);
    }),
  );
});

test('a secret with any last letter has the bytes that Node.js reads', async () => {
  await fc.assert(
    fc.property(fc.stringMatching(/^[\w-]{22,44}$/), (text) => {
      fc.pre(text.length % 4 !== 1);
      expect(fromBase64Url(text)).toEqual(new Uint8Array(Buffer.from(text, 'base64url')));
    }),
  );
});

test('base64 may have several lines and lack its padding', () => {
  expect(fromBase64('AP+A\r\nAP8\n')).toEqual(Uint8Array.of(0, 255, 128, 0, 255));
  expect(() => fromBase64('A*==')).toThrow();
});

test.each(['A', 'AP8=', 'AP+A', 'AP A'])('%j is no base64url', (text) => {
  expect(fromBase64Url(text)).toBeUndefined();
});
