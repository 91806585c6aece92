import { expect, test, vi } from 'vitest';
import { device } from '../../src/files/files.fixture.ts';
import { conflictsOf } from '../../src/store/internals.ts';
import { within } from '../../src/store/store.fixture.ts';
import { MemoryHub } from '../../src/testing/index.ts';
import { showConflict } from './conflict-view.ts';
import type { Menu, Press, View } from './view.ts';

test('without snapshots, the menu downloads a backup before it goes back', async ({ onTestFinished }) => {
  const { store } = await device(new MemoryHub());
  await within(store.bytes.put('note', Uint8Array.of(1)));
  const [click, restore] = [vi.fn(), vi.fn()];
  conflictsOf(store).set({}, { text: String, conflicts: [{ text: String, restore, dismiss: vi.fn() }] });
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
  showConflict(menu, store);
  await within(Promise.resolve(buttons.get('conflictGoBack')?.(new AbortController().signal)));
  expect(restore).toHaveBeenCalledOnce();
  expect(click).toHaveBeenCalledBefore(restore);
});
