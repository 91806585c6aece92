import { expect, test, vi } from 'vitest';
import { device, pass } from '../../src/files/files.fixture.ts';
import { exportRoom, openCollection } from '../../src/index.ts';
import { within } from '../../src/store/store.fixture.ts';
import { MemoryHub } from '../../src/testing/index.ts';
import { showPreview } from './restore-views.ts';
import type { Menu, Press, View } from './view.ts';

test('[BACK-12] the menu downloads unsynced edits before a restore replaces them', async ({ onTestFinished }) => {
  const { store } = await device(new MemoryHub());
  const cards = await within(openCollection<{ title: string }>(store, 'card/'));
  await within(cards.set('1', { title: 'tea' }));
  const lines: string[] = [];
  const gather = async () => {
    for await (const line of exportRoom(store)) lines.push(line);
  };
  await within(gather());
  await within(cards.set('1', { title: 'rum' }));

  const title = () => cards.snapshot().items.get('1')?.title;
  const click = vi.fn(title);
  vi.stubGlobal('document', { createElement: () => ({ click }) });
  onTestFinished(() => void vi.unstubAllGlobals());
  const buttons = new Map<string, Press>();
  const menu = {
    name: 'shop',
    words: { say: String, number: String },
    button: (label: string, press: Press) => buttons.set(label, press),
    show: (view: View): unknown => view.content(menu),
    progress: vi.fn(),
    tell: vi.fn(),
  } as unknown as Menu;
  const { signal } = new AbortController();
  await within(showPreview(menu, store, { title: 'openBackup', name: 'backup', open: () => lines }, signal));
  await within(Promise.resolve(buttons.get('restoreChanges')?.(signal)));
  await pass(1000);
  expect(click).toHaveReturnedWith('rum');
  expect(title()).toBe('tea');
});
