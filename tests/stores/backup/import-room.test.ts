/** Imports into rings of real stores. */
import { readFileSync } from 'node:fs';
import { describe, expect, test, vi } from 'vitest';
import type { Store } from '../../../src/api/api.ts';
import { type ImportOptions, importRoom } from '../../../src/backup/restore/import-room.ts';
import { exportRoom } from '../../../src/backup/room-file/export-room.ts';
import type { FileSource } from '../../../src/backup/room-file/lines.ts';
import { utf8Of } from '../../../src/core/basics/utf8.ts';
import { limits } from '../../../src/core/limits.ts';
import { createSealedSecret } from '../../../src/index.ts';
import { KeyRequests } from '../../../src/store/requests/key-requests.ts';
import { type CartItems, ring, within } from '../../../src/store/store.fixture.ts';

type Room = Store<CartItems>;

const newRoom = async (): Promise<Room> => (await ring(1)).a;

function all<T>(items: AsyncIterable<T>): Promise<T[]> {
  const gather = async () => {
    const found: T[] = [];
    for await (const item of items) found.push(item);
    return found;
  };
  return within(gather());
}

const fileOf = async (room: Room): Promise<string> => (await all(exportRoom(room))).join('');

/** The effect or the error of each line, in the order of the file. */
async function take(room: Room, file: FileSource, options: ImportOptions = {}): Promise<string[]> {
  const outcomes = await all(importRoom(room, file, options));
  return outcomes
    .toSorted((one, other) => one.line - other.line)
    .map((outcome) => (outcome.status === 'fulfilled' ? outcome.effect : String(outcome.reason.message)));
}

async function textsOf(room: Room, key: string): Promise<string[]> {
  const { values } = await within(room.getCopy(key));
  return values.map((value) => new TextDecoder('utf-8', { ignoreBOM: true }).decode(value)).sort();
}

const set = (room: Room, key: string, item: string) => within(room.update(key, () => [item]));

const recorded = (name: string): string =>
  readFileSync(new URL(`../../releases/tabring-4fdff1c0.${name}.jsonl`, import.meta.url), 'utf8');

describe('an edited line', () => {
  test('[FILE-2] can set a value that an earlier edit had set', async () => {
    const room = await newRoom();
    await set(room, 'theme', 'system');
    for (const wanted of ['dark', 'light', 'dark', 'light', 'system']) {
      const edited = JSON.stringify({ ...JSON.parse(await fileOf(room)), value: wanted });
      expect([await take(room, edited), await take(room, edited)]).toEqual([['replaced'], ['same']]);
      expect(await textsOf(room, 'theme')).toEqual([`"${wanted}"`]);
    }
  });

  test('[FILE-2] can set a value that a line without history had set', async () => {
    const room = await newRoom();
    await take(room, '{"key":"theme","value":"dark"}');
    await set(room, 'theme', 'light');
    await take(room, (await fileOf(room)).replace('["light"]', '"dark"'));
    expect(await textsOf(room, 'theme')).toEqual(['"dark"']);
  });

  test('[FILE-2] keeps a sibling that two edits in a row leave as it is', async () => {
    const room = await newRoom();
    for (const item of ['tea', 'one']) await within(room.put('list', [item]));
    await take(room, (await fileOf(room)).replace('"one"', '"two"'));
    await take(room, (await fileOf(room)).replace('"two"', '"three"'));
    expect(await textsOf(room, 'list')).toEqual(['["tea"]', '["three"]']);
  });

  test('[FILE-13] leaves a key deleted that was deleted after the export, unless it is restored', async () => {
    const room = await newRoom();
    await set(room, 'theme', 'system');
    const edited = (await fileOf(room)).replace('system', 'dark');
    await within(room.delete('theme'));
    expect([await take(room, edited), await textsOf(room, 'theme')]).toEqual([['newer'], []]);
    expect([await take(room, edited, { restore: true }), await textsOf(room, 'theme')]).toEqual([
      ['added'],
      ['["dark"]'],
    ]);
  });

  test('is refused if it has a value and is deleted as well', async () => {
    const line = '{"key":"a","deleted":true,"value":1}';
    expect(await take(await newRoom(), line)).toEqual([expect.stringContaining('keep one')]);
  });
});

