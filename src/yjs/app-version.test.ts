/** Two versions of an application share a document. Version 2 has quotes, which the editor of version 1 deletes. */
import { expect, test, vi } from 'vitest';
import { applyUpdate, type Doc, encodeStateAsUpdate, XmlElement, XmlText } from 'yjs';
import { exportRoom, OutdatedError, openSync, restoreRoom } from '../index.ts';
import { outdatedOf } from '../store/internals.ts';
import { heal, isolate, ring, until, within } from '../store/store.fixture.ts';
import { plainTextOf } from './plain-text.ts';
import { type Editor, editorOf, longText, newDoc } from './provider.fixture.ts';
import { TabringProvider } from './provider.ts';

const second = { version: 2, minVersion: 2 };
const pageOf = (doc: Doc) => doc.getXmlFragment('page');

function write({ doc }: Pick<Editor, 'doc'>, kind: 'paragraph' | 'quote', words: string): void {
  const block = new XmlElement(kind);
  block.insert(0, [new XmlText(words)]);
  pageOf(doc).push([block]);
}

/** As y-prosemirror does, it deletes a block of an unknown kind as soon as it sees it. */
function oldDoc(): Doc {
  const doc = newDoc();
  pageOf(doc).observe(() => {
    const at = pageOf(doc)
      .toArray()
      .findIndex((block) => Object(block).nodeName === 'quote');
    if (at >= 0) pageOf(doc).delete(at);
  });
  return doc;
}

const storedIn = async (store: Editor['store']): Promise<string> =>
  plainTextOf((await editorOf(store, {}, newDoc(), { version: 2 })).doc);

test.each(['open', 'closed'])(
  '[YJS-15] an older editor that was %s deletes no new block, and says so once',
  async (state) => {
    const { a, b } = await ring(2);
    const early = state === 'open' ? await editorOf(b, {}, oldDoc()) : undefined;
    const ada = await editorOf(a, {}, newDoc(), second);
    write(ada, 'paragraph', 'Minutes');
    write(ada, 'quote', 'We agree');
    await within(ada.provider.flush());
    await within(openSync(a).whenSynced());
    const ben = early ?? (await editorOf(b, {}, oldDoc()));
    await until(() => ben.provider.outdated);
    await vi.advanceTimersByTimeAsync(10_000);
    expect([plainTextOf(ben.doc), ben.errors]).toEqual(['Minutes', [expect.any(OutdatedError)]]);
    expect([outdatedOf(b).areOpen, outdatedOf(a).areOpen, ada.provider.outdated]).toEqual([true, false, false]);
    expect(openSync(b).snapshot().unsynced).toBe(0);
    await within(ben.provider.destroy());
    await within(new TabringProvider(b, 'notes', ben.doc).destroy());
    expect(outdatedOf(b).areOpen).toBe(false);
    expect(await storedIn(b)).toBe('Minutes\nWe agree');
  },
);

test.each([
  [{ version: 2 }, true],
  [{ version: 2, minVersion: 1 }, false],
])('[YJS-15] after an edit with %o, version 1 is outdated: %s', async (options, isOutdated) => {
  const { a } = await ring(1);
  await (await editorOf(a, {}, newDoc(), options)).type('tea');
  expect((await editorOf(a)).provider.outdated).toBe(isOutdated);
});

test('[YJS-15] a page that only reads, or shows its seed, stores nothing and outdates no page', async () => {
  const { a } = await ring(1);
  const put = vi.fn(a.bytes.put);
  const seed = (doc: Doc) => doc.getText().insert(0, 'Welcome');
  const reader = await editorOf(a, { put }, newDoc(), { ...second, seed });
  expect(reader.read()).toBe('Welcome');
  await within(reader.provider.flush());
  await within(reader.provider.destroy());
  await within((await editorOf(a, { put }, newDoc(), second)).provider.destroy());
  expect(put).not.toHaveBeenCalled();
  expect((await editorOf(a)).provider.outdated).toBe(false);
});

test('[YJS-15] each stored update of the newer page outdates a reader by itself', async () => {
  const { a } = await ring(1);
  const put = vi.fn(a.bytes.put);
  const ada = await editorOf(a, { put }, newDoc(), second);
  await ada.type('x'.repeat(20));
  ada.text.insert(0, longText(5000));
  await vi.advanceTimersByTimeAsync(100);
  ada.text.delete(0, 5000);
  await vi.advanceTimersByTimeAsync(10_000);
  expect(put.mock.calls.length).toBeGreaterThan(23);
  for (const [at, [, update]] of put.mock.calls.entries()) {
    await within(a.bytes.put(`yjs/copy ${at}/1`, update));
    const provider = new TabringProvider(a, `copy ${at}`, newDoc());
    provider.on('error', () => undefined);
    await within(provider.whenSynced);
    expect(provider.outdated, `put ${at}`).toBe(true);
  }
});

