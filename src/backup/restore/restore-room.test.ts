/** Restores into rooms of real stores. */
import { expect, onTestFinished, test, vi } from 'vitest';
import { Doc, Text } from 'yjs';
import {
  chunksOn,
  close,
  type Device,
  device,
  digestAt,
  digestOf,
  keeperOn,
  pass,
  photo,
  reasonOf,
  room,
} from '../../files/files.fixture.ts';
import { type FileUrl, showFile } from '../../files/shown-file.ts';
import {
  createSealedSecret,
  exportRoom,
  importRoom,
  openCollection,
  openRoomName,
  openSync,
  type RestoreOptions,
  restoreRoom,
} from '../../index.ts';
import { documentTools, provideDocumentTools } from '../../store/extensions/document-tools.ts';
import { heal, isolate, ring, until, within } from '../../store/store.fixture.ts';
import { MemoryHub } from '../../testing/index.ts';
import { deleteDocument, TabringProvider } from '../../yjs/index.ts';

type Card = { title: string; done?: boolean; tags?: string[]; likes?: number };

async function pageOf(opened: Device) {
  const cards = await within(openCollection<Card>(opened.store, 'card/'));
  const provider = new TabringProvider(opened.store, 'my/note', new Doc());
  await within(provider.whenSynced);
  const text = provider.doc.getText();
  const write = (words: string) => {
    text.delete(0, text.length);
    text.insert(0, words);
    return within(provider.flush());
  };
  return {
    ...opened,
    cards,
    provider,
    text,
    write,
    shown: () => [Object.fromEntries(cards.snapshot().items), `${text}`],
  };
}

function all<T>(items: AsyncIterable<T>): Promise<T[]> {
  const gather = async () => {
    const found: T[] = [];
    for await (const item of items) found.push(item);
    return found;
  };
  return within(gather());
}

const alone = async () => pageOf(await device(new MemoryHub()));
const backupOf = ({ store }: Device) => all(exportRoom(store));

async function restore({ store }: Device, lines: string[], options?: RestoreOptions) {
  const report = await within(restoreRoom(store, lines, options));
  await pass(200);
  return report;
}

function withoutYjs(): void {
  const tools = documentTools();
  provideDocumentTools(undefined as never);
  onTestFinished(() => tools && provideDocumentTools(tools));
}

test.each([true, false])('a wiped room comes back, and stays when all phones return; kept: %s', async (isKept) => {
  const [hub, options] = [new MemoryHub(), { secret: createSealedSecret() }];
  const open = async (earlier?: Device) => pageOf(await device(hub, earlier?.disk, options));
  if (isKept) await keeperOn(hub, undefined, options);
  const [ada, ben, cleo] = [await open(), await open(), await open()];
  const file = await within(ada.files.put(photo(1.1)));
  await within(ada.cards.set('tea', { title: 'tea' }));
  await ada.write('Buy tea.');
  await pass(5000);
  const backup = await backupOf(ada);
  await close(cleo);
  await within(Promise.all([ben.cards.delete('tea'), ben.cards.set('rum', { title: 'rum' }), ben.files.delete(file)]));
  await ben.write('');
  await pass(10_000);
  await close(ben);

  const wiped = await backupOf(ada);
  const one = { missing: 1, changed: 0, present: 0 };
  const preview = await restore(ada, backup, { dryRun: true });
  expect(preview).toMatchObject({ items: one, files: one, documents: one, problems: [], wasCurrent: isKept });
  expect(await backupOf(ada)).toEqual(wiped);
  const progress: number[] = [];
  expect(await restore(ada, backup, { onProgress: (keys) => progress.push(keys) })).toEqual(preview);
  expect([progress[0], progress.at(-1)]).toEqual([1, preview.keys]);

  const phones = [ada, await open(ben), await open(cleo)];
  await pass(20_000);
  const there = { missing: 0, changed: 0, present: 1 };
  for (const phone of phones) {
    expect(await digestAt(phone, file)).toBe(await digestOf(photo(1.1)));
    expect(await restore(phone, backup)).toMatchObject({ items: there, files: there, documents: there });
    expect(phone.shown()).toEqual([{ tea: { title: 'tea' }, rum: { title: 'rum' } }, 'Buy tea.']);
  }
  await within(ada.files.delete(file));
  await until(() => phones.every(({ disk }) => chunksOn(disk).length === 0));
});

