import { describe, expect, test, vi } from 'vitest';
import type { Receipt, Store, Versions } from '../../api/api.ts';
import type { KeyCopy } from '../../api/request-options.ts';
import { utf8Of } from '../../core/basics/utf8.ts';
import { type KeyContext, type KeyState, merge, nothing } from '../../core/dynamo/version/state.ts';
import { dotName } from '../../core/ids.ts';
import { internalsVersion } from '../../store/internals.ts';
import { UnsyncedKeys } from '../../store/sync/unsynced-keys.ts';
import { decodeToken, encodeToken } from '../../wire/token.ts';
import { importRoom } from '../restore/import-room.ts';
import { exportRoom } from './export-room.ts';

type Held = KeyState<{ dot: readonly [string, number]; value: Uint8Array }>;

/** The store of one node, as far as files need it. It merges like a replica. */
class Room {
  readonly held = new Map<string, Held>();
  readonly '~internals' = {
    version: internalsVersion,
    attachments: () => ({ room: () => ({ room: 'shop', id: 'shop' }), unsynced: () => new UnsyncedKeys() }),
  };
  #writes = 0;

  /** Writes like a client that has seen this much of the key. */
  write(key: string, value: string | Uint8Array | undefined, seen: KeyContext = nothing, writer = 'aaaaaaaaaa'): this {
    const dot = [writer, ++this.#writes] as const;
    const live = value === undefined ? [] : [{ dot, value: typeof value === 'string' ? utf8Of(value) : value }];
    const replaced: Held = { seen: merge(seen, { seen: [[writer, 1, [dot[1], dot[1]]]], live: [] }).seen, live };
    this.held.set(key, merge<Held['live'][number]>(this.held.get(key) ?? nothing, replaced));
    return this;
  }

  readonly keys = () => {
    const names = [...this.held.keys()].sort();
    async function* each() {
      yield* names;
    }
    return { [Symbol.asyncIterator]: each, total: names.length, unreached: [], coverage: 1 };
  };

  readonly getCopy = async (key: string): Promise<Versions<Uint8Array>> => {
    const { seen, live } = this.held.get(key) ?? nothing;
    const found = live.length > 0 ? 'value' : seen.length > 0 ? 'deleted' : 'never';
    const values = live.map(({ value }) => value);
    const dots = live.map(({ dot }) => dotName(dot));
    return { values, dots, context: encodeToken(key, { seen, live }), found, replicas: [], quorum: 'met' };
  };

  readonly putCopy = async (key: string, { values, context }: KeyCopy): Promise<Receipt> => {
    const { seen, live } = decodeToken(context, key) ?? nothing;
    const copy: Held = { seen, live: live.map(({ dot }, at) => ({ dot, value: values[at] ?? new Uint8Array() })) };
    this.held.set(key, merge<Held['live'][number]>(this.held.get(key) ?? nothing, copy));
    return { context, acks: [], hinted: [], quorum: 'met', durable: 1 };
  };

  values(key: string): string[] {
    return (this.held.get(key)?.live ?? []).map(({ value }) => new TextDecoder().decode(value));
  }
}

const asStore = (room: object): Store<unknown> => Object(room);

/** Without the members by which the first line names the room, and the last one ends the file. */
const fileOf = async (room: Room): Promise<string> => {
  const lines: string[] = [];
  for await (const line of exportRoom(asStore(room))) lines.push(line);
  return lines.join('').replace(/,"room":\{.*?\}|,"keys":\d+,"last":true/g, '');
};

/** Imports a file, and returns the errors by line number. */
async function take(room: Room, file: Parameters<typeof importRoom>[1]): Promise<Record<number, string>> {
  const problems: Record<number, string> = {};
  for await (const outcome of importRoom(asStore(room), file))
    if (outcome.status === 'rejected') problems[outcome.line] = String(outcome.reason.message);
  return problems;
}

const shop = (): Room =>
  new Room()
    .write('cart', '{"tea":2,"Möhren 🥕":1}')
    .write('list', '["rum"]')
    .write('list', '["tea"]', nothing, 'bbbbbbbbbb')
    .write('note', 'no JSON, "quoted"\n')
    .write('lost', '"\uFFFD"')
    .write('picture', new Uint8Array([0, 255, 128]))
    .write('empty', '')
    .write('old', '1')
    .write('old', undefined, { seen: [['aaaaaaaaaa', 1, [1, 99]]], live: [] });

describe('a room’s file', () => {
  test('[FILE-1] has a line for each key, with values that a person can read', async () => {
    const lines = (await fileOf(shop())).trimEnd().split('\n');
    expect(lines.map((line) => line.replace(/,"history":"[^"]+"/, ''))).toEqual([
      '{"key":"cart","value":{"tea":2,"Möhren 🥕":1}}',
      '{"key":"empty","text":""}',
      '{"key":"list","siblings":[{"value":["rum"]},{"value":["tea"]}]}',
      '{"key":"lost","value":"\\ufffd"}',
      '{"key":"note","text":"no JSON, \\"quoted\\"\\n"}',
      '{"key":"old","deleted":true}',
      '{"key":"picture","base64":"AP+A"}',
    ]);
  });

  test('[FILE-1] makes the same room again, with siblings and deletions', async () => {
    const [file, copy] = [await fileOf(shop()), new Room()];
    for (let times = 0; times < 2; times++) expect(await take(copy, file)).toEqual({});
    expect(await fileOf(copy)).toBe(file);
    for (const [key, { live }] of shop().held) expect(copy.held.get(key)?.live).toEqual(live);
  });

  test('[FILE-1] takes away nothing newer, and brings nothing back', async () => {
    const room = shop();
    const file = await fileOf(room);
    const seen = (key: string): KeyContext => room.held.get(key) ?? nothing;
    room.write('cart', '{"tea":3}', seen('cart')).write('note', undefined, seen('note'));
    expect(await take(room, file)).toEqual({});
    expect([room.values('cart'), room.values('note')]).toEqual([['{"tea":3}'], []]);
  });

  test('[FILE-2] can be edited: a changed line replaces what it had seen, once', async () => {
    const room = shop();
    const file = (await fileOf(room))
      .replace('"tea":2', '"tea":5')
      .replace(/"siblings":\[.*?\]\}\]/, '"value":["rum","tea"]')
      .replace('"key":"note","text":"no JSON, \\"quoted\\"\\n"', '"key":"note","deleted":true')
      .concat('{"key":"new","value":1}\n{"key":"gone","deleted":true}');
    for (let times = 0; times < 2; times++)
      expect(await take(room, file)).toEqual({ 9: expect.stringContaining('delete the key in the room') });
    expect(room.values('cart')).toEqual(['{"tea":5,"Möhren 🥕":1}']);
    expect(room.values('list')).toEqual(['["rum","tea"]']);
    expect(room.values('note')).toEqual([]);
    expect(room.values('new')).toEqual(['1']);
  });

