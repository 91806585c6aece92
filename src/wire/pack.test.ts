/** Tabring's codec and the usual MessagePack library read each other's data. */
import { decode, encode } from '@msgpack/msgpack';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { pack } from './pack.ts';
import { unpack } from './unpack.ts';

fc.configureGlobal({ seed: 20_071_014 });

/** Names that do not change on the way: the codec sends some names as one letter. */
const name = fc.string({ minLength: 1, maxLength: 40 }).map((text) => `a ${text}`);
const { value } = fc.letrec((tie) => ({
  value: fc.oneof(
    { maxDepth: 6 },
    fc.boolean(),
    fc.integer(),
    fc.maxSafeInteger(),
    fc.double({ noNaN: true }).map((number) => number + 0),
    fc.string({ unit: 'binary', maxLength: 300 }),
    fc.uint8Array({ maxLength: 400 }),
    fc.array(tie('value'), { maxLength: 40 }),
    fc.dictionary(name, tie('value'), { maxKeys: 30, noNullPrototype: true }),
  ),
}));

test('[NET-3] packed data is MessagePack, and MessagePack of another library is read', async () => {
  await fc.assert(
    fc.property(value, (data) => {
      expect(decode(pack(data))).toEqual(data);
      expect(unpack(encode(data))).toEqual(data);
    }),
    { numRuns: 3000 },
  );
});

test('[NET-3] data that is not plain is not read', () => {
  const nonsense = [null, undefined, new Date(0), JSON.parse('{"__proto__": 1}'), 'x'.repeat(1701)];
  for (const data of nonsense) expect(unpack(encode(data))).toBeUndefined();
  expect(unpack(new Uint8Array())).toBeUndefined();
  // A field whose name is a number.
  expect(unpack(Uint8Array.of(0x81, 1, 1))).toBeUndefined();
  expect(unpack(Uint8Array.of(...pack(1), 0))).toBeUndefined();
  // An array that claims four billion items, and has two.
  expect(unpack(Uint8Array.of(0xdd, 0xff, 0xff, 0xff, 0xff, 1, 1))).toBeUndefined();
});
