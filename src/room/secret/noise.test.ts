import { bytesToHex } from '@noble/hashes/utils.js';
import { expect, test } from 'vitest';
import { utf8Of } from '../../core/basics/utf8.ts';
import { createKeyPair } from './key-pair.ts';
import { Handshake } from './noise.ts';

const keyOf = (byte: number): Uint8Array => new Uint8Array(32).fill(byte);
const initiator = () => new Handshake('initiator', createKeyPair(keyOf(1)), keyOf(3), utf8Of('request'));
const responder = (key = 3, prologue = 'request') =>
  new Handshake('responder', createKeyPair(keyOf(2)), keyOf(key), utf8Of(prologue));

test('[LINK-2] the handshake gives the same bytes as dissononce, an implementation of Noise in Python', () => {
  const [a, b] = [initiator(), responder()];
  const first = a.write(utf8Of('keeper'));
  expect(b.read(first)).toEqual(utf8Of('keeper'));
  const second = b.write(utf8Of('tab'));
  expect(a.read(second)).toEqual(utf8Of('tab'));
  const [there, back] = [a.split().sending, b.split().sending];
  const later = [there.encrypt(utf8Of('one')), there.encrypt(utf8Of('two')), back.encrypt(utf8Of('back'))];
  expect([first, second, ...later].map(bytesToHex)).toEqual([
    'a4e09292b651c278b9772c569f5fa9bb13d906b46ab68c9df9dc2b4409f8a209d2a72cbd1d429118794578c3146824f64a9ca9f77684',
    'ce8d3ad1ccb633ec7b70c17814a5c76ecd029685050d344745ba05870e587d59619e0e1b9a1a8ff9bcf60bf01c70705ded0b43',
    '8e2478c161d5fbe9379d0845a42b421a13d08e',
    'b7df024d20557807b346b412ec5f4cf8265b79',
    '9e07fbea63842afa1aeb3dcfc2af003a7c817291',
  ]);
});

test('[LINK-2] a message does not read with another key, for another request, changed or cut', () => {
  const first = initiator().write(utf8Of('keeper'));
  expect(responder(4).read(first)).toBeUndefined();
  expect(responder(3, 'a later request').read(first)).toBeUndefined();
  for (const at of [0, 31, 32, first.length - 1]) {
    expect(responder().read(first.with(at, (first[at] ?? 0) ^ 128))).toBeUndefined();
    expect(responder().read(first.subarray(0, at))).toBeUndefined();
  }
  expect(responder().read(new Uint8Array(first.length))).toBeUndefined();
});
