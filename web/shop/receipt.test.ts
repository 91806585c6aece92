import { expect, test } from 'vitest';
import { type Receipt, StorageError, UnknownOutcomeError } from '../../src/index.ts';
import { receiptText } from './receipt.ts';

test('[PUT-4] too few copies, no answer in time, and no copy have different texts, each with the next step', () => {
  const receipt: Receipt = { context: '', acks: ['a'], hinted: [], quorum: 'under', durable: 1 };
  const under = receiptText({
    state: 'saved',
    receipt,
    self: 'a',
    primaries: ['a', 'b', 'c'],
    owners: 3,
    replicas: undefined,
  });
  expect(under).toBe('Saved here only; the others get it when they are back');
  const late = receiptText({ state: 'failed', error: new UnknownOutcomeError('nobody has answered'), maybe: true });
  expect(late).toBe(
    'Your change may have been saved. No tab has confirmed yet that it is saved. Check whether the change is there. If not, try again.',
  );
  const refused = receiptText({ state: 'failed', error: new StorageError('the disk is full'), maybe: false });
  expect(refused).toBe(
    'Your change is not saved yet. The disk is full. Free up space on this device, check that this page may store data, or reload the page. Then try again.',
  );
});
