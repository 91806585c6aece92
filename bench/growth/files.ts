/** Many small files, and a large one. */
import { randomBytes } from 'node:crypto';
import { type FileReference, findUnusedFiles, freeUnusedFiles, openFiles } from '../../src/files/index.ts';
import {
  expectCount,
  idsOf,
  pause,
  prefix,
  type Room,
  sharedList,
  type Tab,
  taskOf,
  type Workloads,
} from './workload.ts';

const fileOf = (name: string, bytes: number): File => new File([new Uint8Array(randomBytes(bytes))], name);

async function putSmallFiles(tab: Tab, count: number): Promise<FileReference[]> {
  const references: FileReference[] = [];
  for (const id of idsOf(count)) references.push(await openFiles(tab).put(fileOf(`${id}.png`, 2000)));
  return references;
}

/** Two tabs with so many files, of which items name the first `named`. */
export async function roomWithFiles(room: Room, count: number, named = count) {
  const { tab, otherTab, list } = await sharedList(room, 0);
  const references = await putSmallFiles(tab, count);
  const sets = references.slice(0, named).map((file, at) => list.set(`${at}`, { ...taskOf(`${at}`), photos: [file] }));
  await Promise.all(sets);
  return { tab, otherTab, references };
}

export const files: Workloads = {
  'put-files': {
    does: 'files of 2 kB that are put',
    size: 200,
    async prepare(room, count) {
      const [tab] = await room.pair();
      return () => putSmallFiles(tab, count);
    },
  },
  'get-files': {
    does: 'files that another tab gets',
    size: 200,
    async prepare(room, count) {
      const { otherTab, references } = await roomWithFiles(room, count, 0);
      return async () => {
        for (const file of references) expectCount((await openFiles(otherTab).get(file)).size, file.size);
      };
    },
  },
  'hold-files': {
    does: 'files, each held',
    size: 200,
    async prepare(room, count) {
      const { tab, references } = await roomWithFiles(room, count, 0);
      return async () => {
        for (const file of references) await openFiles(tab).hold(file);
      };
    },
  },
  'free-files': {
    does: 'files, of which half are unused and freed',
    size: 200,
    async prepare(room, count) {
      const { tab } = await roomWithFiles(room, count, count / 2);
      return async () => {
        const now = (await findUnusedFiles(tab, [prefix])) ?? [];
        expectCount((await freeUnusedFiles(tab, [prefix], { now })).length, count / 2);
      };
    },
  },
  'keep-files': {
    does: 'files in use, and one `freeUnusedFiles`',
    size: 200,
    async prepare(room, count) {
      const { tab } = await roomWithFiles(room, count);
      return async () => expectCount((await freeUnusedFiles(tab, [prefix])).length, 0);
    },
  },
  'large-file': {
    does: 'MB of a file that is put, and read in another tab',
    size: 6,
    async prepare(room, megabytes) {
      const [[tab, otherTab], file] = [await room.pair(), fileOf('film.mp4', megabytes * 1e6)];
      return async () => {
        const reference = await openFiles(tab).put(file);
        await pause(2000);
        expectCount((await openFiles(otherTab).get(reference)).size, file.size);
      };
    },
  },
};
