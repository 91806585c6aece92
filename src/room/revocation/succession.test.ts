import { expect, test, vi } from 'vitest';
import { createKeyPair } from '../secret/key-pair.ts';
import { createSecret, keysOf } from '../secret/keys.ts';
import { createSealedSecret } from '../secret/sealed-secret.ts';
import { KeeperRequests } from './keeper-requests.ts';
import { fromTold, handleOf, joinLineages, lacksOf, toTold, withReplaced } from './lineage.ts';
import { DevicesEnd, KeepersEnd } from './succession.ts';
import { labelOf, successorOf } from './successor.ts';

test.each([createSecret, createSealedSecret])(
  '[SEC-23] the successor of a secret has its label: %o',
  async (create) => {
    const secret = create();
    const names = [secret, await successorOf({ room: 'a', secret })].map((each) => keysOf(each, '', 'a').room);
    expect([new Set(names).size, new Set(names.map(labelOf)).size]).toEqual([2, 1]);
  },
);

test('[SEC-24] only two ends with the same lineage key complete a succession, and no recording does', () => {
  const told = { app: '', room: 'a', secret: createSecret(), isRepeated: false };
  const [keeper, device] = [new KeepersEnd('key', createKeyPair()), new DevicesEnd('key', createKeyPair())];
  expect(new DevicesEnd('other', createKeyPair()).accepts(keeper.hello)).toBe(false);
  expect(device.accepts(keeper.hello)).toBe(true);
  const sealed = device.seal(told);
  expect(Buffer.from(sealed, 'base64url').includes(told.secret)).toBe(false);
  const decide = vi.fn(() => 'taken' as const);
  expect(new KeepersEnd('key', createKeyPair()).answer(sealed, decide)).toBeUndefined();
  expect(device.outcomeIn('"taken"')).toBeUndefined();
  expect(device.outcomeIn(keeper.answer(sealed, decide) ?? '')).toBe('taken');
  expect(decide.mock.calls).toEqual([[told]]);
});

test('[RETRY-8] only a refusal by the keeper itself counts, until the next request or the end of the socket', async () => {
  const told = { app: '', room: 'a', secret: createSecret(), isRepeated: false };
  const key = createSecret();
  let keeper: KeepersEnd;
  let isGarbled = false;
  const requests: KeeperRequests = new KeeperRequests((message) => {
    expect(requests.hasRefusedSecret).toBe(false);
    if (message.type !== 'ask-keeper') return;
    const { id, sealed } = message;
    if (sealed)
      return requests.answered(id, { sealed: isGarbled ? '"failed"' : keeper.answer(sealed, () => 'failed') });
    keeper = new KeepersEnd(key, createKeyPair());
    requests.answered(id, { handle: handleOf(key), sealed: keeper.hello });
  });
  requests.welcomed({ isKept: true, hasRoom: true });
  for (isGarbled of [false, true, false]) {
    expect(await requests.tell([key], async () => told)).toBe('failed');
    expect(requests.hasRefusedSecret).toBe(!isGarbled);
  }
  requests.lost();
  expect(requests.hasRefusedSecret).toBe(false);
});

test('[SEC-25] a revocation covers the earlier secrets, keeps its first time, and outlasts a join', () => {
  const rotated = withReplaced({}, 'a');
  const revoked = withReplaced(withReplaced(rotated, 'b', 10), 'c', 20);
  expect(joinLineages(rotated, revoked)).toEqual({ earlier: ['a!', 'b!', 'c!'], revokedAt: { a: 10, b: 10, c: 20 } });
  expect([lacksOf(rotated, { earlier: ['a!'] }), lacksOf(revoked, rotated)]).toEqual([true, false]);
});

test('[SEC-22] a device with another clock gets the time of a revocation on its own clock', () => {
  using now = vi.spyOn(Date, 'now').mockReturnValue(5000);
  const told = toTold(withReplaced({}, 'a', 4000));
  now.mockReturnValue(90_000);
  expect(fromTold(told).revokedAt).toEqual({ a: 89_000 });
});
