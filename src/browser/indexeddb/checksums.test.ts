import { isDeepStrictEqual } from 'node:util';
import { deserialize, serialize } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { expect, test } from 'vitest';
import { isIntact, withChecksum } from './checksums.ts';

const entry = {
  seen: [['aaaaaaaaaa', 7, [1, 2]]],
  live: [{ dot: ['aaaaaaaaaa', 2], size: 5, time: 1_800_000_000_000.5 }],
  hintFor: ['bbbbbbbbbbbb'],
  heldOnly: true,
  values: new Map([['aaaaaaaaaa:2', Uint8Array.of(1, 2, 3, 4, 255)]]),
};

test('[STO-43] the checksum is the same in each build, each realm and each order of fields', () => {
  const { checksum } = withChecksum('bill/rent', entry);
  expect(checksum).toBe(-1101941039);
  const values = runInNewContext("new Map([['aaaaaaaaaa:2', Uint8Array.of(1, 2, 3, 4, 255)]])");
  const reversed = Object.fromEntries(Object.entries({ ...entry, values, checksum }).reverse());
  expect([isIntact('bill/rent', reversed), isIntact('bill/zent', reversed)]).toEqual([true, false]);
});

test.for([
  ['an entry', entry],
  ['a history', [{ kind: 'join', stamp: [3, 'aaaaaaaaaaaa'], weight: 1 }]],
] as const)('[STO-43] no changed bit of %s, as V8 stores it, passes with other data', ([, data]) => {
  const stored = serialize(withChecksum('key', data));
  let refused = 0;
  for (let bit = 0; bit < 8 * stored.length; bit++) {
    const changed = stored.map((byte, at) => (at === bit >> 3 ? byte ^ (1 << (bit % 8)) : byte));
    let record: Record<string, unknown>;
    try {
      record = deserialize(changed);
    } catch {
      continue;
    }
    // The bit may be in the name of the checksum, or in padding.
    const isSame = ([name, field]: [string, unknown]) => isDeepStrictEqual(record[name], field);
    // The driver rejects a record without fields.
    if (isIntact('key', record) && Object.keys(record).length > 0)
      expect(Object.entries(data).every(isSame), `bit ${bit}`).toBe(true);
    else refused += 1;
  }
  expect(refused).toBeGreaterThan(stored.length);
});
