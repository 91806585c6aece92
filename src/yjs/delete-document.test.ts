import { expect, test, vi } from 'vitest';
import { mergeUpdatesV2 } from 'yjs';
import type { ByteStore, Store } from '../index.ts';
import { type CartItems, heal, isolate, ring, within } from '../store/store.fixture.ts';
import { deleteDocument } from './index.ts';
import { editorOf, longText } from './provider.fixture.ts';

const rest = (): Promise<unknown> => vi.advanceTimersByTimeAsync(10_000);
const keysIn = (store: Store<CartItems>): Promise<string[]> => within(Array.fromAsync(store.keys({ prefix: 'yjs/' })));

/** Ada deletes some of her text, and closes her editor before its sweep. Then Ben, who has all of that, is cut off. */
async function beforeSweep(text: string, erased: number, asStored = (value: Uint8Array) => value) {
  const { a, b, c, opened } = await ring(3);
  const put: ByteStore['put'] = (key, value, options) => a.bytes.put(key, asStored(value), options);
  const ada = await editorOf(a, { put });
  await Promise.all([editorOf(b), editorOf(c)]);
  ada.text.insert(0, text);
  await rest();
  ada.text.delete(0, erased);
  await within(ada.provider.destroy());
  await rest();
  isolate(opened, b);
  await rest();
  const meet = async (): Promise<void> => {
    heal(opened);
    await rest();
    await rest();
  };
  return { a, b, c, meet };
}

test.each([
  ['a slot', 20, 3],
  ['a part with blanks', 600_000, 3],
  ['all parts with blanks', 400_000, 300_000 - 37_000],
  ['a remnant', 600_000, 599_000],
])('[YJS-14] a sweep of %s does not outlast a concurrent deletion', async (_, length, erased) => {
  const { a, b, meet } = await beforeSweep(longText(length), erased);
  await within(deleteDocument(b, 'notes'));
  const [put, deleted] = [vi.fn(a.bytes.put), vi.fn()];
  (await editorOf(a, { put })).provider.on('deleted', deleted);
  await rest();
  expect(put).toHaveBeenCalled();
  await meet();
  expect((await editorOf(b)).text.length).toBe(0);
  expect([deleted.mock.calls.length, await keysIn(b)]).toEqual([1, ['yjs/notes/deleted-1']]);
});

test('[YJS-14] a provider that opens later neither shows nor keeps such a sweep', async () => {
  const { a, b, opened } = await ring(3);
  const ada = await editorOf(a);
  await within((await editorOf(b)).provider.destroy());
  await ada.type('team');
  await rest();
  ada.text.delete(3, 1);
  await vi.advanceTimersByTimeAsync(1000);
  isolate(opened, b);
  await within(deleteDocument(b, 'notes'));
  await rest();
  await within(ada.provider.destroy());
  heal(opened);
  await rest();
  expect(await keysIn(b)).toHaveLength(2);
  const ben = await editorOf(b, {}, undefined, { seed: (doc) => doc.getText().insert(0, 'new') });
  await rest();
  expect([ben.read(), await keysIn(b)]).toEqual(['new', ['yjs/notes/deleted-1']]);
});

test('[YJS-14] a sweep of a slot that the deleting tab knows with further edits does not outlast the deletion', async () => {
  const { a, b, c, opened } = await ring(3);
  const [ada, ben] = [await editorOf(a), await editorOf(b), await editorOf(c)];
  await ben.type('team');
  await rest();
  ada.text.delete(3, 1);
  await vi.advanceTimersByTimeAsync(1000);
  isolate(opened, b);
  await ben.type('s');
  await within(ben.provider.destroy());
  await within(deleteDocument(b, 'notes'));
  await rest();
  heal(opened);
  await rest();
  expect((await editorOf(c)).read()).toBe('');
});

test('[YJS-14] a sweep after an erasure that has missed the deletion does not outlast it', async () => {
  const { a, b, meet } = await beforeSweep('my tea', 0);
  await within(deleteDocument(b, 'notes'));
  (await editorOf(a)).text.delete(0, 3);
  await rest();
  await meet();
  expect([(await editorOf(b)).read(), await keysIn(b)]).toEqual(['', ['yjs/notes/deleted-1']]);
});

test('[YJS-14] a merge of erasures outlasts a concurrent deletion, together with the new text that they erase', async () => {
  const { a, b, meet } = await beforeSweep('tea', 0);
  await within(deleteDocument(b, 'notes'));
  const ada = await editorOf(a);
  const field = ada.provider.doc.getText('field');
  field.insert(0, `${'.'.repeat(5000)}password01234567`);
  for (let left = 16; left >= 0; left--) {
    await within(ada.provider.flush());
    if (left > 0) field.delete(field.length - 1, 1);
  }
  await within(ada.provider.destroy());
  await meet();
  expect((await editorOf(b)).provider.doc.getText('field').toString().slice(4998)).toBe('..');
});

test('[YJS-14] a sweep with an insertion that has missed the deletion stays', async () => {
  const { a, b, meet } = await beforeSweep('my tea', 3);
  await within(deleteDocument(b, 'notes'));
  const ada = await editorOf(a);
  await ada.type('s');
  await rest();
  await meet();
  expect((await editorOf(b)).read()).toBe('teas');
});

test('[YJS-5] [YJS-14] a reader sweeps no edit of 2.0.0, whose deletions do not say what they have seen', async () => {
  const { a, b, meet } = await beforeSweep('my tea', 3, (value) => mergeUpdatesV2([value, value]));
  for (const key of await keysIn(b)) await within(b.delete(key));
  await within(b.bytes.put('yjs/notes/deleted-1', new Uint8Array()));
  expect((await editorOf(a)).read()).toBe('tea');
  await rest();
  await meet();
  expect((await editorOf(b)).read()).toBe('');
});
