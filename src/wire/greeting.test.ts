import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { decode } from './codec.ts';
import { decodeGreeting, encodeGreeting } from './greeting.ts';

fc.configureGlobal({ seed: 20_071_014 });

const hex = (bytes: Uint8Array): string => Buffer.from(bytes).toString('hex');
const bytesOf = (text: string): Uint8Array => Uint8Array.from(Buffer.from(text, 'hex'));

// Released builds send and expect these bytes. If this test had to change, their tabs would not learn that they must reload.
const unheard = 'c174616272696e670002000200';
const heard = 'c174616272696e670102010201';

test('[NET-5] a greeting is these bytes, in every build', () => {
  expect(hex(encodeGreeting({ protocol: 2, heard: false }))).toBe(unheard);
  expect(hex(encodeGreeting({ protocol: 258, heard: true }))).toBe(heard);
  expect(decodeGreeting(bytesOf(unheard))).toEqual({ protocol: 2, heard: false });
  expect(decodeGreeting(bytesOf(heard))).toEqual({ protocol: 258, heard: true });
});

test('[NET-5] additions of later builds to a greeting are ignored', () => {
  expect(decodeGreeting(bytesOf(`${unheard}ffff`))).toEqual({ protocol: 2, heard: false });
  expect(decodeGreeting(bytesOf(`${unheard.slice(0, -2)}fe`))).toEqual({ protocol: 2, heard: false });
  expect(decodeGreeting(bytesOf('c174616272696e67000c000700'))).toEqual({ protocol: 12, heard: false });
  const longest = new Uint8Array(1024);
  longest.set(bytesOf(heard));
  expect(decodeGreeting(longest)).toEqual({ protocol: 258, heard: true });
  const inAFrame = new Uint8Array(40);
  inAFrame.set(bytesOf(heard), 7);
  expect(decodeGreeting(inAFrame.subarray(7, 20))).toEqual({ protocol: 258, heard: true });
});

test.each([
  ['nothing', ''],
  ['a part of one', unheard.slice(0, -2)],
  ['another word', unheard.replace('67', '68')],
  ['another first byte', `c0${unheard.slice(2)}`],
  ['protocol 0', 'c174616272696e670000000000'],
  ['one that is too long', unheard + '00'.repeat(1012)],
])('[NET-3] %s is no greeting', (_, text) => {
  expect(decodeGreeting(bytesOf(text))).toBeUndefined();
});

test('[NET-5] no greeting is a message of the core', async () => {
  await fc.assert(
    fc.property(fc.integer({ min: 1, max: 0xffff }), fc.boolean(), (protocol, heard) => {
      const bytes = encodeGreeting({ protocol, heard });
      expect(decode(bytes)).toEqual({ type: 'rejected', reason: 'malformed' });
      expect(decodeGreeting(bytes)).toEqual({ protocol, heard });
    }),
  );
});