test('[YJS-15] earlier edits of an outdated page are kept, and later ones are refused and count as unsaved', async () => {
  const { a, b, opened } = await ring(2);
  const [ada, ben] = [await editorOf(a, {}, newDoc(), second), await editorOf(b, {}, oldDoc())];
  const told = vi.fn();
  ben.provider.on('outdated', told);
  isolate(opened, b);
  write(ada, 'quote', 'We agree');
  write(ben, 'paragraph', 'Offline');
  await within(ben.provider.flush());
  heal(opened);
  await until(() => ben.provider.outdated && plainTextOf(ada.doc).includes('Offline'));
  write(ben, 'paragraph', 'Too late');
  await expect(within(ben.provider.flush())).rejects.toThrow(OutdatedError);
  expect([told.mock.calls, [...openSync(b).keys()].includes('yjs/notes/')]).toEqual([[[true]], true]);
  expect((await storedIn(b)).split('\n').sort()).toEqual(['Offline', 'We agree']);
});

test("[YJS-15] a user's deletion on an outdated page counts as unsaved", async () => {
  const { a } = await ring(1);
  await (await editorOf(a, {}, newDoc(), second)).type('Minutes');
  const ben = await editorOf(a, {}, oldDoc());
  expect(openSync(a).snapshot().saving).toBeFalsy();
  ben.text.delete(0, 3);
  await vi.advanceTimersByTimeAsync(1000);
  expect(openSync(a).snapshot().saving).toBe(true);
});

test('[YJS-15] [YJS-5] an outdated page frees no block that only its editor has deleted', async () => {
  const { a } = await ring(1);
  const [ada, ben] = [await editorOf(a, {}, newDoc(), second), await editorOf(a, {}, oldDoc())];
  write(ben, 'paragraph', 'Minutes');
  await within(ben.provider.flush());
  write(ada, 'quote', longText(3000));
  await within(ada.provider.destroy());
  await vi.advanceTimersByTimeAsync(10_000);
  expect(await storedIn(a)).toContain(longText(3000));
});

test('[YJS-15] the version travels through another provider, and with a restore into a new room', async () => {
  const [{ a }, { a: other }, { a: fresh }] = [await ring(1), await ring(1), await ring(1)];
  const [doc, ben] = [newDoc(), await editorOf(other, {}, oldDoc())];
  doc.on('update', (update) => applyUpdate(ben.doc, update, 'another provider'));
  const ada = await editorOf(a, {}, doc, second);
  write(ada, 'quote', 'We agree');
  await within(ada.provider.flush());
  expect(ben.provider.outdated).toBe(true);

  const restore = async (): Promise<unknown> => {
    const lines: string[] = [];
    for await (const line of exportRoom(a)) lines.push(line);
    return (await restoreRoom(fresh, lines)).problems;
  };
  expect(await within(restore())).toEqual([]);
  expect((await editorOf(fresh, {}, oldDoc())).provider.outdated).toBe(true);
  expect(await storedIn(fresh)).toBe('We agree');
});

test.each([
  ['newer', {}, second],
  ['outdated', second, {}],
])("[YJS-15] Yjs's cleanup of formats is no edit of a reader that is %s", async (_, ofWriters, ofReader) => {
  const { a } = await ring(1);
  const [ada, ben] = [await editorOf(a, {}, newDoc(), ofWriters), await editorOf(a, {}, newDoc(), ofWriters)];
  const reader = await editorOf(a, {}, newDoc(), ofReader);
  const cleanups = vi.fn();
  reader.doc.on('update', (_update, origin) => origin === null && cleanups());
  await ada.type('green tea');
  await until(() => ben.read() === 'green tea');
  ada.text.format(0, 7, { bold: true });
  ben.text.format(0, 9, { bold: true });
  await vi.advanceTimersByTimeAsync(1000);
  await within(reader.provider.flush());
  expect(cleanups).toHaveBeenCalled();
  expect([ada.provider.outdated, Boolean(openSync(a).snapshot().saving)]).toEqual([false, false]);
});

test('[YJS-15] a Doc that is outdated before it gets its provider is not called stored', async () => {
  const { a } = await ring(1);
  const [ada, doc] = [await editorOf(a, {}, newDoc(), second), newDoc()];
  doc.getText().insert(0, 'my draft');
  applyUpdate(doc, encodeStateAsUpdate(ada.doc));
  const ben = await editorOf(a, {}, doc);
  await expect(within(ben.provider.flush())).rejects.toThrow(OutdatedError);
  expect([ben.errors, openSync(a).snapshot().saving]).toEqual([[expect.any(OutdatedError)], true]);
});

test('[YJS-15] wrong versions are refused', async () => {
  const { a } = await ring(1);
  const make = (options: object) => expect(() => new TabringProvider(a, 'notes', newDoc(), options));
  make({ version: '2' }).toThrow('version must be a whole number');
  make({ minVersion: 2 }).toThrow('would make this page outdated');
});