describe('a backup', () => {
  /** Since the backup, all keys but one have changed. */
  async function afterMistakes() {
    const { a: room } = await ring(3);
    for (const key of ['cart/deleted', 'cart/overwritten', 'made again', 'same']) await set(room, key, 'good');
    await within(room.delete('made again'));
    const file = await fileOf(room);
    await within(room.delete('cart/deleted'));
    for (const key of ['cart/overwritten', 'made again', 'not in the file']) await set(room, key, 'later');
    return { room, file };
  }

  test('says of each line what it has done', async () => {
    const { room, file } = await afterMistakes();
    expect(await take(room, file)).toEqual(['newer', 'newer', 'newer', 'same']);
    const lines = ['{"key":"new","value":1}', '{"key":"new","value":1}', '{"key":"new","value":2}'];
    expect(await take(room, [...lines, '{"key":"same","value":["good"]}'].join('\n'))).toEqual([
      'added',
      'same',
      'sibling',
      'same',
    ]);
    expect(await textsOf(room, 'same')).toEqual(['["good"]']);
  });

  test('is restored over newer values and deletions, as often as needed', async () => {
    const { room, file } = await afterMistakes();
    expect(await take(room, file, { restore: true })).toEqual(['added', 'replaced', 'deleted', 'same']);
    const restored = await fileOf(room);
    expect(await textsOf(room, 'cart/overwritten')).toEqual(['["good"]']);
    expect(await textsOf(room, 'made again')).toEqual([]);
    expect(await textsOf(room, 'not in the file')).toEqual(['["later"]']);
    for (const restore of [true, false]) expect(await take(room, file, { restore })).toEqual(Array(4).fill('same'));
    expect(await fileOf(room)).toBe(restored);
    await within(room.delete('cart/deleted'));
    await take(room, file, { restore: true });
    expect(await textsOf(room, 'cart/deleted')).toEqual(['["good"]']);
  });

  test('is restored for a prefix', async () => {
    const { room, file } = await afterMistakes();
    expect(await take(room, file, { restore: true, prefix: 'cart/' })).toEqual(['added', 'replaced']);
    expect(await textsOf(room, 'made again')).toEqual(['["later"]']);
  });

  test('is restored with its siblings, and by the last line of a key', async () => {
    const room = await newRoom();
    const file = '{"key":"a","value":0}\n{"key":"a","siblings":[{"value":1},{"value":1},{"value":2}]}';
    await take(room, `${file}\n{"key":"never","deleted":true}`, { restore: true });
    expect(await textsOf(room, 'a')).toEqual(['1', '1', '2']);
    expect((await within(room.get('never'))).found).toBe('deleted');
  });

  test('can be tried: a dry run names the effects and errors, and writes nothing', async () => {
    const { room, file } = await afterMistakes();
    const before = await fileOf(room);
    const more = `${file}{"key":"","value":1}\n{"key":"long","text":"${'x'.repeat(1_048_577)}"}`;
    const tried = await take(room, more, { restore: true, dryRun: true });
    expect(await fileOf(room)).toBe(before);
    expect(tried).toEqual(await take(room, more, { restore: true }));
  });

  test('writes nothing if an option is misspelt', async () => {
    const room = await newRoom();
    const options = { w: 1, dryrun: true };
    await expect(take(room, '{"key":"a","value":1}', options)).rejects.toThrow('did you mean dryRun?');
    expect(await fileOf(room)).toBe('');
  });

  test.each([
    ['108 siblings', 108, 1],
    ['six siblings of 0.9 MB', 6, 900_000],
  ])('[COPY-1] [VER-6] with %s is imported whole', async (_, count, length) => {
    const siblings = Array.from({ length: count }, (_, at) => ({ text: `${at}`.repeat(length) }));
    const [room, other] = [await newRoom(), await newRoom()];
    expect(await take(room, JSON.stringify({ key: 'photos', siblings }))).toEqual(['added']);
    const file = await fileOf(room);
    expect([await take(room, file), await take(other, file)]).toEqual([['same'], ['added']]);
    expect(await textsOf(other, 'photos')).toHaveLength(count);
  });
});