const ways = {
  restoreRoom: restore,
  importRoom: ({ store }: Device, lines: string[]) => all(importRoom(store, lines, { restore: true })),
};

test.each(Object.entries(ways))(
  '%s sets an item back for good, beside the edits of an absent phone',
  async (_, way) => {
    const { hub, a, b } = await room(2);
    const ada = await pageOf(a);
    await pageOf(b);
    await within(ada.cards.set('tea', { title: 'tea', tags: ['hot'], likes: 1 }));
    await within(ada.cards.set('rum', { title: 'rum' }));
    const backup = await backupOf(ada);
    const { patch, add, remove } = ada.cards;
    await within(
      Promise.all([patch('tea', { title: '', done: true }), add('tea', 'tags', 'new'), remove('tea', 'tags', 'hot')]),
    );
    await pass(1000);
    await close(b);
    const ben = await pageOf(await device(new MemoryHub(), b.disk));
    await within(Promise.all([ben.cards.increment('tea', 'likes', 1), ben.cards.delete('rum')]));
    await close(ben);

    expect((await restore(ada, backup, { keepChanges: true })).items).toEqual({ missing: 0, changed: 1, present: 1 });
    expect(ada.cards.get('tea')?.title).toBe('');
    await way(ada, backup);
    await within(openSync((await pageOf(await device(hub, b.disk))).store).whenSynced());
    await pass(1000);
    expect(ada.shown()[0]).toEqual({
      tea: { title: 'tea', tags: ['hot'], likes: 2 },
    });
  },
);

test('plain keys and seeded items come back, and a deleted line deletes nothing', async () => {
  const ada = await alone();
  const set = (key: string, value: string) => within(ada.store.update(key, () => [value]));
  for (const key of ['changed', 'made again']) await set(key, 'old');
  await within(Promise.all([ada.store.delete('made again'), ada.cards.seed('tea', { title: 'tea' })]));
  const backup = await backupOf(ada);
  for (const key of ['changed', 'made again']) await set(key, 'new');
  await within(ada.cards.delete('tea'));
  expect((await restore(ada, backup)).items).toEqual({ missing: 1, changed: 1, present: 0 });
  expect((await within(ada.store.get('changed'))).values).toEqual([['old']]);
  expect((await within(ada.store.get('made again'))).values).toEqual([['new']]);
  expect(ada.cards.get('tea')).toEqual({ title: 'tea' });
});

test('a restore that is cut off before any of its puts is completed by the next one', async () => {
  for (let cut = 0; cut < 4; cut++) {
    const ada = await alone();
    const file = await within(ada.files.put(photo(0.01)));
    await within(ada.cards.set('tea', { title: 'tea' }));
    await ada.write('Buy tea.');
    const [backup, shown] = [await backupOf(ada), ada.shown()];
    await within(Promise.all([ada.cards.delete('tea'), ada.files.delete(file)]));
    await ada.write('');
    const [stop, { put }] = [new AbortController(), ada.store.bytes];
    let puts = 0;
    ada.store.bytes.put = (...given) => {
      if (puts++ === cut) stop.abort(new Error('cut off'));
      return put(...given);
    };
    await expect(restore(ada, backup, { signal: stop.signal })).rejects.toThrow('cut off');
    await close(ada);
    const again = await pageOf(await device(new MemoryHub(), ada.disk));
    await pass(5000);
    expect((await restore(again, backup)).problems).toEqual([]);
    expect([again.shown(), await digestAt(again, file)]).toEqual([shown, await digestOf(photo(0.01))]);
  }
});

