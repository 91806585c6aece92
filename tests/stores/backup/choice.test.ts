/** The things that a user's choice brings along, and the removal of added ones. */
import { expect, test } from 'vitest';
import { Doc } from 'yjs';
import { chunksOn, device, digestAt, digestOf, pass, photo, reasonOf } from '../../../src/files/files.fixture.ts';
import {
  createSealedSecret,
  exportRoom,
  openCollection,
  type RestoreOptions,
  restoreRoom,
} from '../../../src/index.ts';
import { until, within } from '../../../src/store/store.fixture.ts';
import { MemoryHub } from '../../../src/testing/index.ts';
import { deleteDocument, TabringProvider } from '../../../src/yjs/index.ts';

async function notebook() {
  const opened = await device(new MemoryHub(), undefined, { secret: createSealedSecret() });
  const { store } = opened;
  const notes = await within(openCollection<Record<string, string>>(store, 'note/'));
  const restore = async (lines: string[], options?: RestoreOptions) => {
    const report = await within(restoreRoom(store, lines, options));
    await pass(200);
    return report;
  };
  const gather = async (prefix: string) => {
    const lines: string[] = [];
    for await (const line of exportRoom(store, { prefix })) lines.push(line);
    return lines;
  };
  return {
    ...opened,
    notes,
    restore,
    set: (id: string, fields = {}) => within(notes.set(id, { title: id, ...fields })),
    ids: () => [...notes.snapshot().items.keys()],
    backup: (prefix = '') => within(gather(prefix)),
    preview: (lines: string[]) => restore(lines, { dryRun: true, listAdded: true }),
    /** Appends the words, and returns the whole text. */
    async text(name: string, words = '') {
      const provider = new TabringProvider(store, name, new Doc());
      await within(provider.whenSynced);
      const text = provider.doc.getText();
      text.insert(text.length, words);
      await within(provider.flush());
      await within(provider.destroy());
      return `${text}`;
    },
  };
}

const namesOf = (entries?: readonly { name: string }[]) => entries?.map(({ name }) => name);
const uuid = '0b6f1c1e-5a0d-4c55-9d0e-3f6c1b2a7e41';

test.each([
  ['its id', '11', '11', {}],
  ['its key', '11', 'note/11', {}],
  ['a part of the name', uuid, `body-${uuid}`, {}],
  ['a field', '11', uuid, { body: uuid }],
])('a picked note brings its text by %s, the photo in it, and no other text', async (_, id, name, fields) => {
  const ada = await notebook();
  const file = await within(ada.files.put(photo(0.01)));
  const parent = ada.notes.newId();
  await ada.set(parent);
  await ada.set(id, { title: 'Speech', column: '1', parent, ...fields });
  for (const each of [name, parent, '1']) await ada.text(each, `See ${file.id}`);
  const backup = await ada.backup();
  for (const each of [name, parent, '1']) await within(deleteDocument(ada.store, each));
  await within(Promise.all([ada.notes.delete(id), ada.files.delete(file)]));
  const only = (await ada.preview(backup)).entries.filter((entry) => entry.name === 'Speech');
  expect(await ada.restore(backup, { only })).toMatchObject({ documents: { missing: 1 }, problems: [] });
  expect([await ada.text(name), await digestAt(ada, file)]).toEqual([`See ${file.id}`, await digestOf(photo(0.01))]);
});

test('a picked note replaces no later text, and reports a damaged one', async () => {
  const ada = await notebook();
  await ada.set('1', { title: 'Speech' });
  await ada.text('1', 'Dear');
  const backup = await ada.backup();
  await ada.text('1', ' all');
  await within(ada.notes.delete('1'));
  const { entries } = await ada.preview(backup);
  expect(entries[1]).toMatchObject({ name: '1', title: 'Speech', state: 'changed' });
  expect((await ada.restore(backup, { only: entries.slice(0, 1) })).problems).toEqual([]);
  expect(await ada.text('1')).toBe('Dear all');

  const damaged = ['{"key":"note/2","value":{}}\n', '{"key":"yjs/2/1","error":"away"}'];
  const { problems } = await ada.restore(damaged, { only: (await ada.preview(damaged)).entries });
  expect(problems).toMatchObject([{ kind: 'document', name: '2' }]);
});

test('a file is unused only if no item names it, not even an unchanged one', async () => {
  const ada = await notebook();
  const [used, unused] = await within(Promise.all([ada.files.put(photo(0.01)), ada.files.put(photo(0.02))]));
  await ada.set('tea', { photo: used.id });
  const backup = await ada.backup();
  for (const file of [used, unused]) await within(ada.files.delete(file));
  const { entries } = await ada.preview(backup);
  expect(entries.filter(({ isUnused }) => isUnused)).toMatchObject([{ key: expect.stringContaining(unused.id) }]);
});

test('a mistaken restore is undone, and can be made again', async () => {
  const ada = await notebook();
  const file = await within(ada.files.put(photo(0.01)));
  const seed = () => within(ada.notes.seed('seed', { title: 'seed' }));
  await seed();
  await ada.set('old', { photo: file.id });
  await ada.text('old', 'Dear all');
  const old = await ada.backup();
  await within(Promise.all([...ada.ids().map((id) => ada.notes.delete(id)), ada.files.delete(file)]));
  await within(deleteDocument(ada.store, 'old'));
  await ada.set('needed');
  const before = await ada.backup();
  await ada.restore(old);
  await within(ada.store.put('plain', ['value']));

  const { added: remove, entries } = await ada.preview(before);
  expect([entries, namesOf(remove)]).toEqual([[], ['old', 'seed', 'plain', 'receipt.jpg', 'old']]);
  await ada.restore(before);
  expect((await ada.restore(before, { remove, dryRun: true })).removed).toHaveLength(5);
  for (const length of [5, 0]) {
    const { removed, problems } = await ada.restore(before, { remove });
    expect([removed?.length, problems]).toEqual([length, []]);
  }
  await seed();
  expect([ada.ids(), await ada.text('old'), await reasonOf(ada.files.get(file))]).toEqual([['needed'], '', 'deleted']);
  await until(() => chunksOn(ada.disk).length === 0);
  await ada.restore(old);
  expect([await ada.text('old'), await digestAt(ada, file)]).toEqual(['Dear all', await digestOf(photo(0.01))]);
});

