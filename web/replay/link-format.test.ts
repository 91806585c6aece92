import { expect, test } from 'vitest';
import { recorded } from '../fixtures/recorded.ts';
import { pack, unpack } from './link-format.ts';

const packed = await pack(recorded);
const problemOf = async (text: string) => (await unpack(text)).problem;

test('a recording comes back as it was, also over several lines and with words after it', async () => {
  expect(await unpack(`${packed.slice(0, 50)}\n ${packed.slice(50)}). Have a look`)).toEqual({ recording: recorded });
});

test('a link that is cut anywhere is known as cut', async () => {
  for (let length = 0; length < packed.length; length += 1)
    expect(await problemOf(packed.slice(0, length)), `${length} characters`).toBe('cut');
});

test('a changed link is known as damaged, and one of a later format as newer', async () => {
  for (const letter of ['!', packed[40] === 'A' ? 'B' : 'A'])
    expect(await problemOf(packed.slice(0, 40) + letter + packed.slice(41))).toBe('damaged');
  expect(await problemOf('nonsense')).toBe('damaged');
  expect(await problemOf(await pack({ ...recorded, steps: [] }))).toBe('damaged');
  expect(await problemOf(`2${packed.slice(1)}`)).toBe('newer');
});
