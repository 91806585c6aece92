import { expect, test } from 'vitest';
import { merge, nothing, writeOf } from '../../core/dynamo/version/state.ts';
import { Session } from '../requests/session.ts';
import { Preview } from './preview.ts';

function blindWrite(writer: string) {
  const dot = [writer.repeat(10), 1] as const;
  return writeOf(nothing, dot, { dot, size: 1, time: 1, value: Uint8Array.of(1) }, 0);
}
const [stored, own] = [blindWrite('a'), blindWrite('b')];

function shown(): Preview {
  const preview = new Preview();
  preview.add('key', stored);
  return preview;
}

test('[PREFIX-3] a write that overtakes the stored entry does not hide it', () => {
  const preview = shown();
  expect(preview.news('key', own)).toEqual(merge(stored, own));
  expect([preview.news('key', merge(stored, own)), ...preview.end()]).toEqual([undefined]);
});

test('[STO-7] a version that the node does not confirm goes when the preview ends, and does not count as deleted', () => {
  expect([...shown().end()]).toEqual([['key', nothing]]);
  const preview = shown();
  preview.news('key', own);
  expect([...preview.end()]).toEqual([['key', own]]);
});

test('[GET-4] a session has seen the keys of a preview', () => {
  const session = new Session(
    () => 0,
    () => 1000,
  );
  session.previews.add(shown());
  expect(session.seen('key').seen).toEqual(stored.seen);
});