test('[BACK-3] a restored file outlasts the second deletion of an absent phone, and a component shows it', async () => {
  const { hub, a, b } = await room(2);
  const file = await within(a.files.put(photo(0.1)));
  await pass(5000);
  const backup = await backupOf(a);
  await close(b);
  const ben = await device(new MemoryHub(), b.disk);
  for (const { files } of [a, ben]) await within(files.delete(file));
  await close(ben);
  let shown: FileUrl | undefined;
  onTestFinished(
    showFile(a.store, file, (state) => {
      shown = state;
    }),
  );
  await until(() => shown?.error !== undefined);
  await restore(a, backup);
  const back = await device(hub, b.disk);
  await pass(20_000);
  expect(await digestAt(back, file)).toBe(await digestOf(photo(0.1)));
  await until(() => shown?.url !== undefined);
});

test('the report names all that does not come back', async () => {
  const [ada, other] = [await alone(), await alone()];
  const file = await within(ada.files.put(photo(1.1)));
  await within(ada.cards.set('tea', { title: 'tea' }));
  const lines = (await backupOf(ada)).filter((line) => !line.includes('/0000"'));
  const damaged = [
    '{"key":"card/rum","error":"away"}',
    '{"key":"","value":1}',
    '{"key":"yjs/a%2Fb/1","text":"?"}',
    '{"ke',
  ];
  const { problems } = await restore(other, [...lines, damaged.join('\n')]);
  expect(problems.map(({ kind, name, reason }) => `${kind} ${name} ${reason}`).sort()).toEqual([
    'document a/b damaged',
    'file receipt.jpg damaged',
    'item  failed',
    'item card/rum damaged',
    'line 7 damaged',
  ]);
  expect([other.shown(), await reasonOf(other.files.get(file))]).toEqual([ada.shown(), 'unreachable']);
  await expect(restore(other, ['a,b\n1,2'])).rejects.toMatchObject({ name: 'OtherFileError' });
  await expect(restore(other, lines, { dryrun: true } as never)).rejects.toThrow('"dryrun"');
});

test.each(Object.entries(ways))("%s takes no user's value for a mark of a collection", async (_, way) => {
  const ada = await alone();
  const textOf = async (key: string) => new TextDecoder().decode((await within(ada.store.bytes.get(key))).values[0]);
  const [quoting, lookalike] = ['{"quoted":{"$tabring":{"v":1}}}', 'card/about $tabring.minVersion'];
  await within(ada.store.bytes.put('settings', new TextEncoder().encode('{"theme":"dark"}')));
  await way(ada, [`{"key":"settings","value":${quoting}}\n`, `{"key":"${lookalike}","value":{"title":"tea"}}\n`]);
  expect([await textOf('settings'), await textOf(lookalike)]).toEqual([quoting, '{"title":"tea"}']);
});

test.each(Object.entries(ways))('%s leaves `minVersion` alone', async (_, way) => {
  const ada = await alone();
  await way(ada, ['{"key":"card/$tabring.minVersion","value":["$tabring","minVersion",2]}']);
  expect(await all(ada.store.keys())).toEqual([]);
});

test.each(Object.entries(ways))(
  '[BACK-3] [BACK-7] %s of another backup on an offline phone duplicates nothing',
  async (_, way) => {
    const { hub, a, b } = await room(2);
    const [ada] = [await pageOf(a), await pageOf(b)];
    const file = await within(a.files.put(photo(0.1)));
    const backups: string[][] = [];
    for (const words of ['Take 5 mg.', 'Take 2 mg.', ''])
      backups.push(await ada.write(words).then(() => backupOf(ada)));
    await within(a.files.delete(file));
    await pass(10_000);
    await close(b);
    const offline = await device(new MemoryHub(), b.disk);
    await way(offline, backups[0] ?? []);
    await close(offline);
    await restore(ada, backups[1] ?? []);
    const ben = await pageOf(await device(hub, b.disk));
    await pass(20_000);
    expect([`${ada.text}`, `${ben.text}`]).toEqual([expect.stringMatching(/^Take [52] mg.$/), `${ada.text}`]);
    const [chunk = ''] = chunksOn(a.disk);
    expect((await within(a.store.getCopy(chunk))).values).toHaveLength(1);
    expect(await digestAt(ben, file)).toBe(await digestOf(photo(0.1)));
  },
);

