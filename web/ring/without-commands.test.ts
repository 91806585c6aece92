import { expect, test } from 'vitest';
import { exportRoom, openSync } from '../../src/index.ts';
import { ring, within } from '../../src/store/store.fixture.ts';
import { exportedPart } from '../room-parts/files-without-commands.ts';
import { commandKey } from '../state/network-partition.ts';
import { readFile } from './file-reading.ts';
import { firstKeys } from './key-rows.ts';
import { keysHere, syncStateOf } from './without-commands.ts';

test('a command is in no list, count or file', async () => {
  const { a: store } = await ring(1);
  for (const key of ['tea', commandKey]) await within(store.put(key, []));
  const unsynced = openSync(store).keys();
  expect(unsynced.has(commandKey)).toBe(true);
  for (const [prefix, keys] of [
    ['', ['tea']],
    ['~', []],
  ] as const)
    expect((await within(firstKeys(store, unsynced, { prefix, most: 9 }))).keys).toEqual(keys);
  expect([keysHere(store, store.view()), syncStateOf(store).unsynced]).toEqual([1, 1]);
  const lines: unknown[] = [];
  const read = async (): Promise<void> => {
    for await (const line of exportRoom(exportedPart(store))) lines.push(JSON.parse(line));
  };
  await within(read());
  expect(lines).toEqual([expect.objectContaining({ key: 'tea', keys: 1, last: true })]);
});

test.each([false, true])('a file of the whole room gives no command (restore: %s)', async (restore) => {
  const { a: store } = await ring(1);
  const { a: other } = await ring(1);
  for (const key of ['tea', commandKey]) await within(other.put(key, ['old']));
  await within(store.put(commandKey, ['present']));
  const lines: string[] = [];
  const save = async (): Promise<void> => {
    for await (const line of exportRoom(other)) lines.push(line);
  };
  await within(save());
  const { keys, failedLines } = await within(readFile(store, new File(lines, 'room.jsonl'), { restore }, () => {}));
  expect([Object.values(keys).flat(), failedLines]).toEqual([['tea'], []]);
  expect((await within(store.get('tea'))).values).toEqual([['old']]);
  expect((await within(store.get(commandKey))).values).toEqual([['present']]);
});
