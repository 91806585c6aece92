import { expect, test, vi } from 'vitest';
import { Doc } from 'yjs';
import { spyOnPuts } from '../collection/puts.fixture.ts';
import { Uptime } from '../core/forgetting/uptime.ts';
import { openCollection } from '../index.ts';
import { attachmentsOf } from '../store/internals.ts';
import { within } from '../store/store.fixture.ts';
import { TabringProvider } from '../yjs/index.ts';
import { close, pass, photo, room } from './files.fixture.ts';
import { type FreeOptions, findUnusedFiles, freeUnusedFiles } from './index.ts';
import { unusedKey } from './keys.ts';
import { unusedMs } from './limits.ts';

/** Ben adds files, and Ada frees them. Her page knows only of cards. */
async function household() {
  const { a, b } = await room(2);
  const add = () => within(b.files.put(photo(0.01)));
  const file = await add();
  await pass(3000);
  const free = (options?: FreeOptions) => within(freeUnusedFiles(a.store, ['card/'], options));
  return { a, b, file, add, free, find: (...more: string[]) => within(findUnusedFiles(a.store, ['card/', ...more])) };
}

test('[BLOB-13] a file stays if any key, value or document names it', async () => {
  const { b, file, add, free } = await household();
  await within(b.store.put('comment/1', [(await add()).id]));
  await within(b.store.put(`album/${(await add()).id}`, []));
  const { doc, flush } = new TabringProvider(b.store, 'note', new Doc());
  const text = doc.getText();
  text.insertEmbed(0, { image: await add() });
  text.insert(0, 'link', { href: (await add()).id });
  for (const character of [...(await add()).id].reverse()) text.insert(0, character);
  text.insertEmbed(0, { image: file });
  await within(flush());
  text.delete(0, 1);
  await pass(3000);
  expect([await free({ afterMs: 0 }), await free({ afterMs: 0 })]).toEqual([[], [file]]);
});

test('[BLOB-13] a value that may hide references keeps all files, until the application names its prefix', async () => {
  const { b, file, free, find } = await household();
  const warn = vi.spyOn(console, 'warn').mockReturnValue();
  await within(b.store.bytes.put('zipped/1', new Uint8Array([0x1f, 0x8b])));
  expect([await find(), await free({ now: [file] }), await find('zipped/')]).toEqual([undefined, [], [file]]);
  expect(warn).toHaveBeenCalledWith(expect.stringContaining('"zipped/1"'));
});

test('[BLOB-13] one wrong clock, or the mark of an earlier build, frees no file early', async () => {
  const { a, file, free } = await household();
  const start = Date.now();
  const freeAt = (own: number, other: number) => {
    vi.setSystemTime(start + own * unusedMs);
    vi.spyOn(Uptime.prototype, 'otherWall').mockReturnValue(start + other * unusedMs);
    return free();
  };
  await within(a.store.bytes.put(unusedKey(file.id), new TextEncoder().encode('1')));
  expect([await freeAt(-2, 0), await freeAt(0, 0), await freeAt(2, 0), await freeAt(0, 2)].flat()).toEqual([]);
  expect(await freeAt(1.1, 1.1)).toEqual([file]);
});

test('[BLOB-13] the files that a user has chosen go at once, unless they are in use again or the tab is offline', async () => {
  const { b, file, add, free, find } = await household();
  const returns = await add();
  await pass(3000);
  const now = await find();
  expect(now).toEqual([file, returns]);
  await within(b.store.put('card/1', [returns.id]));
  const later = await add();
  await pass(3000);
  expect(await free({ now })).toEqual([file]);
  await close(b);
  await pass(1000);
  expect([await find(), await free({ now: [later] })]).toEqual([undefined, []]);
});

test('[BLOB-13] a file stays if an item names it whose put is not saved yet', async () => {
  const { a, file, free, find } = await household();
  const cards = await within(openCollection(a.store, 'card/'));
  expect(await find()).toEqual([file]);
  const slowPut = spyOnPuts(a.store).mockImplementation((put) => {
    setTimeout(() => attachmentsOf(a.store).writes().repeat([put]), 5000);
    return [];
  });
  for (let at = 0; at < 300; at++) void cards.set(`${at}`, at === 299 ? { file } : {});
  const freed = await free({ now: [file] });
  expect(slowPut).toHaveBeenCalled();
  expect(cards.snapshot().pending).toBe(300);
  await pass(6000);
  expect(freed).toEqual([]);
});
