/** Exports and imports rooms with the command as it is shipped. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { buildCli } from '../../../scripts/build-cli.mjs';
import { type RunningServer, startServer } from '../../../signaling-server/server.ts';
import { openFiles } from '../../../src/files/index.ts';
import { json, restoreRoom } from '../../../src/index.ts';
import { openNode } from '../../../src/node/open-node.ts';

/** A folder in which the command finds the package for WebRTC. */
const folder = fileURLToPath(new URL('../../../node_modules/.cache/tabring-cli-room-file', import.meta.url));
let server: RunningServer;

beforeAll(async () => {
  buildCli(folder);
  server = await startServer({});
});
afterAll(async () => {
  await server.close();
  await rm(folder, { recursive: true });
});

const linkTo = (room: string): string => `${server.url}/#/r/${room}`;
const openRoom = (room: string) => openNode<unknown>(linkTo(room), { codec: json() });

async function tabring(args: readonly string[], input = ''): Promise<{ out: string; said: string; code: number }> {
  const child = spawn(process.execPath, [join(folder, 'main.js'), ...args], { cwd: folder, stdio: 'pipe' });
  child.stdin.end(input);
  const [out, said, [code]] = await Promise.all([text(child.stdout), text(child.stderr), once(child, 'close')]);
  return { out, said, code };
}

test('[FILE-1] an exported room can be imported into a new one, and damaged lines are named', async () => {
  await using kitchen = await openRoom('kitchen');
  await kitchen.put('list', ['tea']);
  await kitchen.put('list', ['rum']);
  await kitchen.put('note', 'Grüße');
  await kitchen.delete('note');
  await kitchen.put('sum', 5);
  const exported = await tabring(['export', linkTo('kitchen')]);
  expect(exported).toMatchObject({ said: 'Exported 3 keys.\n', code: 0 });

  await using garden = await openRoom('garden');
  const damaged = await tabring(['import', linkTo('garden')], `\uFEFFlist\r\n${exported.out.replaceAll('\n', '\r\n')}`);
  expect(damaged.said).toMatch(
    /^line 1: it is not valid JSON.*\nImported 2 keys \(2 added\); 1 already there\.\n1 line was not imported/,
  );
  expect(damaged.code).toBe(1);
  expect((await garden.get('list')).values).toEqual((await kitchen.get('list')).values);
  expect((await garden.get('note')).found).toBe('deleted');
  const again = await tabring(['export', linkTo('garden')]);
  const [itsRoom = ''] = /"room":\{"name":"garden".*?\}/.exec(again.out) ?? [];
  expect(again).toEqual({ ...exported, out: exported.out.replace(/"room":\{"name":"kitchen".*?\}/, itsRoom) });
});

test('[FILE-1] export and import fail in a room without other nodes', async () => {
  const input = '{"key":"a","value":1}';
  const ended = await Promise.all(['export', 'import'].map((command) => tabring([command, linkTo('empty')], input)));
  for (const { out, said, code } of ended) {
    expect([out, code]).toEqual(['', 1]);
    expect(said).toContain('nobody is in this room now');
  }
});

test('a backup in a file is counted, tried and restored', async () => {
  const link = linkTo('pantry');
  await using pantry = await openRoom('pantry');
  for (const key of ['cart/größe', 'cart/\u009b', 'note', 'same']) await pantry.put(key, 'good');
  await writeFile(join(folder, 'backup#1.jsonl'), 'the last backup');
  const [toFile, toPipe] = await Promise.all([tabring(['export', link, 'backup#1.jsonl']), tabring(['export', link])]);
  expect(toFile).toMatchObject({ out: '', code: 0 });
  expect(await readFile(join(folder, 'backup#1.jsonl'), 'utf8')).toContain('"cart/größe"');
  expect(toPipe.out).toContain(String.raw`"cart/gr\u00f6\u00dfe"`);
  expect((await readdir(folder)).filter((name) => name.endsWith('.partial'))).toEqual([]);

  await pantry.delete('cart/größe');
  for (const key of ['cart/\u009b', 'note']) await pantry.update(key, () => 'mistake');
  const restore = ['import', 'backup#1.jsonl', link, '--restore', '--prefix', 'cart/'];
  const [merged, tried] = await Promise.all([
    tabring(['import', link], toPipe.out),
    tabring([...restore, '--dry-run']),
  ]);
  expect(merged.said).toMatch(/^Imported 0 keys; 1 already there; 3 newer in the room\.\n.*--restore/);
  expect(tried.out.trimEnd().split('\n').sort()).toEqual(['would add "cart/größe"', 'would replace "cart/\\u009b"']);
  expect((await pantry.get('cart/größe')).found).toBe('deleted');
  expect(await tabring(restore)).toEqual({ out: '', said: 'Imported 2 keys (1 added, 1 replaced).\n', code: 0 });
  expect((await pantry.get('cart/größe')).values).toEqual(['good']);
  expect((await pantry.get('note')).values).toEqual(['mistake']);
}, 120_000);

