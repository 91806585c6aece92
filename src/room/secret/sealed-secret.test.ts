import { hkdfSync } from 'node:crypto';
import { expect, test } from 'vitest';
import { newSecretPayload, withAdmission } from '../revocation/rotation.ts';
import { createSecret, isSecret, keysOf } from './keys.ts';
import { createSealedSecret, keeperSecretOf, withNextEpoch } from './sealed-secret.ts';

const [epoch, root] = ['0000AAECAwQFBgcICQoLDA0ODw', 'EBESExQVFhcYGRobHB0eHyAhIiMkJSYnKCkqKywtLi8'];
const whole = `sealed.${epoch}${root}`;

test('[SEAL-1] the admission is the epoch and a tag by HKDF, and leads to the same room', () => {
  const tag = Buffer.from(hkdfSync('sha256', root, 'tabring/1', JSON.stringify(['admission', epoch]), 16));
  const admission = keeperSecretOf(whole);
  expect(admission).toBe(`keeper.${epoch}${tag.toString('base64url')}`);
  expect(keeperSecretOf(admission)).toBe(admission);
  expect(keysOf(admission, 'app', 'room')).toEqual(keysOf(whole, 'app', 'room'));
  expect(keysOf(withNextEpoch(whole), 'app', 'room').room).not.toBe(keysOf(whole, 'app', 'room').room);
});

test('[SEAL-1] a secret that was cut short is none', () => {
  for (const secret of [createSealedSecret(), keeperSecretOf(whole)]) {
    expect(isSecret(secret)).toBe(true);
    for (let length = 0; length < secret.length; length++) expect(isSecret(secret.slice(0, length))).toBe(false);
  }
});

test("[SEAL-1] an ordinary room has no keeper's secret", () => {
  expect(() => keeperSecretOf(createSecret())).toThrow(/not sealed/);
});

test('[SEAL-3] [SEAL-4] a rotation keeps the root, and its payload lacks it', () => {
  const next = withNextEpoch(whole);
  expect(next).toMatch(new RegExp(`^sealed\\.0001.{22}${root}$`));
  expect(JSON.parse(new TextDecoder().decode(newSecretPayload(next))).secret).toBe(keeperSecretOf(next));
  expect(withAdmission(whole, keeperSecretOf(next))).toBe(next);
});

test("[SEAL-4] a keeper's secret makes no successor, and no rotation changes the kind of a room", () => {
  expect(() => withNextEpoch(keeperSecretOf(whole))).toThrow(/whole link/);
  expect(withAdmission(whole, createSecret())).toBeUndefined();
  expect(withAdmission(keeperSecretOf(whole), createSecret())).toBeUndefined();
  expect(withAdmission(createSecret(), keeperSecretOf(whole))).toBeUndefined();
});