describe('a copy with siblings', () => {
  const both = [['rum'], ['tea', 'milk']];

  /** `room` has 'tea'. In `other`, the sibling at `place` has replaced that. Each sibling ends with `padding`. */
  async function rooms(place: number, padding: string[] = []): Promise<[room: Room, other: Room]> {
    const [room, other] = [await newRoom(), await newRoom()];
    await set(other, 'list', 'tea');
    await take(room, await fileOf(other));
    const { context } = await within(other.get('list'));
    for (const at of [0, 1])
      if (at === place) await within(other.put('list', ['tea', 'milk', ...padding], { context }));
      else await within(other.put('list', ['rum', ...padding]));
    return [room, other];
  }

  test.each([0, 1])('[COPY-1] [VER-26] arrives at once, if sibling %i replaces a value', async (place) => {
    const [room, other] = await rooms(place);
    const copying = room.putCopy('list', await within(other.getCopy('list')));
    expect((await within(room.get('list'))).values.toSorted()).toEqual(both);
    await within(copying);
  });

  test('[COPY-1] outlasts a delete that was called before it', async () => {
    const [room, other] = await rooms(0);
    const copy = await within(other.getCopy('list'));
    await within(Promise.all([room.delete('list'), room.putCopy('list', copy)]));
    expect((await within(room.get('list'))).values.toSorted()).toEqual(both);
  });

  test('[COPY-1] [SEAL-2] is readable in a sealed room', async () => {
    const [, other] = await rooms(0);
    const { a: room } = await ring(1, { secret: createSealedSecret() });
    await within(room.putCopy('list', await within(other.getCopy('list'))));
    expect((await within(room.get('list'))).values.toSorted()).toEqual(both);
  });

  describe('that exceed one message', () => {
    const padding = ['x'.repeat(limits.partBytes / 2 - 40)];
    const itemsOf = async (room: Room) =>
      (await within(room.get('list'))).values.map((items) => items.filter((item) => item !== padding[0])).sort();

    test.each([0, 1])('[COPY-1] [VER-26] keeps the version that the missing sibling %i replaces', async (place) => {
      const [room, other] = await rooms(place, padding);
      const file = await fileOf(other);

      const { writeCopy } = KeyRequests.prototype;
      using failing = vi.spyOn(KeyRequests.prototype, 'writeCopy');
      failing.mockImplementation(function (this: KeyRequests, ...given) {
        const isLost = new TextDecoder().decode(given[1].value).includes('milk');
        return isLost ? Promise.reject(new Error('interrupted')) : writeCopy.apply(this, given);
      });
      expect(await take(room, file)).toEqual(['interrupted']);
      expect(await itemsOf(room)).toContainEqual(['tea']);

      failing.mockRestore();
      await take(room, file);
      expect(await itemsOf(room)).toEqual(both);
    });

    test('[COPY-1] is complete before a later close() ends', async () => {
      const [room, other] = await rooms(0, padding);
      const copying = room.putCopy('list', await within(other.getCopy('list')));
      const [receipt] = await within(Promise.all([copying, room.close()]));
      expect(receipt.quorum).toBe('met');
    });
  });
});

describe('a file of an earlier build', () => {
  const withoutMarks = (file: string): object[] =>
    file
      .trimEnd()
      .split('\n')
      .map((line) => JSON.parse(line))
      .map((record) => ({ ...record, history: record.history.replace(/\.[\d✓]$/, '') }));

  test('[FILE-2] makes the same room, with the same versions', async () => {
    const room = await newRoom();
    await take(room, recorded('room'));
    const lines = withoutMarks(recorded('room'));
    expect(withoutMarks(await fileOf(room))).toEqual([
      { ...lines[0], room: { name: expect.any(String), id: expect.any(String) } },
      ...lines.slice(1, -1),
      { ...lines.at(-1), keys: lines.length, last: true },
    ]);
  });

  test('[FILE-2] does not repeat an edit that this build has imported', async () => {
    const room = await newRoom();
    // That build imported the edit to "dark". Then a tab wrote "light".
    await take(room, recorded('later'));
    expect(await take(room, recorded('room').replace('"system"', '"dark"'), { prefix: 'theme' })).toEqual(['newer']);
    expect(await textsOf(room, 'theme')).toEqual(['"light"']);
  });
});