test.each(Object.entries(ways))('[BACK-3] %s after different deletions of a photo stores it once', async (_, way) => {
  const { hub, a, b } = await room(2);
  const file = await within(a.files.put(photo(0.1)));
  await pass(5000);
  const backup = await backupOf(a);
  await close(b);
  const offline = await device(new MemoryHub(), b.disk);
  for (const each of [a, offline]) await within(each.files.delete(file)).then<unknown>(() => way(each, backup));
  await close(offline);
  const ben = await device(hub, b.disk);
  await pass(20_000);
  for (const each of [a, ben]) {
    expect(await digestAt(each, file)).toBe(await digestOf(photo(0.1)));
    expect((await within(each.store.getCopy(chunksOn(a.disk)[0] ?? ''))).values).toHaveLength(1);
  }
});

test('[BACK-10] open editors offer an offline correction of a restored word, and go on from it', async () => {
  const { hub, a, b } = await room(2);
  const [ada] = [await pageOf(a), await pageOf(b)];
  const replace = ({ text }: typeof ada, at: number, digits: string) => {
    text.delete(at, digits.length);
    text.insert(at, digits);
    return pass(2000);
  };
  await ada.write('Give 15 mg.');
  const backup = await backupOf(ada);
  await replace(ada, 5, '23');
  await close(b);
  const offline = await pageOf(await device(new MemoryHub(), b.disk));
  await replace(offline, 6, '4');
  await close(offline);
  await restore(ada, backup);
  const ben = await pageOf(await device(hub, b.disk));
  await pass(20_000);
  for (const { provider } of [ada, ben]) expect(provider.conflicts.map((each) => each.text())).toEqual(['Give 24 mg.']);
  for (const conflict of ada.provider.conflicts) await within(conflict.restore());
  await pass(2000);
  expect([`${ada.text}`, `${ben.text}`]).toEqual(['Give 24 mg.', 'Give 24 mg.']);
  await replace(ben, 5, '3');
  expect([`${ada.text}`, `${(await pageOf(a)).text}`]).toEqual(['Give 34 mg.', 'Give 34 mg.']);
});

test('the preview names each thing, and a chosen card brings its photo and nothing else', async () => {
  const ada = await alone();
  const [tea, rum] = await within(Promise.all([ada.files.put(photo(0.01)), ada.files.put(photo(0.02))]));
  const cards = { 1: { title: 'tea', photo: tea }, 2: { title: 'rum', photo: rum }, 3: { title: 'oil' } };
  for (const [id, card] of Object.entries(cards)) await within(ada.cards.set(id, card));
  await ada.write('Take 5 mg.');
  const backup = await backupOf(ada);
  await within(
    Promise.all([ada.cards.delete('1'), ada.cards.delete('2'), ada.files.delete(tea), ada.files.delete(rum)]),
  );
  await ada.write('Take 2 mg.');
  const { entries } = await restore(ada, backup, { dryRun: true });
  expect(entries.map(({ name, state, excerpt }) => `${excerpt ?? name} ${state}`)).toEqual([
    ...['tea', 'rum', 'receipt.jpg', 'receipt.jpg'].map((name) => `${name} missing`),
    'Take 5 mg. changed',
  ]);
  const others = async () => (await backupOf(ada)).filter((line) => !line.includes(tea.id) && !line.includes('card/1'));
  const before = await others();
  await restore(ada, backup, { only: entries.slice(0, 1) });
  expect([ada.cards.get('1'), await digestAt(ada, tea)]).toEqual([cards[1], await digestOf(photo(0.01))]);
  expect(await others()).toEqual(before);

  await within(ada.cards.patch('1', { title: 'green tea' }));
  expect((await restore(ada, backup, { only: entries.slice(0, 1) })).problems).toHaveLength(1);
  await restore(ada, backup, { keepChanges: true });
  expect([ada.cards.get('1')?.title, `${ada.text}`]).toEqual(['green tea', 'Take 2 mg.']);
  await expect(restore(ada, backup, { only: ['card/1'] as never })).rejects.toThrow('entries');
});

