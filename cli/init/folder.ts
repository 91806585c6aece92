/** The folder of a new project. The invariant: no file in it is replaced, and no link in it is followed. */
import type { Stats } from 'node:fs';
import { lstat, mkdir, readdir, realpath, rm, stat, writeFile } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';

const entryAt = (path: string): Promise<Stats | undefined> => lstat(path).catch(() => undefined);

/** The real path of an absolute one, which need not exist yet. Rejects if it cannot become a folder. */
export async function realFolder(path: string): Promise<string> {
  if ((await entryAt(path)) === undefined && dirname(path) !== path)
    return join(await realFolder(dirname(path)), basename(path));
  const found = await stat(path).catch(() => undefined);
  if (!found?.isDirectory()) throw new Error(`${path} is not a folder: name another one`);
  return realpath(path);
}

/** The entries that are in the way of these files. A package.json is not: the caller adds to it. */
export async function obstaclesIn(folder: string, paths: Iterable<string>): Promise<string[]> {
  const obstacles = new Set<string>();
  for (const path of paths) {
    const parts = path.split('/');
    for (let length = 1; length <= parts.length; length++) {
      const part = parts.slice(0, length).join('/');
      const entry = await entryAt(join(folder, part));
      if (entry === undefined || (part === 'package.json' && entry.isFile())) break;
      if (part !== path && entry.isDirectory()) continue;
      obstacles.add(part);
      break;
    }
  }
  return [...obstacles].sort();
}

/** Whether the folder may have scripts of the user. */
export async function hasCode(folder: string): Promise<boolean> {
  const entries = await readdir(folder, { withFileTypes: true });
  const own = entries.filter(({ name }) => name !== 'node_modules' && !name.startsWith('.'));
  return own.some((entry) => !entry.isFile() || /\.[jt]sx?$/.test(entry.name));
}

/** Creates the files, then calls `finish`. If anything fails, as on a full disk, it removes what it has made. */
export async function createFiles(
  folder: string,
  files: ReadonlyMap<string, Buffer>,
  finish: () => Promise<void>,
): Promise<void> {
  const made: string[] = [];
  try {
    for (const [path, content] of files) {
      const file = join(folder, path);
      const firstMade = await mkdir(dirname(file), { recursive: true });
      if (firstMade !== undefined) made.push(firstMade);
      // First empty, so that a file that is written only in part is known as ours.
      await writeFile(file, '', { flag: 'wx' });
      made.push(file);
      await writeFile(file, content);
    }
    await finish();
  } catch (error) {
    for (const path of made) await rm(path, { recursive: true, force: true });
    throw error;
  }
}
