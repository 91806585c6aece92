/** Exports, imports and restores. */
import { exportRoom, importRoom, restoreRoom } from '../../src/index.ts';
import { roomWithFiles } from './files.ts';
import { openText, paragraphOf, writeDocuments } from './texts.ts';
import { expectCount, gather, idsOf, sharedList, type Tab, taskOf, until, type Workloads } from './workload.ts';

const backupOf = async (tab: Tab): Promise<Blob> => new Blob(await gather(exportRoom(tab)));

const isOdd = (id: string): boolean => Number(id) % 2 === 1;

export const backups: Workloads = {
  export: {
    does: 'items that are exported',
    size: 1000,
    async prepare(room, count) {
      const { tab } = await sharedList(room, count);
      return () => backupOf(tab);
    },
  },
  import: {
    does: 'items imported into an empty room',
    size: 1000,
    async prepare(room, count) {
      const { tab } = await sharedList(room, count);
      const [backup, empty] = [await backupOf(tab), await room.elsewhere()];
      return () => gather(importRoom(empty, backup));
    },
  },
  restore: {
    does: 'restored items: half deleted, half changed',
    size: 1000,
    async prepare(room, count) {
      const { tab, list, ids } = await sharedList(room, count);
      const backup = await backupOf(tab);
      await Promise.all(ids.map((id) => (isOdd(id) ? list.delete(id) : list.patch(id, { done: true }))));
      return async () => {
        await restoreRoom(tab, backup);
        await until(() => list.snapshot().items.size === count);
      };
    },
  },
  'restore-choice': {
    does: 'items in a dry run, then restored or removed by choice',
    size: 300,
    async prepare(room, count) {
      const { tab, list, ids, lastId } = await sharedList(room, count);
      const backup = await backupOf(tab);
      await Promise.all(ids.map((id) => (isOdd(id) ? list.delete(id) : list.set(`later ${id}`, taskOf(id)))));
      return async () => {
        const { entries, added = [] } = await restoreRoom(tab, backup, { dryRun: true, listAdded: true });
        await restoreRoom(tab, backup, { only: entries, remove: added });
        await until(() => list.get(lastId) && list.snapshot().items.size === count);
      };
    },
  },
  'restore-files': {
    does: 'files, exported and restored elsewhere',
    size: 100,
    async prepare(room, count) {
      const [{ tab }, empty] = [await roomWithFiles(room, count), await room.elsewhere()];
      return async () => expectCount((await restoreRoom(empty, await backupOf(tab))).files.missing, count);
    },
  },
  'restore-documents': {
    does: 'documents, exported and restored elsewhere',
    size: 50,
    async prepare(room, count) {
      const [[tab], empty] = [await room.pair(), await room.elsewhere()];
      await writeDocuments(tab, count);
      return async () => expectCount((await restoreRoom(empty, await backupOf(tab))).documents.missing, count);
    },
  },
  'restore-text': {
    does: 'edits of a text that a restore takes back',
    size: 300,
    async prepare(room, count) {
      const [tab] = await room.pair();
      const { provider, text } = await openText(tab);
      const original = idsOf(count).map(paragraphOf).join('');
      text.insert(0, original);
      await provider.flush();
      const backup = await backupOf(tab);
      provider.doc.transact(() => {
        for (let at = 0; at < original.length; at += original.length / count) {
          text.delete(at, 4);
          text.insert(at, 'That');
        }
      });
      await provider.flush();
      return async () => {
        await restoreRoom(tab, backup);
        await until(() => text.toString() === original);
      };
    },
  },
};
