import { expect, test, vi } from 'vitest';
import { commandKeys } from '../../src/api/command-keys.ts';
import { ring, within } from '../../src/store/store.fixture.ts';
import { saveBackup } from './save-backup.ts';
import type { Menu } from './view.ts';

test("the menu's backup has no command of the inspector", async ({ onTestFinished }) => {
  const { a: store } = await ring(1);
  for (const key of ['tea', `${commandKeys}cut`]) await within(store.put(key, []));
  vi.stubGlobal('document', { createElement: () => ({ click: vi.fn() }) });
  const download = vi.spyOn(URL, 'createObjectURL');
  onTestFinished(() => {
    vi.unstubAllGlobals();
    download.mockRestore();
  });
  const menu = { name: 'shop', progress: vi.fn(), tell: vi.fn() } as unknown as Menu;
  await within(saveBackup(menu, store, new AbortController().signal));
  const text = await (download.mock.lastCall?.[0] as Blob | undefined)?.text();
  expect(text).toContain('"tea"');
  expect(text).not.toContain(commandKeys);
});