const read = (name: string) => readFile(join(folder, name), 'utf8');

test('an incomplete or empty export leaves the last backup as it is', async () => {
  const exportTo = (name: string) => tabring(['export', linkTo('attic'), name]);
  const refused = { said: expect.stringContaining('attic.jsonl was not replaced'), code: 1 };
  await writeFile(join(folder, 'attic.jsonl'), 'the last backup');
  await using attic = await openRoom('attic');
  const warned = { said: expect.stringContaining('Warning: the export is empty'), code: 0 };
  expect(await Promise.all(['attic.jsonl', 'empty.jsonl'].map(exportTo))).toMatchObject([refused, warned]);
  expect(await tabring(['export', linkTo('attic'), 'attic.jsonl', '--prefix', 'cart/'])).toMatchObject(refused);

  const away = await Promise.all([1, 2, 3].map(() => openNode(linkTo('attic'), { join: 'now' })));
  await expect.poll(() => attic.view().members.length, { timeout: 60_000 }).toBe(4);
  await Promise.all(away.map((store) => store.close()));
  // The three own all partitions. So the attic has these keys only because they are away.
  await Promise.all(Array.from({ length: 40 }, (_, at) => attic.put(`box/${at}`, at)));
  expect(await Promise.all(['attic.jsonl', 'new.jsonl'].map(exportTo))).toMatchObject([refused, { code: 1 }]);
  expect(await read('attic.jsonl')).toBe('the last backup');
  for (const name of ['attic.jsonl.incomplete', 'new.jsonl']) expect(await read(name)).toMatch(/"incomplete":true}\n$/);
}, 120_000);

test('an export that lacks a file replaces the last backup, and keeps the files that this has', async () => {
  const exportTo = (room: string) => tabring(['export', linkTo(room), 'cellar.jsonl']);
  await using cellar = await openRoom('cellar');
  const photo = await openFiles(cellar).put(new File([new Uint8Array(300_000).fill(7)], 'old.jpg'));
  const records = (await cellar.get(`tabring.files/about/${photo.id}`)).values;
  expect(await exportTo('cellar')).toMatchObject({ code: 0 });

  // This room has the photo's record, and none of its bytes.
  await using shed = await openRoom('shed');
  await shed.put(`tabring.files/about/${photo.id}`, records[0]);
  expect(await exportTo('shed')).toMatchObject({ said: expect.stringContaining('1 unreachable file'), code: 0 });
  await shed.put('tabring.files/about/1', { ...Object(records[0]), name: 'new.jpg' });
  await shed.put('speech', 'Dear all');
  expect(await exportTo('shed')).toMatchObject({ said: expect.stringContaining('"new.jpg"'), code: 1 });

  await using porch = await openRoom('porch');
  const report = await restoreRoom(porch, await read('cellar.jsonl'));
  expect(report).toMatchObject({ isIncomplete: false, problems: [{ kind: 'file', name: 'new.jpg' }] });
  expect((await porch.get('speech')).values).toEqual(['Dear all']);
  expect((await openFiles(porch).get(photo)).size).toBe(300_000);
}, 120_000);

test('an import succeeds if one node of two is there, and a file of another kind takes one line', async () => {
  await using kept = await openRoom('night');
  await (await openNode(linkTo('night'), { join: 'now' })).close();
  const [stored, other] = await Promise.all([
    tabring(['import', linkTo('night')], '{"key":"new","value":1}'),
    tabring(['import', linkTo('night')], 'key,value\na,1\nb,2\n'),
  ]);
  expect(stored).toMatchObject({ said: expect.stringMatching(/^Imported 1 key/), code: 0 });
  expect((await kept.get('new')).values).toEqual([1]);
  expect(other).toMatchObject({
    said: expect.stringMatching(/^standard input: this is not a room export.*CSV\n$/),
    code: 1,
  });
}, 120_000);

test('export and import refuse arguments that they cannot use, before they enter the room', async () => {
  const link = linkTo('empty');
  const cases = [
    [['export', link, 'a.jsonl', 'b.jsonl'], '"b.jsonl" is not used'],
    [['export', link, linkTo('other')], 'an extra link is not used'],
    [['export', link, '--restore'], "'--restore'"],
    [['export', link, 'none/a.jsonl'], 'cannot write none/a.jsonl: there is no such'],
    [['import', link, '--prefix', 'a', '--prefix', 'b'], '--prefix is given twice'],
    [['import', link, 'main.js', 'none.jsonl'], 'cannot read none.jsonl: there is no such'],
  ] as const;
  for (const [args, said] of cases)
    expect(await tabring(args)).toMatchObject({ said: expect.stringContaining(said), code: 1 });
});