describe('characters', () => {
  test('of any kind stay, in keys and values', async () => {
    const [room, other] = [await newRoom(), await newRoom()];
    const odd = [
      '\uFEFF',
      '\u2028',
      '\u0085',
      '\0',
      '\r',
      '\uFFFD',
      '\u202E',
      'e\u0301',
      '👨‍👩‍👧',
      'Ã¶',
      'ö?',
      ',}',
      '1e999',
    ];
    for (const text of odd) await set(room, `${text}id`, `a${text}b`);
    const file = await fileOf(room);
    expect(await take(room, file)).toEqual(odd.map(() => 'same'));
    await take(other, file);
    expect([await fileOf(room), await fileOf(other)]).toEqual([file, file]);
  });

  const readAs = (label: string) => (text: string) => new TextDecoder(label).decode(utf8Of(text));
  const garblers: Record<string, (file: string) => string> = {
    437: (file) => file.replaceAll('ö', '├╢').replaceAll('ß', '├ƒ').replaceAll('€', 'Γé¼').replace('✓', 'Γ£ô'),
    866: readAs('ibm866'),
    1251: readAs('windows-1251'),
    1252: readAs('windows-1252'),
    'question marks': (file) => file.replace(/\P{ASCII}/gu, '?'),
  };
  /** As 1.8.0 has written a line without question marks. */
  const withCount = (file: string): string => file.replace('.✓', '.0');

  test.each(Object.entries(garblers))('that are garbled are no edit: %s', async (_, garble) => {
    for (const [key, value] of [
      ['größe', 'L'],
      ['price', '5 €'],
    ] as const) {
      const room = await newRoom();
      await set(room, key, value);
      const file = await fileOf(room);
      for (const given of [file, file.replace('["', '["edited '), withCount(file)])
        expect(await take(room, garble(given))).toEqual([expect.stringContaining('garbled its characters')]);
      expect(await fileOf(room)).toBe(file);
    }
  });

  test('may be edited in a line without a check mark, if they cannot be garbled or the user adds the mark', async () => {
    const room = await newRoom();
    await set(room, 'food', 'Möhren');
    const file = withCount(await fileOf(room));
    const effectsOf = (edited: string) => take(room, edited, { dryRun: true });
    for (const edit of ['Käse', 'tea', 'Tom’s tea', '5 €', 'чай и кофе', 'tea 🍵🍵'])
      expect(await effectsOf(file.replace('Möhren', edit))).toEqual(['replaced']);
    const doubtful = file.replace('Möhren', 'чай');
    expect(await effectsOf(doubtful)).toEqual([expect.stringContaining('with ".✓" in place of ".0"')]);
    expect(await effectsOf(doubtful.replace('.0"', '.✓"'))).toEqual(['replaced']);
  });

  test.each(['shift_jis', 'gbk', 'big5', 'euc-kr', 'macintosh', 'ibm866', 'windows-1250', 'windows-1251'])(
    'that %s has garbled do not pass for an edit of a line without a check mark',
    async (label) => {
      const room = await newRoom();
      await set(room, 'food', 'Möhren');
      const file = withCount(await fileOf(room));
      for (const text of ['Käse', 'Tom’s tea', '5 € each', 'и so on', '🍵 tea'])
        expect(await take(room, readAs(label)(file.replace('Möhren', text)), { dryRun: true })).toEqual([
          expect.stringMatching(/garbled its characters|lost characters/),
        ]);
    },
  );

  test('of any kind may come by an edit', async () => {
    const room = await newRoom();
    await set(room, 'question', 'Привет?');
    const file = await fileOf(room);
    for (const edit of ['Пока??', 'Íñigo', 'Ã¶', 'Hello??'])
      expect(await take(room, file.replace('Привет?', edit), { dryRun: true })).toEqual(['replaced']);
  });
});