function warnings() {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => undefined);
  onTestFinished(() => warn.mockRestore());
  return warn;
}

test('[BACK-9] a backup names its room, which stays the same under a new invitation', async () => {
  const open = (secret: string) => device(new MemoryHub(), undefined, { secret });
  const secret = createSealedSecret();
  const ada = await open(secret);
  await within(openRoomName(ada.store).set('Büro?'));
  const backup = await backupOf(ada);
  const roomAt = async (other: string, lines = backup) =>
    (await restore(await open(other), lines, { dryRun: true })).room;
  expect(await roomAt(secret.replace('sealed.0000', 'sealed.0001'))).toEqual({ name: 'Büro?', isOther: false });
  expect(await roomAt(createSealedSecret())).toEqual({ name: 'Büro?', isOther: true });
  const earlier = backup.map((line) => line.replace(/,"room":.*/, '}'));
  expect(await roomAt(secret, earlier)).toEqual({ name: 'Büro?', isOther: undefined });

  const warn = warnings();
  for (const target of [ada, await open(createSealedSecret())]) await ways.importRoom(target, backup);
  expect(warn.mock.calls).toEqual([[expect.stringContaining('is from another room')]]);
});

test('[BACK-9] a backup that is cut anywhere is incomplete, and gives no half document', async () => {
  const { a, b } = await room(2);
  const [ada, ben, other] = [await pageOf(a), await pageOf(b), await alone()];
  await within(ada.cards.set('tea', { title: 'tea' }));
  for (const page of [ada, ben]) await page.write('Buy tea.');
  const lines = await backupOf(ada);
  const cuts = lines.flatMap((line, at) => [0, 5, -9].map((end) => lines.slice(0, at).join('') + line.slice(0, end)));
  const warn = warnings();
  for (const cut of ['', '\n', ...cuts.slice(2)]) {
    warn.mockClear();
    expect((await restore(other, [cut])).isIncomplete).toBe(true);
    const outcomes = await ways.importRoom(other, [cut]);
    if (cut !== lines[0]) expect(outcomes.map(({ status }) => status)).toContain('rejected');
    expect(warn).toHaveBeenCalledWith(expect.stringContaining('only a part'));
  }
  expect(other.shown()).toEqual([{ tea: { title: 'tea' } }, '']);
  expect(await restore(other, lines.toReversed())).toMatchObject({ isIncomplete: false, problems: [] });
});

/** The messages of all that a way of restoring has refused. */
const refusals = {
  restoreRoom: async (target: Device, lines: string[]) =>
    (await restore(target, lines)).problems.map(({ message }) => message),
  importRoom: async (target: Device, lines: string[]) =>
    (await ways.importRoom(target, lines)).flatMap((line) => (line.status === 'rejected' ? `${line.reason}` : [])),
};

for (const [way, refusedOf] of Object.entries(refusals)) {
  test(`[BACK-9] ${way} takes picked lines, and refuses only a document that lacks one`, async () => {
    warnings();
    const { a, b } = await room(2);
    const [ada, ben] = [await pageOf(a), await pageOf(b)];
    await within(Promise.all([ada.cards.set('tea', { title: 'tea' }), ada.store.bytes.put('zoo', Uint8Array.of(1))]));
    await ada.write('Take 5 mg.');
    await until(() => ben.text.length > 0);
    await ben.write('Take 2 mg.');
    const picked = (await backupOf(ada)).filter((line) => !line.includes('"zoo"'));
    expect(picked).toHaveLength(3);
    const uncounted = picked.map((line) => line.replace(/,"parts":\d+/, ''));
    for (const lines of [picked, picked.toReversed(), picked.slice(1), uncounted]) {
      await ada.write('A mistake.');
      expect(await refusedOf(ada, lines)).toEqual([]);
      await until(() => `${ada.text}` === 'Take 2 mg.');
    }
    for (const line of picked.slice(1))
      expect(await refusedOf(ada, [line, line])).toContainEqual(expect.stringContaining('lacks a part'));
    expect(`${ada.text}`).toBe('Take 2 mg.');
  });

  test.each(['size', 'time'])(`${way} reports a file whose %s was saved as text`, async (field) => {
    const ada = await alone();
    const file = await within(ada.files.put(photo(0.01)));
    const backup = await backupOf(ada);
    const edited = backup.map((line) => line.replace(new RegExp(`"${field}":(\\d+)`), `"${field}":"$1"`));
    expect((await all(importRoom(ada.store, edited))).map(({ status }) => status)).toContain('rejected');
    expect(await digestAt(ada, file)).toBe(await digestOf(photo(0.01)));
    await within(ada.files.delete(file));
    expect(await refusedOf(ada, edited)).toContainEqual(expect.stringMatching(/receipt\.jpg.*numbers/));

    // An earlier version has stored such a record.
    const { key, value } = JSON.parse(edited[0] ?? '');
    const { context } = await within(ada.store.bytes.get(key));
    await within(ada.store.bytes.put(key, new TextEncoder().encode(JSON.stringify(value)), { context }));
    expect(await refusedOf(ada, backup)).toEqual([]);
    expect(await digestAt(ada, file)).toBe(await digestOf(photo(0.01)));
  });
}

