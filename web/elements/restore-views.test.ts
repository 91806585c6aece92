import { expect, test, vi } from 'vitest';
import { device, pass } from '../../src/files/files.fixture.ts';
import { exportRoom, openCollection } from '../../src/index.ts';
import { within } from '../../src/store/store.fixture.ts';
import { MemoryHub } from '../../src/testing/index.ts';
import { removalPicker, restorePicker } from './restore-picker.ts';
import { showPreview } from './restore-views.ts';
import type { Menu, Press, View } from './view.ts';

/** The handlers of the checkboxes in a short list, which has no other. */
function togglesIn(part: unknown): (() => void)[] {
  if (typeof part === 'function') return [() => part()];
  const parts: unknown = Array.isArray(part) ? part : Object(part).values;
  return Array.isArray(parts) ? parts.flatMap(togglesIn) : [];
}

test.for([
  { verb: 'replaces', id: '1', button: 'restoreChanges', after: 'tea' },
  { verb: 'removes', id: '2', button: 'restoreRemove', after: undefined },
])(
  'the menu downloads unsynced edits before a restore $verb them',
  async ({ id, button, after }, { onTestFinished }) => {
    const { store } = await device(new MemoryHub());
    const cards = await within(openCollection<{ title: string }>(store, 'card/'));
    await within(cards.set('1', { title: 'tea' }));
    const lines: string[] = [];
    const gather = async () => {
      for await (const line of exportRoom(store)) lines.push(line);
    };
    await within(gather());
    await within(cards.set(id, { title: 'rum' }));

    const title = () => cards.snapshot().items.get(id)?.title;
    const click = vi.fn(title);
    vi.stubGlobal('document', { createElement: () => ({ click }) });
    onTestFinished(() => void vi.unstubAllGlobals());
    const buttons = new Map<string, Press>();
    const show = vi.fn<(view: View) => void>();
    const render = (): unknown => show.mock.lastCall?.[0].content(menu);
    const menu = {
      name: 'shop',
      words: { say: String, number: String },
      button: (label: string, press: Press) => buttons.set(label, press),
      show,
      refresh: render,
      progress: vi.fn(),
      tell: vi.fn(),
    } as unknown as Menu;
    const { signal } = new AbortController();
    await within(showPreview(menu, store, { title: 'openBackup', name: 'backup', open: () => lines }, signal));
    const [toggle] = togglesIn(render());
    expect(buttons.get(button)).toBeUndefined();
    toggle?.();
    await within(Promise.resolve(buttons.get(button)?.(signal)));
    await pass(1000);
    expect(click).toHaveReturnedWith('rum');
    expect(title()).toBe(after);
  },
);

test('nothing is preselected, and "Select all" leaves out unused files', () => {
  const missing = { name: '', state: 'missing' as const, files: [] };
  const picker = restorePicker([
    { ...missing, kind: 'item', key: 'note', documents: ['text'] },
    { ...missing, kind: 'file', key: 'used' },
    { ...missing, kind: 'file', key: 'unused', isUnused: true },
    { ...missing, kind: 'document', key: 'text' },
  ]);
  expect(picker.chosen).toEqual([]);
  const menu = { words: { say: String, number: String }, refresh: vi.fn() } as unknown as Menu;
  const [selectAll, ...rows] = togglesIn(picker.render(menu));
  selectAll?.();
  expect([picker.chosen.map(({ key }) => key), picker.hasAll, rows.length]).toEqual([['note', 'used'], true, 3]);
});

test('"Mark all for removal" leaves out the texts of items, which have rows of their own', () => {
  const added = { name: '', checksum: '', files: [] };
  const picker = removalPicker([
    { ...added, kind: 'item', key: 'note', documents: ['text'] },
    { ...added, kind: 'document', key: 'text', title: 'Speech' },
    { ...added, kind: 'document', key: 'diary' },
  ]);
  const menu = { words: { say: String, number: String }, refresh: vi.fn() } as unknown as Menu;
  const [markAll, ...rows] = togglesIn(picker.render(menu));
  markAll?.();
  expect(picker.chosen.map(({ key }) => key)).toEqual(['note', 'diary']);
  rows.at(-1)?.();
  expect(picker.chosen).toHaveLength(3);
});
