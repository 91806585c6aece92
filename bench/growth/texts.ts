/** Yjs documents: typing, long texts, and many documents. */
import { Doc } from 'yjs';
import { TabringProvider } from '../../src/yjs/index.ts';
import { idsOf, pause, type Room, type Tab, until, type Workloads } from './workload.ts';

export async function openText(tab: Tab, name = 'essay') {
  const provider = new TabringProvider(tab, name, new Doc());
  await provider.whenSynced;
  return { provider, text: provider.doc.getText() };
}

export const paragraphOf = (id: string): string => `This is paragraph ${id} of a long essay.\n`;

export async function writeDocuments(tab: Tab, count: number): Promise<void> {
  for (const id of idsOf(count)) {
    const { provider, text } = await openText(tab, id);
    text.insert(0, paragraphOf(id).repeat(4));
    await provider.flush();
    await provider.destroy();
  }
}

/** Returns the work of typing at scattered places of a text, until another tab shows it. */
async function typing(room: Room, paragraphs: number, keystrokes: number): Promise<() => Promise<void>> {
  const [tab, otherTab] = await room.pair();
  const [{ provider, text }, there] = [await openText(tab), await openText(otherTab)];
  // Each paragraph is a piece of its own, with a correction in it.
  provider.doc.transact(() => {
    for (const id of idsOf(paragraphs)) {
      text.insert(0, paragraphOf(id));
      text.delete(5, 1);
    }
  });
  await provider.flush();
  return async () => {
    for (let typed = 0; typed < keystrokes; typed++) {
      text.insert((typed * 613) % (typed + 1), 'e');
      await pause(100);
    }
    await until(() => there.text.length === text.length);
  };
}

export const texts: Workloads = {
  keystrokes: { does: 'keystrokes', size: 500, prepare: (room, count) => typing(room, 0, count) },
  'long-text': {
    does: 'paragraphs of a text that gets 200 keystrokes',
    size: 1000,
    prepare: (room, count) => typing(room, count, 200),
  },
  'write-documents': {
    does: 'documents, written one by one',
    size: 100,
    async prepare(room, count) {
      const [tab] = await room.pair();
      return () => writeDocuments(tab, count);
    },
  },
  'open-documents': {
    does: 'documents, opened at once in another tab',
    size: 45,
    async prepare(room, count) {
      const [tab, otherTab] = await room.pair();
      await writeDocuments(tab, count);
      return () => Promise.all(idsOf(count).map((id) => openText(otherTab, id)));
    },
  },
};