test('[BACK-9] an export that lacks the keys of absent owners says so', async () => {
  const { opened, a } = await ring(5);
  await within(Promise.all(Array.from({ length: 20 }, (_, at) => a.put(`cart/${at}`, []))));
  await within(Promise.all(opened.slice(1).map((store) => store.close())));
  const lines = await all(exportRoom(a));
  expect(JSON.parse(lines.at(-1) ?? '')).not.toHaveProperty('last');
  for (const picked of [lines, lines.slice(1)])
    expect(await restore(await alone(), picked)).toMatchObject({ isIncomplete: true, problems: [] });
});

async function wipedNote() {
  const ada = await alone();
  await ada.write('Buy tea.');
  const backup = await backupOf(ada);
  await ada.write('');
  return { ada, backup, imported: async () => (await all(importRoom(ada.store, backup, { restore: true }))).at(-1) };
}

test('an import with `restore` brings a wiped note back', async () => {
  const { ada, imported } = await wipedNote();
  expect(await imported()).toMatchObject({
    key: 'yjs/my%2Fnote/',
    effect: 'replaced',
    value: { acks: [expect.any(String)] },
  });
  await until(() => `${ada.text}` === 'Buy tea.');
});

test('without Yjs, a wiped note is reported, and still comes back in a new room', async () => {
  const { ada, backup, imported } = await wipedNote();
  withoutYjs();
  expect((await restore(ada, backup)).problems).toMatchObject([{ name: 'my/note', reason: 'needs-yjs' }]);
  expect(await imported()).toMatchObject({ status: 'rejected', reason: { message: expect.stringContaining('Yjs') } });
  const other = await alone();
  for (const missing of [1, 0])
    expect(await restore(other, backup)).toMatchObject({ documents: { missing }, problems: [] });
  expect(`${other.text}`).toBe('Buy tea.');
});

async function shownBy(store: Parameters<typeof exportRoom>[0]): Promise<string> {
  const { doc, whenSynced, destroy } = new TabringProvider(store, 'my/note', new Doc());
  await within(whenSynced.then(destroy));
  return `${doc.getText()}`;
}

test.each([
  [20, 3],
  [600_000, 3],
  [600_000, 599_000],
])('without Yjs, a sweep of %i characters is no edit, and loses no restored text', async (length, erased) => {
  const ada = await alone();
  const text = 'tea. '.repeat(length / 5);
  await ada.write(text);
  ada.text.delete(0, erased);
  await within(ada.provider.flush());
  const backup = await backupOf(ada);
  await pass(10_000);
  expect(await backupOf(ada)).not.toEqual(backup);
  withoutYjs();
  expect(await restore(ada, backup)).toMatchObject({ documents: { present: 1 }, problems: [] });

  await within(deleteDocument(ada.store, 'my/note'));
  for (const missing of [1, 0])
    expect(await restore(ada, backup)).toMatchObject({ documents: { missing }, problems: [] });
  ada.text.delete(0, 1);
  await pass(20_000);
  expect((await shownBy(ada.store)) === text.slice(erased + 1)).toBe(true);
  expect((await restore(ada, backup)).problems).toMatchObject([{ reason: 'needs-yjs' }]);
});