test('a removal spares all that is not picked, was edited since the preview, or is still used', async () => {
  const ada = await notebook();
  await ada.set('first');
  const backup = await ada.backup();
  const file = await within(ada.files.put(photo(0.01)));
  const ids = ['picked', 'renamed', 'typed', 'unpicked'];
  for (const id of ids) await ada.set(id).then(() => ada.text(id, 'A'));
  const { added = [] } = await ada.preview(backup);
  await ada.set('first', { photo: file.id });
  await ada.set('renamed', { title: 'new' });
  await ada.text('typed', 'B');
  const remove = added.filter(({ name }) => name !== 'unpicked');
  const { problems } = await ada.restore(backup, { only: [], remove });
  expect(namesOf(problems)).toEqual(['renamed', 'typed', 'receipt.jpg']);
  expect(ada.ids()).toEqual(['first', ...ids.slice(1)]);
  for (const [at, id] of ids.entries()) expect(await ada.text(id)).toBe(['', 'A', 'AB', 'A'][at]);
  await expect(ada.restore(backup, { remove: ['note/first'] as never })).rejects.toThrow('listAdded');
});

test('the text of a removed item stays, and a picked text is emptied in its open editor', async () => {
  const ada = await notebook();
  await within(ada.notes.set('untitled', {}));
  const backup = await ada.backup();
  await ada.set('cake');
  for (const name of ['cake', 'untitled', 'diary']) await ada.text(name, 'Eggs');
  const { added = [] } = await ada.preview(backup);
  expect(added.map(({ title }) => title)).toEqual([undefined, 'cake', undefined, 'note/untitled']);
  const editor = new TabringProvider(ada.store, 'diary', new Doc());
  await within(editor.whenSynced);

  const remove = added.filter(({ kind, name }) => kind === 'item' || name === 'diary');
  expect((await ada.restore(backup, { only: [], remove })).removed).toEqual(remove);
  expect([ada.ids(), await ada.text('cake'), `${editor.doc.getText()}`]).toEqual([['untitled'], 'Eggs', '']);
  expect(namesOf((await ada.preview(backup)).added)).toEqual(['cake', 'untitled']);
  editor.doc.getText().insert(0, 'Milk');
  await within(editor.destroy());
  expect(await ada.text('diary')).toBe('Milk');
});

test('a backup that lacks the bytes of a file names that file, and still lists what was added', async () => {
  const ada = await notebook();
  const chunks = [{ sha256: 'of a device that is away', context: '' }];
  const record = { state: 'whole', name: 'a.jpg', type: '', size: 1, time: 1, chunks };
  await within(ada.store.put('tabring.files/about/1', record as never));
  const backup = await ada.backup();
  await ada.set('new');
  expect(await ada.preview(backup)).toMatchObject({
    isIncomplete: false,
    problems: [{ kind: 'file', name: 'a.jpg' }],
    added: [{ name: 'new' }],
  });
});

test('nothing counts as added only because a backup is partial, or from another room', async () => {
  const [ada, other] = [await notebook(), await notebook()];
  for (const id of ['a', 'b', 'c']) await ada.set(id);
  await other.set('a');
  const [whole, ofPrefix] = [await ada.backup(), await ada.backup('note/a')];
  await ada.set('a2');
  const { added: remove } = await ada.preview(ofPrefix);
  expect(namesOf(remove)).toEqual(['a2']);
  expect((await ada.preview(whole.with(1, '{"key":"note/b","error":"away"}\n'))).added).toEqual(remove);
  const uncounted = whole.map((line) => line.replace(/,"keys":\d+/, ''));
  for (const lines of [uncounted, whole.toReversed(), [...whole, ...whole], [...whole, '{"key":"new","value":1}\n']])
    expect((await ada.preview(lines)).added).toEqual(remove);
  for (const lines of [
    [],
    whole.slice(0, 1),
    whole.slice(1, 2),
    whole.slice(1),
    whole.toSpliced(1, 1),
    whole.with(1, whole[2] ?? ''),
    [...ofPrefix, ...whole.toSpliced(1, 1)],
    [...whole.toSpliced(1, 1), ...whole.toSpliced(1, 1)],
    whole.with(1, '{"ke\n'),
    await other.backup(),
  ]) {
    expect((await ada.preview(lines)).added).toBeUndefined();
    expect((await ada.restore(lines, { only: [], remove })).removed).toEqual([]);
  }
});

test("a restore neither lists nor writes the inspector's commands", async () => {
  const { store, set, backup, preview, restore } = await notebook();
  const command = (key: string, text: string) => within(store.bytes.put(key, new TextEncoder().encode(text)));
  await set('a');
  await command('~control/cut', 'split');
  const lines = await backup();
  await within(store.delete('~control/cut'));
  await command('~control/outage', 'pause');
  expect(await preview(lines)).toMatchObject({ entries: [], added: [], problems: [] });
  await restore(lines);
  expect((await within(store.bytes.get('~control/cut'))).values).toEqual([]);
});
