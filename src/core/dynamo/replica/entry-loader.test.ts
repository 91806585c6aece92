/** Keys that are read before their turn ([STO-7]). */

import { expect, test } from 'vitest';
import { limits } from '../../limits.ts';
import { Outbox } from '../../step/outbox.ts';
import type { Entry, Found } from '../../storage.ts';
import { nothingReaped } from '../extensions/forgetting.ts';
import { metadataOf, type Version } from '../version/state.ts';
import { EntryLoader } from './entry-loader.ts';
import { asHint } from './opened.fixture.ts';
import { Replica } from './replica.ts';

const value = new Uint8Array([7, 7]);
const version: Version = { dot: ['other', 1], size: 2, time: 0, value };
const state = { seen: [['other', 0, [1, 1]]], live: [version] } as const;
const hint: Entry = { seen: state.seen, live: [metadataOf(version)], hintFor: ['owner'] };

function halfRead() {
  const out = new Outbox('self');
  const replica = new Replica(out, limits, { reaped: nothingReaped });
  /** Answers the first read that is not answered yet. */
  const answers: ((found: Found) => void)[] = [];
  const answer = (entry: Entry) => answers.shift()?.({ entry, values: [] });
  const entrance = { enter: (key: string, ..._: unknown[]) => void replica.load(key, hint) };
  const loader = new EntryLoader({ read: (_, then) => answers.push(then) }, replica, entrance);
  const opened = { storeId: 'store', epoch: 1, history: [], entries: [] };
  replica.open(1, 16);
  loader.begin(opened, true);
  for (const _ of loader.take(() => undefined));
  // A request needs the key, so the loader reads it early. Before the disk answers, the key comes with all others.
  loader.whenKnown('key', () => undefined);
  loader.add([['key', hint]], true);
  for (const _ of loader.take(() => undefined));
  // The owner has the write, so the hint is dropped.
  replica.drop('key');
  const write = out.take(0).writes?.id ?? 0;
  return { replica, loader, answer, write };
}

test('[STO-7] an early read does not bring back a key that was dropped since', () => {
  const { replica, answer, write } = halfRead();
  answer(hint);
  replica.ended(write, true, 0);
  // The disk no longer has the key.
  const stored = replica.merge('key', state, asHint(['owner']));
  expect(stored).toBeDefined();
});

test('[STO-7] a request that waits for a key goes on even if the disk refuses to drop the key', () => {
  const { replica, loader, answer, write } = halfRead();
  answer(hint);
  let known = false;
  loader.whenKnown('key', () => {
    known = true;
  });
  replica.ended(write, false, 0);
  answer(hint);
  expect(known).toBe(true);
});