test('a number keeps its digits, or its line is refused', async () => {
  const room = await newRoom();
  const line = (number: string): string => `{"key":"${number}","value":{"id":${number}}}`;
  for (const number of ['9007199254740993', '12345678901234567890', '0.12345678901234567890', '1e400', '-1e-400'])
    expect(await take(room, line(number))).toEqual([expect.stringContaining(`the number ${number} would be stored`)]);
  for (const number of ['9007199254740991', '1.50', '-0.0', '1E+21', '1e-07', '0.1', '100'])
    expect(await take(room, line(number))).toEqual(['added']);
  await take(room, '{"key":"id","text":"12345678901234567890"}');
  expect(await take(room, await fileOf(room), { prefix: 'id' })).toEqual(['same']);
  expect(await textsOf(room, 'id')).toEqual(['12345678901234567890']);
});

test.each([
  ['CSV', 'key,value\na,1\nb,2\n'],
  ['HTML', '<!doctype html>\n<title>404</title>\n'],
  ['JSON of another kind', JSON.stringify({ name: 'shop', scripts: { key: 'a' } }, null, 2)],
  ['JSON of another kind', '[1,2,3]'],
  ['SQLite', 'SQLite format 3\0\u0010\n\0'],
  ['ZIP', 'PK\u0003\u0004\n\0'],
  ['gzip', new Uint8Array([0x1f, 0x8b, 8, 0, 10, 200, 10, 7])],
  ['binary data', new Uint8Array([0x89, 0x50, 0x4e, 0x47, 13, 10, 26, 10, 0])],
  ['other text', 'Dear all, here it is.\n'.repeat(5000)],
])('a file of another kind has one outcome: %s', async (kind, file) => {
  expect(await take(await newRoom(), [file])).toEqual([expect.stringMatching(`^this is not a room export.*${kind}`)]);
});

test('an import warns of the fields that it ignores, and of none in an export', async () => {
  const room = await newRoom();
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => undefined);
  await take(room, recorded('room'));
  await take(room, await fileOf(room));
  expect(await take(room, '{"key":"couch","value":{"rev":"1-a"},"doc":{}}')).toEqual(['added']);
  expect(warn).toHaveBeenCalledExactlyOnceWith(expect.stringContaining('ignores "doc" in line 1'));
  warn.mockRestore();
});

test('an awaited import writes its lines, and rejects if one is damaged', async () => {
  const room = await newRoom();
  const awaited = async (file: string) => await importRoom(room, file);
  expect(await within(awaited('{"key":"a","value":["tea"]}'))).toMatchObject([{ line: 1, effect: 'added' }]);
  await expect(within(awaited('{"key":"b"}\n{"key":"c","value":["rum"]}'))).rejects.toThrow(
    /importRoom: 1 of 2 .* "b": it has neither a "value"/,
  );
  expect([await textsOf(room, 'a'), await textsOf(room, 'c')]).toEqual([['["tea"]'], ['["rum"]']]);
});

test.each([
  '@{v=1; seen=System.Object[]}',
  '[object Object]',
  null,
  7,
  { v: 1, seen: 'a.b', fields: 'System.Object[]' },
  { v: 1, seen: ['a.b'], fields: ['tags 6o5v01 a.b'] },
])('a changed line whose metadata is %j is refused', async ($tabring) => {
  const room = await newRoom();
  const item = { tags: ['hot', 'green'], $tabring: { v: 1, seen: ['a.b'], fields: [['tags', '6o5v01', 'a.b']] } };
  await within(room.bytes.put('todo/1', utf8Of(JSON.stringify(item))));
  const line = JSON.parse(await fileOf(room));
  const value = { tags: 'hot green', $tabring };
  const changed = [
    { ...line, value },
    { ...line, value: undefined, siblings: [{ value: item }, { value }] },
  ];
  for (const restore of [false, true])
    for (const each of changed)
      expect(await take(room, JSON.stringify(each), { restore })).toEqual([expect.stringContaining('flattened')]);
  expect(await textsOf(room, 'todo/1')).toEqual([JSON.stringify(item)]);
  expect(await take(room, JSON.stringify({ ...line, value: { ...item, tags: [] } }))).toEqual(['replaced']);
});

test('an untouched line is imported whatever its $tabring is', async () => {
  const room = await newRoom();
  await within(room.bytes.put('k', utf8Of('{"$tabring":1}')));
  expect(await take(await newRoom(), await fileOf(room))).toEqual(['added']);
});
