import { hkdfSync } from 'node:crypto';
import { expect, test } from 'vitest';
import { newSecretPayload } from '../revocation/rotation.ts';
import { createSecret, isSecret, keysOf } from './keys.ts';
import { noteOf, recoveredWith, withAdmission, withNote } from './later-secret.ts';
import { createSealedSecret, keeperSecretOf, withNewDataKey, withNextEpoch } from './sealed-secret.ts';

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
  for (const secret of [
    createSealedSecret(),
    withNewDataKey(whole),
    withNewDataKey(createSealedSecret()),
    keeperSecretOf(whole),
  ]) {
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

test("[SEAL-8] a data key stays through a rotation, is in no admission, and reaches a later visit by the device's note", () => {
  const revoked = withNewDataKey(withNextEpoch(whole));
  const dataKey = revoked.slice(-43);
  expect(revoked).toMatch(new RegExp(`^sealed\\.B0001.{22}${root}.{43}$`));
  const rotated = withNextEpoch(revoked);
  expect(withAdmission(revoked, keeperSecretOf(rotated))).toBe(rotated);
  expect(rotated.endsWith(root + dataKey)).toBe(true);
  expect(noteOf(rotated)).toBe(`${keeperSecretOf(rotated)}+${dataKey}`);
  expect(withNote(whole, noteOf(rotated))).toBe(rotated);
  expect(withNote(createSealedSecret(), noteOf(rotated))).toBeUndefined();
});

test('[SEAL-9] a recovery keeps the old data key, and marks it until the next revocation', () => {
  const old = withNewDataKey(withNextEpoch(whole));
  const lost = withNewDataKey(withNextEpoch(old));
  const recovered = recoveredWith(old, keeperSecretOf(lost)) ?? '';
  expect(recovered).toBe(`sealed.F${lost.slice(8, -43)}${old.slice(-43)}`);
  expect([withNote(whole, noteOf(recovered)), withNote(lost, noteOf(recovered))]).toEqual([recovered, lost]);
  expect([withNextEpoch(recovered), withNewDataKey(recovered)].map((secret) => secret[7])).toEqual(['F', 'B']);
});