  const utf16 = (text: string, isBig: boolean): Uint8Array => {
    const view = new DataView(new ArrayBuffer(2 * text.length));
    for (let at = 0; at < text.length; at++) view.setUint16(2 * at, text.charCodeAt(at), !isBig);
    return new Uint8Array(view.buffer);
  };
  const records = (file: string): object[] =>
    file
      .trimEnd()
      .split('\n')
      .map((line) => JSON.parse(line));
  const saved: Record<string, (file: string) => string | Uint8Array> = {
    'with a byte order mark': (file) => `\uFEFF${file}`,
    'with the line ends of Windows': (file) => file.replaceAll('\n', '\r\n'),
    'with the line ends of old Macs': (file) => file.replaceAll('\n', '\r'),
    'with empty lines, and without the last end': (file) => `\n${file.replaceAll('\n', '\n\n').trimEnd()}`,
    'in UTF-16, as Windows does': (file) => utf16(`\uFEFF${file.replaceAll('\n', '\r\n')}`, false),
    'in UTF-16, the other way round': (file) => utf16(`\uFEFF${file}`, true),
    'with commas, in an array': (file) => `[\n${file.trimEnd().replaceAll('\n', ',\n')},\n]\n`,
    'as one array in one line': (file) => JSON.stringify(records(file)),
    'with spare commas, comments and a fence': (file) =>
      `\`\`\`json\n# the shop\n${file.replaceAll('}\n', ',}\n')}// end\n\`\`\``,
    'with sorted members': (file) => file.replace('"tea":2,"Möhren 🥕":1', '"Möhren 🥕":1,"tea":2'),
    'printed over several lines': (file) =>
      records(file)
        .map((record) => JSON.stringify(record, null, 2))
        .join('\n'),
    'as an array over several lines': (file) => JSON.stringify(records(file), null, '\t').replaceAll('\n', '\r\n'),
  };