test.each([0, 1])('without Yjs, a restore does not count on a sweep that has missed a deletion (%i)', async (at) => {
  const { a, b, opened } = await ring(3);
  const [ada, ben] = [new TabringProvider(a, 'my/note', new Doc()), new TabringProvider(b, 'my/note', new Doc())];
  await within(ben.whenSynced.then(ben.destroy));
  ada.doc.getText().insert(0, 'my tea');
  await pass(10_000);
  ada.doc.getText().delete(0, 3);
  await pass(1000);
  const backups = [await all(exportRoom(a))];
  isolate(opened, b);
  await within(deleteDocument(b, 'my/note'));
  await pass(10_000);
  await within(ada.destroy());
  backups.push(await all(exportRoom(a)));
  heal(opened);
  await pass(10_000);
  withoutYjs();
  expect(await within(restoreRoom(a, backups[at] ?? []))).toMatchObject({ documents: { missing: 1 }, problems: [] });
  expect(await shownBy(a)).toBe('tea');
});

test('an export names a file whose restore has not brought the chunks yet', async () => {
  const page = await alone();
  const file = await within(page.files.put(photo()));
  const backup = await backupOf(page);
  await within(page.files.delete(file));
  await pass(5000);
  const { key, value } = backup.map((line) => JSON.parse(line)).find((line) => line.value?.state === 'whole');
  const chunks = value.chunks.map((chunk: object) => ({ ...chunk, context: '' }));
  const manifest = new TextEncoder().encode(JSON.stringify({ ...value, chunks, restoredBy: 'absent' }));
  await within(page.store.bytes.put(key, manifest));

  const partial = exportRoom(page.store);
  const lines = await all(partial);
  expect(partial.failed).toBe(1);
  expect(JSON.parse(lines.at(-1) ?? '').error).toContain('"receipt.jpg"');

  await restore(page, backup);
  const whole = exportRoom(page.store);
  await all(whole);
  expect(whole.failed).toBe(0);
});

test('[BACK-10] an offline edit in a removed block survives a new provider on the same document', async () => {
  const { hub, a, b } = await room(2);
  const [ada] = [await pageOf(a), await pageOf(b)];
  const blocksOf = ({ provider }: typeof ada) => provider.doc.getArray<Text>('blocks');
  await ada.write('Notes');
  const backup = await backupOf(ada);
  blocksOf(ada).push([new Text('Give mg')]);
  await pass(2000);
  await close(b);
  const offline = await pageOf(await device(new MemoryHub(), b.disk));
  blocksOf(offline).get(0).insert(5, '2 ');
  await pass(2000);
  await close(offline);
  await restore(ada, backup);
  await pass(2000);
  expect(blocksOf(ada).length).toBe(0);
  const ben = await pageOf(await device(hub, b.disk));
  await pass(20_000);
  await within(ada.provider.destroy());
  const provider = new TabringProvider(a.store, 'my/note', ada.provider.doc);
  await within(provider.whenSynced);
  for (const conflict of provider.conflicts) await within(conflict.restore());
  await pass(2000);
  blocksOf(ada).get(0).insert(9, '!');
  await pass(20_000);
  for (const page of [ada, ben, await pageOf(a)]) expect(blocksOf(page).toJSON()).toEqual(['Give 2 mg!']);
});

test('a restore takes back a new order of the members of an object', async () => {
  const page = await alone();
  const boards = await within(openCollection<{ columns: Record<string, number> }>(page.store, 'board/'));
  await within(boards.set('one', { columns: { open: 1, done: 2 } }));
  const backup = await backupOf(page);
  await within(boards.patch('one', { columns: { done: 2, open: 1 } }));
  expect((await restore(page, backup)).items).toMatchObject({ changed: 1 });
  expect(Object.keys(boards.get('one')?.columns ?? {})).toEqual(['open', 'done']);
});
