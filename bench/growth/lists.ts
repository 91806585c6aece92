/** Collections: edits of all items, many edits of one item, schemas, and long lives. */
import { z } from 'zod';
import { type Collection, openCollection } from '../../src/index.ts';
import { MemoryDisk } from '../../src/testing/index.ts';
import {
  expectCount,
  firstId,
  idsOf,
  liveList,
  pause,
  prefix,
  sharedList,
  type Task,
  taskOf,
  until,
  type Workload,
  type Workloads,
} from './workload.ts';

type Edit = (list: Collection<Task>, id: string) => Promise<unknown>;

const creating = (does: string, size: number, create: Edit): Workload => ({
  does,
  size,
  async prepare(room, count) {
    const { list, mirror } = await sharedList(room, 0);
    return async () => {
      await Promise.all(idsOf(count).map((id) => create(list, id)));
      await until(() => mirror.snapshot().items.size === count);
    };
  },
});

const editingAll = (does: string, edit: Edit, isEdited: (task: Task | undefined) => unknown): Workload => ({
  does,
  size: 1000,
  async prepare(room, count) {
    const { list, mirror, ids, lastId } = await sharedList(room, count);
    return async () => {
      await Promise.all(ids.map((id) => edit(list, id)));
      await until(() => isEdited(mirror.get(lastId)));
    };
  },
});

/** `edit` gets another id each time. `countIn`: how many of the edits the item shows. */
const editingOne = (does: string, size: number, edit: Edit, countIn: (task: Task) => number | undefined): Workload => ({
  does,
  size,
  async prepare(room, count) {
    const { list, mirror } = await sharedList(room, 1);
    return async () => {
      await Promise.all(idsOf(count).map((id) => edit(list, id)));
      await until(() => countIn(mirror.get(firstId) ?? taskOf(firstId)) === count);
    };
  },
});

const photoOf = (id: string) => ({ id, name: `DSC${id}.jpg`, type: 'image/jpeg', size: 2_000_000 + Number(id) });

/** Renames `tags` to `labels`. */
const migrate = ({ tags, ...rest }: Record<string, unknown>) => ({ labels: tags, ...rest });

export const lists: Workloads = {
  'set-all': creating('items that are set', 1000, (list, id) => list.set(id, taskOf(id))),
  'seed-all': creating('items that are seeded', 500, (list, id) => list.seed(id, taskOf(id))),
  'patch-all': editingAll(
    'items, each patched',
    (list, id) => list.patch(id, { done: true }),
    (task) => task?.done,
  ),
  'increment-all': editingAll(
    'items, each incremented',
    (list, id) => list.increment(id, 'votes', 1),
    (task) => task?.votes,
  ),
  'add-all': editingAll(
    'items, each with an `add`',
    (list, id) => list.add(id, 'tags', 'late'),
    (task) => task?.tags.includes('late'),
  ),
  'delete-all': editingAll(
    'items, each deleted',
    (list, id) => list.delete(id),
    (task) => task === undefined,
  ),
  'undo-deletes': {
    does: 'deleted items, back by one `undo`',
    size: 1000,
    async prepare(room, count) {
      const { list, mirror, ids } = await sharedList(room, count);
      await Promise.all(ids.map((id) => list.delete(id)));
      return async () => {
        await list.undo();
        await until(() => mirror.snapshot().items.size === count);
      };
    },
  },
  'add-texts': editingOne(
    'texts added to one item',
    200,
    (list, tag) => list.add(firstId, 'tags', tag),
    ({ tags }) => tags.length - 1,
  ),
  'add-objects': editingOne(
    'file references added to one item',
    50,
    (list, id) => list.add(firstId, 'photos', photoOf(id)),
    ({ photos }) => photos?.length,
  ),
  'increment-one': editingOne(
    'increments of one item',
    1000,
    (list) => list.increment(firstId, 'votes', 1),
    ({ votes }) => votes,
  ),
  'add-renamed': {
    does: 'texts added to a renamed field that two versions have edited',
    size: 20,
    async prepare(room, count) {
      const { tab, list, mirror } = await sharedList(room, 1);
      await list.close();
      const newer = await openCollection<{ labels: string[] }>(tab, prefix, { version: 2, minVersion: 1, migrate });
      const labels = () => newer.get(firstId)?.labels.length;
      await newer.add(firstId, 'labels', 'by version 2');
      await pause(1000);
      await mirror.add(firstId, 'tags', 'by version 1');
      await until(() => labels() === 3);
      return async () => {
        await Promise.all(idsOf(count).map((label) => newer.add(firstId, 'labels', label)));
        expectCount(labels(), count + 3);
      };
    },
  },
  'patch-wide': {
    does: 'fields of an item that gets 50 patches',
    size: 90,
    async prepare(room, count) {
      const [tab] = await room.pair();
      const list = await liveList<Record<string, number>>(tab);
      await list.set(firstId, Object.fromEntries(idsOf(count).map((id) => [`field${id}`, 0])));
      return async () => {
        for (const id of idsOf(50)) await list.patch(firstId, { [`field${id}`]: 1 });
      };
    },
  },
  'migrate-all': {
    does: 'items, opened with a schema and `migrate`, and patched',
    size: 1000,
    async prepare(room, count) {
      const { tab, list, ids } = await sharedList(room, count);
      await list.close();
      const schema = z.object({ title: z.string(), done: z.boolean(), labels: z.array(z.string()) });
      return async () => {
        const newer = await openCollection(tab, prefix, { schema, version: 2, minVersion: 1, migrate });
        await until(() => newer.snapshot().items.size === count);
        await Promise.all(ids.map((id) => newer.patch(id, { done: true })));
      };
    },
  },
  'many-lists': {
    does: 'lists of five items, each opened and closed',
    size: 100,
    async prepare(room, count) {
      const [author, reader] = await room.pair();
      const all = await liveList(author, 'chat/');
      await Promise.all(idsOf(count).flatMap((chat) => idsOf(5).map((id) => all.set(`${chat}/${id}`, taskOf(id)))));
      return async () => {
        for (const chat of idsOf(count)) {
          const list = await liveList(reader, `chat/${chat}/`);
          expectCount(list.snapshot().items.size, 5);
          await list.close();
        }
      };
    },
  },
  'reload-item': {
    does: 'page loads that increment an item',
    size: 50,
    async prepare(room, count) {
      const [{ mirror }, disk] = [await sharedList(room, 1), new MemoryDisk()];
      return async () => {
        for (const _ of idsOf(count)) {
          const page = await room.open(disk);
          await (await openCollection<Task>(page, prefix)).increment(firstId, 'votes', 1);
          await pause(100);
          await page.close();
        }
        await until(() => mirror.get(firstId)?.votes === count);
      };
    },
  },
  'after-deletes': {
    does: 'deleted items beside 50 that a new tab loads and patches',
    size: 1000,
    async prepare(room, count) {
      const { list, ids } = await sharedList(room, 50 + count);
      await Promise.all(ids.splice(50).map((id) => list.delete(id)));
      return async () => {
        const joined = await liveList(await room.open());
        for (const id of ids) await joined.patch(id, { done: true });
      };
    },
  },
  idle: {
    does: 'items, and a minute without an edit',
    size: 1000,
    async prepare(room, count) {
      await sharedList(room, count);
      await pause(20_000);
      return () => pause(60_000);
    },
  },
};
