import { expect, test } from 'vitest';
import { UndoManager, XmlText } from 'yjs';
import { exportRoom, restoreRoom } from '../index.ts';
import { newDisk, open, until, within } from '../store/store.fixture.ts';
import { MemoryHub } from '../testing/memory-transport.ts';
import { plainTextOf } from './plain-text.ts';
import { type Editor, editorOf } from './provider.fixture.ts';

async function backupOf({ store }: Editor): Promise<string[]> {
  const lines: string[] = [];
  for await (const line of exportRoom(store)) lines.push(line);
  return lines;
}

const mistakes: Record<string, (editor: Editor, history: UndoManager) => unknown> = {
  'a deleted word': ({ text }) => text.delete(0, 5),
  'a deleted block': ({ doc }) => doc.getXmlFragment('xml').delete(0),
  'two corrections': ({ text }) =>
    ['2', '3'].map((insert) => text.applyDelta([{ retain: 5 }, { delete: 1 }, { insert }])),
  'an undo': (_, history) => history.undo(),
};

test.each(Object.entries(mistakes))('undo and redo stop at the restore of %s', async (_, mistake) => {
  const editor = await editorOf(await open(new MemoryHub(), newDisk()));
  const { doc, text, store, provider } = editor;
  const history = new UndoManager([text, doc.getXmlFragment('xml')], { captureTimeout: 0 });
  doc.getXmlFragment('xml').push([new XmlText('Tea')]);
  text.insert(0, 'Give 5 mg');
  await within(provider.flush());
  const [saved, backup] = [plainTextOf(doc), await within(backupOf(editor))];
  mistake(editor, history);
  await within(provider.flush());
  await within(restoreRoom(store, backup));
  await until(() => plainTextOf(doc) === saved);

  history.redo();
  text.delete(6, 3);
  for (const _ of [1, 2]) {
    history.undo();
    expect(plainTextOf(doc)).toBe(saved);
  }
  history.redo();
  expect(editor.read()).toBe('Give 5');
});