  test.each(Object.entries(saved))('is read as people save it: %s', async (_, save) => {
    const file = await fileOf(shop());
    const given = save(file);
    const bytes = typeof given === 'string' ? utf8Of(given) : given;
    // A stream may cut characters and line ends in two.
    const pieces = Array.from({ length: bytes.length }, (_, at) => bytes.subarray(at, at + 1));
    for (const source of [given instanceof Uint8Array ? [given] : given, new Blob([new Uint8Array(bytes)]), pieces]) {
      const copy = new Room();
      expect(await take(copy, source)).toEqual({});
      expect((await fileOf(copy)).replace('"Möhren 🥕":1,"tea":2', '"tea":2,"Möhren 🥕":1')).toBe(file);
    }
  });

  test.each([false, true])('is refused in UTF-16 without a byte order mark (big-endian: %s)', async (isBig) => {
    const problems = await take(new Room(), [utf16(await fileOf(shop()), isBig)]);
    expect(problems).toEqual({ 1: expect.stringMatching(/without a byte order mark.*save it as UTF-8/) });
  });

  test('has only those lines refused whose bytes are no UTF-8', async () => {
    const copy = new Room();
    const file = Buffer.from('{"key":"a","value":"Käse"}\n{"key":"b","value":"tea"}', 'latin1');
    expect(await take(copy, [file])).toEqual({ 1: expect.stringContaining('bytes that are not UTF-8') });
    expect([copy.values('a'), copy.values('b')]).toEqual([[], ['"tea"']]);
  });

  test('names damaged lines by their numbers, and takes all others', async () => {
    const file = await fileOf(shop());
    const copy = new Room();
    const lines = file.trimEnd().split('\n');
    const damaged = [
      lines[0]?.slice(0, 30),
      lines[1],
      '{',
      lines[2],
      'key;value',
      '{"value":1}',
      '{"key":"a"}',
      '{“key”:“a”,“value”:1}',
      lines[0]?.replace('ö', '\uFFFD'),
      '{"key":"b","error":"the nodes are away"}',
      '{"key":"c","base64":"*"}',
      '',
      ...lines.slice(3),
    ];
    const problems = await take(copy, damaged.join('\n'));
    expect(Object.keys(problems)).toEqual(['1', '3', '5', '6', '7', '8', '9', '10', '11']);
    for (const [line, cause] of [
      [1, 'JSON'],
      [6, '"key"'],
      [8, 'quotation'],
      [9, 'UTF-8'],
      [10, 'away'],
      [11, 'base64'],
    ] as const)
      expect(problems[line]).toContain(cause);
    expect(await fileOf(copy)).toBe(`${lines.slice(1).join('\n')}\n`);
  });

  test('[FILE-1] says in the line of a key why it could not be read', async () => {
    const room = shop();
    const getCopy = async (key: string) => {
      if (key === 'list') throw new Error('too many siblings');
      return room.getCopy(key);
    };
    const exported = exportRoom(asStore({ ...room, getCopy }));
    const lines: string[] = [];
    for await (const line of exported) lines.push(line);
    expect(lines[2]).toBe('{"key":"list","error":"too many siblings"}\n');
    expect(exported).toMatchObject({ keys: 7, total: 7, failed: 1, unreached: [] });
    expect(await take(new Room(), lines)).toEqual({ 3: expect.stringContaining('too many siblings') });
  });
});

test('[FILE-1] an import and an export know the errors of a store from another copy of the package', async () => {
  vi.resetModules();
  const { ClosedError } = await import('../../api/errors.ts');
  const { NoRoomError } = await import('../../runtime/pending-requests.ts');
  const file = await fileOf(new Room().write('note', 'tea'));
  const busy = new Room();
  const putCopy = vi.fn(busy.putCopy).mockRejectedValueOnce(new NoRoomError('too much waits'));
  expect(await take(Object.assign(busy, { putCopy }), file)).toEqual({});
  expect(busy.values('note')).toEqual(['tea']);
  const closed = Object.assign(busy, { getCopy: () => Promise.reject(new ClosedError('the store is closed')) });
  await expect(take(closed, file)).rejects.toThrow('the store is closed');
  await expect(fileOf(closed)).rejects.toThrow('the store is closed');
});
